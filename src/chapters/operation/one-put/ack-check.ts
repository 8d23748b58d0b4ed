// The check for the exercise in which the reader chooses when to acknowledge the write.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { msText } from '../../../kit/text/time.ts';
import type { Phase, PutEvent } from './events.ts';
import type { PutState } from './projection.ts';
import type { PutAction } from './world.ts';

/** The points at which the reader can acknowledge the write. */
export const PLACES: readonly { readonly phase: Phase; readonly label: string }[] = [
  { phase: 'message', label: 'Client k has sent the write to A, the leader' },
  { phase: 'log', label: 'A has appended it to its log' },
  { phase: 'sync', label: 'A has synced its log' },
  { phase: 'majority', label: 'A learns that a second coordinator has synced it' },
  { phase: 'memtable', label: 'One storage server has it in its memtable' },
  { phase: 'group', label: 'One storage server has synced it' },
];

export function isAnsweredInTime({ state }: HistoryResult<PutAction, PutState, PutEvent>): Verdict {
  const { acknowledgedAt, client, began } = state;
  const { majority = 0 } = began;
  const ackTicks = acknowledgedAt && began[acknowledgedAt];
  if (ackTicks === undefined || !client.endsWith('found'))
    return undecided('Choose a point at which to acknowledge the write.');
  const acknowledged = `k received its acknowledgment after ${msText(ackTicks)}`;
  if (client === 'not found')
    return incorrect([`Client ${acknowledged}, but its write is `, { concept: 'lost' }, '.']);
  if (acknowledgedAt === 'majority')
    return correct(
      `Client ${acknowledged}, and the write survived the loss of a server and its disk.`,
    );
  const waitedTicks = ackTicks - majority;
  return incorrect(
    `Nothing is lost, but client ${acknowledged}. The leader knew that the write was safe ${msText(waitedTicks)} earlier.`,
  );
}
