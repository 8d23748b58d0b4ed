// The check for the stale-read exercise, which compares the client's result with the log.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { ownerOf, type RangesState } from './projection.ts';
import { unchecked } from './scenario.ts';
import type { RangesAction, RangesEvent } from './world.ts';

export function readsOldValue({
  entries,
  state,
}: HistoryResult<RangesAction, RangesState, RangesEvent>): Verdict {
  if (entries.some(({ event }) => event.type === 'client.read' && event.isOld))
    return correct(
      'Client k read from the server in its cached map. That server had missed the write and didn’t check whether it still owned the range.',
    );
  if (entries.at(-1)?.event.type !== 'client.read')
    return undecided('Client k has to read to see a value.');
  const isFromOwner = state.requests.at(-1)?.node === ownerOf(state);
  return isFromOwner
    ? incorrect(
        'Client k got the latest value, because it read from the server that owns the range.',
      )
    : incorrect(
        'Client k got the latest value, but from a server that no longer owns the range. What would that server miss?',
      );
}

export const SOLUTION: readonly RangesAction[] = [
  ...unchecked.script,
  { do: 'move', to: 12 },
  { do: 'write' },
  { do: 'read' },
];
