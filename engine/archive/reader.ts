// Reads the commits of an archive in order, and validates the chain of segments on the way.
//
//     backup ── 000001.seg ── 000002.seg ──╳   000004.seg
//     oldest                          newest   problem: 000003.seg is missing
//
// 1. Reading stops at the first problem. Every commit before it is valid, and nothing after it is
//    used, so the restorable points always form one interval.
// 2. A torn tail is normal, because a follower can crash at any time. Its successor starts a new
//    segment after the last valid commit.
// 3. One segment is in memory at a time.

import { FerrisError } from '../base/errors.ts';
import type { Files } from '../env/files.ts';
import { BACKUP_FORMAT } from '../lsm/backup-stream.ts';
import { type LoggedCommit, type Position, samePosition } from '../lsm/change-log.ts';
import { ChunkReader } from '../lsm/chunk-stream.ts';
import { readLog } from '../lsm/wal/replay.ts';
import {
  BASE_NAME,
  baseCrcOf,
  decodeRecord,
  lastNumbers,
  SEGMENT_FORMAT,
  type SegmentRecord,
  segmentName,
} from './format.ts';

/** The points to which an archive can be restored. */
export interface ArchiveExtent {
  /** The position of the backup. */
  readonly oldest: Position;
  /** The last commit that is not an unfinished part of an import. */
  readonly newest: Position;
  /** The latest restorable time. It can be later than the newest commit. */
  readonly completeMs: number;
  readonly commits: number;
  readonly segments: number;
  /** Describes the damage that ends the interval, if there is any. */
  readonly problem: string | undefined;
}

interface Segment {
  readonly start: Extract<SegmentRecord, { kind: 'start' }> | undefined;
  /** The valid records, including the start record. */
  readonly records: readonly SegmentRecord[];
  readonly problem: string | undefined;
}

export class ArchiveReader {
  readonly oldest: Position;
  /** The position of the last commit read, even if it is partial. A follower resumes from here. */
  last: Position;
  readonly #files: Files;
  readonly #baseCrc: number;
  #newest: Position;
  #markedMs = 0;
  #commits = 0;
  #segments = 0;
  #problem: string | undefined;

  /**
   * @throws FERRIS_NOT_FOUND if there is no archive, or its backup is unfinished;
   *   FERRIS_CORRUPTION if no point is restorable; FERRIS_UNSUPPORTED, FERRIS_IO
   */
  constructor(files: Files) {
    if (!isStarted(files)) throw notStarted(files);
    const { start, problem } = readSegment(files, 1);
    if (!files.exists(BASE_NAME)) throw unusable(`${BASE_NAME} is missing`);
    if (start === undefined) throw unusable(problem ?? `${segmentName(1)} is truncated`);
    if (start.baseCrc !== baseCrcOf(files))
      throw unusable(`${BASE_NAME} is damaged, or ${segmentName(1)} follows another backup`);
    this.#files = files;
    this.#baseCrc = start.baseCrc;
    this.oldest = start.after;
    this.last = start.after;
    this.#newest = start.after;
  }

  /** The extent of what has been read so far. */
  get extent(): ArchiveExtent {
    // Damage may hide other commits of the newest commit's millisecond.
    const commitMs = this.#newest.timeMs - (this.#problem === undefined ? 0 : 1);
    return {
      oldest: this.oldest,
      newest: this.#newest,
      completeMs: Math.max(this.#markedMs, commitMs),
      commits: this.#commits,
      segments: this.#segments,
      problem: this.#problem,
    };
  }

  /** Yields the commits up to the end or the first problem. Call it only once. */
  *commits(): Generator<LoggedCommit, void, void> {
    const { segment: present, marker } = lastNumbers(this.#files);
    const last = Math.max(present, marker);
    for (let number = 1; number <= last && this.#problem === undefined; number++) {
      const { start, records, problem } = readSegment(this.#files, number);
      if (start === undefined) {
        const wasBeingCreated = number === last && number > marker;
        const truncation = wasBeingCreated ? undefined : `${segmentName(number)} is truncated`;
        this.#problem = problem ?? truncation;
        return;
      }
      this.#problem = this.#breakInChain(number, start.baseCrc, start.after);
      if (this.#problem !== undefined) return;
      this.#segments = number;
      yield* this.#commitsIn(records);
      this.#problem = problem;
    }
  }

  *#commitsIn(records: readonly SegmentRecord[]): Generator<LoggedCommit, void, void> {
    for (const record of records) {
      if (record.kind === 'complete') this.#markedMs = Math.max(this.#markedMs, record.timeMs);
      if (record.kind !== 'commit') continue;
      this.last = record.commit.position;
      if (!record.commit.isPartial) {
        this.#newest = this.last;
        this.#commits++;
      }
      yield record.commit;
    }
  }

  #breakInChain(number: number, baseCrc: number, after: Position): string | undefined {
    const name = segmentName(number);
    if (after.log !== this.oldest.log) return `${name} belongs to another database`;
    if (baseCrc !== this.#baseCrc) return `${name} belongs to another archive of this database`;
    if (samePosition(after, this.last)) return undefined;
    const previous = segmentName(number - 1);
    return `${name} does not continue ${previous}: either ${previous} has lost its end, or one of them belongs to an abandoned history`;
  }
}

/** Verifies a whole archive, and yields between its parts. Throws like `ArchiveReader`. */
export function* inspectArchive(files: Files): Generator<void, ArchiveReader, void> {
  const reader = new ArchiveReader(files);
  yield* readBase(files, new ChunkReader(BACKUP_FORMAT));
  for (const _ of reader.commits()) yield;
  return reader;
}

/** Passes the backup to a decoder, and yields after each megabyte. @throws FERRIS_CORRUPTION */
export function* readBase(
  files: Files,
  decoder: { push(bytes: Uint8Array): unknown; finish(): unknown },
): Generator<void, void, void> {
  const backup = files.open(BASE_NAME);
  try {
    const slice = new Uint8Array(Math.min(1 << 20, backup.size));
    for (let at = 0; at < backup.size; at += slice.length) {
      decoder.push(slice.subarray(0, backup.read(at, slice)));
      yield;
    }
    decoder.finish();
  } finally {
    backup.close();
  }
}

/** Reports whether the backup was completed. The first commit is written after marker 1. */
export function isStarted(files: Files): boolean {
  const { segment, marker } = lastNumbers(files);
  return marker === 0 ? segment > 1 : marker > 0 || segment > 0;
}

function readSegment(files: Files, fileNumber: number): Segment {
  const fileName = segmentName(fileNumber);
  const records: SegmentRecord[] = [];
  if (!files.exists(fileName))
    return { start: undefined, records, problem: `${fileName} is missing` };
  const { bad } = readLog(files, { format: SEGMENT_FORMAT, fileName, fileNumber }, (payload) => {
    records.push(decodeRecord(payload.slice()));
  });
  const [first] = records;
  const problem = bad?.corrupt ? `${fileName} is damaged at byte ${bad.offset}` : undefined;
  return { start: first?.kind === 'start' ? first : undefined, records, problem };
}

function notStarted(files: Files): FerrisError {
  const message =
    lastNumbers(files).marker === 0
      ? 'the backup in this archive is unfinished, so no point is restorable yet; let the follower finish it, or start the follower again'
      : 'this directory is not an archive; check the path, or create one with ferrisdb backup --follow';
  return new FerrisError('FERRIS_NOT_FOUND', message);
}

function unusable(problem: string): FerrisError {
  const message = `${problem}, so no point is restorable; use another copy of the file, or restore ${BASE_NAME} alone if it is intact`;
  return new FerrisError('FERRIS_CORRUPTION', message);
}
