// Half-open key ranges with an optional upper bound.

import { compareBytes, copyBytes } from '../base/bytes.ts';

/** The keys from `start` (inclusive) to `end` (exclusive). An undefined `end` is unbounded. */
export interface KeySpan {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

/** Returns the smallest key after `key`, which is `key` followed by a zero byte. */
export function successor(key: Uint8Array): Uint8Array<ArrayBuffer> {
  const next = new Uint8Array(key.length + 1);
  copyBytes(key, 0, key.length, next, 0);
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
