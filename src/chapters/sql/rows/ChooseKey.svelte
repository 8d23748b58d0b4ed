<script lang="ts">
// Exercise: choose a primary key that stores each customer's orders together.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import KeyStrip from '../../../systems/sql/draw/KeyStrip.svelte';
import { stretchesOf } from '../../../systems/sql/draw/key-strip.ts';
import SqlAnswer from '../../../systems/sql/draw/SqlAnswer.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { type KeyAttempt, SOLUTION, START, tryTable } from './check.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const exercise = { id: 'rows/choose-a-key', title: 'Keep a customer’s orders together' };
const hints = [
  'Keys are sorted by their first column, then by their second, and so on.',
  'A primary key can have several columns, and together they must be unique.',
  'Start the key with the column in the WHERE clause, and end it with the column that tells orders apart.',
];

let attempt: KeyAttempt | undefined = $state.raw();
</script>

<Exercise {...exercise} {label} {hints} {children} check={(made: KeyAttempt) => made}>
  {#snippet arena(judge, changed)}
    <div class="ui-columns" style:--column="26rem">
      <div>
        <SqlAnswer
          id={exercise.id}
          label="Table definition"
          start={START}
          schema={[]}
          onrun={(text) => judge((attempt = tryTable(text)))}
          onedit={() => {
            attempt = undefined;
            changed();
          }}
        />
      </div>
      <div>
        {#if attempt?.strip}
          {const { keys, reads, customers } = $derived(attempt.strip)}
          <KeyStrip
            name="Table orders"
            note="the customer of each row, in key order"
            {keys}
            stretches={stretchesOf(keys, reads)}
            cellLabel={({ hex }) => customers.get(hex) ?? ''}
            stateOf={({ hex }) => (customers.get(hex) === '2' ? 'match' : undefined)}
          />
        {/if}
      </div>
    </div>
  {/snippet}
  {#snippet solution()}
    <Statement text={SOLUTION} highlight="(customer_id, id)" />
    <p>The first column groups the rows by customer, and the second makes each key unique.</p>
  {/snippet}
</Exercise>
