<script lang="ts">
// The bytes that one update writes in each tree, on one scale. Each solid block is the row.

import { cssPercent, grouped } from '../../../kit/text/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { RUNS } from './what-if.ts';

const BYTES_MAX = Math.max(
  ...RUNS.map(({ rowBytes, lsm, btree }) => rowBytes * Math.max(lsm, btree)),
);
const kilobytes = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;

function describe({ rowBytes, lsm, btree }: (typeof RUNS)[number]): Position {
  const [more, less] = lsm > btree ? ['LSM tree', 'B-tree'] : ['B-tree', 'LSM tree'];
  const times = Math.max(lsm / btree, btree / lsm).toPrecision(2);
  return {
    stop: grouped(rowBytes),
    answer: `To update a random row of ${grouped(rowBytes)} bytes, the ${more} writes ${times} times as much as the ${less}.`,
    outcomes: {
      'LSM tree': outcome(kilobytes(lsm * rowBytes), lsm < btree || undefined),
      'B-tree': outcome(kilobytes(btree * rowBytes), btree < lsm || undefined),
    },
  };
}
</script>

<WhatIf
  question="What if the rows were larger?"
  control="Bytes per row"
  opensOn={3}
  origin="the engine and SQLite, each with its log"
  chapter="tree/b-tree"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ rowBytes, lsm, btree, btreeLog })}
    {const width = $derived((rows: number) => cssPercent(rows * rowBytes, BYTES_MAX))}
    <div style:--row="{(100 * rowBytes) / BYTES_MAX}cqw">
      <p><b>Leveled LSM tree:</b> the row, about {Math.round(lsm)} times</p>
      <div class="bar copies" style:width={width(lsm)}></div>
      <p><b>B-tree:</b> the row’s whole page, written twice</p>
      <div class="bar">
        <span class="page ui-center" style:width={width(btreeLog)}>to the log</span>
        <span class="page ui-center" style:width={width(btree - btreeLog)}>to the file</span>
      </div>
      <p class="ui-note">Each solid block is one copy of the row.</p>
    </div>
  {/snippet}
</WhatIf>

<style>
.bar {
  display: flex;
  height: 2.25rem;
  margin-block: 2px var(--space-2);
}

.copies {
  background: repeating-linear-gradient(
    90deg,
    var(--c-durable) 0 calc(var(--row) - min(2px, var(--row) / 3)),
    transparent 0 var(--row)
  );
}

.page {
  background: var(--c-durable-wash);
  border: 1px solid var(--c-durable);
  border-left-width: var(--row);
  font-size: var(--text-min);
}
</style>
