// Numbers and link targets for the read path page, computed by running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { OPEN } from '../../../kit/worlds/reads/members.ts';
import { costOf, type ReadState } from '../../../kit/worlds/reads/projection.ts';
import type { ReadAction } from '../../../kit/worlds/reads/world.ts';
import { mergeScan } from './merge-scenario.ts';
import { type MergeAction, NEWEST } from './merge-world.ts';
import { get, KEYS, readPath } from './scenario.ts';

export { KEYS };

const after = (actions: readonly ReadAction[]): ReadState => resultOfRun(readPath, actions).state;

const blocksOf = ({ layout }: ReadState) =>
  layout.tables.reduce((sum, { blocks }) => sum + blocks.length, 0);

const deep = after(readPath.script);

/** The first figure's store, and the cost of getting a key from its deepest level. */
export const STORE = {
  tables: deep.layout.tables.length,
  blocks: blocksOf(deep),
  asked: deep.reading?.asked.length ?? 0,
  nos: deep.reading?.asked.filter(({ filter }) => filter === 'no').length ?? 0,
  reads: costOf(deep.reading).reads,
} as const;

/** A seek, and a get that must apply merge operands, with their block reads. */
export const SEEK: readonly ReadAction[] = [OPEN, { do: 'scan', key: KEYS.deep, limit: 1 }];
export const SEEK_READS = costOf(after(SEEK).reading).reads;
export const GET_COUNTER: readonly ReadAction[] = [OPEN, get(KEYS.counter)];
export const COUNTER_READS = costOf(after(GET_COUNTER).reading).reads;

/** A get of the missing key, with filters so small that they give false positives. */
export const WEAK_FILTERS: readonly ReadAction[] = [
  { do: 'open', cacheBlocks: 8, bitsPerKey: 1 },
  get(KEYS.missing),
];

/** The average block reads for a missing key without a cache, by filter bits per key. */
export const MISSING_READS = recorded('read-path/missing', () => {
  const readsWith = (bitsPerKey: number): string => {
    const { totals } = after([
      { do: 'open', cacheBlocks: 0, bitsPerKey },
      { do: 'gets', count: 300, asking: 'missing', scanEvery: 0 },
    ]);
    return (totals.reads / totals.gets).toFixed(2);
  };
  return { 2: readsWith(2), 10: readsWith(10) };
});

const scanned = resultOfRun(mergeScan, mergeScan.script).state;
/** Statistics of the merge figure's scan. */
export const MERGED = {
  keys: scanned.shown.length,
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
  const before = resultOfRun(mergeScan, TURN.slice(0, -1)).state;
  return resultOfRun(mergeScan, TURN).state.seeks - before.seeks;
}
