// The log file format: a 64-byte file header followed by a sequence of records.
//
//    0             4            8               12             16
//    +-------------+------------+---------------+--------------+-- - -
//    | header crc  | length     | payload crc   | durable      | payload
//    +-------------+------------+---------------+--------------+-- - -
//
// 1. Both checksums are seeded with the record's position: the CRC32 of the log's file number and
//    the record's offset, as two u32s. The same bytes are therefore invalid anywhere else, such as
//    in an older log or inside a stored value. Two offsets in one log, or the same offset in two
//    logs, never have the same seed, because they differ in a burst of at most 32 bits, which CRC32
//    always detects.
// 2. The 16-byte frame has its own checksum. The length can therefore be trusted before the payload
//    is read, and searching corrupt data for the next record checks only 16 bytes per offset.
// 3. `durable` is the length of this log that was known to be durable when the record was written.
//    It is a record boundary at or before this record's start, so a record can vouch for earlier
//    records but never for itself.
//
// The checksums detect accidental corruption and are not a signature. Someone who controls a value
// and knows where it will be written can forge a record.
//
// Manifests use the same record format, with a different magic number and header links.

import { crc32 } from '../../base/crc32.ts';
import { layout, u32 } from '../../base/layout.ts';
import { type FileFormat, HEADER_BYTES } from '../../env/header.ts';

/** The 16 bytes that precede each payload. */
export const RecordFrame = layout('record frame', {
  headerCrc: u32('CRC32 of the next 12 bytes, seeded with the position', 'checksum'),
  length: u32('payload size in bytes', 'length'),
  payloadCrc: u32('CRC32 of the payload, seeded with the position', 'checksum'),
  durableBytes: u32('durable length of the log when this record was written', 'offset'),
});

/** `RecordFrame.size`, as a constant for hot loops. */
export const FRAME_BYTES = 16;

/** Maximum size of a log, because offsets are u32. Logs are rotated long before this. */
export const LOG_BYTES_MAX = 0xffffffff;

/** The write-ahead log's file format. */
export const WAL_FORMAT: FileFormat = {
  magic: 'FDB_WAL\0',
  version: 1,
  noun: 'a write-ahead log',
  links: [
    'file number of the previous log; 0 for the first log',
    'end offset of the previous log; 0 for the first log',
  ],
};

/** Offset of the first record. */
export const RECORDS_AT = HEADER_BYTES;

const position = new Uint8Array(8);
const positionView = new DataView(position.buffer);

/** Returns the seed for both checksums of a record, derived from its position. */
export function recordSeed(fileNumber: number, offset: number): number {
  positionView.setUint32(0, fileNumber, true);
  positionView.setUint32(4, offset, true);
  return crc32(position, 0, 8);
}

/** Computes the checksum of the frame at `at`. `seed` comes from `recordSeed`. */
export function frameCrc(bytes: Uint8Array, at: number, seed: number): number {
  return crc32(bytes, at + RecordFrame.at.length, at + FRAME_BYTES, seed);
}
