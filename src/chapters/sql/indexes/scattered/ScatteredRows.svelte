<script lang="ts" module>
import { prepare } from '../../../../kit/play/history.ts';
import { scatteredRows } from './scenario.ts';

await prepare(scatteredRows);
</script>

<script lang="ts">
// Figure: the rows that match a query are scattered in the table, and adjacent in an index.
import Figure from '../../../../kit/ui/Figure.svelte';
import { plural } from '../../../../kit/text/format.ts';
import Statement from '../../../../systems/sql/draw/Statement.svelte';
import Grids from './Grids.svelte';
import { conditionOf, queryOf } from './world.ts';

const COSTS = [
  ['scan', 'Without an index'],
  ['indexed', 'With the index'],
] as const;
</script>

<Figure scenario={scatteredRows} question="How many keys does the query read?" storyPresses={2}>
  {#snippet stage({ state })}
    <div class="ui-stack" style:--gap="var(--space-1)">
      <Statement text={queryOf(state.customer)} highlight={conditionOf(state.customer)} />
      <Grids now={state} />
      <div class="costs ui-equal">
        {#each COSTS as [kind, label] (kind)}
          {const count = $derived(state.costs[kind])}
          <p data-part={kind}>
            <span class="ui-note">{label}</span>
            <b>{count === undefined ? '–' : `${plural(count, 'key')} read`}</b>
          </p>
        {/each}
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.costs p {
  display: flex;
  flex-flow: column;
  gap: 0 var(--space-2);
  align-items: center;
  justify-content: center;
  line-height: 1.2;
}

@container figure (width >= 36rem) {
  .costs p {
    flex-flow: row;
    align-items: baseline;
  }
}
</style>
