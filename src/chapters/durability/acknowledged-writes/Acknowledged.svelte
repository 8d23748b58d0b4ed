<script lang="ts">
// The chapter's opening figure: orders travel from a client to the disk, and a power cut shows which
// acknowledgments were premature. The second tab has the log's layout and all of the disk faults.
import type { SyncMode } from '../../../kit/engine.ts';
import { actInPlace } from '../../../kit/play/act-in-place.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import Icon from '../../../kit/ui/Icon.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import OrderRows from './OrderRows.svelte';
import PromiseStage from './PromiseStage.svelte';
import { promise, SYNCS } from './scenario.ts';

const player = new Player(promise);
let sync: SyncMode = $state('none');

const isOff = $derived(player.state.store.phase === 'off');
const cannotWrite = $derived(player.buttons[0]?.unavailable);

/** Cuts the power at the cursor, and restarts with none of the unsynced data. */
function crash(): void {
  if (!isOff) actInPlace(player, { do: 'cut' });
  player.act({ do: 'restart', survive: 'nothing' });
}
</script>

<Figure
  scenario={promise}
  {player}
  question="Can a power cut lose an acknowledged order?"
  stageLabel="Orders"
  stageHeight="24rem"
  actions="none"
  tabs={[{ id: 'faults', label: 'Disk faults', body: faults }]}
>
  {#snippet stage()}
    <OrderRows store={player.state.store} lies={player.state.lies} />
    <div class="controls full-rows">
      <RadioRow
        label="Sync mode"
        options={SYNCS.map((mode) => [mode, mode] as const)}
        value={sync}
        onchoose={(mode) => (sync = mode)}
      />
      <button
        class="action"
        type="button"
        disabled={cannotWrite !== undefined}
        title={cannotWrite}
        onclick={() => player.act({ do: 'write', sync })}
      >
        Write an order
      </button>
      <button
        class="action power"
        type="button"
        data-kind={isOff ? undefined : 'fault'}
        onclick={crash}
      >
        {#if isOff}Restart{:else}<Icon name="crash" size={18} />Cut the power{/if}
      </button>
    </div>
  {/snippet}
</Figure>

{#snippet faults()}
  <PromiseStage state={player.state} entry={player.entry} />
  <Actions {player} />
{/snippet}

<style>
.controls {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin-top: var(--space-3);
}

.power {
  margin-inline-start: auto;
}

@container figure (width < 40rem) {
  .controls > :global(.radio-row) {
    flex-basis: 100%;
  }
}
</style>
