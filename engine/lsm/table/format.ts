// The file format of a sorted table (SSTable).
//
//    +--------+--------------+-------+--------+-------+------------+---------------+--------+
//    | header | data block 1 |  ...  | filter | index | properties | range deletes | footer |
//    | 64     |              |       |        |       |            | (if any)      | 64     |
//    +--------+--------------+-------+--------+-------+------------+---------------+--------+
//                                    ^ everything after the data blocks is contiguous,
//                                      so opening a table takes three reads
//
// Everything between the header and the footer is a block, and all blocks have the same trailer:
//
//    +----------------------+-------+---------------------------------------+
//    | contents, encoded    | codec | CRC32 of contents and codec           |
//    |                      | u8    | u32                                   |
//    +----------------------+-------+---------------------------------------+
//
// The CRC is seeded with the file number and the block's offset. A block is therefore valid only
// where it was written, and stale bytes from another table are detected. Only data blocks can be
// compressed (codec.ts).
//
//    data block      sorted entries              block-builder.ts, block.ts
//    filter          a Bloom filter              bloom.ts
//    index           the offset of each block    table-index.ts
//    properties      counts and the key range    meta-blocks.ts
//    range deletes   range tombstones            meta-blocks.ts
//
// In a block, a tag packs the sequence number and kind of an entry into one to eight bytes.
// The tag is the varint of sequence * 8 + kind. That value can exceed 2^53, so the first byte is
// handled separately. It holds three bits of kind, the low four bits of the sequence number, and
// the continuation bit.
//
//    sequence 300, kind 1    300 * 8 + 1 = 0b10010_1100001    ->    e1 12
//
// The layout follows the tables of LevelDB and Bigtable.

import { assert } from '../../base/assert.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import {
  type LayoutValue,
  layout,
  magic,
  reserved,
  u8,
  u32,
  u64,
  viewOf,
} from '../../base/layout.ts';
import { type FileFormat, HEADER_BYTES } from '../../env/header.ts';
import type { EntryKind } from '../entry.ts';

export const TABLE_FORMAT: FileFormat = {
  magic: 'FDB_SST\0',
  version: 1,
  noun: 'a sorted table',
  links: ['unused', 'unused'],
};

/** Default size limit of a data block, including its trailer. Only a lone entry can exceed it. */
export const BLOCK_BYTES = 4096;

/** Entries between restart points. A longer interval saves space but makes seeks slower. */
export const RESTART_INTERVAL = 16;

/** Ten bits per key give 1 false positive in 120. A wasted read costs more than the bits do. */
export const FILTER_BITS_PER_KEY = 10;

/** Follows the contents of every block. */
export const BlockTrailer = layout('block trailer', {
  codec: u8('compression codec: 0 none, 1 deflate', 'type'),
  crc: u32('CRC32 of contents and codec, seeded with file number and block offset', 'checksum'),
});

/** Layout of the footer, at the end of the file. */
export const Footer = layout('footer', {
  filterOffset: u64('offset of the filter, where the data blocks end', 'offset'),
  indexOffset: u64('offset of the index', 'offset'),
  propertiesOffset: u64('offset of the properties', 'offset'),
  fileNumber: u64('file number, as in the header', 'sequence'),
  filterBytes: u32('size of the filter with its trailer', 'length'),
  indexBytes: u32('size of the index with its trailer', 'length'),
  propertiesBytes: u32('size of the properties with their trailer', 'length'),
  rangeDeletesBytes: u32('size of the range deletes with their trailer; 0: none', 'length'),
  reserved0: reserved(4),
  crc: u32('CRC32 of the preceding 52 bytes', 'checksum'),
  magic: magic('FDB_SST\0', 'same magic number as the header'),
});

export const FOOTER_BYTES = 64;
// These check only constants, so bundlers can safely drop them.
/* @__PURE__ */ assert(Footer.size === FOOTER_BYTES, 'the footer must be 64 bytes');
/* @__PURE__ */ assert(BlockTrailer.size === 5, 'a block trailer must be 5 bytes');

/** A summary of a finished table, with everything that the manifest needs. */
export interface TableInfo {
  readonly number: number;
  readonly sizeBytes: number;
  readonly entries: number;
  /** Number of entries that are deletes. */
  readonly tombstones: number;
  /** Number of range deletes, which are not counted in `entries`. */
  readonly rangeDeletes: number;
  /** The smallest key of any entry or range delete. */
  readonly smallestKey: Uint8Array;
  /** The largest key of any entry or range delete, including range ends. */
  readonly largestKey: Uint8Array;
  readonly smallestSequence: number;
  readonly largestSequence: number;
}

const position = new Uint8Array(8);
const positionView = viewOf(position);

/** CRC32 of contents and codec, for the block at `offset` of file `fileNumber`. */
export function blockCrc(
  contents: Uint8Array,
  codec: number,
  fileNumber: number,
  offset: number,
): number {
  positionView.setUint32(0, fileNumber >>> 0, true);
  positionView.setUint32(4, offset >>> 0, true);
  const crc = crc32(contents, 0, contents.length, crc32(position));
  position[0] = codec;
  return crc32(position, 0, 1, crc);
}

/** Calls `read` to decode a layout, and reports an out-of-range field as corruption. */
export function readFields<T>(read: () => T, file: string, offsetBytes: number): T {
  try {
    return read();
  } catch {
    throw corruptTable(file, offsetBytes, 'has a number over 2^53 - 1');
  }
}

/** Builds the error for corruption at an offset in a table file. */
export function corruptTable(file: string, offsetBytes: number, what: string): FerrisError {
  const message = `${file} ${what}, at byte ${offsetBytes}; restore the file from a copy`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file, offsetBytes });
}

/** The footer's fields, excluding the checksum and the magic number. */
export type FooterValues = Omit<LayoutValue<typeof Footer.fields>, 'reserved0' | 'crc' | 'magic'>;

export function encodeFooter(values: FooterValues): Uint8Array {
  const bytes = new Uint8Array(FOOTER_BYTES);
  const view = viewOf(bytes);
  Footer.write(view, 0, { ...values, reserved0: 0, crc: 0, magic: TABLE_FORMAT.magic });
  view.setUint32(Footer.at.crc, crc32(bytes, 0, Footer.at.crc), true);
  return bytes;
}

/**
 * Decodes and validates a footer.
 * @param sizeBytes the size of the file, which the blocks must fill exactly
 * @throws FERRIS_CORRUPTION
 */
export function decodeFooter(bytes: Uint8Array, sizeBytes: number, file: string): FooterValues {
  const at = sizeBytes - FOOTER_BYTES;
  const view = viewOf(bytes);
  if (Footer.fields.magic.get(view, Footer.at.magic) !== TABLE_FORMAT.magic) {
    throw corruptTable(file, at, 'does not end with a table footer: it was truncated or extended');
  }
  if (view.getUint32(Footer.at.crc, true) !== crc32(bytes, 0, Footer.at.crc)) {
    throw corruptTable(file, at, 'has a corrupt footer: checksum mismatch');
  }
  const footer = readFields(() => Footer.read(view, 0), file, at);
  if (!fills(footer, sizeBytes)) {
    throw corruptTable(file, at, `has a footer that does not fit a file of ${sizeBytes} bytes`);
  }
  return footer;
}

/** Returns true if the filter, index, properties, range deletes and footer are contiguous. */
function fills(footer: FooterValues, sizeBytes: number): boolean {
  if (footer.filterOffset < HEADER_BYTES) return false;
  if (footer.filterOffset + footer.filterBytes !== footer.indexOffset) return false;
  if (footer.indexOffset + footer.indexBytes !== footer.propertiesOffset) return false;
  const propertiesEnd = footer.propertiesOffset + footer.propertiesBytes;
  return propertiesEnd + footer.rangeDeletesBytes + FOOTER_BYTES === sizeBytes;
}

/** A 53-bit sequence number needs 4 bits in the first byte and 7 in each of 7 more. */
export const TAG_BYTES_MAX = 8;

/** Sequence numbers below this fit in the first byte of a tag. */
const FIRST_BYTE_SEQUENCES = 16;

/** Returns the size in bytes of the tag for `sequence`. */
export function tagSize(sequence: number): number {
  let size = 1;
  for (let limit = FIRST_BYTE_SEQUENCES; sequence >= limit; limit *= 128) size++;
  return size;
}

/** Writes a tag at `offset`; returns the offset after it. */
export function writeTag(
  into: Uint8Array,
  offset: number,
  sequence: number,
  kind: EntryKind,
): number {
  let at = offset;
  let byte = (sequence & (FIRST_BYTE_SEQUENCES - 1)) * 8 + kind; // `&` is exact up to 2^53
  let rest = Math.floor(sequence / FIRST_BYTE_SEQUENCES);
  while (rest > 0) {
    into[at++] = byte | 0x80;
    byte = rest & 0x7f;
    rest = Math.floor(rest / 128);
  }
  into[at++] = byte;
  return at;
}

/** Decodes a tag into an object, for cold paths. `EntryReader` decodes tags without allocating. */
export function readTag(
  bytes: Uint8Array,
  offset: number,
): { sequence: number; kind: number; size: number } {
  let byte = bytes[offset] as number;
  const kind = byte & 7;
  let sequence = (byte >>> 3) & 0xf;
  let size = 1;
  for (let scale = FIRST_BYTE_SEQUENCES; byte >= 0x80; scale *= 128) {
    byte = bytes[offset + size++] as number;
    sequence += (byte & 0x7f) * scale;
  }
  return { sequence, kind, size };
}
