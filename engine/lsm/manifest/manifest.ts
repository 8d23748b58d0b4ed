// The manifest: a log of version edits that defines which tables make up the database.
//
//     superblock --> 000007.man:  [full version] [+ table 9] [+ table 12] ...
//
// 1. Each edit is one record, and is synced before anything depends on it. A flush or compaction
//    commits at the moment that its record is complete.
// 2. The first edit after each open starts a new manifest, whose first record is the full version.
//    This discards the old history, and avoids appending after a torn tail. The housekeeper
//    (compaction/housekeeper.ts) also starts one when the history has grown long.
// 3. Opening writes nothing, so a database can be read on a full or read-only disk.
// 4. Files are deleted only once the edit that made them obsolete is durable (`settled`), because a
//    deletion can reach the disk at any time.
// 5. The same rule applies to recovered state. The previous process may have exited between an
//    append and its sync, so the superblock and manifest are synced before anything depends on
//    them.
// 6. A manifest has format version 2 exactly if it records a change log, so turning that log on or
//    off also starts a new manifest.

import { FerrisError } from '../../base/errors.ts';
import type { Clock } from '../../env/clock.ts';
import type { File, Files } from '../../env/files.ts';
import type { FileFormat } from '../../env/header.ts';
import { isCleanFailure } from '../../env/health.ts';
import { discard, syncFile, syncNames } from '../../env/sync.ts';
import type { Trace } from '../../trace/events.ts';
import { manifestName, superblockName } from '../file-names.ts';
import { readLog } from '../wal/replay.ts';
import { LogWriter } from '../wal/writer.ts';
import { decodeEdit, encodeEdit, type TableRecord, type VersionEdit } from './edit.ts';
import { type Lineage, NO_LINEAGE, withBranch } from './identity.ts';
import { logEdit, type RetainedLog } from './retained-log.ts';
import { readSuperblocks, type Superblock, writeSuperblock } from './superblock.ts';
import { applyEdit, EMPTY_VERSION, snapshotEdit, type Version } from './version.ts';

export const MANIFEST_FORMAT: FileFormat = {
  magic: 'FDB_MAN\0',
  version: 1,
  versionMax: 2,
  noun: 'a manifest',
  links: ['zero', 'zero'],
};

/** A manifest is long once its edits exceed its first record by this much. */
const HISTORY_BYTES_MAX = 32 << 10;

/** The caller's part of an edit. The manifest fills in the remaining numbers. */
export interface Change {
  readonly added?: readonly TableRecord[];
  readonly removed?: readonly number[];
  readonly logNumber?: number;
  readonly lastSequence?: number;
  /** The new state of the change log. Turn it on or off only while the manifest is `settled`. */
  readonly changeLog?: RetainedLog | 'off' | undefined;
  /** Starts a new manifest. Set it only while the manifest is `settled`. */
  readonly startsManifest?: boolean;
  /** Replaces the database's lineage. Set it only in the first edit after `open`. */
  readonly lineage?: Lineage;
}

export interface ManifestOptions {
  readonly files: Files;
  readonly clock: Clock;
  readonly trace?: Trace | undefined;
  /** The ID of a new branch, and the identity for a database that has none (identity.ts). */
  readonly newIdentity?: number | undefined;
}

/** Holds the current version and appends edits to the manifest file. */
export class Manifest {
  readonly #options: ManifestOptions;
  #version: Version;
  #superblock: Superblock | undefined;
  #damagedSlots: readonly number[];
  #writer: LogWriter | undefined;
  /** The size of the manifest file when it held only its first record. */
  #initialBytes = 0;
  /** The current superblock and its manifest, kept open while they may not be durable. */
  #pendingFiles: readonly File[];
  #isSettled = false;
  /** The next file number to allocate. Never lower than the version's. */
  #nextFileNumber: number;

  /**
   * Finds and reads the current manifest.
   * @param needed true if files exist that cannot exist without a manifest
   * @throws FERRIS_CORRUPTION if it is needed but unreadable, FERRIS_IO, FERRIS_UNSUPPORTED
   */
  static open(options: ManifestOptions, needed: boolean): Manifest {
    const { valid, damagedSlots } = readSuperblocks(options.files, options.trace);
    const unusableSlots: number[] = [...damagedSlots];
    for (const superblock of valid) {
      const version = load(options, superblock);
      if (version !== undefined) {
        const generation = Math.max(...valid.map((other) => other.generation));
        const files = syncRecovered(options.files, superblock);
        return new Manifest(options, version, { ...superblock, generation }, unusableSlots, files);
      }
      unusableSlots.push(superblock.slot);
    }
    if (needed) throw noManifest(valid[0]);
    return new Manifest(options, EMPTY_VERSION, undefined, unusableSlots);
  }

  private constructor(
    options: ManifestOptions,
    version: Version,
    superblock: Superblock | undefined,
    damagedSlots: readonly number[],
    pendingFiles: readonly File[] = [],
  ) {
    this.#options = options;
    this.#version = version;
    this.#superblock = superblock;
    this.#damagedSlots = damagedSlots;
    this.#pendingFiles = pendingFiles;
    this.#nextFileNumber = version.nextFileNumber;
  }

  get version(): Version {
    return this.#version;
  }

  /** File number of the current manifest, or 0 if the database has none yet. */
  get number(): number {
    return this.#superblock?.manifestNumber ?? 0;
  }

  /** The identity and the branches in the current superblock. */
  get lineage(): Lineage {
    return this.#superblock ?? NO_LINEAGE;
  }

  /** Slots whose superblock is invalid or points to an unreadable manifest. */
  get damagedSlots(): readonly number[] {
    return this.#damagedSlots;
  }

  /** True if a new manifest would be much shorter than the one that is being written. */
  get isLong(): boolean {
    return (this.#writer?.size ?? 0) > 2 * this.#initialBytes + HISTORY_BYTES_MAX;
  }

  /** Allocates an unused file number. */
  takeFileNumber(): number {
    return this.#nextFileNumber++;
  }

  /** Ensures that file numbers up to `number` are never allocated. */
  reserveFileNumber(number: number): void {
    if (number >= this.#nextFileNumber) this.#nextFileNumber = number + 1;
  }

  /** True when every edit so far would survive a power failure. */
  get settled(): boolean {
    // Cached, because unrelated files can later make the directory non-durable again.
    this.#isSettled ||= this.number === 0 || this.#isDurable();
    return this.#isSettled;
  }

  /**
   * Appends an edit and requests a sync; see `settled`.
   * @throws FERRIS_NO_SPACE (nothing has changed), FERRIS_IO (the outcome is unknown, so stop
   *   writing and reopen the database)
   */
  apply(change: Change): void {
    const lineage = change.lineage ?? this.#lineageAfter(change);
    const isNewIdentity = lineage.identity !== this.lineage.identity && this.settled;
    this.#isSettled = false;
    const edit = this.#complete(change);
    const before = change.changeLog === 'off' ? withoutChangeLog(this.#version) : this.#version;
    const version = applyEdit(before, edit);
    const isNewFormat = formatOf(version) !== formatOf(this.#version);
    if (this.#writer === undefined || isNewFormat || isNewIdentity || change.startsManifest)
      this.#begin(version, lineage);
    else {
      this.#writer.append(encodeEdit(edit));
      this.#writer.sync();
    }
    this.#version = version;
    this.#traceEdit(edit);
  }

  /**
   * Appends an empty edit that vouches for the last one (wal/replay.ts). A manifest's first record
   * needs none, because recovery does not go back to an earlier state without it.
   */
  seal(): void {
    if ((this.#writer?.size ?? 0) > this.#initialBytes && this.settled) this.apply({});
  }

  /** Makes the first manifest use superblock 1 if only superblock 0 exists, and is unreadable. */
  spareSuperblock(): void {
    if (this.#damagedSlots.includes(0) && !this.#damagedSlots.includes(1))
      this.#superblock ??= { slot: 0, generation: 0, manifestNumber: 0, ...NO_LINEAGE };
  }

  #traceEdit({ added, removed, logNumber, lastSequence }: VersionEdit): void {
    this.#options.trace?.({
      type: 'manifest.edit',
      manifest: this.number,
      added: added.map((table) => table.number),
      levels: added.map((table) => table.level),
      removed,
      logNumber,
      lastSequence,
    });
  }

  close(): void {
    this.#writer?.close();
    for (const file of this.#pendingFiles) file.close();
  }

  #isDurable(): boolean {
    const writer = this.#writer;
    if (writer !== undefined && writer.durableBytes < writer.size) return false;
    return this.#pendingFiles.every(isDurable) && this.#options.files.directoryDurable;
  }

  #complete(change: Change): VersionEdit {
    const { logNumber, lastSequence, changeLog } = this.#version;
    return {
      logNumber: change.logNumber ?? logNumber,
      lastSequence: Math.max(lastSequence, change.lastSequence ?? 0),
      nextFileNumber: this.#nextFileNumber,
      removed: change.removed ?? [],
      added: change.added ?? [],
      ...(typeof change.changeLog === 'object' && {
        changeLog: logEdit(changeLog, change.changeLog),
      }),
    };
  }

  /** A database without an identity may be an old checkpoint, until it gets new entries. */
  #lineageAfter({ lastSequence = 0 }: Change): Lineage {
    const { identity, branches } = this.lineage;
    const { newIdentity = 0 } = this.#options;
    const isWritten = this.number === 0 || lastSequence > this.#version.lastSequence;
    return {
      identity: identity || (isWritten ? newIdentity : 0),
      branches: withBranch(branches, newIdentity, this.#version.lastSequence),
    };
  }

  /** Writes a new manifest that starts with all of `version`, and switches to it. */
  #begin(version: Version, lineage: Lineage): void {
    const { files, clock, trace } = this.#options;
    const number = this.takeFileNumber();
    const createdMs = clock.nowMs();
    const whole = { ...version, nextFileNumber: this.#nextFileNumber };
    trace?.({ type: 'manifest.create', manifest: number });
    const writer = LogWriter.create(files, {
      format: { ...MANIFEST_FORMAT, version: formatOf(version) },
      fileName: manifestName(number),
      fileNumber: number,
      createdMs,
      previousLog: 0,
      previousEndBytes: 0,
    });
    try {
      writer.append(encodeEdit(snapshotEdit(whole)));
      writer.sync();
      const next = { ...lineage, manifestNumber: number };
      const { superblock, file } = writeSuperblock(files, this.#superblock, next, createdMs, trace);
      this.#switchTo(writer, superblock, file);
    } catch (error) {
      writer.close();
      if (isCleanFailure(error)) discard(files, writer.fileName);
      throw error;
    }
  }

  #switchTo(writer: LogWriter, superblock: Superblock, file: File): void {
    for (const old of this.#pendingFiles) old.close();
    this.#writer?.close();
    this.#writer = writer;
    this.#initialBytes = writer.size;
    this.#superblock = superblock;
    this.#pendingFiles = [file];
    this.#damagedSlots = [];
  }
}

/** Returns the format version of a manifest that holds `version`. */
function formatOf({ changeLog }: Version): number {
  return changeLog === undefined ? 1 : 2;
}

function withoutChangeLog({ changeLog: _, ...version }: Version): Version {
  return version;
}

/** Syncs the recovered superblock and manifest. Returns those that are not yet durable, open. */
function syncRecovered(files: Files, { slot, manifestNumber }: Superblock): File[] {
  const open: File[] = [];
  try {
    for (const name of [manifestName(manifestNumber), superblockName(slot)]) {
      const file = files.open(name);
      open.push(file);
      syncFile(file);
    }
    syncNames(files);
  } catch (error) {
    for (const file of open) file.close();
    throw error;
  }
  for (const file of open) if (isDurable(file)) file.close();
  return open.filter((file) => !isDurable(file));
}

function isDurable(file: File): boolean {
  return file.durableBytes >= file.size;
}

/** Replays a superblock's manifest. Returns undefined if it has no readable edit. */
function load(options: ManifestOptions, superblock: Superblock): Version | undefined {
  const number = superblock.manifestNumber;
  const fileName = manifestName(number);
  if (!options.files.exists(fileName)) return undefined;
  let version = EMPTY_VERSION;
  const log = { format: MANIFEST_FORMAT, fileName, fileNumber: number };
  const { records, bad } = readLog(options.files, log, (payload) => {
    version = applyEdit(version, decodeEdit(payload));
  });
  if (bad?.corrupt) throw damaged(fileName, bad.offset);
  if (records === 0) return undefined;
  const tables = version.tables.map((table) => table.number);
  options.trace?.({
    type: 'manifest.load',
    manifest: number,
    edits: records,
    tables,
    levels: version.tables.map((table) => table.level),
    logNumber: version.logNumber,
  });
  return version;
}

function noManifest(newest: Superblock | undefined): FerrisError {
  const lost =
    newest === undefined
      ? 'no superblock can be read'
      : `superblock ${newest.slot} names ${manifestName(newest.manifestNumber)}, which can't be read`;
  const message = `${lost}, but table files exist; restore a backup or repair the database`;
  return new FerrisError('FERRIS_CORRUPTION', message);
}

function damaged(file: string, offsetBytes: number): FerrisError {
  const message = `${file} is corrupt at byte ${offsetBytes}, in data that had been durable; restore a backup`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file, offsetBytes });
}

/**
 * Ensures that the database in `files`, which must be closed, numbers all new files above `number`.
 * The change is synced after all earlier sync requests.
 *
 * A log record's checksum is tied only to its log's file number and its offset
 * (docs/decisions/0002). After a power failure, a disk block can expose its previous contents. When
 * a database replaces another, its logs must therefore not reuse the old database's file numbers,
 * or stale records could pass as valid. For the same reason, RocksDB writes the log number into
 * each record of a recycled log.
 * @throws FERRIS_CORRUPTION, FERRIS_NO_SPACE, FERRIS_IO
 */
export function reserveFileNumbers(files: Files, clock: Clock, number: number): void {
  const manifest = Manifest.open({ files, clock }, true);
  try {
    if (manifest.version.nextFileNumber > number) return;
    manifest.reserveFileNumber(number);
    manifest.apply({});
  } finally {
    manifest.close();
  }
}
