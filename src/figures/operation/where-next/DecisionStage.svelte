<script lang="ts">
// The stage of the design decisions figure: seven rows of choices, and the most similar databases.
import type { PlayerOf } from '../../../player/player.svelte.ts';
import { DECISIONS, nearest } from './products.ts';
import { decisions, isWhole } from './scenario.ts';

let { player }: { player: PlayerOf<typeof decisions> } = $props();

const NEAREST = 3;

const uid = $props.id();
const now = $derived(player.state);
const near = $derived(isWhole(now.choices) ? nearest(now.choices).slice(0, NEAREST) : []);
</script>

{#each DECISIONS as { id, name, question, options } (id)}
  <fieldset data-current={now.last?.decision === id ? '' : undefined}>
    <legend><b>{name}</b> {question}</legend>
    <div class="options">
      {#each Object.entries(options) as [option, text] (option)}
        <label>
          <input
            class="sr-only"
            type="radio"
            name="{uid}-{id}"
            value={option}
            checked={now.choices[id] === option}
            onchange={() => player.act({ do: 'decide', decision: id, option })}
            onkeydown={(event) => event.stopPropagation()}
          />
          {text}
        </label>
      {/each}
    </div>
  </fieldset>
{/each}
<div class="near">
  {#each near as { product, differs } (product.name)}
    <p data-same={differs.length === 0 ? '' : undefined}>
      <b>{product.name}</b>
      {differs.length === 0
        ? 'makes the same choices'
        : `differs in ${differs.map(({ name }) => name).join(', ')}`}
    </p>
  {:else}
    <p>Make all seven decisions.</p>
  {/each}
</div>

<style>
  fieldset {
    display: grid;
    grid-template-columns: 20rem 1fr;
    align-items: center;
    min-width: 0;
    margin: 0;
    padding: 0 0 0 var(--space-2);
    border: 0;
    border-inline-start: 3px solid transparent;
  }

  fieldset[data-current] {
    border-color: var(--c-current);
  }

  legend {
    float: left;
    padding: 0;
  }

  legend b {
    display: inline-block;
    min-width: 5rem;
  }

  .options {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-1);
  }

  label {
    display: grid;
    place-items: center;
    min-height: var(--target);
    padding: 0 var(--space-3);
    border-bottom: 3px solid transparent;
    color: var(--ink-soft);
    cursor: pointer;
  }

  label:hover {
    color: var(--ink);
  }

  label:has(:checked) {
    border-color: var(--ink);
    font-weight: 600;
    color: var(--ink);
  }

  label:has(:focus-visible) {
    outline: 2.5px solid var(--accent);
  }

  .near {
    min-height: 6.5rem;
    margin-top: var(--space-3);
    padding-top: var(--space-2);
    border-top: 1px solid var(--line);
  }

  .near p {
    margin: 0 0 var(--space-1);
    color: var(--ink-soft);
  }

  .near b,
  .near [data-same] {
    color: var(--ink);
  }

  @container figure (width < 44rem) {
    fieldset {
      grid-template-columns: 1fr;
    }

    legend {
      padding-top: var(--space-2);
      font-size: var(--text-label);
    }

    label {
      padding: 0 var(--space-2);
    }
  }
</style>
