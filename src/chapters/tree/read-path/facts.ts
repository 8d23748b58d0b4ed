// Numbers and link targets for the read path page, computed by running the engine.

import { madeBy } from '../../../kit/exercise/history.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt } from '../../../kit/sweep/sweep.ts';
import { mergeScan } from './merge-scenario.ts';
import { type MergeAction, NEWEST } from './merge-world.ts';
import { costOf, hotKept, type ReadState } from './projection.ts';
import { blockCache, KEYS, readPath } from './scenario.ts';
import { GETS, readsByBits, readsByCache, SCAN_EVERY } from './sweeps.ts';
import type { ReadAction } from './world.ts';

export { GETS, KEYS, SCAN_EVERY };

export const KNOWN_CACHE = recorded('read-path/cache', () => measureAll(readsByCache));
export const KNOWN_BITS = recorded('read-path/bits', () => measureAll(readsByBits));

const OPEN = readPath.script[0] as ReadAction;

function after(...actions: readonly ReadAction[]): ReadState {
  return madeBy(readPath, [OPEN, ...actions]).state;
}

const blocksOf = ({ floors }: ReadState) =>
  floors.tables.reduce((sum, { blocks }) => sum + blocks.length, 0);

const deep = after({ do: 'get', key: KEYS.deep });

/** The first figure's store, and the cost of getting a key from its deepest level. */
export const STORE = {
  tables: deep.floors.tables.length,
  blocks: blocksOf(deep),
  cacheBlocks: deep.setup.cacheBlocks,
  bitsPerKey: deep.setup.bitsPerKey,
  asked: deep.reading?.asked.length ?? 0,
  nos: deep.reading?.asked.filter(({ filter }) => filter === 'no').length ?? 0,
  reads: costOf(deep.reading).reads,
} as const;

/** The block reads of a seek, and of a get that must apply merge operands. */
export const SEEK_READS = costOf(after({ do: 'scan', key: KEYS.deep, limit: 1 }).reading).reads;
export const COUNTER_READS = costOf(after({ do: 'get', key: KEYS.counter }).reading).reads;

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
export const SMALL_CACHE = recorded('read-path/small-cache', () => {
  const measure = (scanEvery: number) => {
    const { reads = 0, lru = 0 } = measureAt(readsByCache, { cacheBlocks: 8, scanEvery });
    return { reads: reads.toFixed(2), lru: lru.toFixed(2) };
  };
  return { withScans: measure(SCAN_EVERY), withoutScans: measure(0) };
});

export function missingWith(bitsPerKey: number): string {
  return (measureAt(readsByBits, { bitsPerKey })['reads'] ?? 0).toFixed(2);
}

const scanned = madeBy(mergeScan, mergeScan.script).state;
/** Statistics of the merge figure's scan. */
export const RACE = {
  keys: scanned.shown.length,
  seeks: scanned.seeks,
  steps: scanned.steps,
  entries: scanned.passed.length,
} as const;

/** A snapshot that sees an older version of the first key and precedes the range delete. */
export const EARLIER = 16;
export const AS_OF_EARLIER: readonly MergeAction[] = [
  { do: 'scan', snapshot: EARLIER, backward: false },
];

/** A change of direction: one step forward, then one step back. */
export const TURN: readonly MergeAction[] = [
  { do: 'scan', snapshot: NEWEST, backward: false },
  { do: 'seek', key: 'lobster' },
  { do: 'next' },
  { do: 'prev' },
];

/** Returns the number of seeks that the last step of `TURN` needs. */
export function turnSeeks(): number {
  const before = madeBy(mergeScan, TURN.slice(0, -1)).state;
  return madeBy(mergeScan, TURN).state.seeks - before.seeks;
}
