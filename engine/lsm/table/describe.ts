// Describes a table as a tree of named byte ranges, for hex views, dumps and byte maps.
//
// It reads the footer, then the index, then the blocks that the index lists. Bytes that cannot be
// reached because of corruption become one 'corrupt' span. A compressed block is shown as stored,
// and `describeBlockContents` shows its decompressed contents. Blocks outside the requested window
// are not decoded. Contents that pass their checksum but are malformed also become 'corrupt' spans.

import { show } from '../../base/bytes.ts';
import { type ByteWindow, type Span, type SpanKind, viewOf } from '../../base/layout.ts';
import { readVarint, varintSize } from '../../base/varint.ts';
import { describeHeader, HEADER_BYTES } from '../../env/header.ts';
import { KeyBuffer } from '../cursor.ts';
import {
  KIND_DELETE,
  KIND_EXPIRING,
  KIND_MERGE,
  KIND_PUT,
  type PointKind,
  SEQUENCE_MAX,
} from '../entry.ts';
import { CODEC_NONE, UNPACKED_SIZE_BYTES, unpackedBytes } from './codec.ts';
import {
  BlockTrailer,
  decodeFooter,
  FOOTER_BYTES,
  Footer,
  type FooterValues,
  readTag,
  TABLE_FORMAT,
  TAG_BYTES_MAX,
} from './format.ts';
import {
  PropertiesHeader,
  parseRangeDelete,
  type RangeDeleteOffsets,
  rangeDeleteCount,
  rangeDeletesEnd,
} from './meta-blocks.ts';
import { openBlock } from './table-file.ts';
import { IndexRecord, TableIndex } from './table-index.ts';

/** Describes the contents of one kind of block, which start at file offset `offset`. */
type DescribeContents = (contents: Uint8Array, offset: number) => Span[];

/** The name, description and decoder of a block. */
interface Part {
  readonly name: string;
  readonly doc: string;
  readonly describeContents: DescribeContents;
}

/**
 * Describes a table file. The spans tile `bytes` for any input. Corrupt ranges have the kind
 * 'corrupt', with the reason in `doc`. Never throws.
 * @param window describes only the spans that overlap this window
 */
export function describeTable(
  bytes: Uint8Array,
  window: ByteWindow = { from: 0, to: bytes.length },
): Span {
  const { length } = bytes;
  const list = new PartList(window);
  if (length < HEADER_BYTES + FOOTER_BYTES) {
    list.add(
      'too short',
      'corrupt',
      length,
      `a table has at least ${HEADER_BYTES + FOOTER_BYTES} bytes`,
    );
  } else {
    const header = describeHeader(TABLE_FORMAT, bytes);
    list.part(HEADER_BYTES, () =>
      list.group(header.name, header.kind, header.doc, header.children ?? []),
    );
    describeBody(list, bytes);
  }
  const doc = 'the whole file';
  return {
    name: TABLE_FORMAT.noun,
    kind: 'header',
    offset: 0,
    size: length,
    doc,
    children: list.spans,
  };
}

/** Builds a list of contiguous, non-empty spans. */
class SpanList {
  readonly spans: Span[] = [];
  at: number;

  constructor(at: number) {
    this.at = at;
  }

  add(name: string, kind: SpanKind, size: number, doc: string, value?: string | number): void {
    if (size === 0) return;
    const span = { name, kind, offset: this.at, size, doc };
    this.spans.push(value === undefined ? span : { ...span, value });
    this.at += size;
  }

  /** Adds a span that contains `children`, which must start at the current offset. */
  group(name: string, kind: SpanKind, doc: string, children: readonly Span[]): void {
    const size = children.reduce((sum, child) => sum + child.size, 0);
    if (size === 0) return;
    this.spans.push({ name, kind, offset: this.at, size, doc, children });
    this.at += size;
  }
}

/** A span list that skips the parts of a table outside a window. */
class PartList extends SpanList {
  readonly #window: ByteWindow;

  constructor(window: ByteWindow) {
    super(0);
    this.#window = window;
  }

  /** Advances to `end`, calling `addSpans` to describe the part if it overlaps the window. */
  part(end: number, addSpans: () => void): void {
    const seen = end > this.#window.from && this.at < this.#window.to;
    if (seen) addSpans();
    else this.at = end;
  }
}

/** Describes everything after the header. */
function describeBody(list: PartList, bytes: Uint8Array): void {
  const footerAt = bytes.length - FOOTER_BYTES;
  const footer = attempt(() =>
    decodeFooter(bytes.subarray(footerAt), bytes.length, TABLE_FORMAT.noun),
  );
  const view = viewOf(bytes);
  if (footer === undefined) {
    const why = 'unreadable because the footer is corrupt';
    list.part(footerAt, () => list.add('blocks', 'corrupt', footerAt - HEADER_BYTES, why));
  } else {
    describeBlocks(list, bytes, footer);
  }
  const kind = footer === undefined ? 'corrupt' : 'header';
  const doc = footer === undefined ? 'damaged, or not a footer' : 'locates the metadata blocks';
  list.part(bytes.length, () => list.group('footer', kind, doc, Footer.spans(view, footerAt)));
}

function describeBlocks(list: PartList, bytes: Uint8Array, footer: FooterValues): void {
  const { fileNumber, filterOffset, indexOffset, propertiesOffset } = footer;
  const add = (name: string, doc: string, end: number, describeContents: DescribeContents) =>
    list.part(end, () =>
      describeBlock(list, bytes.subarray(list.at, end), fileNumber, {
        name,
        doc,
        describeContents,
      }),
    );
  const index = readIndex(bytes, footer);
  for (const [i, end] of blockEnds(index, filterOffset).entries())
    add(`block ${i}`, 'entries in order', end, describeData);
  const why = 'unreadable because the index is corrupt';
  list.part(filterOffset, () => list.add('data blocks', 'corrupt', filterOffset - list.at, why));
  add('filter', 'Bloom filter over the keys', indexOffset, describeFilter);
  add('index', 'where each data block begins', propertiesOffset, describeIndex);
  const propertiesEnd = propertiesOffset + footer.propertiesBytes;
  add('properties', 'statistics and key range', propertiesEnd, describeProperties);
  if (footer.rangeDeletesBytes > 0) {
    const end = bytes.length - FOOTER_BYTES;
    add('range deletes', 'deleted key ranges', end, describeRangeDeletes);
  }
}

/** Returns the end offset of each data block, up to the first invalid index record. */
function blockEnds(index: TableIndex | undefined, dataEnd: number): number[] {
  const ends: number[] = [];
  let at = HEADER_BYTES;
  for (let i = 0; i < (index?.count ?? 0) && at < dataEnd; i++) {
    const handle = attempt(() => index?.block(i));
    if (handle?.offset !== at) break;
    at += handle.size;
    ends.push(at);
  }
  return ends;
}

/** Describes the block that starts at the list's current offset. */
function describeBlock(
  list: SpanList,
  bytes: Uint8Array,
  fileNumber: number,
  { name, doc, describeContents }: Part,
): void {
  const offset = list.at;
  const contents = attempt(() => openBlock(bytes, fileNumber, TABLE_FORMAT.noun, offset));
  const size = bytes.length - BlockTrailer.size;
  if (size < 0) {
    list.add(name, 'corrupt', bytes.length, 'too short for a block');
  } else if (contents === undefined) {
    const damaged = new SpanList(offset);
    damaged.add('contents', 'corrupt', size, 'checksum mismatch or invalid codec');
    list.group(name, 'corrupt', 'a damaged block', [...damaged.spans, ...trailer(bytes, offset)]);
  } else if (bytes[size] !== CODEC_NONE) {
    const spans = describeDeflated(bytes.subarray(0, size), offset);
    list.group(name, 'header', `${doc}, compressed`, [...spans, ...trailer(bytes, offset)]);
  } else {
    const spans = [...describeContents(contents, offset), ...trailer(bytes, offset)];
    list.group(name, 'header', doc, spans);
  }
}

/** Describes the stored form of a block compressed with codec 1. */
function describeDeflated(stored: Uint8Array, offset: number): Span[] {
  const list = new SpanList(offset);
  const unpacked = unpackedBytes(stored);
  list.add('size unpacked', 'length', UNPACKED_SIZE_BYTES, 'size of the contents', unpacked);
  const size = stored.length - UNPACKED_SIZE_BYTES;
  list.add('deflated', 'value', size, `raw DEFLATE; ${unpacked} bytes when decompressed`);
  return list.spans;
}

/** A data block's decompressed contents and their spans. Offsets are relative to the contents. */
export interface BlockContents {
  readonly bytes: Uint8Array;
  readonly span: Span;
}

/** Describes data block `index`, decompressing it if necessary. Returns undefined if corrupt. */
export function describeBlockContents(table: Uint8Array, index: number): BlockContents | undefined {
  return attempt(() => {
    const footer = decodeFooter(table.subarray(-FOOTER_BYTES), table.length, TABLE_FORMAT.noun);
    const { offset, size } = (readIndex(table, footer) as TableIndex).block(index);
    const stored = table.subarray(offset, offset + size);
    const bytes = openBlock(stored, footer.fileNumber, TABLE_FORMAT.noun, offset);
    const list = new SpanList(0);
    list.group(`contents of block ${index}`, 'header', 'entries in order', describeData(bytes, 0));
    return { bytes, span: list.spans[0] as Span };
  });
}

function readIndex(table: Uint8Array, footer: FooterValues): TableIndex | undefined {
  const { fileNumber, filterOffset, indexOffset, propertiesOffset } = footer;
  return attempt(() => {
    const block = table.subarray(indexOffset, propertiesOffset);
    const contents = openBlock(block, fileNumber, TABLE_FORMAT.noun, indexOffset);
    return new TableIndex(contents, filterOffset, TABLE_FORMAT.noun, indexOffset);
  });
}

function trailer(bytes: Uint8Array, offset: number): Span[] {
  const at = bytes.length - BlockTrailer.size;
  const spans = BlockTrailer.spans(viewOf(bytes), at);
  return spans.map((span) => ({ ...span, offset: offset + span.offset }));
}

/** Returns the result of `read`, or undefined if it throws. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** The name of each entry kind, and a description of its value. */
const KINDS: Readonly<Record<PointKind, { readonly verb: string; readonly doc: string }>> = {
  [KIND_DELETE]: { verb: 'delete', doc: 'a delete has no value' },
  [KIND_PUT]: { verb: 'put', doc: 'the value itself' },
  [KIND_MERGE]: { verb: 'merge', doc: 'operator ID, then the operand' },
  [KIND_EXPIRING]: { verb: 'expiring put', doc: 'expiry time (u64, ms), then the value' },
};

/** Describes a data block's entries and restart points. `offset` is its position in the file. */
function describeData(contents: Uint8Array, offset: number): Span[] {
  const list = new SpanList(offset);
  const restarts = contents.length < 4 ? 0 : countAtEnd(contents);
  const entriesEnd = contents.length - 4 - 4 * restarts;
  if (entriesEnd < 0)
    return allCorrupt(list, contents.length, 'the restart points do not fit in the block');
  const key = new KeyBuffer();
  while (list.at - offset < entriesEnd) {
    const at = list.at - offset;
    const entry = describeEntry(contents, at, entriesEnd, list.at, key);
    if (entry === undefined)
      list.add('no entry', 'corrupt', entriesEnd - at, 'invalid lengths or tag');
    else list.group('entry', 'header', `one version of ${show(key.bytes)}`, entry);
  }
  const view = viewOf(contents);
  for (let i = 0; i < restarts; i++) {
    const restart = view.getUint32(list.at - offset, true);
    list.add('restart', 'offset', 4, 'offset of an entry whose key is stored in full', restart);
  }
  list.add('restart count', 'length', 4, 'number of restart points', restarts);
  return list.spans;
}

/** Describes the entry at `at` and updates `key`. Returns undefined if the entry is malformed. */
function describeEntry(
  bytes: Uint8Array,
  at: number,
  end: number,
  offset: number,
  key: KeyBuffer,
): Span[] | undefined {
  const list = new SpanList(offset);
  const lengths = readLengths(bytes, at);
  if (lengths === undefined) return undefined;
  const [shared, unshared, valueBytes] = lengths;
  list.add('shared', 'length', varintSize(shared), 'bytes shared with the previous key', shared);
  list.add('unshared', 'length', varintSize(unshared), 'bytes of the key stored here', unshared);
  list.add('value bytes', 'length', varintSize(valueBytes), 'value size in bytes', valueBytes);
  const { sequence, kind, size } = readTag(bytes, at + list.at - offset);
  const keyAt = at + list.at - offset + size;
  const valueAt = keyAt + unshared;
  const sensible = size <= TAG_BYTES_MAX && kind in KINDS && shared <= key.bytes.length;
  if (!sensible || valueAt + valueBytes > end) return undefined;
  key.extend(shared, bytes, keyAt, unshared);
  const { verb, doc } = KINDS[kind as PointKind];
  list.add('tag', 'sequence', size, 'sequence number * 8 + kind', `${sequence}, ${verb}`);
  const whole = shared === 0 ? 'the full key' : `the rest of key ${show(key.bytes)}`;
  list.add('key tail', 'key', unshared, whole, show(bytes.subarray(keyAt, valueAt)));
  const value = bytes.subarray(valueAt, valueAt + valueBytes);
  list.add('value', 'value', valueBytes, doc, show(value));
  return list.spans;
}

function readLengths(bytes: Uint8Array, at: number): [number, number, number] | undefined {
  try {
    const shared = readVarint(bytes, at);
    const unshared = readVarint(bytes, at + varintSize(shared));
    const valueBytes = readVarint(bytes, at + varintSize(shared) + varintSize(unshared));
    return [shared, unshared, valueBytes];
  } catch {
    return undefined;
  }
}

/** Describes a filter block: its bits and its probe count. */
function describeFilter(contents: Uint8Array, offset: number): Span[] {
  const list = new SpanList(offset);
  const bytes = Math.max(0, contents.length - 1);
  let ones = 0;
  for (let i = 0; i < bytes * 8; i++) ones += ((contents[i >>> 3] as number) >>> (i & 7)) & 1;
  list.add('bits', 'header', bytes, `${ones} of ${bytes * 8} bits are 1`);
  if (contents.length > 0) {
    list.add('probes', 'length', 1, 'bits that each key sets', contents[bytes] as number);
  }
  return list.spans;
}

/** Describes an index block: the separator keys, then one record per data block. */
function describeIndex(contents: Uint8Array, offset: number): Span[] {
  const list = new SpanList(offset);
  const count = contents.length < 4 ? 0 : countAtEnd(contents);
  const keysEnd = contents.length - 4 - count * IndexRecord.size;
  if (keysEnd < 0) return allCorrupt(list, contents.length, 'the records do not fit in the block');
  const view = viewOf(contents);
  for (let i = 0; i < count; i++) {
    const start = list.at - offset;
    const end = view.getUint32(keysEnd + i * IndexRecord.size, true);
    if (end < start || end > keysEnd) break;
    const key = show(contents.subarray(start, end));
    list.add('separator', 'key', end - start, `lower bound of block ${i}`, key);
  }
  list.add(
    'no separators',
    'corrupt',
    keysEnd - (list.at - offset),
    'bytes that no index record refers to',
  );
  for (let i = 0; i < count; i++) {
    list.group('record', 'header', `location of block ${i}`, recordSpans(view, list.at, offset));
  }
  list.add('count', 'length', 4, 'number of data blocks', count);
  return list.spans;
}

function recordSpans(view: DataView, at: number, offset: number): Span[] {
  return IndexRecord.spans(view, at - offset).map((span) => {
    const moved = { ...span, offset: offset + span.offset };
    const before = span.name === 'sequence' && span.value === SEQUENCE_MAX;
    return before ? { ...moved, value: 'before all versions' } : moved;
  });
}

/** Describes a properties block: the counts, then the smallest and largest keys. */
function describeProperties(contents: Uint8Array, offset: number): Span[] {
  const list = new SpanList(offset);
  if (contents.length < PropertiesHeader.size) {
    return allCorrupt(list, contents.length, 'too short for the fixed-size fields');
  }
  for (const span of PropertiesHeader.spans(viewOf(contents), 0)) {
    list.add(span.name, span.kind, span.size, span.doc, span.value);
  }
  const start = PropertiesHeader.size;
  const declared = viewOf(contents).getUint32(PropertiesHeader.at.smallestKeyBytes, true);
  const middle = Math.min(start + declared, contents.length);
  const smallest = contents.subarray(start, middle);
  const largest = contents.subarray(middle);
  list.add('smallest key', 'key', smallest.length, 'lower bound of the key range', show(smallest));
  list.add('largest key', 'key', largest.length, 'upper bound of the key range', show(largest));
  return list.spans;
}

/** Describes a range delete block: the range deletes, then their count. */
function describeRangeDeletes(contents: Uint8Array, offset: number): Span[] {
  const list = new SpanList(offset);
  const end = rangeDeletesEnd(contents);
  if (end < 0) return allCorrupt(list, contents.length, 'too short for a count');
  while (list.at - offset < end) {
    const offsets = parseRangeDelete(contents, list.at - offset, end);
    if (offsets === undefined) {
      list.add('no range delete', 'corrupt', offset + end - list.at, 'invalid lengths or tag');
    } else {
      const spans = describeRangeDelete(contents, list.at, offsets);
      list.group(
        'range delete',
        'header',
        'all keys from start (inclusive) to end (exclusive)',
        spans,
      );
    }
  }
  list.add('count', 'length', 4, 'number of range deletes', rangeDeleteCount(contents));
  return list.spans;
}

/** Describes one range delete, which starts at file offset `offset`. */
function describeRangeDelete(
  contents: Uint8Array,
  offset: number,
  offsets: RangeDeleteOffsets,
): Span[] {
  const { tagAt, startAt, endAt, after, sequence } = offsets;
  const startBytes = endAt - startAt;
  const endBytes = after - endAt;
  const list = new SpanList(offset);
  list.add('start bytes', 'length', varintSize(startBytes), 'size of the start key', startBytes);
  list.add('end bytes', 'length', varintSize(endBytes), 'size of the end key', endBytes);
  const tag = `${sequence}, range delete`;
  list.add('tag', 'sequence', startAt - tagAt, 'sequence number * 8 + kind', tag);
  const start = show(contents.subarray(startAt, endAt));
  list.add('start', 'key', startBytes, 'start of the range (inclusive)', start);
  const end = show(contents.subarray(endAt, after));
  list.add('end', 'key', endBytes, 'end of the range (exclusive)', end);
  return list.spans;
}

function allCorrupt(list: SpanList, size: number, doc: string): Span[] {
  list.add('contents', 'corrupt', size, doc);
  return list.spans;
}

function countAtEnd(contents: Uint8Array): number {
  return viewOf(contents).getUint32(contents.length - 4, true);
}
