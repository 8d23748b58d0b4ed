<script lang="ts">
// An engine function next to one of its ports, each with its result. The current lines, or those
// under the pointer, are highlighted in both. A narrow figure shows only those lines of the port.
import type { Listing, Port } from './listing.ts';

interface Props {
  engine: Listing;
  port: Port;
  /** The current lines of the engine's listing. */
  current: readonly number[];
  /** The input, by which the port's recorded result is found. */
  input: string;
  /** The engine's result, once the function has returned. */
  result: string | number | undefined;
}
let { engine, port, current, input, result }: Props = $props();

/** The lines under the pointer. A finger leaves them highlighted until the next step. */
let pointed: readonly number[] | undefined = $derived(current && undefined);
</script>

{#snippet listing({ name, lines, counterparts }: Listing, note: string, output: Props['result'])}
  <div class={['listing', { port: name === port.name }]}>
    <p class="ui-spread">
      <span><b>{name}</b> <span class="ui-note">{note}</span></span>
      {#if result !== undefined}<b class="ui-mono result" data-part="result">→ {output}</b>{/if}
    </p>
    <ol class="ui-panel ui-mono" translate="no">
      {#each lines as line, index (index)}
        {const counterpart = $derived(counterparts[index] as number)}
        <!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keyboard steps through the same lines) -->
        <li
          class={['ui-break', { lit: (pointed ?? current).includes(counterpart) }]}
          data-part={current.includes(counterpart) ? 'code' : undefined}
          style:--indent="{line.search(/\S/)}ch"
          onpointerenter={() => (pointed = [counterpart])}
          onpointerleave={({ pointerType }) => pointerType === 'mouse' && (pointed = undefined)}
        >
          {line.trimStart()}
        </li>
      {/each}
    </ol>
  </div>
{/snippet}

<div class="listings">
  {@render listing(engine, 'running in this page', result)}
  {@render listing(port, `${port.version}, recorded`, port.printed[input])}
</div>

<style>
.listings {
  display: grid;
  grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
  gap: var(--space-2) var(--space-4);
  margin-top: var(--space-2);
}

.listing {
  display: grid;
  grid-template-rows: auto 1fr;
  gap: 3px;
}

ol {
  padding: var(--space-2);
  font-size: var(--text-min);
}

/* A hanging indent distinguishes a wrapped line from two separate lines. */
li {
  padding-inline-start: calc(var(--indent) + 4ch);
  text-indent: -4ch;
}

.lit {
  background: var(--c-current-wash);
}

/* Adjacent lines share one highlight, instead of an outline each. */
.listings .listing li:global([data-focus]) {
  outline: none;
  box-shadow: -4px 0 0 var(--highlight);
  font-weight: 700;
}

@container figure (width < 44rem) {
  .listings {
    grid-template-columns: minmax(0, 1fr);
  }

  ol {
    padding-block: var(--space-1);
    line-height: 1.25;
  }

  .port ol {
    min-height: calc(3lh + 2 * var(--space-1));
  }

  .port li:not(.lit) {
    display: none;
  }
}
</style>
