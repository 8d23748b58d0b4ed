<script lang="ts">
// The recovery steps figure: the files in the order in which recovery reads them, and the writes
// that it restores to memory.
import Cells from '../../../kit/draw/Cells.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { tablesText } from '../../../kit/events/store.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { logCells, memoryCells, writeCell } from './cells.ts';
import { recoverySteps } from './scenario.ts';
</script>

<Figure
  scenario={recoverySteps}
  question="Where does recovery find the writes?"
  stopsAtEvents
  stageHeight="21.5rem"
>
  {#snippet stage({ state, cursor })}
    {const { store, manifest, tableWrites } = $derived(state)}
    {const logs = $derived(
      store.logs.map((log) => ({
        name: `Log ${log.number}`,
        records: logCells(state, log),
      })),
    )}
    {const isCached = $derived(
      store.phase !== 'off' &&
        logs.some(({ records }) => records.some(({ concept }) => concept === 'volatile')),
    )}
    <div class="media ui-stack">
      <Medium kind="memory" isOff={store.phase === 'off' && cursor > 0}>
        <Cells cells={memoryCells(state)} label="Writes in memory" />
      </Medium>
      <Medium
        kind="disk"
        note={isCached ? 'A dashed record is only in the page cache.' : undefined}
      >
        <div class="ui-stack" style:--gap="5px">
          <Log name="Manifest" part="manifest" --log-height="2rem">
            {#if manifest.tables.length > 0}
              Use {tablesText(manifest.tables)}. Replay from log {manifest.logNumber}.
            {:else}
              No tables. Replay every log.
            {/if}
          </Log>
          {#each tableWrites as { table, writes } (table)}
            <Table
              name="Table {table}"
              part="table"
              concept={manifest.tables.includes(table) ? 'durable' : 'volatile'}
              cells={writes.map((id) => writeCell(state, id))}
            />
          {/each}
          {#each logs as log (log.name)}<Log {...log} />{/each}
        </div>
      </Medium>
    </div>
  {/snippet}
</Figure>

<style>
.media :global(.ui-cells) {
  min-height: 2.25rem;
}

.media :global(.ui-cell) {
  min-width: 20%;
  font: var(--text-label) / 1.15 var(--font-ui);
}
</style>
