// Range deletes that have no upper bound. A batch encodes one as the shortest possible range, and
// its index travels with the batch. The entry gets its real end when the store's last key is known.

import { compareBytes, EMPTY_BYTES, prefixEnd } from '../base/bytes.ts';
import { Batch, readBatch } from './batch.ts';
import { KEY_BYTES_MAX, KIND_DELETE, KIND_DELETE_RANGE, KIND_EXPIRING, KIND_PUT } from './entry.ts';
import { expiresMsOf, expiringValue } from './expiry.ts';
import { successor } from './key-span.ts';
import { operatorNameOf } from './operators.ts';

/**
 * Rewrites a batch so that its open-ended ranges end just after the last existing key.
 * @param lastKey the store's current last key, or undefined if the store is empty
 */
export function closeRanges(
  payload: Uint8Array,
  openEnded: readonly number[],
  lastKey: Uint8Array | undefined,
): Uint8Array {
  const batch = new Batch(payload.length + (lastKey?.length ?? 0));
  let last = lastKey ?? EMPTY_BYTES;
  let index = 0;
  readBatch(payload, (kind, key, value) => {
    const isOpen = openEnded.includes(index++);
    if (isOpen && compareBytes(key, last) > 0) return;
    if (isOpen) deleteThrough(batch, key, last);
    else if (kind === KIND_DELETE) batch.delete(key);
    else if (kind === KIND_PUT) batch.put(key, value);
    else if (kind === KIND_EXPIRING)
      batch.putExpiring(key, expiringValue(value), expiresMsOf(value));
    else if (kind === KIND_DELETE_RANGE) batch.deleteRange(key, value);
    else batch.merge(key, operatorNameOf(value), value.subarray(1));
    if (compareBytes(key, last) > 0) last = key;
  });
  return batch.bytes;
}

function deleteThrough(batch: Batch, start: Uint8Array, last: Uint8Array): void {
  const end = keyAfter(last);
  if (end === undefined) batch.deleteRange(start, last).delete(last);
  else batch.deleteRange(start, end);
}

/** Returns the smallest valid key after `key`. A key of maximum length cannot be extended. */
export function keyAfter(key: Uint8Array): Uint8Array | undefined {
  return key.length === KEY_BYTES_MAX ? prefixEnd(key) : successor(key);
}
