// Keeps the writes of applications away from the change log while changes are retained.
//
//     requested    delete a ──────────────────────────────────> the end
//     applied      delete a ────────>│ reserved keys │────────> the end
//
// The log itself records each transaction as it was requested.

import { putU32 } from '../../base/little-endian.ts';
import { Batch, BatchHeader, walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import { isBefore, successor } from '../../lsm/key-span.ts';
import { ByteWriter } from '../../wire/byte-cursor.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import { isLogKey, LOG_SPAN, outsideLog } from './keys.ts';

/** Returns an upper bound on the number of writes that change a reserved key. */
export function countWritesToLog({ batch, openEnded }: TailWrites): number {
  let count = openEnded.length;
  walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const endsAfterStart =
      kind === KIND_DELETE_RANGE && isBefore(LOG_SPAN.start, batch.subarray(valueAt, valueEnd));
    if (endsAfterStart || isLogKey(batch, keyAt, keyEnd)) count++;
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
