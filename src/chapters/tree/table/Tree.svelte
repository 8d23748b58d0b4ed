<script lang="ts">
// A table file as a tree of footer, index, blocks, restart points and entries. The tree is one tab
// stop; Up and Down move between nodes, and Home and End go to the first and last.

import { orderOfSeen } from './order-word.ts';
import type { Seen } from './projection.ts';
import type { BlockShape, TableShape } from './shape.ts';

interface Props {
  shape: TableShape;
  lit: string | undefined;
  current: readonly string[];
  seen: readonly Seen[];
  /** The index of the block that the lookup has read. */
  block: number | undefined;
  onpoint: (id: string | undefined) => void;
}
let { shape, lit, current, seen, block, onpoint }: Props = $props();

let root: HTMLElement;
/** The ID of the node that is the tab stop. */
let stop = $state('footer');

const verdicts = $derived(new Map(seen.map(({ id, order }) => [id, order])));
const sizeOf = (id: string) => shape.regions.find((region) => region.id === id)?.span;

function onkeydown(event: KeyboardEvent): void {
  const step = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
  if (step === undefined || event.shiftKey) return;
  event.preventDefault();
  // Skip hidden nodes. On narrow screens only the block being read is expanded.
  const nodes = [...root.querySelectorAll<HTMLElement>('[data-node]')].filter(
    (node) => node.offsetParent !== null,
  );
  const now = nodes.findIndex((node) => node.dataset.node === stop);
  nodes[Math.min(Math.max(now + step, 0), nodes.length - 1)]?.focus();
}

function onfocus(id: string): void {
  stop = id;
  onpoint(id);
}

/** Groups a block's entries by restart point. */
function groupsOf(shown: BlockShape) {
  return shown.restarts.map((first, restart) => ({
    restart,
    entries: shown.entries
      .slice(first, shown.restarts[restart + 1])
      .map((entry, place) => ({ entry, isFirst: place === 0 })),
  }));
}
</script>

{#snippet node(id: string, content: import('svelte').Snippet)}
  {@const verdict = verdicts.get(id)}
  {@const order = orderOfSeen(id, verdict)}
  <button
    type="button"
    class="node-button"
    data-node={id}
    data-part={id}
    data-lit={id === lit ? '' : undefined}
    data-seen={verdict}
    aria-current={current.includes(id) ? 'step' : undefined}
    tabindex={id === stop ? 0 : -1}
    onfocus={() => onfocus(id)}
    onblur={() => onpoint(undefined)}
    onpointerenter={() => onpoint(id)}
    onpointerleave={() => onpoint(undefined)}
    onclick={() => onfocus(id)}
  >
    {@render content()}{#if order}<span class="order" title={order.word} aria-hidden="true">
        {order.sign}
      </span><span class="sr-only">{order.word}</span>{/if}
  </button>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div
  class="tree ui-stack ui-mono"
  role="group"
  aria-label="The table as a tree"
  translate="no"
  bind:this={root}
  {onkeydown}
>
  <div class="ui-row">
    {#snippet footer()}footer <small>{sizeOf('footer')?.size} B, read on open</small>{/snippet}
    {@render node('footer', footer)}
  </div>
  <div class="ui-row">
    {#snippet filter()}filter{/snippet}
    {@render node('filter', filter)}
    {#snippet index()}index{/snippet}
    {@render node('index', index)}
    {#snippet properties()}properties{/snippet}
    {@render node('properties', properties)}
  </div>
  <div class="ui-columns" style:--column="9.1rem" style:--gap="var(--space-2)">
    {#each shape.blocks as each, at (each.id)}
      <div class="block" data-open={at === block ? '' : undefined}>
        {#snippet separator()}<span class="field" data-field="key">{each.separator || '“”'}</span> ≤{/snippet}
        {@render node(`separator:${at}`, separator)}
        {#snippet heading()}block {at} <small>{each.span.size} B</small>{/snippet}
        {@render node(each.id, heading)}
        {#each groupsOf(each) as { restart, entries } (restart)}
          <div class="group">
            {#snippet point()}<small>restart {restart}</small>{/snippet}
            {@render node(`restart:${at}:${restart}`, point)}
            {#each entries as { entry, isFirst } (entry.id)}
              {#snippet row()}<span class="key" data-whole={isFirst ? '' : undefined}>
                  <span class="shared">{entry.key.slice(0, entry.shared)}</span>{entry.tail}
                </span><span class="value">{entry.value}</span>{/snippet}
              {@render node(entry.id, row)}
            {/each}
          </div>
        {/each}
      </div>
    {/each}
  </div>
</div>

<style>
.tree {
  font-size: var(--text-min);
}

.block {
  display: grid;
  min-width: 0;
  align-content: start;
  border-block-start: 2px solid var(--line-strong);
}

.block[data-open] {
  border-color: var(--c-current);
}

.group {
  display: grid;
  padding-inline-start: var(--space-2);
  border-inline-start: 1px solid var(--line);
}

.node-button {
  display: flex;
  gap: var(--space-1);
  align-items: baseline;
  min-height: 1.375rem;
  padding: 0 var(--space-1);
  background: none;
  border: 1px solid transparent;
  text-align: start;
  cursor: pointer;
}

.ui-row .node-button {
  border-color: var(--line);
}

.node-button[data-seen] {
  background: var(--band);
}

.node-button[data-lit],
.node-button:hover {
  background: var(--accent-wash);
}

.node-button[aria-current] {
  outline: 2px solid var(--c-current);
  outline-offset: -1px;
  background: var(--accent-wash);
}

small,
.order {
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.order {
  margin-inline-start: auto;
  font-weight: 700;
  color: var(--ink);
}

.key {
  white-space: pre;
}

.key[data-whole] {
  font-weight: 600;
}

/* The prefix shared with the previous key, which is not stored. */
.shared {
  color: var(--ink-soft);
  text-decoration: underline;
  text-decoration-style: dotted;
  text-decoration-thickness: 1px;
  text-underline-offset: 3px;
}

.value {
  margin-inline-start: auto;
  color: var(--f-value-ink);
}

@container figure (width < 40rem) {
  .block:not([data-open]) .group {
    display: none;
  }
}

@media (pointer: coarse) {
  .node-button {
    min-height: 1.75rem;
  }
}
</style>
