// Numbers and link targets for the block cache page, computed by running the engine.

import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt } from '../../../kit/sweep/sweep.ts';
import { costOf, hotKept } from '../../../kit/worlds/reads/projection.ts';
import { blockCache } from './scenario.ts';
import { GETS, readsByCache, SCAN_EVERY } from './sweep.ts';

export { GETS, SCAN_EVERY };

export const KNOWN_CACHE = recorded('block-cache/capacity', () => measureAll(readsByCache));

/** Measures how many hot blocks survive a full scan in the engine's cache and in an LRU list. */
export function keptByScan() {
  const { entries } = run(blockCache, scriptOf(blockCache));
  const cursor = entries.findIndex(({ event }) => event.type === 'client.scanned') + 1;
  const scanned = entries.slice(0, cursor).reduce(blockCache.project, blockCache.initial);
  const end = entries.reduce(blockCache.project, blockCache.initial);
  const { hot, fifo: kept, lru: keptByLru } = hotKept(scanned);
  return {
    hot,
    scanned: costOf(scanned.reading).reads + costOf(scanned.reading).hits,
    room: scanned.setup.cacheBlocks,
    kept,
    keptByLru,
    hitsAfter: end.cache.hits - scanned.cache.hits,
    lruHitsAfter: end.lru.hits - scanned.lru.hits,
    cursor,
  };
}

/** The block reads per get with a cache of eight blocks, with and without periodic scans. */
export const SMALL_CACHE = recorded('block-cache/small-cache', () => {
  const measure = (scanEvery: number) => {
    const { reads = 0, lru = 0 } = measureAt(readsByCache, { cacheBlocks: 8, scanEvery });
    return { reads: reads.toFixed(2), lru: lru.toFixed(2) };
  };
  return { withScans: measure(SCAN_EVERY), withoutScans: measure(0) };
});
