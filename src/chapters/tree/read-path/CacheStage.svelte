<script lang="ts">
// The detailed view of the block cache: its three queues, above an LRU list for comparison.
import Cells from '../../../kit/draw/Cells.svelte';
import type { Cell } from '../../../kit/draw/cell.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import Sums from '../../../kit/ui/Sums.svelte';
import { HITS_MAX } from '../../../kit/worlds/projections/cache.ts';
import { hotBlocks, hotKept, type ReadState } from './projection.ts';
import { CACHED_BLOCK_BYTES } from './world.ts';

let { now }: { now: ReadState } = $props();

const hot = $derived(hotBlocks(now));
const kept = $derived(hotKept(now));
const { small, main, ghost, hits } = $derived(now.cache);
const usedBytes = $derived([...small, ...main].reduce((sum, { bytes }) => sum + bytes, 0));

const cellOf = ({ key, hits }: { key: string; hits?: number }): Cell => ({
  key,
  label: key,
  detail: hits === undefined ? undefined : '●'.repeat(hits).padEnd(HITS_MAX, '○'),
  concept: hot.has(key) ? 'version' : undefined,
});
</script>

{#snippet queue(name: string, note: string, cells: readonly Cell[])}
  <div class="queue">
    <p class="ui-note"><b>{name}</b>: {note}</p>
    <Cells {cells} label="{name}, next to be evicted first" />
  </div>
{/snippet}

<div class="ui-stack">
  <Medium
    kind="memory"
    name="S3-FIFO cache"
    part="fifo"
    note="{usedBytes} of {now.setup.cacheBlocks * CACHED_BLOCK_BYTES} bytes"
  >
    {@render queue('small queue', 'new blocks', small.map(cellOf))}
    {@render queue('main queue', 'reused blocks', main.map(cellOf))}
    {@render queue(
      'ghost queue',
      'IDs only',
      ghost.map(({ key }) => cellOf({ key })),
    )}
  </Medium>
  <Medium kind="memory" name="LRU cache" part="lru" note="for comparison">
    {@render queue('one queue', 'least recently used first', now.lru.blocks.map(cellOf))}
  </Medium>
  <p class="ui-note">
    Eviction starts on the left. <code>8:2</code> is block 2 of table 8. A filled block is hot, and dots
    count its hits, up to three.
  </p>
  <Sums
    sums={{
      hits,
      'LRU hits': now.lru.hits,
      'hot blocks kept': kept.hot > 0 ? `${kept.fifo}, LRU ${kept.lru}` : undefined,
    }}
  />
</div>

<style>
.queue {
  min-height: 3.5rem;
}
</style>
