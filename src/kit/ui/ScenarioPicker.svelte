<script lang="ts" generics="S extends AnyScenario">
// A selector that shows one of several scenarios, chosen by ID and seed from a link or by the
// reader.
import { onMount, type Snippet } from 'svelte';
import { figureOfLink } from '../play/link-figure.ts';
import type { AnyScenario } from '../play/scenario.ts';

interface Props {
  /** The initial scenario. */
  first: S;
  /** Scenarios that are not offered can be opened only by a link. */
  choices: readonly { readonly id: string; readonly label: string; readonly isOffered: boolean }[];
  /** Looks up a scenario by ID. Resolves to undefined if there is none. */
  find: (id: string) => Promise<S | undefined>;
  figure: Snippet<[scenario: S]>;
}
let { first, choices, find, figure }: Props = $props();

const uid = $props.id();

// svelte-ignore state_referenced_locally (where the reader begins)
let scenario: S = $state.raw(first);
// svelte-ignore state_referenced_locally
let seed = $state(first.seed);
// svelte-ignore state_referenced_locally
let chosenId = $state(first.id);
/** Incremented on every selection, so that the figure is recreated. */
let generation = $state(0);

async function show(id: string, withSeed: number): Promise<void> {
  const found = await find(id);
  if (!found) return;
  scenario = { ...found, seed: withSeed };
  chosenId = id;
  seed = withSeed;
  generation++;
}

/** Switches to the scenario that the URL names, if it differs. The figure then opens the link. */
async function openLink(): Promise<void> {
  const id = figureOfLink(location.hash);
  if (id === undefined || id === scenario.id) return;
  const found = await find(id);
  if (!found) return;
  scenario = found;
  chosenId = id;
  generation++;
}

onMount(() => void openLink());
</script>

<svelte:window onhashchange={openLink} />

<form
  class="not-content ui-row"
  data-opens={choices.map(({ id }) => id).join(' ')}
  onsubmit={(event) => {
    event.preventDefault();
    void show(chosenId, seed);
  }}
>
  <label for="{uid}-scenario">World</label>
  <select id="{uid}-scenario" bind:value={chosenId}>
    {#each choices as { id, label, isOffered } (id)}
      {#if isOffered || chosenId === id}<option value={id}>{label}</option>{/if}
    {/each}
  </select>
  <label for="{uid}-seed">Seed</label>
  <input
    id="{uid}-seed"
    type="number"
    min="0"
    max="4294967295"
    step="1"
    required
    bind:value={seed}
  />
  <button type="submit">Show</button>
</form>

{#key generation}
  {@render figure(scenario)}
{/key}

<style>
form {
  gap: var(--space-2) var(--space-3);
  margin-block-end: var(--space-4);
}

select,
input,
button {
  min-height: var(--target);
  padding: 0 var(--space-3);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  color: var(--ink);
}

input {
  width: 9rem;
  font-family: var(--font-mono);
}

button {
  font-weight: 600;
  cursor: pointer;
}
</style>
