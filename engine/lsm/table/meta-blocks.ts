// The two meta blocks that follow a table's index: its properties and its range deletes.
//
// The properties block holds a table's statistics and its smallest and largest keys.
//
//    +----------------------+--------------+-------------+
//    | numbers, fixed size  | smallest key | largest key |
//    +----------------------+--------------+-------------+
//
// The range delete block is optional, and most tables do not have one.
//
//    +--------------+--------------+-----+-------+
//    | range delete | range delete | ... | count |
//    |              |              |     | u32   |
//    +--------------+--------------+-----+-------+
//
//    range delete:  start bytes varint | end bytes varint | tag | start | end
//
// Range deletes are sorted by start key, then by sequence number descending. They can overlap, so
// readers build an index of them (range-deletes.ts).
//
// Worked example, ["b", "d") deleted at sequence number 5:
//
//    01 01 2c 62 64  01 00 00 00        1 byte, 1 byte, tag 5*8+4, "b", "d"; count 1
//
// RocksDB also stores range deletes in a meta block.

import { compareBytes, copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import { layout, u32, u64, viewOf } from '../../base/layout.ts';
import { readVarint, varintSize, writeVarint } from '../../base/varint.ts';
import { KIND_DELETE, KIND_DELETE_RANGE, type PointKind } from '../entry.ts';
import type { RangeDelete } from '../range-deletes.ts';
import { corruptTable, readFields, readTag, tagSize, writeTag } from './format.ts';

export const PropertiesHeader = layout('properties', {
  entries: u64('number of entries, counting every version', 'length'),
  tombstones: u64('number of entries that are deletes', 'length'),
  keys: u64('number of distinct keys', 'length'),
  blocks: u64('number of data blocks', 'length'),
  keyBytes: u64('total size of the keys, before prefix compression', 'length'),
  valueBytes: u64('total size of the values', 'length'),
  smallestSequence: u64('lowest sequence number', 'sequence'),
  largestSequence: u64('highest sequence number', 'sequence'),
  smallestKeyBytes: u32('size of the smallest key', 'length'),
  largestKeyBytes: u32('size of the largest key', 'length'),
});

export interface Properties {
  readonly entries: number;
  readonly tombstones: number;
  readonly keys: number;
  readonly blocks: number;
  readonly keyBytes: number;
  readonly valueBytes: number;
  readonly smallestSequence: number;
  readonly largestSequence: number;
  readonly smallestKey: Uint8Array;
  readonly largestKey: Uint8Array;
}

/** Returns the contents of the properties block. */
export function encodeProperties(properties: Properties): Uint8Array {
  const { smallestKey, largestKey, ...numbers } = properties;
  const contents = new Uint8Array(PropertiesHeader.size + smallestKey.length + largestKey.length);
  PropertiesHeader.write(viewOf(contents), 0, {
    ...numbers,
    smallestKeyBytes: smallestKey.length,
    largestKeyBytes: largestKey.length,
  });
  contents.set(smallestKey, PropertiesHeader.size);
  contents.set(largestKey, PropertiesHeader.size + smallestKey.length);
  return contents;
}

/** Decodes the block, copying the keys. @throws FERRIS_CORRUPTION if the sizes are inconsistent */
export function decodeProperties(contents: Uint8Array, file: string, offset: number): Properties {
  const corrupt = () =>
    corruptTable(file, offset, 'has a properties block with inconsistent sizes');
  const fixed = PropertiesHeader.size;
  if (contents.length < fixed) throw corrupt();
  const fields = readFields(() => PropertiesHeader.read(viewOf(contents), 0), file, offset);
  const { smallestKeyBytes, largestKeyBytes, ...numbers } = fields;
  const middle = fixed + smallestKeyBytes;
  if (middle + largestKeyBytes !== contents.length) throw corrupt();
  const smallestKey = copyOf(contents.subarray(fixed, middle));
  return { ...numbers, smallestKey, largestKey: copyOf(contents.subarray(middle)) };
}

/**
 * Accumulates a table's properties while it is written or verified. The sequence bounds also cover
 * range deletes.
 */
export class Tally {
  entries = 0;
  tombstones = 0;
  /** Number of distinct keys. */
  keys = 0;
  keyBytes = 0;
  valueBytes = 0;
  smallestSequence = Number.MAX_SAFE_INTEGER;
  largestSequence = 0;

  /** Counts an entry. `sameKey` is true if the previous entry had the same key. */
  count(key: Uint8Array, sequence: number, kind: PointKind, value: Uint8Array, sameKey: boolean) {
    this.entries++;
    if (kind === KIND_DELETE) this.tombstones++;
    if (!sameKey) this.keys++;
    this.keyBytes += key.length;
    this.valueBytes += value.length;
    this.countSequence(sequence);
  }

  countSequence(sequence: number): void {
    if (sequence < this.smallestSequence) this.smallestSequence = sequence;
    if (sequence > this.largestSequence) this.largestSequence = sequence;
  }
}

/** Returns a table's key range, given its first and last entry keys (if any) and range deletes. */
export function keyRange(
  first: Uint8Array | undefined,
  last: Uint8Array | undefined,
  rangeDeletes: readonly RangeDelete[],
): { readonly smallestKey: Uint8Array; readonly largestKey: Uint8Array } {
  let smallest = first;
  let largest = last;
  for (const { start, end } of rangeDeletes) {
    if (smallest === undefined || compareBytes(start, smallest) < 0) smallest = start;
    if (largest === undefined || compareBytes(end, largest) > 0) largest = end;
  }
  return { smallestKey: smallest ?? EMPTY_BYTES, largestKey: largest ?? EMPTY_BYTES };
}

const COUNT_BYTES = 4;

/** The offsets of one range delete's fields within its block. */
export interface RangeDeleteOffsets {
  readonly tagAt: number;
  readonly startAt: number;
  readonly endAt: number;
  /** Offset of the next range delete. */
  readonly after: number;
  readonly sequence: number;
}

/** Compares range deletes in their stored order. */
export function compareRangeDeletes(a: RangeDelete, b: RangeDelete): number {
  return compareBytes(a.start, b.start) || b.sequence - a.sequence || compareBytes(a.end, b.end);
}

/** Returns the contents of the block. The range deletes must be sorted. */
export function encodeRangeDeletes(sorted: readonly RangeDelete[]): Uint8Array {
  const contents = new Uint8Array(sorted.reduce((sum, range) => sum + sizeOf(range), COUNT_BYTES));
  let at = 0;
  for (const { start, end, sequence } of sorted) {
    at = writeVarint(contents, at, start.length);
    at = writeVarint(contents, at, end.length);
    at = writeTag(contents, at, sequence, KIND_DELETE_RANGE);
    contents.set(start, at);
    contents.set(end, at + start.length);
    at += start.length + end.length;
  }
  viewOf(contents).setUint32(at, sorted.length, true);
  return contents;
}

/** Decodes the block, copying the keys. @throws FERRIS_CORRUPTION if it is malformed or unsorted */
export function decodeRangeDeletes(
  contents: Uint8Array,
  file: string,
  offset: number,
): RangeDelete[] {
  const decoded: RangeDelete[] = [];
  const corrupt = (at: number) => corruptTable(file, offset + at, 'has a malformed range delete');
  const end = rangeDeletesEnd(contents);
  let at = 0;
  while (at < end) {
    const offsets = parseRangeDelete(contents, at, end);
    if (offsets === undefined) throw corrupt(at);
    const range = {
      start: copyOf(contents.subarray(offsets.startAt, offsets.endAt)),
      end: copyOf(contents.subarray(offsets.endAt, offsets.after)),
      sequence: offsets.sequence,
    };
    const before = decoded.at(-1);
    const isInOrder = before === undefined || compareRangeDeletes(before, range) <= 0;
    if (!isInOrder || compareBytes(range.start, range.end) >= 0) throw corrupt(at);
    decoded.push(range);
    at = offsets.after;
  }
  if (end < 0 || decoded.length !== rangeDeleteCount(contents)) throw corrupt(Math.max(0, end));
  return decoded;
}

/** Returns the offset of the count field, which is negative if the block is too short. */
export function rangeDeletesEnd(contents: Uint8Array): number {
  return contents.length - COUNT_BYTES;
}

/** Returns the stored count, or 0 if the block is too short. */
export function rangeDeleteCount(contents: Uint8Array): number {
  const at = rangeDeletesEnd(contents);
  return at < 0 ? 0 : viewOf(contents).getUint32(at, true);
}

/** Parses the range delete at `at`. Returns undefined if it is malformed or extends past `end`. */
export function parseRangeDelete(
  contents: Uint8Array,
  at: number,
  end: number,
): RangeDeleteOffsets | undefined {
  try {
    const startBytes = readVarint(contents, at);
    const endBytes = readVarint(contents, at + varintSize(startBytes));
    const tagAt = at + varintSize(startBytes) + varintSize(endBytes);
    const { sequence, kind, size } = readTag(contents, tagAt);
    const startAt = tagAt + size;
    const endAt = startAt + startBytes;
    const after = endAt + endBytes;
    const isTag = kind === KIND_DELETE_RANGE && size === tagSize(sequence);
    if (!isTag || sequence > Number.MAX_SAFE_INTEGER || after > end) return undefined;
    return { tagAt, startAt, endAt, after, sequence };
  } catch {
    return undefined;
  }
}

function sizeOf({ start, end, sequence }: RangeDelete): number {
  const lengths = varintSize(start.length) + varintSize(end.length) + tagSize(sequence);
  return lengths + start.length + end.length;
}
