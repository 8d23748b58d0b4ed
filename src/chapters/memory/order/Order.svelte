<script lang="ts">
// The order figure, which compares lookups and range scans in a hash table and a sorted list.
import Buckets from '../../../kit/draw/Buckets.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Costs from './Costs.svelte';
import RequestForms from './RequestForms.svelte';
import ScanStage from './ScanStage.svelte';
import SortedList from './SortedList.svelte';
import { order } from './scenario.ts';
</script>

<Figure
  scenario={order}
  question="How do you find all the names from d up to h, in order?"
  stageLabel="Scan"
  stageHeight="19rem"
  actions="none"
  tabs={[{ id: 'console', label: 'Console', body: consoleView }]}
>
  {#snippet stage(player)}
    <ScanStage {player} />
  {/snippet}
</Figure>

{#snippet consoleView(player: PlayerOf<typeof order>)}
  {@const { hash, efforts } = player.state}
  <div class="stage">
    <RequestForms {player} />
    <div class="sides">
      <section>
        <p class="name">Hash table</p>
        <Buckets
          state={hash}
          label="Buckets"
          values={false}
          columns={1}
          low
          visited={efforts.hash.buckets}
          toneOf={(key) => efforts.hash.tones.get(key)}
        />
        <Costs effort={efforts.hash} side="hash" />
      </section>
      <section>
        <p class="name">Sorted</p>
        <SortedList state={player.state} />
        <Costs effort={efforts.sorted} side="sorted" />
      </section>
    </div>
  </div>
{/snippet}

<style>
.stage {
  display: grid;
  gap: var(--space-3);
}

.sides {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  gap: var(--space-6);
}

section {
  display: grid;
  grid-template-rows: auto minmax(26rem, auto) auto;
  gap: var(--space-1);
  align-content: start;
}

.name {
  margin: 0;
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  font-weight: 600;
}

@container figure (width < 34rem) {
  .sides {
    gap: var(--space-3);
  }
}
</style>
