// The encoding of version edits, which describe the change from one set of tables to the next.
//
//    0            8           16              24        28          32
//    +------------+-----------+---------------+---------+-----------+---------+-------
//    | log number | next file | last sequence | removed | added     | removed | added
//    |            | number    |               | count   | count     | u64 ... | tables
//    +------------+-----------+---------------+---------+-----------+---------+-------
//
//    table:  place u8 | number u64 | size u64 | entries u64 | smallest sequence u64
//            | largest sequence u64 | smallest key | largest key
//    place:  the level, plus 128 if the table holds range deletes
//    key:    length varint | bytes
//
// If the store retains its changes, a record of the change log can follow (retained-log.ts).
//
// The manifest is a log of these edits (LevelDB's VersionEdit). It uses the same checksummed
// records as the write-ahead log, so an edit is either fully present or absent. That makes adding a
// table and retiring a log a single atomic step.

import { concatBytes, copyOf, show } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { layout, type Span, u8, u32, u64, viewOf } from '../../base/layout.ts';
import { readVarint, varintSize, writeVarint } from '../../base/varint.ts';
import { KEY_BYTES_MAX } from '../entry.ts';
import { decodeLog, describeLogEdit, encodeLog, type RetainedLog } from './retained-log.ts';

/** The fixed-size header of an edit. */
export const EditHeader = layout('version edit', {
  logNumber: u64('logs with a lower number are no longer needed', 'sequence'),
  nextFileNumber: u64('lowest file number not in use', 'sequence'),
  lastSequence: u64('highest sequence number in any table', 'sequence'),
  removedCount: u32('number of tables removed', 'length'),
  addedCount: u32('number of tables added', 'length'),
});

/** A table added by an edit. Its smallest and largest keys follow. */
export const EditTable = layout('table', {
  place: u8('level, plus 128 if the table holds range deletes', 'type'),
  number: u64('file number of the table', 'sequence'),
  sizeBytes: u64('size of its file', 'length'),
  entries: u64('number of entries in the table', 'length'),
  smallestSequence: u64('lowest sequence number in the table', 'sequence'),
  largestSequence: u64('highest sequence number in the table', 'sequence'),
});

const RemovedTable = layout('removed table', {
  number: u64('file number of the removed table', 'sequence'),
});

/** Added to the level of a table that holds range deletes. */
const HAS_RANGE_DELETES = 0x80;

/** A table's metadata in the manifest (LevelDB's FileMetaData). */
export interface TableRecord {
  readonly level: number;
  /** If false, readers need not open the table to check for range deletes. */
  readonly hasRangeDeletes: boolean;
  readonly number: number;
  readonly sizeBytes: number;
  readonly entries: number;
  readonly smallestSequence: number;
  readonly largestSequence: number;
  readonly smallestKey: Uint8Array;
  readonly largestKey: Uint8Array;
}

export interface VersionEdit {
  readonly logNumber: number;
  readonly nextFileNumber: number;
  readonly lastSequence: number;
  readonly removed: readonly number[];
  readonly added: readonly TableRecord[];
  readonly changeLog?: RetainedLog;
}

/** Encodes an edit as the payload of a manifest record. */
export function encodeEdit(edit: VersionEdit): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(editSize(edit));
  const view = viewOf(bytes);
  const { logNumber, nextFileNumber, lastSequence, removed, added } = edit;
  const counts = { removedCount: removed.length, addedCount: added.length };
  EditHeader.write(view, 0, { logNumber, nextFileNumber, lastSequence, ...counts });
  let at: number = EditHeader.size;
  for (const number of removed) {
    RemovedTable.write(view, at, { number });
    at += RemovedTable.size;
  }
  for (const table of added) {
    const place = table.level + (table.hasRangeDeletes ? HAS_RANGE_DELETES : 0);
    EditTable.write(view, at, { ...table, place });
    at = writeKey(bytes, at + EditTable.size, table.smallestKey);
    at = writeKey(bytes, at, table.largestKey);
  }
  return edit.changeLog === undefined ? bytes : concatBytes(bytes, encodeLog(edit.changeLog));
}

/** @throws FERRIS_CORRUPTION unless the bytes are exactly one valid edit */
export function decodeEdit(bytes: Uint8Array): VersionEdit {
  const view = viewOf(bytes);
  need(bytes, 0, EditHeader.size);
  const { removedCount, addedCount, ...numbers } = EditHeader.read(view, 0);
  let at: number = EditHeader.size;
  need(bytes, at, removedCount * RemovedTable.size);
  const removed: number[] = [];
  for (let i = 0; i < removedCount; i++, at += RemovedTable.size) {
    removed.push(RemovedTable.read(view, at).number);
  }
  const added: TableRecord[] = [];
  for (let i = 0; i < addedCount; i++) {
    need(bytes, at, EditTable.size);
    const { place, ...table } = EditTable.read(view, at);
    const smallestKey = readKey(bytes, at + EditTable.size);
    const largestKey = readKey(bytes, smallestKey.end);
    at = largestKey.end;
    added.push({
      level: place & ~HAS_RANGE_DELETES,
      hasRangeDeletes: (place & HAS_RANGE_DELETES) !== 0,
      ...table,
      smallestKey: smallestKey.key,
      largestKey: largestKey.key,
    });
  }
  if (at === bytes.length) return { ...numbers, removed, added };
  const changeLog = decodeLog(bytes.subarray(at));
  if (changeLog === undefined) throw corrupt('has trailing bytes after its last table', at);
  return { ...numbers, removed, added, changeLog };
}

/** Returns the spans of an edit, which must be valid for `decodeEdit`. */
export function describeEdit(bytes: Uint8Array, offset = 0): Span[] {
  const view = viewOf(bytes);
  const edit = decodeEdit(bytes);
  const spans: Span[] = EditHeader.spans(view, 0);
  let at: number = EditHeader.size;
  for (const _ of edit.removed) {
    spans.push({ ...(RemovedTable.spans(view, at)[0] as Span), name: 'removed table' });
    at += RemovedTable.size;
  }
  for (const table of edit.added) {
    const start = at;
    const children: Span[] = EditTable.spans(view, at);
    at += EditTable.size;
    for (const name of ['smallest key', 'largest key'] as const) {
      const key = name === 'smallest key' ? table.smallestKey : table.largestKey;
      const size = varintSize(key.length);
      const doc = `length of the ${name}, as a varint`;
      children.push({
        name: `${name} length`,
        kind: 'length',
        offset: at,
        size,
        value: key.length,
        doc,
      });
      at += size;
      if (key.length === 0) continue;
      children.push({
        name,
        kind: 'key',
        offset: at,
        size: key.length,
        value: show(key),
        doc: `the ${name} in the table`,
      });
      at += key.length;
    }
    const doc = `table ${table.number} becomes part of level ${table.level}`;
    spans.push({
      name: 'added table',
      kind: 'header',
      offset: start,
      size: at - start,
      doc,
      children,
    });
  }
  const logSpans = edit.changeLog === undefined ? [] : describeLogEdit(bytes, at);
  return [...spans, ...logSpans].map((span) => shift(span, offset));
}

function shift(span: Span, by: number): Span {
  const moved = { ...span, offset: span.offset + by };
  return span.children
    ? { ...moved, children: span.children.map((child) => shift(child, by)) }
    : moved;
}

function editSize(edit: VersionEdit): number {
  let size = EditHeader.size + edit.removed.length * RemovedTable.size;
  for (const { smallestKey, largestKey } of edit.added) {
    size += EditTable.size + keySize(smallestKey) + keySize(largestKey);
  }
  return size;
}

function keySize(key: Uint8Array): number {
  return varintSize(key.length) + key.length;
}

function writeKey(bytes: Uint8Array, at: number, key: Uint8Array): number {
  const start = writeVarint(bytes, at, key.length);
  bytes.set(key, start);
  return start + key.length;
}

function readKey(bytes: Uint8Array, at: number): { key: Uint8Array; end: number } {
  const length = readVarint(bytes, at);
  const start = at + varintSize(length);
  if (length > KEY_BYTES_MAX) throw corrupt('has a key over the limit', at);
  need(bytes, start, length);
  return { key: copyOf(bytes.subarray(start, start + length)), end: start + length };
}

function need(bytes: Uint8Array, at: number, size: number): void {
  if (at + size > bytes.length) throw corrupt('is truncated', at);
}

function corrupt(what: string, offsetBytes: number): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `a version edit ${what}`, { offsetBytes });
}
