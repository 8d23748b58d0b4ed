<script lang="ts">
// A drawing of a B-tree by level, and a map of its file that distinguishes live pages from garbage.
import type { TreeState } from './projection.ts';

interface Props {
  tree: TreeState;
  /** The page that the current event reads or writes. */
  current: number | undefined;
}
let { tree, current }: Props = $props();

/** A level with more pages than this has no room for page numbers. */
const LABELS_MAX = 12;
const COLUMNS = 60;

const rows = $derived.by(() => {
  const pages = [...tree.live.values()];
  const height = Math.max(-1, ...pages.map(({ level }) => level));
  return Array.from({ length: height + 1 }, (_, index) => {
    const level = height - index;
    const own = pages.filter((page) => page.level === level);
    own.sort((a, b) => (a.firstKey < b.firstKey ? -1 : 1));
    return { level, pages: own };
  });
});

const lines = $derived(Math.max(Math.ceil(tree.pages / COLUMNS), 3));
const isFresh = $derived(new Set(tree.fresh));

function cells(wanted: (page: number) => boolean): string {
  let path = '';
  for (let page = 0; page < tree.pages; page++)
    if (wanted(page))
      path += `M${(page % COLUMNS) + 0.1} ${Math.floor(page / COLUMNS) + 0.1}h.8v.8h-.8z`;
  return path;
}
</script>

<div class="pages ui-stack">
  {#each rows as { level, pages } (level)}
    <div
      class="row"
      role="img"
      aria-label="Level {level}: {pages.length} {level === 0 ? 'leaves' : 'branches'}"
    >
      {#each pages as { page, entries } (page)}
        <span
          class="shape page ui-mono"
          data-concept="durable"
          data-current={page === current ? '' : undefined}
          data-fresh={isFresh.has(page) ? '' : undefined}
          title="page {page}: {entries} {level === 0 ? 'entries' : 'children'}"
        >
          {pages.length <= LABELS_MAX ? page : ''}
        </span>
      {/each}
    </div>
  {:else}
    <p class="ui-note">The tree is empty.</p>
  {/each}
</div>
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
.pages {
  min-height: 5.6rem;
}

.row {
  display: flex;
  gap: 2px;
  justify-content: center;
}

.page {
  flex: 0 1 4rem;
  min-width: 0;
  height: 1.35rem;
  overflow: hidden;
  line-height: 1.25rem;
  text-align: center;
}

.page[data-fresh] {
  box-shadow: inset 0 -4px 0 var(--accent);
}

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
