<script lang="ts">
// Two listings of `readVarint` side by side. The line under the pointer and the line being executed
// are highlighted in both. On narrow screens, the second listing is reduced to the counterpart of
// the highlighted line.
import { INPUTS } from './inputs.ts';
import { ENGINE, type Listing, PORTS } from './ports.ts';
import type { ReadState } from './scenario.ts';

let { state: now, language = $bindable() }: { state: ReadState; language: string } = $props();

const uid = $props.id();
/** The lines of the engine's listing that correspond to the line under the pointer. */
let pointed: readonly number[] | undefined = $state.raw();

const port = $derived(PORTS.find(({ name }) => name === language));
const lit = $derived(pointed ?? [now.line]);
const isLit = (twins: readonly number[] = []) => twins.some((line) => lit.includes(line));
const twins = $derived(port?.lines.filter((_, line) => isLit(port.twins[line])) ?? []);
const input = $derived(INPUTS.find(({ hex }) => hex === now.hex));
</script>

{#snippet listing({ name, lines, twins }: Listing)}
  <div class="listing" data-name={name}>
    <p class="name">{name}</p>
    <ol translate="no">
      {#each lines as line, index (index)}
        <!-- svelte-ignore a11y_no_noninteractive_element_interactions (the figure steps through the same lines by keys) -->
        <li
          data-lit={isLit(twins[index]) ? '' : undefined}
          data-current={twins[index]?.includes(now.line ?? -1) ? '' : undefined}
          onpointerenter={() => (pointed = twins[index])}
          onpointerdown={() => (pointed = twins[index])}
        >
          <code style:--indent="{line.search(/\S/)}ch">{line.trimStart()}</code>
        </li>
      {/each}
    </ol>
  </div>
{/snippet}

<fieldset class="languages">
  <legend class="sr-only">Language to compare</legend>
  {#each PORTS as { name } (name)}
    <label>
      <input
        class="sr-only"
        type="radio"
        name="{uid}-language"
        value={name}
        bind:group={language}
        onkeydown={(event) => event.stopPropagation()}
      />
      {name}
    </label>
  {/each}
</fieldset>
<!-- svelte-ignore a11y_no_static_element_interactions (only forgets what was pointed at) -->
<div class="pair" onpointerleave={() => (pointed = undefined)}>
  {@render listing(ENGINE)}
  {#if port}{@render listing(port)}{/if}
</div>
<div class="twin" aria-hidden="true" translate="no">
  <p class="name">{port?.name}</p>
  <code>{twins.map((line) => line.trim()).join('\n') || ' '}</code>
</div>
<dl class="printed">
  <dt>TypeScript (live)</dt>
  <dd>{now.result ?? '…'}</dd>
  <dt>{port?.name} {port?.version} (recorded)</dt>
  <dd>{input ? port?.printed[input.hex] : '…'}</dd>
</dl>

<style>
.languages {
  display: flex;
  gap: var(--space-1);
  margin: 0 0 var(--space-2);
  padding: 0;
  border: 0;
}

.languages label {
  display: grid;
  place-items: center;
  min-height: var(--target);
  padding: 0 var(--space-3);
  border-bottom: 3px solid transparent;
  color: var(--ink-soft);
  cursor: pointer;
}

.languages label:has(:checked) {
  border-color: var(--ink);
  font-weight: 600;
  color: var(--ink);
}

.languages label:has(:focus-visible) {
  outline: 2.5px solid var(--accent);
}

.pair {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--space-4);
}

.listing {
  min-width: 0;
}

.name {
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

ol {
  margin: 0;
  padding: 0;
  border-top: 1px solid var(--line);
  list-style: none;
}

li {
  margin: 0;
  padding: 1px var(--space-1);
  border-inline-start: 3px solid transparent;
  line-height: 1.35;
}

li[data-lit] {
  background: var(--accent-wash);
}

li[data-current] {
  border-color: var(--c-current);
}

code {
  display: block;
  padding: 0;
  background: none;
  border: 0;
  font-family: var(--font-mono);
  font-size: 0.75rem;
  font-variant-ligatures: none;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

/* A hanging indent distinguishes a wrapped line from two separate lines. */
li code {
  padding-inline-start: calc(var(--indent) + 4ch);
  text-indent: -4ch;
}

.twin {
  display: none;
}

.printed {
  display: grid;
  grid-template-columns: 1fr 1fr;
  grid-template-rows: auto auto;
  grid-auto-flow: column;
  gap: 0 var(--space-4);
  margin: var(--space-3) 0 0;
}

dt {
  font-size: var(--text-label);
  color: var(--ink-soft);
}

dd {
  min-height: 2lh;
  margin: 0;
  font-family: var(--font-mono);
  overflow-wrap: anywhere;
}

@container figure (max-width: 44rem) {
  .pair {
    grid-template-columns: 1fr;
  }

  .pair .listing + .listing {
    display: none;
  }

  .twin {
    display: block;
    min-height: 4.5rem;
    margin-top: var(--space-3);
  }

  .twin code {
    padding: var(--space-1);
    background: var(--accent-wash);
  }
}
</style>
