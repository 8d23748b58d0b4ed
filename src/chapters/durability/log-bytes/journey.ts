// The journey of the reader's record: how far it has come, and what a power cut would leave of it.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { keptWrites } from './outcome.ts';
import { type Append, recoveryOf, type WrittenRecord } from './projection.ts';
import { logBytes } from './scenario.ts';
import { DEFAULT_MODE, type Interruption, type LogAction, type Place } from './world.ts';

/** The position at which each stage is complete. A position counts stages, and may be fractional. */
export const AT = { framed: 1, checksummed: 2, written: 3, synced: 4, acknowledged: 5 } as const;

/** @param progress the completed part of the step that ends at the append's stage */
export function positionOf({ stage }: Append, progress = 1): number {
  return AT[stage] - 1 + progress;
}

/** The position at which the sync completes. In the rest of its step, the record enters the log. */
export const DURABLE_AT = AT.synced - 0.4;

/** A record counts as cached once most of it is drawn there, and as on disk once it is synced. */
export function placeAt(position: number): Place {
  if (position >= DURABLE_AT) return 'disk';
  return position > AT.written - 0.5 ? 'cache' : 'buffer';
}

/** @param share the part of a cached record that the disk keeps, from 0 to 1 */
export function interruptionOf(record: WrittenRecord, reached: Place, share: number): Interruption {
  const [key, value] = record.operation;
  const end = record.offset + Math.round(share * record.size);
  return { do: 'interrupt', key, value: value ?? '', reached, end };
}

/**
 * Returns the least and the greatest number of writes that a recovery can find. It cuts the power in
 * separate runs, in which the disk keeps none, half and all of a cached record.
 * @param earlier the actions before the append
 */
export function forecast(
  earlier: readonly LogAction[],
  record: WrittenRecord,
  reached: Place,
): [least: number, most: number] {
  const counts = [0, 0.5, 1].map((share) => {
    const { state } = resultOfRun(logBytes, [...earlier, interruptionOf(record, reached, share)]);
    return keptWrites(recoveryOf(state, DEFAULT_MODE), state.log);
  });
  return [Math.min(...counts), Math.max(...counts)];
}
