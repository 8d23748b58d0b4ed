<script lang="ts">
// Exercise: write a keyset query that handles ties.
import type { Snippet } from 'svelte';
import type { Verdict } from '../../../kit/exercise/check.ts';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import SqlAnswer from '../../../systems/sql/draw/SqlAnswer.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { CREATE_ORDERS } from '../../../systems/sql/shop.ts';
import { SOLUTION, START, tryNextPage } from './check.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const exercise = { id: 'pagination/next-page', title: 'Page through the largest orders' };
const hints = [
  'Replace OFFSET with a WHERE clause that compares each row with the last row of the previous page.',
  'Several orders have the same total, and a page can end among them.',
  'An order comes later if its total is smaller, or if its total is equal and its ID is smaller. Use plain comparisons with AND and OR, or compare the pair (total, id) with the cursor.',
];
</script>

<Exercise {...exercise} {label} {hints} {children} check={(made: Verdict) => made}>
  {#snippet arena(judge, changed)}
    <SqlAnswer
      id={exercise.id}
      label="Query for the next page"
      start={START}
      schema={[CREATE_ORDERS]}
      onrun={(text) => judge(tryNextPage(text))}
      onedit={changed}
    />
  {/snippet}
  {#snippet solution()}
    <Statement text={SOLUTION} />
    <p>
      Together, the conditions describe the index entries after the cursor, which are one range. The
      row comparison <code>(total, id) &lt; (:total, :id)</code> describes the same range. Both forms
      also use the index in PostgreSQL.
    </p>
  {/snippet}
</Exercise>
