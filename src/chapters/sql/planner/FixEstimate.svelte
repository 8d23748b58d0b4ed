<script lang="ts">
// Exercise: find the wrong estimate in a join, and correct it.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import PlanTree from '../../../systems/sql/draw/PlanTree.svelte';
import SqlAnswer from '../../../systems/sql/draw/SqlAnswer.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { QUERY, type RemedyAttempt, SCHEMA, SOLUTION, START, tryRemedy } from './check.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const exercise = { id: 'planner/fix-estimate', title: 'Fix a join that starts at the wrong table' };
const hints = [
  'Press Run and read the plan. Why does the marked operator return far more rows than estimated?',
  'A brand makes products of one category, so the second condition on products removes no rows.',
  'ANALYZE records two columns together if an index starts with both, so the index must exist first.',
];

let attempt: RemedyAttempt | undefined = $state.raw();
</script>

<Exercise {...exercise} {label} {hints} {children} check={(made: RemedyAttempt) => made}>
  {#snippet arena(judge, changed)}
    <div class="ui-columns" style:--column="26rem">
      <div>
        <div class="query"><Statement text={QUERY} /></div>
        <SqlAnswer
          id={exercise.id}
          label="Statements to run before the query"
          start={START}
          schema={SCHEMA}
          onrun={(text) => judge((attempt = tryRemedy(text)))}
          onedit={() => {
            attempt = undefined;
            changed();
          }}
        />
      </div>
      <div>
        {#if attempt?.plan}<PlanTree plan={attempt.plan} hasEstimates />{/if}
      </div>
    </div>
  {/snippet}
  {#snippet solution()}
    <Statement text={SOLUTION} />
    <p>
      The planner now knows how many products match, so it starts from the day’s sales instead. The
      new plan does not even read the new index.
    </p>
  {/snippet}
</Exercise>

<style>
.query {
  margin-block-end: var(--space-3);
}
</style>
