// Converts the SQL executor's requests, and a driver's responses, into figure events.

import { createContext } from '../../../engine/sql/context.ts';
import type { Entry, Source, SqlRequest, SqlWrite } from '../../../engine/sql/requests.ts';
import { ValueReader } from '../../../engine/sql/storage/codec.ts';
import { formatLiteral } from '../../../engine/sql/values/format.ts';
import type { ReadEvent, ShownKey, ShownWrite, SqlEvent } from './events.ts';

/** The number of keys or rows that one event lists. Its counts and ranges are always complete. */
export const LISTED_MAX = 200;

/** Figures keep their tables in the default subspace. */
const PREFIX_BYTES = createContext().prefix.length;
/** Type codes are below this value, and a descending column inverts them. */
const DESCENDING_CODE_MIN = 0x80;

/** Returns the event for a read or a write. Other requests, and the planner's own, have none. */
export function requestEvent(
  who: string,
  request: SqlRequest,
  response: unknown,
): SqlEvent | undefined {
  if ('source' in request && request.source.kind === 'statistics') return undefined;
  switch (request.kind) {
    case 'get':
      return getEvent(who, request);
    case 'scan':
      return scanEvent(who, request, response as Entry[]);
    case 'write':
      return { type: 'sql.write', who, writes: request.writes.map(showWrite) };
    default:
      return undefined;
  }
}

/** Decodes a key, without the two leading values that identify its table and index. */
export function showKey(key: Uint8Array): ShownKey {
  return { hex: key.toHex(), values: literalsOf(key, PREFIX_BYTES).slice(2) };
}

/** Decodes the values in `bytes` as SQL literals. */
export function literalsOf(bytes: Uint8Array, at = 0): string[] {
  const reader = new ValueReader();
  const literals: string[] = [];
  for (reader.reset(bytes, at); !reader.isAtEnd;) {
    const isDescending = (bytes[reader.at] as number) >= DESCENDING_CODE_MIN;
    literals.push(formatLiteral(reader.value(isDescending)));
  }
  return literals;
}

function getEvent(who: string, { source, keys }: SqlRequest & { kind: 'get' }): ReadEvent {
  const ranges = keys.map((key) => ({ start: key.toHex(), end: successorOf(key) }));
  return { type: 'sql.read', who, kind: 'get', source, ranges, ...listed(keys) };
}

function scanEvent(
  who: string,
  { source, start, end, reverse, limit }: SqlRequest & { kind: 'scan' },
  entries: readonly Entry[],
): ReadEvent {
  const keys = entries.map(([key]) => key);
  const stop = keys.length < limit ? undefined : keys.at(-1);
  const range = {
    start: stop && reverse ? stop.toHex() : start.toHex(),
    end: stop && !reverse ? successorOf(stop) : end.toHex(),
  };
  return { type: 'sql.read', who, kind: 'scan', source, ranges: [range], ...listed(keys) };
}

function listed(keys: readonly Uint8Array[]): Pick<ReadEvent, 'keyCount' | 'keys'> {
  return { keyCount: keys.length, keys: keys.slice(0, LISTED_MAX).map(showKey) };
}

function showWrite(write: SqlWrite): ShownWrite {
  const key = write.kind === 'deleteRange' ? write.start : write.key;
  const value = write.kind === 'put' ? write.value : new Uint8Array();
  const { kind, source } = write;
  const stored = holdsRows(source) ? literalsOf(value) : [];
  return { kind, source, key: showKey(key), stored, sizeBytes: key.length + value.length };
}

function holdsRows({ kind }: Source): boolean {
  return kind === 'table' || kind === 'index';
}

/** Returns the smallest key after `key`, in hexadecimal. */
function successorOf(key: Uint8Array): string {
  return `${key.toHex()}00`;
}
