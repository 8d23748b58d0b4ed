<script lang="ts">
// Exercise: choose a product, change two of FerrisDB's decisions to match it, and say what breaks.
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { type Flips, flipsRight, PROMISES } from './flips.ts';
import { DECISIONS, type DecisionId, PRODUCTS, type Product } from './products.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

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
    'The table above lists each product’s choices.',
    'Match each guarantee to the decision that provides it. Syncing protects against power failures, and replication against the loss of a server.',
  ]}
  solution={solved}
  {children}
>
  {#snippet arena(judge, changed)}
    <div class="arena not-content" onchange={changed}>
      <label class="product">
        Product
        <select bind:value={name}>
          {#each PRODUCTS as one (one.name)}<option>{one.name}</option>{/each}
        </select>
      </label>
      <fieldset>
        <legend>Two decisions to change</legend>
        {#each DECISIONS as { id, question } (id)}
          <label><input type="checkbox" value={id} bind:group={flips} /> {question}</label>
        {/each}
      </fieldset>
      <fieldset>
        <legend>Two guarantees that you lose</legend>
        {#each PROMISES as { id, text } (id)}
          <label><input type="checkbox" value={id} bind:group={broken} /> {text}</label>
        {/each}
      </fieldset>
      <button class="action" type="button" onclick={() => judge(made())}>Check</button>
    </div>
  {/snippet}
</Exercise>

<style>
.arena {
  display: grid;
  grid-template-columns: 1fr 1.6fr;
  gap: var(--space-4) var(--space-6);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
}

.product,
.action {
  grid-column: 1 / -1;
  justify-self: start;
}

select {
  min-height: var(--target);
  margin-inline-start: var(--space-2);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font: inherit;
  color: var(--ink);
}

fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}

legend {
  padding: 0;
  font-weight: 600;
}

fieldset label {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: 2.75rem;
  line-height: 1.3;
}

input {
  flex: none;
  width: 1.1rem;
  height: 1.1rem;
  accent-color: var(--accent);
}

@media (max-width: 45em) {
  .arena {
    grid-template-columns: 1fr;
  }
}
</style>
