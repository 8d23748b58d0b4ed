<script lang="ts">
// Exercise: rewrite a query, and add indexes, until it meets a budget of round trips and keys.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import PlanTree from '../../../systems/sql/draw/PlanTree.svelte';
import SqlAnswer from '../../../systems/sql/draw/SqlAnswer.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { CREATE_CUSTOMERS, CREATE_ORDERS } from '../../../systems/sql/shop.ts';
import { type Attempt, attempt, SOLUTION, START } from './budget.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const id = 'joins/round-trip-budget';
let last: Attempt | undefined = $state.raw();
</script>

<Exercise
  id="joins/round-trip-budget"
  {label}
  title="Meet a round-trip budget"
  check={({ verdict }: Attempt) => verdict}
  hints={[
    'Run the query and read its plan. The subquery runs once for each order.',
    'A join looks up all of the customers in one request. Then check how many orders the plan reads.',
    [
      'No index covers ',
      { code: 'orders.customer_id' },
      '. Create one, and keep the condition on that column, so that one range finds all of the orders.',
    ],
  ]}
  {children}
>
  {#snippet arena(judge, changed)}
    <div class="ui-columns" style:--column="26rem">
      <div>
        <SqlAnswer
          {id}
          label="Your indexes and query"
          start={START}
          schema={[CREATE_CUSTOMERS, CREATE_ORDERS]}
          onrun={(text) => {
            last = attempt(text);
            judge(last);
          }}
          onedit={() => {
            last = undefined;
            changed();
          }}
        />
      </div>
      <div>
        {#if last?.plan}<PlanTree plan={last.plan} />{/if}
      </div>
    </div>
  {/snippet}
  {#snippet solution()}
    <Statement text={SOLUTION} />
  {/snippet}
</Exercise>
