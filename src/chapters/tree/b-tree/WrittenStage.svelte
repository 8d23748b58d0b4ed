<script lang="ts">
// The stage of the B-tree figure. It highlights what each tree wrote for the latest batch,
// above bars of the bytes that this took.
import CostBars from '../../../kit/draw/CostBars.svelte';
import Log from '../../../kit/draw/Log.svelte';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { plural } from '../../../kit/ui/format.ts';
import { liveTables } from '../../../kit/worlds/projections/levels.ts';
import PageTree from './PageTree.svelte';
import type { BothState } from './projection.ts';
import { SIDE_TITLES, type SideName } from './sides.ts';
import { writtenBy } from './written.ts';

let { now }: { now: BothState } = $props();

const bars = $derived(
  Object.entries(SIDE_TITLES).map(([part, name]) => {
    return { name, part, count: writtenBy(now, part as SideName).batchBytes || undefined };
  }),
);
const totalOf = (side: SideName) => shortBytes(writtenBy(now, side).totalBytes);
</script>

<div class="sides ui-columns">
  <Medium kind="disk" name="LSM tree" note="{totalOf('lsm')} written in total">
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
  <Medium kind="disk" name="B-tree" note="{totalOf('btree')} written in total">
    <PageTree tree={now.tree} />
  </Medium>
</div>
<div class="bars" data-part="totals">
  <CostBars
    {bars}
    unit="Bytes written for the latest batch"
    max={Math.max(1, ...bars.map(({ count = 0 }) => count))}
  />
</div>

<style>
.sides {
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

i {
  flex: 0 1 1rem;
  background: var(--c-durable);
}

[data-fresh] {
  background: var(--accent);
}

.bars {
  margin-block-start: var(--space-3);
}
</style>
