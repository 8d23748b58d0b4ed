// How a storage server's store is laid out: what it knows of itself, and the users' keys.
//
//     00 'i'                 its number, once it is enlisted
//     00 'p'                 how far it has followed the log
//     00 'c' joined start    a copy of a range
//     01 key                 a user's key, with all its bytes

import { copyBytes } from '../../base/bytes.ts';
import { putU64 } from '../../base/little-endian.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { ByteReader } from '../../wire/byte-cursor.ts';

export const IDENTITY_KEY = Uint8Array.of(0, 0x69);
export const PROGRESS_KEY = Uint8Array.of(0, 0x70);
export const COPY_PREFIX = Uint8Array.of(0, 0x63);

const USER_PREFIX = 1;
const AFTER_USERS = Uint8Array.of(2);

export function userKey(key: Uint8Array): Uint8Array {
  const stored = new Uint8Array(key.length + 1);
  stored[0] = USER_PREFIX;
  copyBytes(key, 0, key.length, stored, 1);
  return stored;
}

/** A user's key as it was given. */
export function keyOfUser(stored: Uint8Array): Uint8Array {
  return stored.subarray(1);
}

/** Where a range of users' keys lies in the store. */
export function userSpan({ start, end }: KeySpan): { start: Uint8Array; end: Uint8Array } {
  return { start: userKey(start), end: end === undefined ? AFTER_USERS : userKey(end) };
}

/** What it keeps under its number, and of its progress. */
export function numbers(...values: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(8 * values.length);
  for (let i = 0; i < values.length; i++) putU64(bytes, 8 * i, values[i] as number);
  return bytes;
}

export function numbersIn(bytes: Uint8Array | undefined): number[] {
  const reader = new ByteReader(bytes ?? new Uint8Array(0));
  return Array.from({ length: reader.left / 8 }, () => reader.u64());
}
