// Reads the commits of one segment, from a write-ahead log or from an imported table.
//
// Every byte of a segment was durable, so anything unexpected in it is corruption. The commits
// before the damage are returned, and then an error is thrown; no commit is ever skipped.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import type { Files } from '../../env/files.ts';
import { Batch, checkBatch } from '../batch.ts';
import { type Position, samePosition } from '../change-log.ts';
import { KIND_MERGE, SEQUENCE_MAX } from '../entry.ts';
import { tableName, walName } from '../file-names.ts';
import type { Segment } from '../manifest/retained-log.ts';
import { Table } from '../table/table.ts';
import { LogReader } from '../wal/reader.ts';
import { decodeTime, isTimeRecord } from '../wal/time-record.ts';
import { PartCounter } from './import-parts.ts';

/** A position, and the place in its segment at which the next commit starts. */
export interface Bookmark {
  readonly position: Position;
  /** An offset in a log, or a key in a table. Absent for the start of the segment. */
  readonly offset?: number | undefined;
  readonly key?: Uint8Array | undefined;
}

export interface StoredCommit extends Bookmark {
  /** A batch, as a view that is valid until the next commit is read. */
  readonly writes: Uint8Array;
}

export function fileNameOf({ kind, number }: Segment): string {
  return kind === 'wal' ? walName(number) : tableName(number);
}

/** Yields a segment's commits after `from`. @throws FERRIS_CORRUPTION, FERRIS_IO */
export function* readSegment(
  files: Files,
  segment: Segment,
  from: Bookmark,
): Generator<StoredCommit, void, void> {
  if (!files.exists(fileNameOf(segment))) throw damaged(segment, 'is missing');
  let { position } = from;
  for (const commit of (segment.kind === 'wal' ? readBatches : readParts)(files, segment, from)) {
    position = commit.position;
    yield commit;
  }
  if (!samePosition(position, segment.last)) throw damaged(segment, 'lacks its last commits');
}

function* readBatches(files: Files, segment: Segment, from: Bookmark): Generator<StoredCommit> {
  const file = files.open(fileNameOf(segment));
  try {
    const reader = new LogReader(file, segment.number);
    const limit = Math.min(segment.endBytes, reader.sizeBytes);
    let { log, timeMs } = from.position;
    for (let offset = from.offset ?? segment.startBytes; offset < segment.endBytes;) {
      const record = reader.at(offset, limit);
      if (!record?.valid) throw damaged(segment, `has an invalid record at byte ${offset}`, offset);
      offset += record.size;
      if (isTimeRecord(record.payload)) timeMs = decodeTime(record.payload);
      else {
        const { sequence: version, count } = checkBatch(record.payload);
        const position = { log, version, index: 0, timeMs };
        if (count > 0) yield { position, offset, writes: record.payload };
      }
    }
  } finally {
    file.close();
  }
}

function* readParts(files: Files, segment: Segment, from: Bookmark): Generator<StoredCommit> {
  const table = Table.open(files, fileNameOf(segment), segment.number);
  try {
    const cursor = table.cursor({ cache: false });
    const counter = new PartCounter();
    const part = new Batch();
    cursor.seek(from.key ?? EMPTY_BYTES, SEQUENCE_MAX);
    let index = from.position.version === segment.last.version ? from.position.index + 1 : 0;
    while (cursor.valid) {
      const merges: Uint8Array[] = [];
      for (; cursor.valid && cursor.kind === KIND_MERGE; cursor.next()) merges.push(cursor.value);
      const { key, kind, value } = cursor;
      part.addStored(kind, key, value);
      for (const merge of merges.reverse()) part.addStored(KIND_MERGE, key, merge);
      counter.add(key, value);
      cursor.next();
      if (cursor.valid && !counter.isPartFull) continue;
      const position = { ...segment.last, index: index++ };
      yield { position, key: cursor.valid ? copyOf(cursor.key) : EMPTY_BYTES, writes: part.bytes };
      part.clear();
    }
  } finally {
    table.close();
  }
}

function damaged(segment: Segment, what: string, offsetBytes = 0): FerrisError {
  const file = fileNameOf(segment);
  const message = `${file}, which is part of the change log, ${what}; start again from a snapshot`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file, offsetBytes });
}
