// The format of a counter, and of a value that was mistaken for one.
//
//     counter    a signed 64-bit little-endian integer        5 ->  05 00 00 00 00 00 00 00
//     misused    ff | "not a counter: " | the original value
//
// A merge is written without reading its key, so it cannot fail if the key holds text. When it is
// folded, it marks the value as misused instead. That is an ordinary value, which flushes, replicas
// and exports copy, and the API reports it as an error when an application reads it.
//
// Eight bytes of text, such as "12345678", are also an integer whose magnitude is at least 2^61.
// Counters rarely get that large, so those bytes are taken for text.

import { concatBytes, sharedPrefixBytes, text, utf8 } from '../base/bytes.ts';
import { VALUE_BYTES_MAX } from './entry.ts';

export const COUNTER_BYTES = 8;

/** No UTF-8, JSON or tuple starts with this byte. */
const MISUSED = /* @__PURE__ */ concatBytes(Uint8Array.of(0xff), utf8('not a counter: '));

/** An empty value counts as zero. */
export function hasCounterSize(value: Uint8Array): boolean {
  return value.length === COUNTER_BYTES || value.length === 0;
}

/** Reports whether the eight bytes of `value` are printable text. */
export function isText(value: Uint8Array): boolean {
  const last = value[COUNTER_BYTES - 1] ?? 0;
  return last >= 0x20 && last < 0xc0 && !/[\p{Cc}\uFFFD]/u.test(text(value));
}

/** A value that has no room for the mark is left as it is, and is still not a counter. */
export function markMisused(value: Uint8Array): Uint8Array {
  const hasRoom = value.length + MISUSED.length <= VALUE_BYTES_MAX;
  return concatBytes(hasRoom && !isMisused(value) ? MISUSED : new Uint8Array(), value);
}

export function isMisused(value: Uint8Array): boolean {
  return value[0] === 0xff && sharedPrefixBytes(value, MISUSED) === MISUSED.length;
}

/** Returns the value that a misused one held. */
export function originalOf(misused: Uint8Array): Uint8Array {
  return misused.subarray(MISUSED.length);
}
