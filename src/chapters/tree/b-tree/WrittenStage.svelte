<script lang="ts">
// The stage of the opening B-tree figure. It highlights what each tree wrote for the latest batch,
// above bars of the total bytes written.
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { plural } from '../../../kit/ui/format.ts';
import { liveTables } from '../../../kit/worlds/projections/levels.ts';
import { BATCH, type both, loadOf } from './scenario.ts';
import type { SideName } from './sides.ts';
import { pageBoxes, writtenBy } from './written.ts';

let { player }: { player: PlayerOf<typeof both> } = $props();

const now = $derived(player.state);
const pages = $derived(pageBoxes(now.tree));
const depths = $derived((pages.at(-1)?.depth ?? 0) + 1);
const written = $derived({ lsm: writtenBy(now, 'lsm'), btree: writtenBy(now, 'btree') });
const mostBytes = $derived(Math.max(written.lsm.totalBytes, written.btree.totalBytes, 1));

/** The height of a page, and the top of the pages at a depth, as percentages. */
const PAGE_HEIGHT = 20;
const topOf = (depth: number) => (depth * (100 - PAGE_HEIGHT)) / Math.max(depths - 1, 1);

/** Each button inserts a single batch, so that its writes can be followed one by one. */
const buttons = $derived(
  player.buttons.flatMap(({ action, ...button }) => {
    if (action.do !== 'load' || (action.kind !== 'inserts' && action.kind !== 'in order'))
      return [];
    const label = `Add ${BATCH} ${action.kind === 'inserts' ? 'random keys' : 'keys in order'}`;
    return [{ ...button, action: loadOf(action.kind, BATCH), label }];
  }),
);
</script>

{#snippet total(side: SideName)}
  {@const { totalBytes, batchBytes } = written[side]}
  <p class="total" data-written={side}>
    <span><b>{shortBytes(totalBytes)}</b> written in total</span>
    <span class="batch">last batch: {shortBytes(batchBytes)}</span>
  </p>
  <div class="bar" data-moves style:transform="scaleX({totalBytes / mostBytes})"></div>
{/snippet}

<div class="sides">
  <div role="group" aria-label="LSM tree">
    <p>
      <b>LSM tree</b> <span class="batch">appends {plural(now.batchKeys, 'key')} to its log</span>
    </p>
    <div class="drawing lsm">
      <span>log</span>
      <div class="row" role="img" aria-label={plural(now.logged, 'record')}>
        {#each { length: now.logged }, at (at)}
          <i class="record" data-fresh={at === now.logged - 1 ? '' : undefined}></i>
        {/each}
      </div>
      <span>tables</span>
      <div class="row" role="img" aria-label={plural(liveTables(now.levels).length, 'table')}>
        {#each liveTables(now.levels) as { number } (number)}
          <i class="table" data-fresh={now.freshTables.includes(number) ? '' : undefined}></i>
        {/each}
      </div>
    </div>
    {@render total('lsm')}
  </div>
  <div role="group" aria-label="B-tree">
    <p>
      <b>B-tree</b>
      <span class="batch">
        rewrites {plural(now.tree.fresh.length, 'whole page')} for {plural(now.batchKeys, 'key')}
      </span>
    </p>
    <svg class="drawing" role="img" aria-label="A tree of {plural(pages.length, 'page')}">
      {#each pages as { page, x, depth, parentX, isFresh } (page)}
        {#if parentX !== undefined}
          <line
            data-fresh={isFresh ? '' : undefined}
            x1="{parentX}%"
            y1="{topOf(depth - 1) + PAGE_HEIGHT}%"
            x2="{x}%"
            y2="{topOf(depth)}%"
          />
        {/if}
      {/each}
      {#each pages as { page, x, width, depth, isFresh } (page)}
        <rect
          data-fresh={isFresh ? '' : undefined}
          x="{x - width / 2}%"
          y="{topOf(depth)}%"
          width="{width}%"
          height="{PAGE_HEIGHT}%"
        />
      {/each}
    </svg>
    {@render total('btree')}
  </div>
</div>
<Actions {player} {buttons} />

<style>
.sides {
  --height: 10rem;
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-3) var(--space-12);
}

p {
  margin: 0;
}

p > b {
  margin-inline-end: var(--space-1);
  font-size: var(--text-prose);
}

.batch {
  font-weight: 600;
  color: var(--accent);
}

.drawing {
  width: 100%;
  height: var(--height);
  margin-block: var(--space-1);
  overflow: visible;
}

.lsm {
  display: grid;
  grid-template: 1fr 2fr / 3rem minmax(0, 1fr);
  gap: var(--space-2) 0;
  align-items: center;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.row {
  display: flex;
  gap: 3px;
  height: 80%;
}

i,
rect {
  background: var(--c-durable-wash);
  border: 1px solid var(--c-durable);
  fill: var(--c-durable-wash);
  stroke: var(--c-durable);
}

.record {
  flex: 0 1 0.8rem;
}

.table {
  flex: 0 1 4rem;
}

line {
  stroke: var(--line);
}

[data-fresh] {
  background: var(--accent);
  border-color: var(--accent);
  fill: var(--accent);
  stroke: var(--accent);
}

.total {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  justify-content: space-between;
  font-size: var(--text-label);
}

.total b {
  font-size: var(--text-h1);
  font-variant-numeric: tabular-nums;
  line-height: 1.25;
}

.bar {
  height: 1rem;
  background: var(--c-durable);
  transform-origin: left;
}

@container figure (width < 40rem) {
  .sides {
    --height: 5.2rem;
    grid-template-columns: minmax(0, 1fr);
  }

  .lsm {
    --height: 3.4rem;
    gap: 2px 0;
  }

  .total b {
    font-size: var(--text-h2);
  }

  .bar {
    height: 0.7rem;
  }
}
</style>
