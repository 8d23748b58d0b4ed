// The 64-byte header at the start of every file that the engine writes.
//
//    0        8    10   12        16        24        32        40        48            60   64
//    +--------+----+----+---------+---------+---------+---------+---------+-------------+-----+
//    | magic  |ver |size| (zero)  | file    | created | link a  | link b  | (zero)      | crc |
//    +--------+----+----+---------+---------+---------+---------+---------+-------------+-----+
//
// Each file format defines the meaning of the two links. The header is written once, with the
// file's first append.

import { text } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, magic, reserved, type Span, u16, u32, u64, viewOf } from '../base/layout.ts';
import type { Files } from './files.ts';
import { withFile } from './read-file.ts';

/** The layout of the file header. */
export const FileHeader = layout('file header', {
  magic: magic('FDB_???\0', 'identifies the kind of file'),
  version: u16('version of the format', 'version'),
  headerBytes: u16('size of this header: 64', 'length'),
  reserved0: reserved(4),
  fileNumber: u64('file number; never reused within a database', 'sequence'),
  createdMs: u64('creation time, in milliseconds since 1970'),
  linkA: u64('meaning depends on the kind of file', 'offset'),
  linkB: u64('meaning depends on the kind of file', 'offset'),
  reserved1: reserved(12),
  crc: u32('CRC32 of the preceding 60 bytes', 'checksum'),
});

export const HEADER_BYTES = 64;

/** The properties that identify one kind of file. */
export interface FileFormat {
  /** Eight characters, such as `FDB_WAL\0`. */
  readonly magic: string;
  readonly version: number;
  /** The highest version that can be read, if some files need a later one than `version`. */
  readonly versionMax?: number;
  /** The name of the format in messages, such as 'a write-ahead log'. */
  readonly noun: string;
  /** Descriptions of the two links in this format, which appear in spans. */
  readonly links: readonly [a: string, b: string];
}

export interface HeaderValues {
  readonly fileNumber: number;
  readonly createdMs: number;
  readonly linkA: number;
  readonly linkB: number;
}

/** Encodes the header of a file in this format. */
export function encodeHeader(format: FileFormat, values: HeaderValues): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(HEADER_BYTES);
  const view = viewOf(bytes);
  FileHeader.write(view, 0, {
    magic: format.magic,
    version: format.version,
    headerBytes: HEADER_BYTES,
    reserved0: 0,
    ...values,
    reserved1: 0,
    crc: 0,
  });
  view.setUint32(FileHeader.at.crc, crc32(bytes, 0, FileHeader.at.crc), true);
  return bytes;
}

/**
 * Decodes and validates a header.
 * @throws FERRIS_CORRUPTION if it is truncated or has the wrong magic or checksum;
 *   FERRIS_UNSUPPORTED if it has a different format version
 */
export function decodeHeader(format: FileFormat, bytes: Uint8Array, file: string): HeaderValues {
  const corrupt = (what: string) =>
    new FerrisError('FERRIS_CORRUPTION', `${file} ${what}`, { file, offsetBytes: 0 });
  if (bytes.length < HEADER_BYTES) throw corrupt(`ends inside its ${HEADER_BYTES}-byte header`);
  if (!hasValidChecksum(bytes)) throw corrupt('has a damaged header: its checksum is wrong');
  const header = FileHeader.read(viewOf(bytes), 0);
  if (header.magic !== format.magic)
    throw corrupt(`is not ${format.noun}: its magic number is wrong`);
  const { version, versionMax = version } = format;
  if (header.version < version || header.version > versionMax) {
    const known =
      versionMax > version ? `versions ${version} to ${versionMax}` : `version ${version}`;
    const message = `${file} has format version ${header.version}; this engine reads ${known}`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message, {
      file,
      offsetBytes: FileHeader.at.version,
    });
  }
  const { fileNumber, createdMs, linkA, linkB } = header;
  return { fileNumber, createdMs, linkA, linkB };
}

/** Reports whether 64 bytes are the intact header of the file with this number, in any format. */
export function isHeaderOf(bytes: Uint8Array, fileNumber: number): boolean {
  return hasValidChecksum(bytes) && FileHeader.read(viewOf(bytes), 0).fileNumber === fileNumber;
}

/** Returns the 64 bytes at the start of a file, padded with zeros. */
export function readHeaderBytes(files: Files, name: string): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES);
  withFile(files, name, (file) => file.read(0, bytes));
  return bytes;
}

/** Reports whether a file starts with the magic number of one of the engine's formats. */
export function hasMagic(files: Files, name: string): boolean {
  return text(readHeaderBytes(files, name)).startsWith('FDB_');
}

function hasValidChecksum(bytes: Uint8Array): boolean {
  return viewOf(bytes).getUint32(FileHeader.at.crc, true) === crc32(bytes, 0, FileHeader.at.crc);
}

/** Annotates a header. `bytes` must hold all 64 bytes, but their contents may be corrupt. */
export function describeHeader(format: FileFormat, bytes: Uint8Array): Span {
  const children = FileHeader.spans(viewOf(bytes), 0).map((span) => {
    if (span.name === 'linkA') return { ...span, doc: format.links[0] };
    if (span.name === 'linkB') return { ...span, doc: format.links[1] };
    return span;
  });
  const isValid = hasValidChecksum(bytes);
  const doc = isValid ? `opens ${format.noun}` : 'its checksum is wrong: these bytes are damaged';
  return {
    name: 'header',
    kind: isValid ? 'header' : 'corrupt',
    offset: 0,
    size: HEADER_BYTES,
    doc,
    children,
  };
}
