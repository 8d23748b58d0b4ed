<script lang="ts">
// A map of a B-tree's file, which distinguishes live pages from garbage.
import type { TreeState } from './projection.ts';

interface Props {
  tree: TreeState;
  /** The page that the current event reads or writes. */
  current: number | undefined;
}
let { tree, current }: Props = $props();

const COLUMNS = 60;

const lines = $derived(Math.max(Math.ceil(tree.pages / COLUMNS), 3));

function cells(wanted: (page: number) => boolean): string {
  let path = '';
  for (let page = 0; page < tree.pages; page++)
    if (wanted(page))
      path += `M${(page % COLUMNS) + 0.1} ${Math.floor(page / COLUMNS) + 0.1}h.8v.8h-.8z`;
  return path;
}
</script>

<p class="ui-note">
  file: {tree.pages} pages, <b>{tree.live.size}</b> in use
</p>
<svg
  viewBox="0 0 {COLUMNS} {lines}"
  role="img"
  aria-label="The file: {tree.pages} pages, of which {tree.live.size} are reachable from the root"
>
  <path class="dead" d={cells((page) => !tree.live.has(page))} />
  <path class="live" d={cells((page) => tree.live.has(page) && page !== current)} />
  {#if current !== undefined}<path class="now" d={cells((page) => page === current)} />{/if}
</svg>

<style>
.live {
  fill: var(--c-durable);
}

.dead {
  fill: none;
  stroke: var(--c-lost);
  stroke-width: 0.08;
}

.now {
  fill: var(--c-current);
}
</style>
