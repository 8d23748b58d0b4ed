// The key layout of a storage server's store, which holds its own metadata and the user keys.
//
//     00 'i'                 the server ID, once the server has registered
//     00 'p'                 progress: the last applied version and its cluster time
//     00 'c' joined start    the descriptor of one replica
//     01 key                 a user key

import { prefixEnd } from '../../base/bytes.ts';
import { putU64 } from '../../base/little-endian.ts';
import { KEY_BYTES_MAX } from '../../lsm/entry.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { ByteReader } from '../../wire/byte-cursor.ts';

export const IDENTITY_KEY = Uint8Array.of(0, 0x69);
export const PROGRESS_KEY = Uint8Array.of(0, 0x70);
export const COPY_PREFIX = Uint8Array.of(0, 0x63);

/** The start of a range must fit in the key of its descriptor. */
export const SPLIT_KEY_BYTES_MAX = KEY_BYTES_MAX - 10;

const USER_PREFIX = 1;
const AFTER_USERS = Uint8Array.of(2);

export function userKey(key: Uint8Array): Uint8Array {
  const stored = new Uint8Array(key.length + 1);
  stored[0] = USER_PREFIX;
  stored.set(key, 1);
  return stored;
}

/** Strips the prefix from a stored user key. */
export function keyOfUser(stored: Uint8Array): Uint8Array {
  return stored.subarray(1);
}

/** Converts a range of user keys to stored keys. */
export function userSpan({ start, end }: KeySpan): { start: Uint8Array; end: Uint8Array } {
  return { start: userBound(start), end: end === undefined ? AFTER_USERS : userBound(end) };
}

/** A bound that is too long for the store is equivalent to the next key that fits. */
function userBound(bound: Uint8Array): Uint8Array {
  const stored = userKey(bound);
  if (stored.length <= KEY_BYTES_MAX) return stored;
  return prefixEnd(stored.subarray(0, KEY_BYTES_MAX)) ?? AFTER_USERS;
}

/** Encodes the server ID or the progress record as a sequence of u64 values. */
export function encodeNumbers(...values: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(8 * values.length);
  for (let i = 0; i < values.length; i++) putU64(bytes, 8 * i, values[i] as number);
  return bytes;
}

export function decodeNumbers(bytes: Uint8Array | undefined): number[] {
  const reader = new ByteReader(bytes ?? new Uint8Array(0));
  return Array.from({ length: reader.left / 8 }, () => reader.u64());
}
