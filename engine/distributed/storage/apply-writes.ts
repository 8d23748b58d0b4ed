// Converts a commit's writes for a storage server's store. Only writes to the server's own ranges
// are kept, range deletes are clipped to those ranges, and keys get the user prefix.

import { compareBytes } from '../../base/bytes.ts';
import { type Batch, walkBatch } from '../../lsm/batch.ts';
import {
  KEY_BYTES_MAX,
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_EXPIRING,
  KIND_PUT,
} from '../../lsm/entry.ts';
import { expiresMsOf, expiringValue } from '../../lsm/expiry.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import { operatorNameOf } from '../../lsm/operators.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import { userKey, userSpan } from './keys.ts';
import { intersect } from './range-replicas.ts';

/** Adds the writes that fall within `parts` to a batch. */
export function applyWrites(writes: TailWrites, parts: readonly KeySpan[], into: Batch): void {
  const { batch: bytes, openEnded } = writes;
  let index = -1;
  walkBatch(bytes, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    index++;
    const key = bytes.subarray(keyAt, keyEnd);
    if (kind === KIND_DELETE_RANGE) {
      const end = openEnded.includes(index) ? undefined : bytes.subarray(valueAt, valueEnd);
      deleteIn({ start: key, end }, parts, into);
      return;
    }
    // Older releases accepted a key with no room for the prefix. Throwing would stop every replica.
    if (key.length >= KEY_BYTES_MAX) return;
    if (!parts.some((part) => compareBytes(part.start, key) <= 0 && isBefore(key, part.end)))
      return;
    const value = bytes.subarray(valueAt, valueEnd);
    if (kind === KIND_PUT) into.put(userKey(key), value);
    else if (kind === KIND_DELETE) into.delete(userKey(key));
    else if (kind === KIND_EXPIRING)
      into.putExpiring(userKey(key), expiringValue(value), expiresMsOf(value));
    else into.merge(userKey(key), operatorNameOf(value), value.subarray(1));
  });
}

function deleteIn(span: KeySpan, parts: readonly KeySpan[], into: Batch): void {
  for (const part of parts) {
    const both = intersect(span, part);
    if (both === undefined) continue;
    const { start, end } = userSpan(both);
    into.deleteRange(start, end);
  }
}
