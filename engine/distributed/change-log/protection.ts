// Keeps the writes of applications away from the change log while changes are retained.
//
//     requested    delete a ──────────────────────────────────> the end
//     applied      delete a ────────>│ reserved keys │────────> the end
//
// The log itself records each transaction as it was requested.

import { utf8 } from '../../base/bytes.ts';
import { putU32 } from '../../base/little-endian.ts';
import { Batch, BatchHeader, entryCountOf, walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import { spansMeet, successor } from '../../lsm/key-span.ts';
import { ByteWriter } from '../../wire/byte-cursor.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import type { Commit } from '../records.ts';
import { isLogKey, LOG_SPAN, outsideLog } from './keys.ts';

/** Splitting more range deletes could exceed the size limit of a storage server's batch. */
const SPLITS_MAX = 100_000;

/** The reason for rejecting a commit that `isTooLargeToSplit`. */
export const TOO_LARGE_TO_SPLIT = utf8(
  `while changes are retained, a commit is limited to ${SPLITS_MAX} range deletes that extend to the end of the keys; split it`,
);

export function isTooLargeToSplit({ writes: batch, openEnded }: Commit): boolean {
  return entryCountOf(batch) > SPLITS_MAX && countWritesToLog({ batch, openEnded }) > SPLITS_MAX;
}

function countWritesToLog({ batch, openEnded }: TailWrites): number {
  const unbounded = openEnded.length === 0 ? undefined : new Set(openEnded);
  let [index, count] = [0, 0];
  walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const isOpen = unbounded?.has(index++);
    if (kind === KIND_DELETE_RANGE) {
      const end = isOpen ? undefined : batch.subarray(valueAt, valueEnd);
      if (spansMeet({ start: batch.subarray(keyAt, keyEnd), end }, LOG_SPAN)) count++;
    } else if (isLogKey(batch, keyAt, keyEnd)) count++;
  });
  return count;
}

/** Splits a transaction's range deletes around the reserved keys, and drops its writes to them. */
export function avoidingLog(writes: TailWrites): TailWrites {
  if (countWritesToLog(writes) === 0) return writes;
  const { batch } = writes;
  const unbounded = new Set(writes.openEnded);
  const kept = new ByteWriter(batch.length);
  kept.raw(batch.subarray(0, BatchHeader.size));
  const openEnded: number[] = [];
  let [index, keptCount, entryAt] = [0, 0, BatchHeader.size];
  const keep = (entry: Uint8Array): void => {
    kept.raw(entry);
    keptCount++;
  };
  walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const [key, value] = [batch.subarray(keyAt, keyEnd), batch.subarray(valueAt, valueEnd)];
    const isOpen = unbounded.has(index++);
    if (kind === KIND_DELETE_RANGE)
      for (const { start, end } of outsideLog({ start: key, end: isOpen ? undefined : value })) {
        if (end === undefined) openEnded.push(keptCount);
        // An unbounded delete still needs some end after its start.
        const stated = end ?? (start === key ? value : successor(start));
        keep(new Batch(64).deleteRange(start, stated).bytes.subarray(BatchHeader.size));
      }
    else if (!isLogKey(key)) keep(batch.subarray(entryAt, valueEnd));
    entryAt = valueEnd;
  });
  const result = kept.take();
  putU32(result, BatchHeader.at.count, keptCount);
  return { batch: result, openEnded };
}
