<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { staleStatistics } from './scenario.ts';

await prepare(staleStatistics);
</script>

<script lang="ts">
// Figure: the planner chooses an index by the entries that it expects, and the query pays for the
// entries that the index holds.
import Table from '../../../kit/draw/Table.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import Statement from '../../../kit/draw/sql/Statement.svelte';
import Entries from './Entries.svelte';
import { CONDITIONS, INDEXES, QUERY } from './world.ts';

const PHASES = [
  ['before', 'At first'],
  ['stale', 'After the import'],
  ['analyzed', 'After ANALYZE'],
] as const;
</script>

<Figure scenario={staleStatistics} question="Which index does the planner choose?" storyPresses={3}>
  {#snippet stage({ state })}
    {const countMax = $derived(state.actual.by_status)}
    <div class="ui-stack" style:--gap="var(--space-1)">
      <Statement text={QUERY} />
      {#each INDEXES as index (index)}
        {const scan = $derived(state.scan?.index === index ? state.scan : undefined)}
        <div class="index">
          <Table name="Index {index}" note={CONDITIONS[index]}>
            <div class="sides ui-equal">
              <Entries kind="estimated" {index} count={state.estimated[index]} {countMax} />
              <Entries
                kind="actual"
                {index}
                count={state.actual[index]}
                read={scan?.entries}
                {countMax}
              />
            </div>
          </Table>
          {#if scan}<b class="chosen">Chosen</b>{/if}
        </div>
      {/each}
      <div class="costs ui-equal">
        {#each PHASES as [phase, label] (phase)}
          {const keys = $derived(state.costs[phase])}
          <p data-part={phase}>
            <span class="ui-note">{label}</span>
            <b class={{ 'ui-bad': phase === 'stale' && keys }}>
              {keys ? `${grouped(keys)} keys read` : '–'}
            </b>
          </p>
        {/each}
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.index {
  position: relative;
}

.chosen {
  position: absolute;
  inset: 0 0 auto auto;
  padding: 2px var(--space-2);
  background: var(--c-current);
  color: var(--on-solid);
  font-size: var(--text-label);
}

.sides {
  gap: var(--space-3);
}

.costs p {
  display: grid;
  line-height: 1.2;
  text-align: center;
}
</style>
