<script lang="ts">
// Shows the engine's source, highlighting the line that emitted the current event.
// src/site/build/engine-scan.mjs finds that line at build time.
import { tick } from 'svelte';
import { emitterOf, linesOf } from '../play/source-map.ts';

let { type }: { type: string | undefined } = $props();

const place = $derived(type === undefined ? undefined : emitterOf(type));
let lines: readonly string[] = $state.raw([]);
let shownFile = $state('');
let scroller: HTMLElement | undefined = $state();

$effect(() => {
  if (place) void show(place.file, place.line);
});

async function show(file: string, line: number): Promise<void> {
  if (file !== shownFile) {
    const loaded = await linesOf(file);
    if (place?.file !== file) return;
    lines = loaded;
    shownFile = file;
  }
  await tick();
  const lit = scroller?.children[line - 1];
  if (!(lit instanceof HTMLElement) || !scroller) return;
  scroller.scrollTop = lit.offsetTop - scroller.clientHeight / 2;
}
</script>

<div class="source">
  <p class="place ui-mono" translate="no">
    {#if place}{place.file}<span class="ui-soft">:{place.line}</span>{:else if type}The engine
      doesn’t emit <code class="ui-break">
        {type}
      </code>; this figure does.{:else}Step forward to highlight the line that emits each event.{/if}
  </p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scroll container has to be reachable by keyboard) -->
  <div
    class="code ui-mono"
    role="region"
    aria-label="Source of the engine"
    tabindex="0"
    translate="no"
    bind:this={scroller}
  >
    {#each lines as html, index (index)}
      <div
        class="line"
        aria-current={index + 1 === place?.line && shownFile === place.file ? 'step' : undefined}
      >
        <span class="number" aria-hidden="true">{index + 1}</span>
        <!-- eslint-disable-next-line -- made at build time from the engine's own files -->
        <code class="ui-break">{@html html || ' '}</code>
      </div>
    {/each}
  </div>
</div>

<style>
.source {
  display: grid;
  grid-template-rows: auto 1fr;
  height: max(var(--stage-height, 16rem) - 2 * var(--figure-pad, 1rem), 13rem);
}

.place {
  padding-block-end: var(--space-2);
}

.code {
  position: relative;
  min-height: 0;
  overflow-y: auto;
  border: 1px solid var(--line);
  line-height: 1.55;
}

.line {
  display: grid;
  grid-template-columns: 3.25em 1fr;
}

.line[aria-current] {
  outline: 2px solid var(--c-current);
  outline-offset: -2px;
  background: var(--accent-wash);
}

.number {
  padding-inline-end: 1em;
  text-align: end;
  color: var(--ink-soft);
  user-select: none;
}

code {
  padding: 0;
  background: none;
  border: 0;
  font: inherit;
  color: inherit;
  white-space: pre-wrap;
  /* A wrapped line hangs, so that it isn't taken for two. */
  padding-inline-start: 2ch;
  text-indent: -2ch;
}

code :global(.k) {
  font-weight: 700;
}
code :global(.s) {
  color: var(--f-value-ink);
}
code :global(.n) {
  color: var(--f-key-ink);
}
code :global(:is(.t, .f)) {
  color: var(--f-length-ink);
}
code :global(.c) {
  color: var(--ink-soft);
}
</style>
