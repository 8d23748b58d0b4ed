<script lang="ts">
// The pages of a file, arranged as the tree that their pointers form. The keys lie above the leaves
// in a separate layer, so that a key can travel to another page.

import { cssPercent, grouped } from '../../../kit/text/format.ts';
import PageBox from '../../../systems/sql/draw/sqlite/PageBox.svelte';
import {
  type Box,
  boxesOf,
  cardsOf,
  formerCardsOf,
  idOf,
  linesOf,
  offsetIn,
  sidesWithLeaves,
} from './layout.ts';
import { LEAF_ROWS, type PagesState } from './state.ts';

let { now, before }: { now: PagesState; before: PagesState | undefined } = $props();

const leafDepth = $derived(now.levels.length - 1);
const boxes = $derived(boxesOf(now.levels));
const leaves = $derived(boxes.filter(({ depth }) => depth === leafDepth));
const cards = $derived([...cardsOf(now), ...(before ? formerCardsOf(before, now) : [])]);
const sides = $derived(sidesWithLeaves(now.levels));
/** An insert that writes a single page highlights its key instead. */
const rewritten = $derived(now.insertion?.written.length === 1 ? [] : now.insertion?.written);
const followed = $derived(now.insertion ? [] : now.visits.map(({ next }) => next?.child));

function noteOf({ page: { count, keys, children, number }, depth }: Box): string {
  const written = rewritten?.includes(number) && 'written';
  if (depth < leafDepth) {
    const size = count > children.length ? `${children.length} of ${count} pointers shown` : '';
    return [depth === 0 && 'root', children.length > 0 && size, written].filter(Boolean).join(', ');
  }
  if (now.insertion?.newLeaves.includes(number)) return 'new';
  return written || (count > keys.length ? `${count} rows` : count === LEAF_ROWS ? 'full' : '');
}

const pointerX = ({ left, width, page }: Box, index: number): string =>
  cssPercent(left + width * offsetIn(page, index + 0.5));

function centerX(number: number): string {
  const { left, width } = boxes.find(({ page }) => page.number === number)!;
  return cssPercent(left + width / 2);
}
</script>

<div class={['tree', { deep: leafDepth > 1 }]} style:--leaf-depth={leafDepth} data-part="tree">
  {#each boxes as box (box.page.number)}
    {const { page, depth } = $derived(box)}
    <div
      class={['box', { leaf: depth === leafDepth }]}
      style:--depth={depth}
      style:--left={box.left}
      style:--width={box.width}
      data-moves
    >
      <PageBox
        number={page.number}
        place="database"
        concept="durable"
        note={noteOf(box)}
        part="page-{page.number} level-{depth}"
      >
        {#if depth === leafDepth}
          <span class="sr-only">{linesOf(page, now.levels).join(', ')}</span>
        {:else}
          {#each page.keys as key, index (index)}
            {#if key !== null}
              <b
                class="bound"
                style:left={cssPercent(offsetIn(page, index))}
                data-part="bound-{key}"
                data-action={JSON.stringify({ do: 'find', key })}
              >
                {grouped(key)}
              </b>
            {/if}
          {:else}…{/each}
        {/if}
      </PageBox>
    </div>
    {#if page.children.length > 0}
      <svg style:--depth={depth} aria-hidden="true">
        {#each page.children as child, index (child)}
          <g class={{ followed: followed.includes(child) }}>
            <circle cx={pointerX(box, index)} r="2.5" />
            <line x1={pointerX(box, index)} x2={centerX(child)} y2="100%" />
          </g>
        {/each}
      </svg>
    {/if}
  {/each}
  {#each sides as side (side)}
    <p class="edges leaf" style="{side}: 0" style:width={cssPercent(leaves[0]!.left)}>
      {#if leafDepth > 1 && side === sides.at(-1)}
        <span><b>{grouped(now.levels[leafDepth]!.pageCount)}</b> leaves in all</span>
      {/if}
    </p>
  {/each}
  {#each cards as card (idOf(card))}
    {const { key, part, row, depth, left, width } = $derived(card)}
    <div
      class="key"
      inert={part === 'sought'}
      style:visibility={part.startsWith('former') ? 'hidden' : undefined}
      style:--depth={depth}
      style:--row={row}
      style:--left={left}
      style:--width={width}
      aria-hidden="true"
      data-action={typeof key === 'number' ? JSON.stringify({ do: 'find', key }) : undefined}
      data-moves
    >
      {#if typeof key === 'number'}
        <b class="entry-card" style:--hue={key * 3} data-part={part}>{grouped(key)}</b>
      {:else}<span>{key}</span>{/if}
    </div>
  {/each}
</div>

<style>
.tree {
  --height: calc(12.25rem + var(--spare));
  --branch: calc(var(--height) * 0.23);
  --card-height: calc(var(--height) * 0.105);
  --leaf: calc(1.2rem + 4 * (var(--card-height) + 1px));
  --pitch: calc((var(--height) - var(--leaf)) / max(var(--leaf-depth), 1));
  container-type: inline-size;
  position: relative;
  height: var(--height);
  overflow-x: clip; /* after a resize, the pages slide in from their old positions */
  overflow-clip-margin: 4px;
}

.deep {
  --branch: calc(var(--height) * 0.19);
  --card-height: calc(var(--height) * 0.085);
}

.box,
.key {
  --top: calc(var(--depth) * var(--pitch));
  position: absolute;
  width: calc(var(--width) * 100%);
}

.box {
  height: var(--branch);
  padding-inline: 0.5cqw;
  transform: translate(calc(var(--left) * 100cqw), var(--top));
}

.leaf {
  height: var(--leaf);
}

.key {
  padding-inline: calc(0.5cqw + 3px);
  transform: translate(
    calc(var(--left) * 100cqw),
    calc(var(--top) + 1.1rem + var(--row) * (var(--card-height) + 1px))
  );
}

.key > * {
  display: block;
  font-size: var(--text-label);
  line-height: calc(var(--card-height) - 2px);
  text-align: center;
}

[inert] > b {
  width: fit-content;
  margin-inline: auto;
  padding-inline: var(--space-2);
  outline: 2px solid var(--ink);
}

[inert],
.key:has(:global([data-focus])) {
  z-index: 1;
}

.edges {
  position: absolute;
  bottom: 0;
  display: grid;
  place-items: center;
  background: repeating-linear-gradient(to right, var(--c-durable) 0 2px, transparent 0 4px);
}

.edges > span {
  width: min-content;
  padding: 2px;
  background: var(--surface);
  font-size: var(--text-min);
  line-height: 1.15;
  text-align: center;
  white-space: normal;
}

.bound {
  position: absolute;
  padding-inline: 1cqw;
  background: var(--band);
  font-size: var(--text-label);
  line-height: 1.2;
  translate: -50%;
}

svg {
  position: absolute;
  top: calc(var(--depth) * var(--pitch) + var(--branch));
  width: 100%;
  height: calc(var(--pitch) - var(--branch));
  overflow: visible;
  color: var(--ink-soft);
  pointer-events: none;
}

g {
  fill: currentColor;
  stroke: currentColor;
}

.followed {
  color: var(--highlight);
  stroke-width: 3;
}
</style>
