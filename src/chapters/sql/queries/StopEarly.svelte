<script lang="ts">
// Exercise: rewrite a query so that it stops at the first match.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import PlanTree from '../../../systems/sql/draw/PlanTree.svelte';
import SqlAnswer from '../../../systems/sql/draw/SqlAnswer.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { CREATE_ORDERS } from '../../../systems/sql/shop.ts';
import { type Attempt, SOLUTION, START, tryQuery } from './check.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const exercise = { id: 'queries/stop-early', title: 'Stop at the first match' };
const hints = [
  'Press Run and read the plan. Which operator needs every row before it can return one?',
  'A LIMIT at the end applies to the count’s single row. It has to be between the filter and the count.',
  'Count the rows of a subquery that has LIMIT 1, or use EXISTS, which stops at the first row of its subquery.',
];

let attempt: Attempt | undefined = $state.raw();
</script>

<Exercise {...exercise} {label} {hints} {children} check={(made: Attempt) => made}>
  {#snippet arena(judge, changed)}
    <div class="ui-columns" style:--column="26rem">
      <div>
        <SqlAnswer
          id={exercise.id}
          label="Your query"
          start={START}
          schema={[CREATE_ORDERS]}
          onrun={(text) => judge((attempt = tryQuery(text)))}
          onedit={() => {
            attempt = undefined;
            changed();
          }}
        />
      </div>
      <div>
        {#if attempt?.plan}<PlanTree plan={attempt.plan} />{/if}
      </div>
    </div>
  {/snippet}
  {#snippet solution()}
    <Statement text={SOLUTION} />
    <p>If no order matches, this query still reads the whole table. Only an index avoids that.</p>
  {/snippet}
</Exercise>
