// The check for the exercise in which the reader places a flag where the write is acknowledged.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { msText } from '../../../kit/worlds/time.ts';
import type { PieceId } from './pieces.ts';
import type { PutAction, PutState } from './scenario.ts';
import type { PutEvent } from './world.ts';

/** The possible positions of the flag. */
export const PLACES: readonly { readonly piece: PieceId; readonly label: string }[] = [
  { piece: 'message', label: 'k has sent the write to A, the leader' },
  { piece: 'log', label: 'A has appended it to its log' },
  { piece: 'sync', label: 'A has synced its log' },
  { piece: 'majority', label: 'A learns that a second coordinator has synced it' },
  { piece: 'memtable', label: 'a storage server has it in its memtable' },
  { piece: 'group', label: 'a storage server has synced it' },
];

export function isAnsweredInTime({ state }: HistoryResult<PutAction, PutState, PutEvent>): Verdict {
  const { flag, found, began } = state;
  const { majority = 0 } = began;
  const ackTicks = flag && began[flag];
  if (ackTicks === undefined || found === undefined)
    return undecided('Choose a point at which to acknowledge the write.');
  const acknowledged = `k received its acknowledgment after ${msText(ackTicks)}`;
  if (found === 'nothing')
    return incorrect([`Client ${acknowledged}, but its write is `, { concept: 'lost' }, '.']);
  if (flag === 'majority')
    return correct(
      `Client ${acknowledged}, and the write survived the loss of a server and its disk.`,
    );
  const waitedTicks = ackTicks - majority;
  return incorrect(
    `Nothing is lost, but client ${acknowledged}. The leader knew that the write was safe ${msText(waitedTicks)} earlier.`,
  );
}
