<script lang="ts">
// A drawing of a B-tree, in which the pages that the latest request touched are highlighted.
import { plural } from '../../../kit/text/format.ts';
import { heightOf, pagesOf, parentOf, type TreeState } from './projection.ts';

let { tree }: { tree: TreeState } = $props();

/** Sizes are percentages of the drawing. */
const PAGE_HEIGHT = 22;
const PAGE_WIDTH_MAX = 18;

const height = $derived(heightOf(tree));
const rowOf = (level: number) => pagesOf(tree, level);
const topOf = (level: number) => ((height - level) * (100 - PAGE_HEIGHT)) / Math.max(height, 1);
const centerOf = (at: number, { length }: readonly unknown[]) => ((at + 0.5) * 100) / length;
</script>

<svg role="img" aria-label="A tree of {plural(tree.live.size, 'page')}" data-part="pages" data-bare>
  {#each { length: height + 1 }, level}
    {const [row, parents] = $derived([rowOf(level), rowOf(level + 1)])}
    {const width = $derived(Math.min(80 / row.length, PAGE_WIDTH_MAX))}
    {const y = $derived(topOf(level))}
    {#each row as { page, entries }, at (page)}
      {const x = $derived(centerOf(at, row))}
      <g data-touched={tree.touched.includes(page) ? '' : undefined}>
        {#if parents.length > 0}
          {const parentX = $derived(centerOf(parentOf(at, parents), parents))}
          <line x1="{parentX}%" y1="{topOf(level + 1) + PAGE_HEIGHT}%" x2="{x}%" y2="{y}%" />
        {/if}
        <rect
          data-part="page-{page}"
          x="{x - width / 2}%"
          y="{y}%"
          width="{width}%"
          height="{PAGE_HEIGHT}%"
        />
        {#if width === PAGE_WIDTH_MAX}
          <text x="{x}%" y="{y + PAGE_HEIGHT / 2}%">
            {level > 0 ? 'branch' : plural(entries, 'key')}
          </text>
        {/if}
      </g>
    {/each}
  {/each}
  {#if height > 0}
    <text class="label" x="{51 + PAGE_WIDTH_MAX / 2}%" y="{PAGE_HEIGHT / 2}%">root</text>
    <text class="label" y="{topOf(0) - 16}%">leaves</text>
  {/if}
  {#if height === 1 && tree.live.size === 3}
    {const separator = $derived(rowOf(1)[0]?.firstKey)}
    <text x="26%" y="42%">keys &lt; {separator}</text>
    <text x="74%" y="42%">keys ≥ {separator}</text>
  {/if}
</svg>

<style>
svg {
  width: 100%;
  height: clamp(4rem, min(20cqw, var(--stage-room, 100rem) - 15.5rem), 9rem);
  overflow: visible;
  fill: var(--c-durable-wash);
  stroke: var(--c-durable);
}

g:not([data-touched]) line {
  stroke: var(--line);
}

[data-touched] {
  --ink: var(--on-solid);
  fill: var(--c-current);
  stroke: var(--c-current);
}

text {
  stroke: none;
  text-anchor: middle;
  dominant-baseline: central;
}

.label {
  fill: var(--ink-soft);
  text-anchor: start;
}
</style>
