<script lang="ts">
// The two costs of a lookup: the memory of the index, and the reads of the file.

import CostBars from '../../../kit/draw/CostBars.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { cssPercent, grouped, plural } from '../../../kit/text/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { ROW_BYTES, RUNS } from './what-if.ts';

const SHOP_ORDERS = 500_000_000;

function describe({ table, indexed, indexBytes, reads }: (typeof RUNS)[number]): Position {
  const isDense = indexed === table.entries;
  const stop = indexed === 0 ? 'none' : isDense ? 'every key' : 'one per block';
  const memory = `${Number(((SHOP_ORDERS * indexBytes) / table.entries / 1e9).toFixed(1))} GB`;
  const cost = `reads ${plural(reads.length, 'block')}`;
  return {
    stop,
    answer: indexed
      ? `With an index, a lookup ${cost}. Scaled to all of the shop’s orders, this index takes ${memory}.`
      : `A binary search of the file ${cost} to find one order.`,
    outcomes: {
      'Disk reads': outcome(reads.length, reads.length === 1),
      'Memory, scaled to the shop': outcome(memory, !isDense),
    },
  };
}
</script>

<WhatIf
  question="What if a table had no index?"
  control="Keys in the index"
  origin="the engine’s index and two naive lookups"
  chapter="tree/table"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ table, indexed, reads })}
    {const share = $derived((blocks: number) => cssPercent(blocks, table.blocks))}
    <Table name="SSTable" note="{grouped(table.entries)} sorted orders of {ROW_BYTES} bytes">
      {#each reads as { block, low, high }, index (block)}
        <div class="read">
          <i class="ui-extent range" style:left={share(low)} style:width={share(high - low + 1)}
          ></i>
          <b class="ui-extent" style:left={share(block)}>
            read {index + 1}{index === reads.length - 1 ? ': found' : ''}
          </b>
          {#if high - low + 1 === table.blocks}<span class="ui-label">
              where the key can be
            </span>{/if}
        </div>
      {/each}
    </Table>
    {#if indexed}
      <div class="index">
        <CostBars
          unit="Keys in memory"
          max={table.entries}
          bars={[{ name: 'This index', count: indexed, part: 'index' }]}
        />
      </div>
    {/if}
  {/snippet}
</WhatIf>

<style>
.index {
  margin-block-start: var(--space-6);
}

.read {
  position: relative;
  height: 0.85rem;
  margin-block-start: 1px;
  font-size: var(--text-min);
  line-height: 0.85rem;
  text-indent: var(--space-1);
}

.range {
  background: var(--c-durable-wash);
  border-block-end: 1px solid var(--line);
}

b {
  border-left: 3px solid var(--c-current);
}
</style>
