<script lang="ts">
// The stage of the block cache figure: the blocks on disk, and two caches of the same size
// that receive the same requests. One is the engine's cache, and the other uses LRU eviction.
import Medium from '../../../kit/draw/Medium.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cachedKeys } from '../../../systems/store/projections/cache.ts';
import {
  blocksInScanOrder,
  hotBlocks,
  type ReadState,
} from '../../../systems/store/reads/projection.ts';
import CacheRow from './CacheRow.svelte';
import type { blockCache } from './scenario.ts';

let { player }: { player: PlayerOf<typeof blockCache> } = $props();

const now = $derived(player.state);
const hot = $derived(hotBlocks(now));
const touched = $derived(new Set(now.reading?.touched.map(({ block }) => block)));
const progress = $derived(now.reading?.kind === 'scan' ? `; ${touched.size} scanned` : '');
const isReading = $derived(now.reading?.value === undefined && now.reading?.keys === undefined);
const current = $derived(isReading ? now.reading?.touched.at(-1)?.block : undefined);
const onDisk = $derived(blocksInScanOrder(now.layout));
const evicted = $derived(now.reading?.kind === 'scan' ? now.reading.evicted : undefined);
/** Capacity is in bytes, so a cache of small blocks can exceed its nominal number of blocks. */
const slots = $derived(
  Math.max(now.setup.cacheBlocks, now.lru.blocks.length, cachedKeys(now.cache).size, 1),
);

const inLru = ({ lru }: ReadState) => lru.blocks.map(({ key }) => key);
const inQueues = ({ cache }: ReadState) => [...cache.main, ...cache.small].map(({ key }) => key);

const earlier = $derived(player.leg?.before);
/** A cache that misses the current block receives it from the disk. */
const trips = $derived(
  Object.entries({ lru: inLru, fifo: inQueues })
    .filter(([, blocksIn]) => earlier && current && !blocksIn(earlier).includes(current))
    .map(([cache]) => ({ part: `${cache}-${current}`, from: `disk-${current}` })),
);

/** Returns the attributes of a block in any place. A press gets the block's first key. */
function attributesOf(id: string, place: string) {
  const [table, index = 0] = id.split(':').map(Number);
  const key = now.layout.tables.find(({ number }) => number === table)?.blocks[index]?.firstKey;
  return {
    'data-part': `${place}-${id}`,
    'data-action': JSON.stringify({ do: 'get', key }),
    'data-arriving': trips.some(({ part }) => part === `${place}-${id}`) ? '' : undefined,
    'data-hot': hot.has(id) ? '' : undefined,
    'data-current': id === current ? '' : undefined,
  };
}

/** On the container, the property would make every block inherit a change in each frame. */
function growArrivals(caches: HTMLElement): void {
  if (trips.length === 0) return;
  const progress = String(player.leg?.progress ?? 1);
  for (const block of caches.querySelectorAll<HTMLElement>('[data-arriving]'))
    block.style.setProperty('--progress', progress);
}
</script>

<div
  class="ui-stack caches"
  {@attach growArrivals}
  {@attach travel(() => player.leg?.progress, trips)}
>
  <Medium
    kind="disk"
    note="{onDisk.length} blocks{hot.size > 0 ? `, of which ${hot.size} are hot` : ''}{progress}"
  >
    <div class="disk" aria-hidden="true">
      {#each onDisk as id (id)}
        <span
          {...attributesOf(id, 'disk')}
          data-read={touched.has(id) && now.reading?.kind === 'scan' ? '' : undefined}
        ></span>
      {/each}
    </div>
  </Medium>
  <CacheRow
    name="LRU cache"
    part="lru"
    blocks={inLru(now)}
    before={inLru(player.previous)}
    hits={now.latest.map(({ isLruHit }) => isLruHit)}
    evicted={evicted?.lru}
    {slots}
    {hot}
    {attributesOf}
  />
  <CacheRow
    name="S3-FIFO cache"
    part="fifo"
    blocks={inQueues(now)}
    before={inQueues(player.previous)}
    hits={now.latest.map(({ isHit }) => isHit)}
    evicted={evicted?.fifo}
    queues={now.cache}
    {slots}
    {hot}
    {attributesOf}
  />
</div>

<style>
.disk {
  display: flex;
  gap: 2px;
  height: 1.5rem;
}

.disk span {
  flex: 1;
}

.caches :global([data-action]) {
  background: var(--surface);
  border: 1px solid var(--line-strong);
  color: var(--ink-soft);
}

.caches :global([data-action][data-hot]) {
  background: var(--c-durable);
  font-weight: 700;
  color: var(--on-solid);
}

/* A block travels small and without its label, so that it hides little on its way. */
.caches :global([data-action][data-arriving]) {
  color: transparent;
  scale: max(0.3, 3.5 * var(--progress) - 2.5);
}

/* The underline is the scan's progress. */
.disk [data-read] {
  box-shadow: 0 5px 0 var(--c-current);
}

.caches :global([data-current]) {
  outline: 2.5px solid var(--c-current);
}
</style>
