// Half-open key ranges with an optional upper bound, and the scan options that specify one.

import { compareBytes, copyOf, EMPTY_BYTES, prefixEnd } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';

/** The keys from `start` (inclusive) to `end` (exclusive). An undefined `end` is unbounded. */
export interface KeySpan {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

/** Returns the smallest key after `key`, which is `key` followed by a zero byte. */
export function successor(key: Uint8Array): Uint8Array<ArrayBuffer> {
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return next;
}

/** Returns true if the span contains only `start`. */
export function isOneKey({ start, end }: KeySpan): boolean {
  const { length } = start;
  if (end === undefined || end.length !== length + 1 || end[length] !== 0) return false;
  for (let i = 0; i < length; i++) if (end[i] !== start[i]) return false;
  return true;
}

/** Returns true if the spans overlap. */
export function spansMeet(a: KeySpan, b: KeySpan): boolean {
  return isBefore(a.start, b.end) && isBefore(b.start, a.end);
}

/** Returns true if `key` is before a span's `end`. */
export function isBefore(key: Uint8Array, end: Uint8Array | undefined): boolean {
  return end === undefined || compareBytes(key, end) < 0;
}

/** The keys to scan. Specify at most one lower and one upper bound, or a prefix. */
export interface ScanRange {
  readonly gte?: Uint8Array | undefined;
  readonly gt?: Uint8Array | undefined;
  readonly lte?: Uint8Array | undefined;
  readonly lt?: Uint8Array | undefined;
  readonly prefix?: Uint8Array | undefined;
  /** Scans in descending key order. */
  readonly reverse?: boolean | undefined;
  /** Maximum number of keys to return. */
  readonly limit?: number | undefined;
}

/** Returns the range's limit, or infinity if it has none. @throws FERRIS_INVALID_ARGUMENT */
export function limitOf({ limit }: ScanRange): number {
  if (limit === undefined) return Number.POSITIVE_INFINITY;
  if (Number.isInteger(limit) && limit >= 0) return limit;
  throw invalid(`limit must be a non-negative integer, not ${limit}`);
}

/** Converts a range's bounds to a half-open span. @throws FERRIS_INVALID_ARGUMENT */
export function boundsOf({ gte, gt, lte, lt, prefix }: ScanRange): KeySpan {
  if (gte !== undefined && gt !== undefined) throw invalid('specify gte or gt, not both');
  if (lte !== undefined && lt !== undefined) throw invalid('specify lte or lt, not both');
  if (prefix !== undefined) {
    if (gte ?? gt ?? lte ?? lt) throw invalid('specify a prefix or bounds, not both');
    return { start: copyOf(prefix), end: prefixEnd(prefix) };
  }
  const after = gt === undefined ? EMPTY_BYTES : successor(gt);
  const through = lte === undefined ? undefined : successor(lte);
  return { start: gte ? copyOf(gte) : after, end: lt ? copyOf(lt) : through };
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
