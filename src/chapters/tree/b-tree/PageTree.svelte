<script lang="ts">
// A drawing of a B-tree, in which the pages that the latest batch wrote are highlighted.
import { plural } from '../../../kit/ui/format.ts';
import type { TreeState } from './projection.ts';
import { pageBoxes } from './written.ts';

let { tree }: { tree: TreeState } = $props();

/** The height of a page, and the narrowest page with room for its number, as percentages. */
const PAGE_HEIGHT = 22;
const LABELED_WIDTH_MIN = 8;

const pages = $derived(pageBoxes(tree));
const depths = $derived((pages.at(-1)?.depth ?? 0) + 1);
const topOf = (depth: number) => (depth * (100 - PAGE_HEIGHT)) / Math.max(depths - 1, 1);
</script>

<svg role="img" aria-label="A tree of {plural(pages.length, 'page')}" data-part="pages">
  {#each pages as { page, x, width, depth, parentX, isFresh } (page)}
    {@const y = topOf(depth)}
    <g data-fresh={isFresh ? '' : undefined}>
      <title>page {page}: {tree.live.get(page)?.entries} entries</title>
      {#if parentX !== undefined}
        <line x1="{parentX}%" y1="{topOf(depth - 1) + PAGE_HEIGHT}%" x2="{x}%" y2="{y}%" />
      {/if}
      <rect x="{x - width / 2}%" y="{y}%" width="{width}%" height="{PAGE_HEIGHT}%" />
      {#if width >= LABELED_WIDTH_MIN}<text x="{x}%" y="{y + PAGE_HEIGHT / 2}%">{page}</text>{/if}
    </g>
  {/each}
</svg>

<style>
svg {
  width: 100%;
  height: clamp(4.5rem, 14cqw, 9rem);
  overflow: visible;
  fill: var(--c-durable-wash);
  stroke: var(--c-durable);
}

g:not([data-fresh]) line {
  stroke: var(--line);
}

[data-fresh] {
  --ink: var(--on-solid);
  fill: var(--accent);
  stroke: var(--accent);
}

text {
  stroke: none;
  text-anchor: middle;
  dominant-baseline: central;
}
</style>
