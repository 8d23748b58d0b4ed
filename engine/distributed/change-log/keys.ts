// The keys in which a cluster keeps its change log (PROTOCOL.md, rules 36 to 41).
//
//     prefix 'h'                   the header: the log's ID, its limits and its oldest position
//     prefix 'v' version 0001      the second 64 KiB of a version's commits
//     prefix 'v' version 0002      the third, and so on
//     prefix 'v' version ffff      its head: the first 64 KiB, which list the commits and their time
//
// Most versions have only a head. It sorts last, so that it completes the version in a forward scan,
// and is the first key of a reverse scan. The prefix is not at the very end of the key space, because
// applications may store keys that consist of 0xff bytes.

import { concatBytes, prefixEnd, utf8 } from '../../base/bytes.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import { VERSIONSTAMP_BYTES, writeVersionstamps } from '../../txn/versionstamp.ts';
import type { Version } from '../records.ts';

const PREFIX = concatBytes(Uint8Array.of(0xff, 0xff), utf8('ferrisdb.changes\0'));
const COMMITS_PREFIX = concatBytes(PREFIX, utf8('v'));

/** The log keys. They are reserved, so applications can neither read nor write them. */
export const LOG_SPAN = { start: PREFIX, end: prefixEnd(PREFIX) as Uint8Array };
export const HEADER_KEY = concatBytes(PREFIX, utf8('h'));
export const HEAD_PART = 0xffff;

/**
 * Returns the key of one part of a version. Part 0 is the lower bound of the version's keys.
 * @param key an earlier result with the same part, to overwrite
 */
export function partKey(
  version: Version,
  part = 0,
  key: Uint8Array = concatBytes(COMMITS_PREFIX, new Uint8Array(VERSIONSTAMP_BYTES)),
): Uint8Array {
  writeVersionstamps(key, [COMMITS_PREFIX.length], version, part);
  return key;
}

/** The inverse of `partKey`. */
export function parsePartKey(key: Uint8Array): { version: Version; part: number } {
  const view = new DataView(key.buffer, key.byteOffset + COMMITS_PREFIX.length);
  return { version: Number(view.getBigUint64(0)), part: view.getUint16(8) };
}

/** Reports whether the key between two offsets is a log key. */
export function isLogKey(bytes: Uint8Array, at = 0, end = bytes.length): boolean {
  if (end - at < PREFIX.length) return false;
  for (let i = 0; i < PREFIX.length; i++) if (bytes[at + i] !== PREFIX[i]) return false;
  return true;
}

/**
 * Reports whether a span is that of a reader of the log. An application's span can start at the
 * first log key, if a range starts there, but never after it.
 */
export function startsInsideLog({ start }: Pick<KeySpan, 'start'>): boolean {
  return start.length > PREFIX.length && isLogKey(start);
}

/** Returns the parts of a span that contain no log keys, in key order. */
export function outsideLog({ start, end }: KeySpan): KeySpan[] {
  const below = { start, end: isBefore(LOG_SPAN.start, end) ? LOG_SPAN.start : end };
  const above = { start: isBefore(start, LOG_SPAN.end) ? LOG_SPAN.end : start, end };
  return [below, above].filter((part) => isBefore(part.start, part.end));
}
