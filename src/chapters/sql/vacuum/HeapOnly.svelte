<script lang="ts">
// Exercise: choose the indexes and the fillfactor with which a job's updates are heap-only.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { withChecked } from '../../../kit/ui/checkboxes.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { BEST, checkDesign, START } from './check.ts';
import { COLUMNS, FILLFACTORS, JOB, LOGIN } from './designs.ts';

let { label, children }: { label: string; children?: Snippet } = $props();

const exercise = { id: 'vacuum/heap-only', title: 'Make every update heap-only' };
const hints = [
  'Which index refers to a column that the job changes?',
  'The job is one transaction, so no version can be pruned while it runs. Each page needs room for a second version of a fifth of its rows.',
];
const options = FILLFACTORS.map((value) => [value, String(value)] as const);

let fillfactor = $state(START.fillfactor);
let indexed = $state([...START.indexed]);
</script>

<Exercise {...exercise} {label} {hints} {children} check={checkDesign}>
  {#snippet arena(judge, changed)}
    <div class="ui-stack ui-text" onchange={changed}>
      <Statement label="Login" text={LOGIN} />
      <Statement label="Job" text={JOB} />
      <div class="ui-row">
        {#each COLUMNS as column (column)}
          <label class="ui-field">
            <input
              type="checkbox"
              value={column}
              bind:checked={
                () => indexed.includes(column),
                (isChecked) => (indexed = withChecked(COLUMNS, indexed, column, isChecked))
              }
            />
            Index on {column}
          </label>
        {/each}
      </div>
      <RadioRow
        label="fillfactor"
        {options}
        value={fillfactor}
        onchoose={(value) => (fillfactor = value)}
      />
      <p>
        <button class="action" type="button" onclick={() => judge({ fillfactor, indexed })}>
          Check the design
        </button>
      </p>
    </div>
  {/snippet}
  {#snippet solution()}
    <p>
      Keep the index on <code>email</code>, drop the one on <code>last_seen</code>, and set
      <code>fillfactor</code> to {BEST.fillfactor}.
    </p>
  {/snippet}
</Exercise>

<style>
.ui-row {
  --gap: 0 var(--space-6);
}
</style>
