<script lang="ts">
// Exercise: serve three queries with two indexes.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { plural } from '../../../kit/text/format.ts';
import PlanTree from '../../../systems/sql/draw/PlanTree.svelte';
import SqlAnswer from '../../../systems/sql/draw/SqlAnswer.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { CREATE_ORDERS } from '../../../systems/sql/shop.ts';
import { type IndexAttempt, QUERIES, SOLUTION, START, tryIndexes } from './check.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const exercise = { id: 'indexes/two-indexes', title: 'Serve three queries with two indexes' };
const hints = [
  'An index also serves queries that use only its first column, so two of the queries can share one.',
  'The order of the conditions in the WHERE clause does not matter. The order of the columns in the index does.',
  'In each index, put the column that is compared with = first, and the column of the range or sort second.',
];

let attempt: IndexAttempt | undefined = $state.raw();
</script>

<Exercise {...exercise} {label} {hints} {children} check={(made: IndexAttempt) => made}>
  {#snippet arena(judge, changed)}
    <div class="ui-columns" style:--column="26rem">
      <ol class="ui-stack ui-list">
        {#each QUERIES as query, position (query)}
          {const cost = $derived(attempt?.costs?.[position])}
          <li>
            <Statement label={String(position + 1)} text={query} />
            {#if cost}
              <div class="cost ui-spread">
                <PlanTree plan={cost.plan} />
                <b class={cost.isServed ? 'ui-good' : 'ui-bad'}>
                  {cost.isServed ? '✓' : '✗'}
                  {cost.keyCount} keys for {plural(cost.rowCount, 'row')}
                </b>
              </div>
            {/if}
          </li>
        {/each}
      </ol>
      <div>
        <SqlAnswer
          id={exercise.id}
          label="Index definitions"
          start={START}
          schema={[CREATE_ORDERS]}
          onrun={(text) => judge((attempt = tryIndexes(text)))}
          onedit={changed}
        />
      </div>
    </div>
  {/snippet}
  {#snippet solution()}
    <Statement text={SOLUTION} />
    <p>
      Queries 1 and 2 share the first index. In the second, the new orders are adjacent and already
      sorted by day, so query 3 stops after five entries.
    </p>
  {/snippet}
</Exercise>

<style>
.cost {
  padding: var(--space-1) var(--space-3);
  font: var(--text-ui) var(--font-ui);
}
</style>
