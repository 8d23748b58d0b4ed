<script lang="ts">
// The two costs of a lookup: the memory of the index, and the reads of the file.

import Medium from '../../../kit/draw/Medium.svelte';
import { cssPercent, grouped, plural, sizeText } from '../../../kit/ui/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { RUNS } from './what-if.ts';

const SPARSE_BYTES = RUNS[1]!.indexBytes;

function describe({ table, indexed, indexBytes, reads }: (typeof RUNS)[number]): Position {
  const isSmall = indexBytes <= SPARSE_BYTES;
  const cost = `reads ${plural(reads.length, 'block')}`;
  return {
    stop: indexed === 0 ? 'none' : indexed === table.blocks ? 'one per block' : 'all',
    answer:
      indexed === 0
        ? `A binary search of the file ${cost} to find one order.`
        : `With ${indexed === table.blocks ? 'one key per block' : 'every key'}, a lookup ${cost}, ${isSmall ? `and the index takes only ${sizeText(indexBytes)}` : `but the index takes ${Math.round(indexBytes / SPARSE_BYTES)} times the memory`}.`,
    outcomes: {
      'Disk reads': outcome(reads.length, reads.length === 1),
      Memory: outcome(sizeText(indexBytes), isSmall),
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
  {#snippet drawing({ table, indexed, indexBytes, reads })}
    {@const share = (blocks: number) => cssPercent(blocks, table.blocks)}
    <div class="ui-stack">
      <Medium kind="memory" note={indexed ? `index of ${grouped(indexed)} keys` : 'no index'}>
        <div class="index" style:width={cssPercent(indexBytes, table.fileBytes)}></div>
      </Medium>
      <Medium
        kind="disk"
        note="{grouped(table.entries)} orders in {table.blocks} blocks, {sizeText(table.fileBytes)}"
      >
        <p class="file shape ui-spread" data-concept="durable">
          <span>first order</span><span>last order</span>
        </p>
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
      </Medium>
    </div>
  {/snippet}
</WhatIf>

<style>
.index {
  height: 0.7rem;
  background: var(--c-volatile);
}

.file {
  padding-inline: var(--space-1);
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
