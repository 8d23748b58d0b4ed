<script lang="ts">
// The stage of the opening B-tree figure. It highlights what each tree wrote for the latest batch,
// above bars of the bytes that this took.
import Log from '../../../kit/draw/Log.svelte';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { plural, sizeText } from '../../../kit/ui/format.ts';
import { liveTables } from '../../../kit/worlds/projections/levels.ts';
import type { BothState } from './projection.ts';
import { SIDE_TITLES, type SideName } from './sides.ts';
import { pageBoxes, writtenBy } from './written.ts';

let { now }: { now: BothState } = $props();

const pages = $derived(pageBoxes(now.tree));
const depths = $derived((pages.at(-1)?.depth ?? 0) + 1);
const bars = $derived(
  Object.entries(SIDE_TITLES).map(([side, title]) => ({
    title,
    ...writtenBy(now, side as SideName),
  })),
);
const mostBytes = $derived(Math.max(1, ...bars.map(({ batchBytes }) => batchBytes)));

/** The height of a page, and the top of the pages at a depth, as percentages. */
const PAGE_HEIGHT = 20;
const topOf = (depth: number) => (depth * (100 - PAGE_HEIGHT)) / Math.max(depths - 1, 1);
</script>

<div class="sides ui-columns">
  <Medium kind="disk" name="LSM tree" note="a log, and sorted tables">
    <div class="ui-stack">
      <Log>
        <div class="row" role="img" aria-label={plural(now.logged, 'record')}>
          {#each { length: now.logged }, at (at)}
            <i data-fresh={at === now.logged - 1 ? '' : undefined}></i>
          {/each}
        </div>
      </Log>
      <div class="row tables">
        {#each liveTables(now.levels) as { number, entries } (number)}
          <Table name={String(number)}><span class="ui-note">{entries} keys</span></Table>
        {/each}
      </div>
    </div>
  </Medium>
  <Medium kind="disk" name="B-tree" note="pages of {sizeText(now.sizes?.pageBytes ?? 0)}">
    <svg role="img" aria-label="A tree of {plural(pages.length, 'page')}" data-part="pages">
      {#each pages as { page, x, width, depth, parentX, isFresh } (page)}
        <g data-fresh={isFresh ? '' : undefined}>
          {#if parentX !== undefined}
            <line
              x1="{parentX}%"
              y1="{topOf(depth - 1) + PAGE_HEIGHT}%"
              x2="{x}%"
              y2="{topOf(depth)}%"
            />
          {/if}
          <rect x="{x - width / 2}%" y="{topOf(depth)}%" width="{width}%" height="{PAGE_HEIGHT}%" />
        </g>
      {/each}
    </svg>
  </Medium>
</div>
<div class="bars" data-part="totals">
  <span class="heading ui-note">Written for the latest batch</span>
  <span class="ui-note">in total</span>
  {#each bars as { title, batchBytes, totalBytes } (title)}
    <span>{title}</span>
    <b>{batchBytes > 0 ? shortBytes(batchBytes) : '–'}</b>
    <i data-fresh data-moves style:transform="scaleX({batchBytes / mostBytes})"></i>
    <span class="ui-note">{shortBytes(totalBytes)}</span>
  {/each}
</div>

<style>
.sides {
  --gap: var(--space-2) var(--space-6);
  --log-height: 2rem;
}

.row {
  display: flex;
  gap: 3px;
  height: 1.4rem;
  overflow: hidden;
}

.tables {
  height: 3.4rem;
  white-space: nowrap;
}

.tables :global(*) {
  overflow: hidden;
}

svg {
  width: 100%;
  height: clamp(4.25rem, 14cqw, 9rem);
  overflow: visible;
}

i,
g {
  flex: 0 1 1rem;
  background: var(--c-durable);
  fill: var(--c-durable-wash);
  stroke: var(--c-durable);
}

g:not([data-fresh]) line {
  stroke: var(--line);
}

[data-fresh] {
  background: var(--accent);
  fill: var(--accent);
  stroke: var(--accent);
}

.bars {
  display: grid;
  grid-template-columns: auto 4rem 1fr 4rem;
  gap: 2px var(--space-2);
  align-items: center;
  margin-block-start: var(--space-3);
  white-space: nowrap;
}

.heading {
  grid-column: span 3;
}

.bars i {
  height: 1rem;
  transform-origin: left;
}
</style>
