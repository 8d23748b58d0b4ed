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
//    data block      sorted entries              block-builder.ts, block-cursor.ts
//    filter          a Bloom filter              bloom.ts
//    index           the offset of each block    table-index.ts
//    properties      counts and the key range    properties.ts
//    range deletes   range tombstones            range-delete-block.ts
//
// The layout follows the tables of LevelDB and Bigtable.

import { assert } from '../../base/assert.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { layout, magic, reserved, u8, u32, u64, viewOf } from '../../base/layout.ts';
import type { FileFormat } from '../../env/header.ts';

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
/* @__PURE__ */ assert(Footer.size === FOOTER_BYTES, 'the footer is 64 bytes');
/* @__PURE__ */ assert(BlockTrailer.size === 5, 'a block trailer is 5 bytes');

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
