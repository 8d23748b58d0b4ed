<script lang="ts">
// The hash table figure, which shows how a key is assigned to a bucket and found again.
import Buckets from '../../../kit/draw/Buckets.svelte';
import HashBits from '../../../kit/draw/HashBits.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { hashCount } from '../../../kit/worlds/projections/hash.ts';
import Console from './Console.svelte';
import LookupStage from './LookupStage.svelte';
import { hashTable } from './scenario.ts';
</script>

<Figure
  scenario={hashTable}
  question="How does a hash table find a key?"
  stageLabel="Lookup"
  stageHeight="20rem"
  actions="none"
  tabs={[{ id: 'console', label: 'Console', body: consoleView }]}
>
  {#snippet stage(player)}
    <LookupStage {player} />
  {/snippet}
</Figure>

{#snippet consoleView(player: PlayerOf<typeof hashTable>)}
  {@const { table, gone } = player.state}
  <div class="stage">
    <Console {player} />
    <div class="table">
      <HashBits look={gone ? undefined : table.look} buckets={table.buckets.length} />
      <Buckets state={table} {gone} label="Buckets" />
      <p class="counts">
        {#if gone}
          Entries lost: {hashCount(table)}.
        {:else}
          Entries: {hashCount(table)}, in {table.buckets.length} buckets. So far: keys hashed {table.picks},
          checked {table.probes}, moved {table.moves}.
        {/if}
      </p>
    </div>
  </div>
{/snippet}

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 19rem) minmax(0, 1fr);
  gap: var(--space-4) var(--space-6);
}

.table {
  display: grid;
  grid-template-rows: auto minmax(17rem, auto) auto;
  gap: var(--space-2);
}

.counts {
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

@container figure (width < 48rem) {
  .stage {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
