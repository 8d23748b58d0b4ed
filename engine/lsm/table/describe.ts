// Describes a table as a tree of named byte ranges, for hex views, dumps and byte maps.
//
// It reads the footer, then the index, then the blocks that the index lists. Bytes that cannot be
// reached because of corruption become one 'corrupt' span. A compressed block is shown as stored,
// and `describeBlockContents` shows its decompressed contents. Blocks outside the requested window
// are not decoded.

import { type ByteWindow, type Span, viewOf } from '../../base/layout.ts';
import { describeHeader, HEADER_BYTES } from '../../env/header.ts';
import { openBlock } from './block-source.ts';
import { CODEC_NONE, UNPACKED_SIZE_BYTES, unpackedBytes } from './codec.ts';
import {
  describeData,
  describeFilter,
  describeIndex,
  describeProperties,
  describeRangeDeletes,
  SpanList,
} from './describe-block.ts';
import { decodeFooter, type FooterValues } from './footer.ts';
import { BlockTrailer, FOOTER_BYTES, Footer, TABLE_FORMAT } from './format.ts';
import { TableIndex } from './table-index.ts';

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
