<script lang="ts">
// A table file as a tree of footer, index, blocks, restart points and entries. The tree is one tab
// stop; Up and Down move between nodes, and Home and End go to the first and last.
import { rove } from '../../../kit/draw/roving.ts';
import type { TableState } from './projection.ts';
import type { EntryShape } from './shape.ts';
import { STOCK_SHAPE as shape } from './world.ts';

interface Props {
  now: TableState;
  lit: string | undefined;
  current: readonly string[];
  /** Set to list the entries of only the block that the lookup has read. */
  isNarrow: boolean;
}
let { now, lit = $bindable(), current, isNarrow }: Props = $props();

/** How an examined part compares with the lookup key, as a sign and in words. */
const ORDERS = {
  before: ['<', 'before the key'],
  here: ['=', 'the key'],
  after: ['>', 'after the key'],
};

let root: HTMLElement | undefined = $state();
/** The ID of the node that is the tab stop. */
let stop = $state('footer');

const orders = $derived(new Map(now.seen.map(({ id, order }) => [id, order])));

function verdictOf(id: string): string[] {
  const order = orders.get(id);
  if (order === undefined || order === 'read') return [];
  return id === 'filter' ? [order === 'here' ? 'maybe' : 'no'] : ORDERS[order];
}
</script>

{#snippet node(id: string, text: string, entry?: EntryShape)}
  {@const [sign, words = sign] = verdictOf(id)}
  <button
    type="button"
    class:lit={id === lit}
    class:seen={orders.has(id)}
    data-part={id}
    aria-current={current.includes(id) ? 'step' : undefined}
    tabindex={id === stop ? 0 : -1}
    onfocus={() => (lit = stop = id)}
    onclick={() => (lit = stop = id)}
    onblur={() => (lit = undefined)}
    onpointermove={() => (lit = id)}
    onpointerleave={() => (lit = lit === id ? undefined : lit)}
    onkeydown={(event) => rove(event, root, 'column')}
  >
    <span class:entry><u>{entry?.key.slice(0, entry.shared)}</u>{text}</span>
    {entry?.value}
    {#if sign}<b title={words} aria-hidden="true">{sign}</b><span class="sr-only">
        {words}
      </span>{/if}
  </button>
{/snippet}

<div
  class="tree ui-stack ui-mono"
  role="group"
  aria-label="The table as a tree"
  translate="no"
  bind:this={root}
>
  <div class="ui-row">
    {#each ['footer', 'filter', 'index', 'properties'] as id (id)}{@render node(id, id)}{/each}
  </div>
  <div class="ui-columns" style:--column="9.1rem" style:--gap="var(--space-2)">
    {#each shape.blocks as { id, separator, span, entries, restarts }, at (id)}
      <div class="block">
        {@render node(`separator:${at}`, `“${separator}” ≤`)}
        {@render node(id, `block ${at}, ${span.size} B`)}
        {#each isNarrow && at !== now.block ? [] : entries as entry, place (entry.id)}
          {@const restart = restarts.indexOf(place)}
          {#if restart >= 0}{@render node(`restart:${at}:${restart}`, `restart ${restart}`)}{/if}
          {@render node(entry.id, entry.tail, entry)}
        {/each}
      </div>
    {/each}
  </div>
</div>

<style>
.block {
  display: grid;
  align-content: start;
  border-block-start: 2px solid var(--line-strong);
}

button {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  min-height: 1.5rem;
  padding: 0 var(--space-1);
  background: none;
  border: 0;
  font-size: var(--text-min);
  text-align: start;
  cursor: pointer;
}

button > :first-child {
  flex: 1;
}

.entry {
  padding-inline-start: var(--space-2);
  font-weight: 600;
}

/* The prefix shared with the previous key, which is not stored. */
u {
  font-weight: 400;
  color: var(--ink-soft);
  text-decoration-style: dotted;
}

.seen {
  background: var(--band);
}

.lit,
[aria-current] {
  background: var(--accent-wash);
}

[aria-current] {
  box-shadow: inset 0 0 0 2px var(--c-current);
}
</style>
