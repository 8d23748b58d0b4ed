// The 4096-byte header of a pool file, which holds the file's logical name.
//
// OPFS cannot create a file synchronously, so the pool opens files with arbitrary names in advance.
// Creating a logical file then only requires writing a header:
//
//     0       8     12      14     16         24           512       513      4096
//     +-------+-----+-------+------+----------+--- - - ----+---------+--- - - -+---- - -
//     | magic | crc |version|length| sequence | name, zeros| deleted | zeros   | content
//     +-------+-----+-------+------+----------+--- - - ----+---------+--- - - -+---- - -
//
// The power can fail during any write, so each step is flushed before the next. The exception is
// the name, which is flushed by the first sync of the file or the directory.
//
//     blank    header and mark are zero, or the mark is set; no content
//     named    the header is valid, the mark is 0          <- create: one write
//     deleted  the header is valid, the mark is 1          <- delete: one byte, never torn
//     blank    the header is zero, the content truncated   <- before reuse
//
// 1. A file with no content whose header was torn or lost before its flush is still blank.
// 2. A damaged header followed by content means bit rot, or a file that was never synced. Such a
//    file is set aside and never reused, because its content may be worth recovering.
// 3. If two files have the same name, the one with the higher sequence number is newer.

import { text, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { layout, magic, u16, u32, u64, viewOf } from '../../base/layout.ts';
import { FILE_NAME_BYTES_MAX } from '../files.ts';

const MAGIC = 'FDB_OPF\0';
const VERSION = 1;

/** The layout of the fixed part of the header. The name follows it. */
const PoolHeader = layout('pool file header', {
  magic: magic(MAGIC, 'identifies a pool file'),
  crc: u32('CRC32 from version to the end of the name', 'checksum'),
  version: u16('version of the format', 'version'),
  nameBytes: u16('length of the name', 'length'),
  sequence: u64('sequence number of the name', 'sequence'),
});

/** The offset of the content. It is page-aligned so that table blocks stay aligned. */
export const POOL_HEADER_BYTES = 4096;
/** The deletion mark has its own sector, so writing it cannot tear the rest of the header. */
export const POOL_MARK_AT = 512;

/** The logical name of a pool file. */
export interface PoolName {
  readonly name: string;
  readonly sequence: number;
}

/** The state of a pool file; see the table above. */
export type PoolState = PoolName | 'blank' | 'deleted' | 'damaged';

/** Encodes the header that gives a pool file its name. */
export function encodePoolHeader({ name, sequence }: PoolName): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(POOL_HEADER_BYTES);
  const encoded = utf8(name);
  const fields = { magic: MAGIC, crc: 0, version: VERSION, nameBytes: encoded.length, sequence };
  PoolHeader.write(viewOf(bytes), 0, fields);
  bytes.set(encoded, PoolHeader.size);
  viewOf(bytes).setUint32(PoolHeader.at.crc, checksum(bytes, encoded.length), true);
  return bytes;
}

/** Determines a file's state from its header, which may be truncated, and its content size. */
export function decodePoolHeader(bytes: Uint8Array, contentBytes: number): PoolState {
  if (bytes[POOL_MARK_AT] === 1) return 'deleted';
  if (isValid(bytes)) {
    const { nameBytes, sequence } = PoolHeader.read(viewOf(bytes), 0);
    return { name: text(bytes.subarray(PoolHeader.size, PoolHeader.size + nameBytes)), sequence };
  }
  return contentBytes > 0 ? 'damaged' : 'blank';
}

function isValid(bytes: Uint8Array): boolean {
  if (bytes.length < POOL_HEADER_BYTES) return false;
  const view = viewOf(bytes);
  if (PoolHeader.fields.magic.get(view, PoolHeader.at.magic) !== MAGIC) return false;
  if (view.getUint16(PoolHeader.at.version, true) !== VERSION) return false;
  const nameBytes = view.getUint16(PoolHeader.at.nameBytes, true);
  if (nameBytes === 0 || nameBytes > FILE_NAME_BYTES_MAX) return false;
  return view.getUint32(PoolHeader.at.crc, true) === checksum(bytes, nameBytes);
}

function checksum(bytes: Uint8Array, nameBytes: number): number {
  return crc32(bytes, PoolHeader.at.version, PoolHeader.size + nameBytes);
}
