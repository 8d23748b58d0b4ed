// Describes any database file as a tree of named byte ranges. Hex views, dumps and the tutorial's
// format tables are all generated from this tree.
//
//     000003.wal                            header, records containing batches
//     000004.sst                            header, blocks, filter, index, properties, footer
//     000005.man                            header, records containing edits
//     superblock-0                          header, and any branches
//
// 1. The first eight bytes identify the file type. If they are corrupt, the file name does.
// 2. Any input produces a tree, and nothing is thrown. Corrupt bytes become a span of kind
//    'corrupt', and readable data after them is still described.
// 3. A window of a file can be described in time proportional to the window, not the file. The
//    window is located through the index of a table, or the frames of a log.

import { text } from '../base/bytes.ts';
import type { ByteWindow, Span } from '../base/layout.ts';
import { describeHeader, type FileFormat, HEADER_BYTES } from '../env/header.ts';
import { describeBatch } from './describe-batch.ts';
import { type FileNameKind, parseFileName } from './file-names.ts';
import { describeEdit } from './manifest/edit.ts';
import { MANIFEST_FORMAT } from './manifest/manifest.ts';
import { decodeBranches, SUPERBLOCK_FORMAT } from './manifest/superblock.ts';
import { sealedSequence } from './seal.ts';
import { describeTable } from './table/describe.ts';
import { TABLE_FORMAT } from './table/format.ts';
import { describeLog } from './wal/describe.ts';
import { WAL_FORMAT } from './wal/format.ts';
import { describeTime, isTimeRecord } from './wal/time-record.ts';

const FORMATS: Readonly<Record<FileNameKind, FileFormat>> = {
  wal: WAL_FORMAT,
  table: TABLE_FORMAT,
  manifest: MANIFEST_FORMAT,
  superblock: SUPERBLOCK_FORMAT,
};

/** Selects the part of a file to describe. */
export interface DescribeOptions {
  /** Describes only the spans that overlap this window. The children then tile part of the file. */
  readonly window?: ByteWindow;
  /** A known child boundary before the window, which avoids scanning a log from its start. */
  readonly near?: number;
}

/**
 * Identifies a file by its magic number, or else its name. Returns undefined if neither matches.
 */
export function fileKind(name: string, bytes: Uint8Array): FileNameKind | undefined {
  const magic = text(bytes.subarray(0, 8));
  const kinds = Object.keys(FORMATS) as FileNameKind[];
  return kinds.find((kind) => FORMATS[kind].magic === magic) ?? parseFileName(name)?.kind;
}

/**
 * Describes the file called `name`. The spans tile `bytes` or the requested window, and corrupt
 * ranges have the kind 'corrupt'. Never throws.
 */
export function describeFile(name: string, bytes: Uint8Array, options: DescribeOptions = {}): Span {
  const { window = { from: 0, to: bytes.length }, near } = options;
  const kind = fileKind(name, bytes);
  switch (kind) {
    case 'wal':
      return describeLog(WAL_FORMAT, bytes, describeRecord, numberOf(name, bytes), window, near);
    case 'manifest':
      return describeLog(MANIFEST_FORMAT, bytes, describeEdit, numberOf(name, bytes), window, near);
    case 'table':
      return describeTable(bytes, window);
    case 'superblock':
      return describeSuperblock(bytes);
    default:
      if (sealedSequence(name) > 0)
        return { ...opaque(bytes, 0, 'its name has the last sequence number'), name: 'a seal' };
      return opaque(bytes, 0, 'not a database file: unknown magic number and file name');
  }
}

/**
 * Returns the file number that seeds a log's checksums, if its header is too corrupt to give it.
 */
function numberOf(name: string, bytes: Uint8Array): number | undefined {
  const isRight =
    bytes.length >= HEADER_BYTES && describeHeader(WAL_FORMAT, bytes).kind === 'header';
  return isRight ? undefined : parseFileName(name)?.number;
}

function describeRecord(payload: Uint8Array, offset: number): Span[] {
  return isTimeRecord(payload) ? describeTime(payload, offset) : describeBatch(payload, offset);
}

function describeSuperblock(bytes: Uint8Array): Span {
  const { length: size } = bytes;
  if (size < HEADER_BYTES)
    return { ...opaque(bytes, 0, 'too short for a header'), name: 'a superblock', kind: 'corrupt' };
  const children = [describeHeader(SUPERBLOCK_FORMAT, bytes)];
  const kind = decodeBranches(bytes.subarray(HEADER_BYTES)) ? 'header' : 'corrupt';
  const doc = 'the branches of the history of the database, and their checksum';
  if (size > HEADER_BYTES) children.push({ ...opaque(bytes, HEADER_BYTES, doc), kind });
  return { name: 'a superblock', kind: 'header', offset: 0, size, doc: 'the whole file', children };
}

function opaque(bytes: Uint8Array, offset: number, doc: string): Span {
  return { name: 'bytes', kind: 'padding', offset, size: bytes.length - offset, doc };
}
