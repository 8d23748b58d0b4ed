// The entries with which an export, a backup or a new replica copies a key.
//
//     no expiry time                    put
//     an expiry time                    expiring put
//     merges over an expiring value     expiring put | merge | merge ...      oldest first
//
// In the last case, the value changes when its base expires, so no single entry can represent it.
// The entries of a key are always in the same batch, and keys ascend.

import { assert } from '../base/assert.ts';
import { compareBytes } from '../base/bytes.ts';
import { type Batch, readBatch, walkBatch } from './batch.ts';
import { KIND_DELETE_RANGE, KIND_MERGE, type PointKind } from './entry.ts';
import type { Scan } from './scan.ts';

/** Adds a scan's current value to a batch under `key`, so that it expires as the original does. */
export function addCopy(batch: Batch, key: Uint8Array, { value, expiresMs, parts }: Scan): void {
  if (parts !== undefined) {
    batch.putExpiring(key, parts.base, parts.expiresMs);
    for (const merge of parts.merges) batch.addStored(KIND_MERGE, key, merge);
  } else if (expiresMs !== undefined) batch.putExpiring(key, value, expiresMs);
  else batch.put(key, value);
}

export interface CopiedEntry {
  readonly key: Uint8Array;
  readonly kind: PointKind;
  readonly value: Uint8Array;
  /** The number of older entries of the key, to add to the sequence number of the copy. */
  readonly height: number;
}

/** Returns the entries of a batch in the order of a table, where a key's newest entry is first. */
export function inTableOrder(batch: Uint8Array): CopiedEntry[] {
  const entries: CopiedEntry[] = [];
  let height = 0;
  readBatch(batch, (kind, key, value) => {
    assert(kind !== KIND_DELETE_RANGE, 'a copy must have no range deletes');
    height = kind === KIND_MERGE ? height + 1 : 0;
    entries.push({ key, kind, value, height });
  });
  if (entries.every((entry) => entry.height === 0)) return entries;
  return entries.sort((a, b) => compareBytes(a.key, b.key) || b.height - a.height);
}

/** Returns the number of keys in a batch. @throws FERRIS_CORRUPTION if it is malformed */
export function countKeys(batch: Uint8Array): number {
  let keys = 0;
  walkBatch(batch, (kind) => {
    if (kind !== KIND_MERGE) keys++;
  });
  return keys;
}
