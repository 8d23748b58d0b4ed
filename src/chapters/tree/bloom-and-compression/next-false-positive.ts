// Looks ahead in a Bloom filter's run for the next false positive.

import type { Recorded } from '../../../kit/engine.ts';
import { actionsAt, type Run, run } from '../../../kit/play/history.ts';
import { bloom } from './scenario.ts';
import { type FilterAction, type FilterEvent, ONE_BY_ONE_MAX } from './world.ts';

/**
 * Returns the action that queries missing keys from `cursor` on, and stops at the first false
 * positive. If there is none within `ONE_BY_ONE_MAX` keys, the action queries that many.
 */
export function untilFalsePositive(
  from: Run<FilterAction, FilterEvent>,
  cursor: number,
): FilterAction {
  const longest = { do: 'ask-many', there: false, count: ONE_BY_ONE_MAX } as const;
  const { entries } = run(bloom, { ...from.history, actions: actionsAt(from, cursor, longest) });
  const count = entries.slice(-ONE_BY_ONE_MAX).findIndex(isFalsePositive) + 1;
  return count > 0 ? { ...longest, count } : longest;
}

function isFalsePositive({ event }: Recorded<FilterEvent>): boolean {
  return event.type === 'filter.ask' && event.verdict === 'maybe' && !event.there;
}
