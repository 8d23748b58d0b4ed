// The actions of the read path page's cues, and the numbers that no cue checks.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import type { ReadAction } from '../../../systems/store/reads/world.ts';
import type { MergeAction } from './scan-world.ts';
import { readPath } from './scenario.ts';

export const WEAK_FILTERS: ReadAction = { do: 'open', cacheBlocks: 8, bitsPerKey: 1 };

export const NEXT: MergeAction = { do: 'next' };
export const SEEK: MergeAction = { do: 'seek', key: 'eel' };
export const afterEntries = (count: number): MergeAction[] => Array(count).fill(NEXT);

/** The average block reads for a missing key without a cache, by filter bits per key. */
export const MISSING_READS = recorded('read-path/missing', () => {
  const readsWith = (bitsPerKey: number): string => {
    const { totals } = resultOfRun(readPath, [
      { do: 'open', cacheBlocks: 0, bitsPerKey },
      { do: 'gets', count: 300, asking: 'missing', scanEvery: 0 },
    ]).state;
    return (totals.reads / totals.gets).toFixed(2);
  };
  return { 2: readsWith(2), 10: readsWith(10) };
});
