// Verifies a database by checking every checksum and cross-checking all redundant metadata.
//
// 1. Both superblocks, the manifest and each of its edits must be readable.
// 2. Each table's blocks, key order, filter and counts must be valid (table/verify.ts), and its
//    properties must match its manifest record.
// 3. The tables within each level below level 0 must be disjoint. Reading the manifest checks this.
// 4. Unflushed logs must be intact and in order, with no missing sequence numbers, and must reach
//    the seal (seal.ts).
// 5. Every commit in the change log must be readable.
// 6. No log may be unreadable (unreadable.ts), unless it is obsolete or a power cut explains it.
//
// Verification modifies nothing, and continues after an error so that it reports all problems.

import { equalBytes } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import { type Clock, fixedClock } from '../env/clock.ts';
import type { Files } from '../env/files.ts';
import { checkBatch } from './batch.ts';
import { fileNameOf, readSegment } from './changes/read-segment.ts';
import { discardedCount } from './changes/recover.ts';
import {
  type FileNameKind,
  parseFileName,
  superblockName,
  tableName,
  walName,
} from './file-names.ts';
import type { TableRecord } from './manifest/edit.ts';
import { Manifest } from './manifest/manifest.ts';
import type { Version } from './manifest/version.ts';
import { lossAfter, sealedSequence } from './seal.ts';
import { Table } from './table/table.ts';
import { verifyInSlices } from './table/verify.ts';
import {
  syncIsBarrier,
  throwIfLogIsMissing,
  UNREADABLE_CAUSES,
  unreadableError,
  unreadableFiles,
  withLikelyCauses,
} from './unreadable.ts';
import { recoverLogs } from './wal/recover.ts';
import { isTimeRecord } from './wal/time-record.ts';

/** A problem found in a file. */
export interface Problem {
  readonly file: string;
  readonly code: string;
  readonly message: string;
  readonly offsetBytes?: number | undefined;
}

/** The verification result for one file. */
export interface VerifiedFile {
  readonly name: string;
  readonly kind: FileNameKind | 'unknown';
  readonly sizeBytes: number;
  /** 'unused' means that the database does not need the file, so it was not checked. */
  readonly state: 'sound' | 'damaged' | 'missing' | 'unused';
}

export interface VerifyReport {
  /** True when there are no problems. */
  readonly valid: boolean;
  readonly files: readonly VerifiedFile[];
  readonly problems: readonly Problem[];
  readonly tables: number;
  /** Number of entries in tables, counting every version. `batches` counts the batches in logs. */
  readonly entries: number;
  readonly batches: number;
  readonly bytes: number;
}

/**
 * Verifies all files. Yields after the logs, and after each slice of a table.
 * @param version the version of an open store, whose tables must be pinned; by default, it is read
 *   from the manifest
 * @throws FERRIS_IO if the files cannot be read at all, or were deleted after they were opened
 */
export function* verifyFiles(
  files: Files,
  version?: Version,
  clock: Clock = fixedClock(0),
): Generator<void, VerifyReport, void> {
  const verifier = new FilesVerifier(files);
  const current = version ?? verifier.readManifest(clock);
  // Check the logs first and without yielding, because an open store may delete them later.
  if (current !== undefined) verifier.checkLogs(current);
  yield;
  for (const table of current?.tables ?? []) {
    yield* verifier.checkTable(table);
    yield;
  }
  if (current !== undefined) yield* verifier.checkChangeLog(current);
  return verifier.report(current);
}

/** Reports whether a verification has found unreadable files, and no data. */
export function mayBeEncoded({ entries, batches, problems }: VerifyReport): boolean {
  const isUnreadable = problems.some(({ message }) => message.includes(UNREADABLE_CAUSES));
  return isUnreadable && entries + batches === 0;
}

class FilesVerifier {
  readonly #files: Files;
  readonly #problems: Problem[] = [];
  readonly #used = new Set<string>();
  #entries = 0;
  #batches = 0;

  constructor(files: Files) {
    this.#files = files;
  }

  /** Returns the version stored in the manifest, or undefined if it is unreadable. */
  readManifest(clock: Clock): Version | undefined {
    const hasTables = this.#files.list().some((name) => parseFileName(name)?.kind === 'table');
    let manifest: Manifest;
    try {
      manifest = Manifest.open({ files: this.#files, clock }, hasTables);
    } catch (error) {
      this.#note('the manifest', withLikelyCauses(this.#files, error));
      return undefined;
    }
    manifest.close();
    for (const slot of manifest.damagedSlots) {
      const file = superblockName(slot);
      const message = `${file} is unusable${manifest.number > 0 ? '; the other superblock is in effect' : ''}`;
      this.#problems.push({ file, code: 'FERRIS_CORRUPTION', message });
    }
    return manifest.version;
  }

  *checkTable(record: TableRecord): Generator<void, void, void> {
    const name = tableName(record.number);
    this.#used.add(name);
    try {
      if (!this.#files.exists(name)) throw missing(name);
      const table = Table.open(this.#files, name, record.number);
      try {
        checkRecord(record, table, name);
        yield* verifyInSlices(table);
        this.#entries += table.properties.entries;
      } finally {
        table.close();
      }
    } catch (error) {
      this.#note(name, error);
    }
  }

  checkLogs({ logNumber, lastSequence, changeLog }: Version): void {
    const logs = this.#numbers('wal').map((fileNumber) => {
      return { fileNumber, fileName: walName(fileNumber) };
    });
    let before = lastSequence;
    this.#try('the logs', () => {
      const options = { files: this.#files, logs, fromLog: logNumber } as const;
      const report = recoverLogs({ ...options, mode: 'tolerate-torn-tail' }, (payload) => {
        if (isTimeRecord(payload)) return;
        const { sequence, count } = checkBatch(payload);
        if (sequence !== before + 1) throw outOfOrder(sequence, before);
        before = sequence + count - 1;
        if (count > 0) this.#batches++;
      });
      for (const { fileName } of report.logs) this.#used.add(fileName);
      throwIfLogIsMissing(this.#files, report);
      const read = new Set(changeLog?.segments.map(({ number }) => number));
      for (const { log, endBytes } of report.logs) if (endBytes > 0) read.add(log);
      for (const name of unreadableFiles(this.#files, 'wal', (number) => !read.has(number))) {
        // A power cut rarely garbles a manifest too, whereas a wrong key always does.
        const hasManifest = unreadableFiles(this.#files, 'manifest').length > 0;
        if (hasManifest || (this.#used.has(name) && syncIsBarrier(this.#files, name)))
          this.#note(name, unreadableError(name));
      }
      const loss = lossAfter(this.#files, before);
      if (loss !== undefined && this.#problems.length === 0) throw loss;
    });
  }

  /** Missing files at the start were discarded, which an open store may do between two steps. */
  *checkChangeLog({ changeLog }: Version): Generator<void, void, void> {
    if (changeLog === undefined) return;
    const { oldest, segments } = changeLog;
    for (const [i, segment] of segments.entries()) {
      const name = fileNameOf(segment);
      if (!this.#files.exists(name) && i < discardedCount(this.#files, segments)) continue;
      const position = segments[i - 1]?.last ?? oldest;
      const commits = readSegment(this.#files, segment, { position });
      this.#used.add(name);
      this.#try(name, () => {
        while (!commits.next().done);
      });
      yield;
    }
  }

  report(version: Version | undefined): VerifyReport {
    // An open store may have deleted a log since it was checked, which does not make it missing.
    const faulty = this.#problems.map(({ file }) => file).filter((file) => this.#used.has(file));
    const names = new Set([...this.#files.list(), ...faulty]);
    const files = [...names].sort().map((name) => this.#fileOf(name, version));
    return {
      valid: this.#problems.length === 0,
      files,
      problems: this.#problems,
      tables: version?.tables.length ?? 0,
      entries: this.#entries,
      batches: this.#batches,
      bytes: files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    };
  }

  #fileOf(name: string, version: Version | undefined): VerifiedFile {
    const { kind } = parseFileName(name) ?? { kind: 'unknown' as const };
    if (!this.#files.exists(name)) return { name, kind, sizeBytes: 0, state: 'missing' };
    const file = this.#files.open(name);
    const { size: sizeBytes } = file;
    file.close();
    const isMetadata = kind === 'superblock' || kind === 'manifest' || sealedSequence(name) > 0;
    const isNeeded = this.#used.has(name) || isMetadata;
    if (this.#problems.some(({ file }) => file === name))
      return { name, kind, sizeBytes, state: 'damaged' };
    const state = isNeeded && version !== undefined ? 'sound' : 'unused';
    return { name, kind, sizeBytes, state };
  }

  #numbers(kind: FileNameKind): number[] {
    const found = this.#files.list().map(parseFileName);
    return found.flatMap((file) => (file?.kind === kind ? [file.number] : []));
  }

  /** Runs a check, and records any `FerrisError` as a problem in `file`. */
  #try(file: string, check: () => void): void {
    try {
      check();
    } catch (error) {
      this.#note(file, error);
    }
  }

  #note(file: string, error: unknown): void {
    if (!isFerrisError(error) || error.place.detached) throw error;
    const { code, message, place } = error;
    const { offsetBytes } = place;
    this.#problems.push({ code, message, file: place.file ?? file, offsetBytes });
  }
}

/** Checks that a table's properties match its manifest record. */
function checkRecord(record: TableRecord, table: Table, file: string): void {
  const { properties, rangeDeletes, sizeBytes } = table;
  const agrees =
    properties.entries === record.entries &&
    sizeBytes === record.sizeBytes &&
    rangeDeletes.length > 0 === record.hasRangeDeletes &&
    properties.smallestSequence === record.smallestSequence &&
    properties.largestSequence === record.largestSequence &&
    equalBytes(properties.smallestKey, record.smallestKey) &&
    equalBytes(properties.largestKey, record.largestKey);
  if (agrees) return;
  const message = `${file} does not match its manifest record; restore a backup`;
  throw new FerrisError('FERRIS_CORRUPTION', message, { file });
}

function missing(file: string): FerrisError {
  const message = `the manifest lists ${file}, which does not exist; restore it from a backup, or repair the database`;
  return new FerrisError('FERRIS_NOT_FOUND', message, { file });
}

function outOfOrder(sequence: number, before: number): FerrisError {
  const message = `the logs have sequence number ${sequence} after ${before}; a record is missing or out of order`;
  return new FerrisError('FERRIS_CORRUPTION', message);
}
