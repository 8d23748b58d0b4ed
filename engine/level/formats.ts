// The two storage formats for Level's keys and values, text and bytes. abstract-level converts
// every other encoding, such as 'json', 'buffer' or a custom one, to one of these.

import { keyBytes } from '../api/encoding.ts';
import { copyOf, plain, text, utf8 } from '../base/bytes.ts';

export type Format = 'utf8' | 'view';
export type Formatted = string | Uint8Array;

/** Converts to a plain Uint8Array that may share the caller's memory. Copy it to retain it. */
export function toBytes(given: Formatted): Uint8Array {
  return typeof given === 'string' ? utf8(given) : plain(given);
}

/** Like `toBytes`, for a key. @throws FERRIS_INVALID_ARGUMENT if it contains a lone surrogate */
export function toKey(given: Formatted): Uint8Array {
  return typeof given === 'string' ? keyBytes(given) : plain(given);
}

/** Like `toKey`, but the result never shares the caller's memory. */
export function ownKey(given: Formatted): Uint8Array {
  return typeof given === 'string' ? keyBytes(given) : copyOf(given);
}

/** Converts `bytes` to a format. For 'view', they are returned without copying. */
export function fromBytes(bytes: Uint8Array, format: Format): Formatted {
  return format === 'utf8' ? text(bytes) : bytes;
}
