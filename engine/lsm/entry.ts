// Entries, the contents of memtables and tables. An entry is one version of one key.
//
// Entries are ordered by user key ascending, then by sequence number descending. To read key k as
// of sequence s, a reader seeks to (k, s) and lands on the newest visible version. A delete is also
// an entry, called a tombstone, because it must hide older versions in older tables.

import { compareBytes, EMPTY_BYTES } from '../base/bytes.ts';

/** Entry kinds. These numbers are stored on disk; see docs/decisions/0007. */
export const KIND_DELETE = 0;
export const KIND_PUT = 1;
/** Modifies the previous value. The entry's value is an operator ID followed by an operand. */
export const KIND_MERGE = 2;
/** A put that acts as a delete after its expiry time, which precedes the value. */
export const KIND_EXPIRING = 3;
/** The kinds of point entries, which memtables and tables store in key order. */
export type PointKind =
  typeof KIND_DELETE | typeof KIND_PUT | typeof KIND_MERGE | typeof KIND_EXPIRING;
/** The names of the point kinds in trace events, indexed by kind. */
export const KIND_NAMES = ['delete', 'put', 'merge', 'expiring'] as const;
/** Deletes from its key up to its value (exclusive). Stored separately from point entries. */
export const KIND_DELETE_RANGE = 4;
export type EntryKind = PointKind | typeof KIND_DELETE_RANGE;

/** Higher than any sequence number in use: seeking with it finds the newest version. */
export const SEQUENCE_MAX = Number.MAX_SAFE_INTEGER;

/** Maximum key and value sizes, in bytes. */
export const KEY_BYTES_MAX = 1 << 20;
export const VALUE_BYTES_MAX = 10 << 20;

/**
 * The output parameter of `find`. One instance is reused to avoid an allocation per lookup, so the
 * next `find` overwrites it. The value is a view (docs/decisions/0008).
 */
export class LookupResult {
  sequence = 0;
  kind: PointKind = KIND_DELETE;
  value: Uint8Array = EMPTY_BYTES;
}

/** Compares two entries by key ascending, then by sequence number descending. */
export function compareEntries(
  a: Uint8Array,
  sequenceA: number,
  b: Uint8Array,
  sequenceB: number,
): number {
  const byKey = compareBytes(a, b);
  return byKey === 0 ? sequenceB - sequenceA : byKey;
}
