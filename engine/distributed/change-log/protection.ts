// While changes are retained, keeps the writes of applications away from the log keys, which store
// the change log (keys.ts). A write to a log key is dropped, and a range delete is split:
//
//     requested    delete a ─────────────────────────────> open-ended
//     applied      delete a ────────>│ log keys │────────> open-ended
//
// The change log itself records each transaction as it was requested.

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
  return entryCountOf(batch) > SPLITS_MAX && countLogKeyWrites({ batch, openEnded }) > SPLITS_MAX;
}

/** Counts the writes that affect log keys. */
function countLogKeyWrites(writes: TailWrites): number {
  const { batch } = writes;
  const openEnded = writes.openEnded.length === 0 ? undefined : new Set(writes.openEnded);
  let [index, count] = [0, 0];
  walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const isOpenEnded = openEnded?.has(index++);
    if (kind === KIND_DELETE_RANGE) {
      const end = isOpenEnded ? undefined : batch.subarray(valueAt, valueEnd);
      if (spansMeet({ start: batch.subarray(keyAt, keyEnd), end }, LOG_SPAN)) count++;
    } else if (isLogKey(batch, keyAt, keyEnd)) count++;
  });
  return count;
}

/** Returns a transaction's writes without their effects on log keys. */
export function withoutLogKeys(writes: TailWrites): TailWrites {
  if (countLogKeyWrites(writes) === 0) return writes;
  const { batch } = writes;
  const openEnded = new Set(writes.openEnded);
  const kept = new ByteWriter(batch.length);
  kept.raw(batch.subarray(0, BatchHeader.size));
  const keptOpenEnded: number[] = [];
  let [index, keptCount, entryAt] = [0, 0, BatchHeader.size];
  const keep = (entry: Uint8Array): void => {
    kept.raw(entry);
    keptCount++;
  };
  walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const [key, value] = [batch.subarray(keyAt, keyEnd), batch.subarray(valueAt, valueEnd)];
    // A range delete stores its start as the key, and its end as the value.
    const span = { start: key, end: openEnded.has(index++) ? undefined : value };
    if (kind === KIND_DELETE_RANGE)
      for (const { start, end } of outsideLog(span)) {
        if (end === undefined) keptOpenEnded.push(keptCount);
        // The batch format requires an end after the start, even for an open-ended delete.
        const encodedEnd = end ?? (start === key ? value : successor(start));
        keep(new Batch(64).deleteRange(start, encodedEnd).bytes.subarray(BatchHeader.size));
      }
    else if (!isLogKey(key)) keep(batch.subarray(entryAt, valueEnd));
    entryAt = valueEnd;
  });
  const result = kept.take();
  putU32(result, BatchHeader.at.count, keptCount);
  return { batch: result, openEnded: keptOpenEnded };
}
