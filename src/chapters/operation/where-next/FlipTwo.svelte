<script lang="ts">
// Exercise: choose a product, change two of FerrisDB's decisions to match it, and say what breaks.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { withChecked } from '../../../kit/ui/checkboxes.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { type Flips, flipsRight, PROMISES } from './flips.ts';
import { DECISIONS, type DecisionId, PRODUCTS, type Product } from './products.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const DECISION_IDS = DECISIONS.map(({ id }) => id);
const PROMISE_IDS = PROMISES.map(({ id }) => id);

let name = $state('PostgreSQL');
let flips: DecisionId[] = $state([]);
let broken: DecisionId[] = $state([]);

function made(): Flips {
  const product = PRODUCTS.find((one) => one.name === name) as Product;
  return { product, flips, broken };
}
</script>

{#snippet solved()}
  <p>
    Each guarantee depends on one decision. For example, PostgreSQL replicates asynchronously by
    default, so an acknowledged write can be lost with its server. It also defaults to read
    committed isolation, so two transactions that are correct alone can produce a wrong result when
    they run concurrently.
  </p>
{/snippet}

<Exercise
  id="where-next/flip-two"
  {label}
  title="Change two decisions"
  check={flipsRight}
  hints={[
    'The table in “How other databases compare” lists where each product differs from FerrisDB.',
    'Match each guarantee to the decision that provides it. Syncing protects against power cuts, and replication against the loss of a server.',
  ]}
  solution={solved}
  {children}
>
  {#snippet arena(judge, changed)}
    <div class="ui-stack ui-text not-content" onchange={changed}>
      <SelectField
        label="Product"
        options={PRODUCTS.map((one) => one.name)}
        value={name}
        onchoose={(chosen) => (name = chosen)}
      />
      <div class="ui-columns">
        <fieldset class="decisions">
          <legend>Two decisions to change</legend>
          {#each DECISIONS as { id, name: decision } (id)}
            <label class="ui-field">
              <input
                type="checkbox"
                value={id}
                bind:checked={
                  () => flips.includes(id),
                  (isChecked) => (flips = withChecked(DECISION_IDS, flips, id, isChecked))
                }
              />
              {decision}
            </label>
          {/each}
        </fieldset>
        <fieldset>
          <legend>Two guarantees that you lose</legend>
          {#each PROMISES as { id, text } (id)}
            <label class="ui-field">
              <input
                type="checkbox"
                value={id}
                bind:checked={
                  () => broken.includes(id),
                  (isChecked) => (broken = withChecked(PROMISE_IDS, broken, id, isChecked))
                }
              />
              {text}
            </label>
          {/each}
        </fieldset>
      </div>
      <div><button class="action" type="button" onclick={() => judge(made())}>Check</button></div>
    </div>
  {/snippet}
</Exercise>

<style>
legend {
  font-weight: 600;
}

.decisions {
  display: grid;
  grid-template-columns: repeat(auto-fill, 6.5rem);
  align-content: start;
}

label {
  min-height: 2rem;
  padding-block: var(--space-1);
  font-size: var(--text-label);
  line-height: 1.2;
}

input {
  flex: none;
}
</style>
