// Numbers and cue actions for the skip list page, computed by running the engine.

import { codeOf, offsetOf, utf8 } from '../../../kit/engine.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { grouped } from '../../../kit/text/format.ts';
import { type LargeSize, searchLarge } from './large.ts';
import { comparisons } from './projection.ts';
import { HEIGHTS, SEARCH, skipList } from './scenario.ts';
import { KEYS, LEVELS, type ListAction } from './world.ts';

export const allOf = (height: number): readonly ListAction[] => [
  { do: 'build', heights: KEYS.map(() => height) },
  SEARCH,
];

export const WITH_COINS: readonly ListAction[] = [{ do: 'build', heights: HEIGHTS }, SEARCH];

/** Returns a cue that searches the opening list, rebuilt with only its lowest levels. */
export function searchWith(levels: number) {
  const heights = HEIGHTS.map((height) => Math.min(height, levels));
  return { of: skipList, given: [{ do: 'build', heights } as const], play: SEARCH };
}

export const searchOf = (keys: LargeSize): ListAction => ({ do: 'search-large', keys });

const comparedIn = (actions: readonly ListAction[]) =>
  comparisons(resultOfRun(skipList, actions).state);

/** An adversary who knows the coin flips gives the tallest nodes the largest keys. */
export const ATTACKED: readonly ListAction[] = [
  { do: 'build', heights: HEIGHTS.toSorted((a, b) => a - b) },
  SEARCH,
];

/** The comparisons needed to find the same key among the same keys, for each choice of heights. */
export const COMPARED = {
  coins: comparedIn(WITH_COINS),
  lowest: comparedIn(allOf(1)),
  highest: comparedIn(allOf(LEVELS)),
  attacked: comparedIn(ATTACKED),
  large: comparedIn([searchOf(100_000)]),
};

/** The comparisons that the largest search needs in a linked list. */
export const WALKED = grouped(searchLarge(100_000).walked);

export interface CodeRow {
  readonly key: string;
  readonly offset: number;
  readonly bytes: string;
  readonly code: string;
}

/** Returns each key with the engine's code for it relative to the previous key. */
function codeRows(keys: readonly string[]): CodeRow[] {
  return keys.map((key, i) => {
    const bytes = utf8(key);
    const before = utf8(keys[i - 1] ?? '');
    const differs = bytes.findIndex((byte, at) => byte !== before[at]);
    const code = codeOf(bytes, 0, bytes.length, differs);
    const offset = offsetOf(code);
    return { key, offset, bytes: key.slice(offset, offset + 3), code: code.toString(16) };
  });
}

export const CODES = codeRows(['apple', 'apply', 'banana', 'bandit', 'bandsaw']);
/** The code of the search key `bank` relative to `banana`. */
export const PROBE = codeRows(['banana', 'bank'])[1] as CodeRow;
