// The files of an archive: one backup, and the commits after it (docs/decisions/0060).
//
//     base.backup            an ordinary backup (lsm/backup-stream.ts)
//     000001.seg             start | commit | commit | complete | commit | ...
//     000002.seg             start | commit | ...
//     last-segment-000002    empty; its name shows that segment 2 must exist
//
// A segment has the framing of a write-ahead log (lsm/wal/format.ts), which tells a torn tail from
// damage. Each payload is a kind byte and these fields:
//
//     1 start       the backup's last checksum u32 | the position before this segment
//     2 commit      position | partial u8 | count u32, open-ended indexes u32 | batch
//     3 complete    time u64: every commit acknowledged before this time precedes the record
//
//     position      log ID u32 | version u64 | index u32 | time u64
//
// The start records form a chain from the backup to the last commit, so a segment that is missing,
// truncated or from another history breaks the chain at a known position.

import { viewOf } from '../base/layout.ts';
import type { Files } from '../env/files.ts';
import type { FileFormat } from '../env/header.ts';
import type { LoggedCommit, Position } from '../lsm/change-log.ts';
import { ChunkHeader } from '../lsm/chunk-stream.ts';
import { ByteReader, type ByteWriter } from '../wire/byte-cursor.ts';
import { flag, list, oneOf, remainingBytes, struct, u32, u64 } from '../wire/fields.ts';

export const BASE_NAME = 'base.backup';

export const SEGMENT_FORMAT: FileFormat = {
  magic: 'FDB_SEG\0',
  version: 1,
  noun: 'an archive segment',
  links: ['zero', 'zero'],
};

/** One record of a segment. */
export type SegmentRecord =
  | { readonly kind: 'start'; readonly baseCrc: number; readonly after: Position }
  | { readonly kind: 'commit'; readonly commit: LoggedCommit }
  | { readonly kind: 'complete'; readonly timeMs: number };

const KIND = oneOf(['start', 'commit', 'complete']);
const POSITION = struct<Position>({ log: u32(), version: u64(), index: u32(), timeMs: u64() });
const COMMIT = struct<LoggedCommit>({
  position: POSITION,
  isPartial: flag(),
  openEnded: list(u32()),
  writes: remainingBytes,
});

/** Appends a record's payload to `into`, and takes it from there. */
export function encodeRecord(record: SegmentRecord, into: ByteWriter): Uint8Array {
  KIND.write(into, record.kind);
  if (record.kind === 'commit') COMMIT.write(into, record.commit);
  else if (record.kind === 'complete') into.u64(record.timeMs);
  else {
    into.u32(record.baseCrc);
    POSITION.write(into, record.after);
  }
  return into.take();
}

/** The writes of a commit are a view of `payload`. @throws FERRIS_CORRUPTION */
export function decodeRecord(payload: Uint8Array): SegmentRecord {
  const reader = new ByteReader(payload);
  const kind = KIND.read(reader);
  if (kind === 'commit') return { kind, commit: COMMIT.read(reader) };
  if (kind === 'complete') return { kind, timeMs: reader.u64() };
  return { kind, baseCrc: reader.u32(), after: POSITION.read(reader) };
}

export const segmentName = (number: number): string => `${padded(number)}.seg`;

const SEGMENT_NAME = /^(\d{6,9})\.seg$/;

/** Reports whether a file is the backup or a segment. */
export const isDataFile = (name: string): boolean => name === BASE_NAME || SEGMENT_NAME.test(name);

/** Marker 0 belongs to an archive whose backup is still being written. */
export const markerName = (number: number): string => `last-segment-${padded(number)}`;

/** Returns the highest numbers of a segment and of a marker, or -1 where there is none. */
export function lastNumbers(files: Files): { segment: number; marker: number } {
  const highest = (pattern: RegExp): number =>
    files.list().reduce((max, name) => Math.max(max, Number(pattern.exec(name)?.[1] ?? -1)), -1);
  return { segment: highest(SEGMENT_NAME), marker: highest(/^last-segment-(\d{6,9})$/) };
}

/** Returns the checksum in the backup's trailer, which covers the whole backup. */
export function baseCrcOf(files: Files): number {
  const file = files.open(BASE_NAME);
  const trailer = new Uint8Array(ChunkHeader.size + 8);
  try {
    file.read(Math.max(0, file.size - trailer.length), trailer);
  } finally {
    file.close();
  }
  return ChunkHeader.read(viewOf(trailer), 0).crc;
}

function padded(number: number): string {
  return String(number).padStart(6, '0');
}
