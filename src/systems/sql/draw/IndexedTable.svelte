<script lang="ts">
// A table beside its indexes, with an arrow from each index entry to its row. The first index is on
// the left, and a second on the right.
import type { Snippet } from 'svelte';
import { cssPercent } from '../../../kit/text/format.ts';
import RowList from './RowList.svelte';
import { fractionOf, type RowListData } from './row-list.ts';

/** A longer index shows only a sample of the arrows that were followed. */
const ARROWS_MAX = 24;

interface Props {
  table: RowListData;
  /** An undefined element reserves the place of an index that does not exist. */
  indexes: readonly (RowListData | undefined)[];
  children?: Snippet;
}
let { table, indexes, children }: Props = $props();

const uid = $props.id();
const positions = $derived(new Map(table.rows.map(({ id }, position) => [id, position])));

function arrowsOf(index: RowListData, isStrong: boolean): { y1: string; y2: string }[] {
  if (!isStrong && index.rows.length > ARROWS_MAX) return [];
  const middle = (list: RowListData, position: number) =>
    cssPercent(fractionOf(list, position + 0.5));
  const arrows = index.rows.flatMap(({ id, isFollowed = false }, position) => {
    const target = positions.get(id);
    if (target === undefined || isFollowed !== isStrong) return [];
    return { y1: middle(index, position), y2: middle(table, target) };
  });
  return arrows.filter((_, place) => place % Math.ceil(arrows.length / ARROWS_MAX) === 0);
}
</script>

{#snippet beside(index: RowListData | undefined, side: 'left' | 'right')}
  {#if index}
    <RowList list={index}>
      {#each [false, true] as isStrong (isStrong)}
        {const head = $derived(`${uid}-${side}-${isStrong}`)}
        <svg class={[side, { strong: isStrong }]}>
          <marker id={head} refX="4" orient="auto" overflow="visible">
            <path d="M0 -2.2L4.5 0L0 2.2z" />
          </marker>
          {#each arrowsOf(index, isStrong) as ends, place (place)}
            <line x1="0" x2="100%" {...ends} marker-end="url(#{head})" />
          {/each}
        </svg>
      {/each}
    </RowList>
  {:else}
    <p class="ui-note ui-center" data-part="index">No index</p>
  {/if}
{/snippet}

<div class="indexed-table">
  {@render beside(indexes[0], 'left')}
  <RowList list={table} {children} />
  {#if indexes.length > 1}{@render beside(indexes[1], 'right')}{/if}
</div>

<style>
.indexed-table {
  --between: clamp(1.25rem, 7cqw, 4rem);
  display: flex;
  gap: var(--between);
}

p {
  flex: var(--absent-width, 19) 1 0;
  outline: var(--stroke) dotted var(--line-strong);
  outline-offset: -1px;
}

/* An arrow also crosses the padding of both lists. */
.indexed-table svg {
  position: absolute;
  top: 0;
  z-index: 2;
  width: calc(var(--between) + 10px);
  max-width: none;
  height: 100%;
  overflow: visible;
  color: var(--line-strong);
  fill: currentColor;
}

.left {
  left: 100%;
}

.right {
  right: 100%;
  scale: -1 1;
}

line {
  stroke: currentColor;
}

.indexed-table .strong {
  color: var(--ink);
  stroke-width: 2;
}
</style>
