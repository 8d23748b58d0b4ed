// Online backups: a consistent copy of a database's files, taken while writes continue.
//
//     flush        moves all writes so far into tables
//     pin          keeps these tables from being deleted after a compaction
//     copy         copies the tables, which are immutable
//     manifest     lists the tables; the superblock points to it and is written last
//
// 1. The target is not a database until its superblock is written, so an interrupted copy cannot be
//    mistaken for a complete one. An older copy in the target stays valid until then.
// 2. Tables keep their file numbers, which seed their checksums. A database never reuses a number,
//    so a table in the target's manifest with the same number, size, header and tail is the same
//    table and is skipped. Repeated copies to one target are therefore incremental.
// 3. A target that contains anything but an earlier copy of this database is rejected rather than
//    overwritten. The lineage in its superblock (manifest/identity.ts) shows what it is.
// 4. The copy has no change log.
// 5. A copy that is opened can compact its tables, even if it is only read. It therefore numbers its
//    own files far ahead of the source's, and the next checkpoint replaces them.
//
// RocksDB calls this a checkpoint. LevelDB has no equivalent.

import { equalBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import type { Clock } from '../env/clock.ts';
import type { File, Files } from '../env/files.ts';
import { MemoryFiles } from '../env/files-memory.ts';
import { HEADER_BYTES } from '../env/header.ts';
import { discard, syncFile, syncNames } from '../env/sync.ts';
import { listWithoutSystemFiles } from '../env/system-files.ts';
import { parseFileName, tableName } from './file-names.ts';
import type { TableRecord } from './manifest/edit.ts';
import {
  checkpointLineage,
  isCheckpointOf,
  type Lineage,
  NO_LINEAGE,
} from './manifest/identity.ts';
import { Manifest } from './manifest/manifest.ts';
import type { Version } from './manifest/version.ts';
import { isUnreadable } from './unreadable.ts';

/** The tables of one version, protected from deletion until `release` is called. */
export interface PinnedTables {
  readonly version: Version;
  /** The lineage of their database. It is absent in a store that assigns none, as in a figure. */
  readonly lineage?: Lineage;
  readonly files: Files;
  release(): void;
}

/** The result of a checkpoint. */
export interface CheckpointReport {
  /** The copy contains all writes up to this sequence number. */
  readonly lastSequence: number;
  readonly copiedTables: number;
  readonly copiedBytes: number;
  /** Number of tables that the target already had. */
  readonly keptTables: number;
}

/** Bytes copied between two yields. */
const SLICE_BYTES = 1 << 20;

/** Size of the tail used to compare tables. It covers the footer and the properties. */
const TAIL_BYTES = 1024;

/**
 * Copies the pinned tables into `target` and makes them a database there. Yields after about each
 * megabyte.
 * @param numbersAhead the number of file numbers that the copy leaves to the source (5)
 * @throws FERRIS_EXISTS if the target contains other data, FERRIS_NO_SPACE, FERRIS_IO,
 *   FERRIS_CORRUPTION if the target's manifest is corrupt
 */
export function* checkpoint(
  pinned: PinnedTables,
  target: Files,
  clock: Clock,
  numbersAhead = 0,
): Generator<void, CheckpointReport, void> {
  const { version, files } = pinned;
  const manifest = openTarget(target, clock);
  try {
    if (!mayBeCopyOf(pinned, manifest)) throw anotherDatabase();
    const kept = new Set<number>();
    for (const table of manifest.version.tables)
      if (isSame(table, version, files, target)) kept.add(table.number);
    const missing = version.tables.filter(({ number }) => !kept.has(number));
    for (const table of missing) yield* copyTable(files, target, tableName(table.number));
    syncNames(target);
    const removed = manifest.version.tables.map(({ number }) => number);
    manifest.reserveFileNumber(version.nextFileNumber + numbersAhead - 1);
    const { tables, lastSequence, logNumber } = version;
    // Remove and re-add every table, because a shared table may have moved to another level.
    const lineage = checkpointLineage(pinned.lineage ?? NO_LINEAGE, lastSequence);
    manifest.apply({ added: tables, removed, lastSequence, logNumber, changeLog: 'off', lineage });
    if (manifest.settled) dropOld(target, manifest);
    const copiedBytes = missing.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    const copiedTables = missing.length;
    return { lastSequence, copiedTables, copiedBytes, keptTables: kept.size };
  } finally {
    manifest.close();
  }
}

/** A file in a backup. Read its contents with `BackupFiles.read`. */
export interface BackupFile {
  readonly name: string;
  readonly sizeBytes: number;
}

/** A backup as a list of files: the tables, then the manifest, then the superblock. */
export class BackupFiles {
  readonly list: readonly BackupFile[];
  readonly lastSequence: number;
  readonly #pinned: PinnedTables;
  readonly #manifestFiles = new MemoryFiles();
  readonly #open = new Map<string, File>();

  constructor(pinned: PinnedTables, clock: Clock) {
    this.#pinned = pinned;
    this.lastSequence = pinned.version.lastSequence;
    const manifestFiles = writeManifestFiles(pinned.version, this.#manifestFiles, clock);
    this.list = [...pinned.version.tables.map(fileOf), ...manifestFiles];
  }

  /**
   * Reads `length` bytes from `offset`, or fewer at the end of the file.
   * @throws FERRIS_IO, FERRIS_NOT_FOUND
   */
  read(name: string, offset: number, length: number): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(length);
    return bytes.subarray(0, this.#file(name).read(offset, bytes));
  }

  /** Closes the open file and unpins the tables. */
  close(): void {
    for (const file of this.#open.values()) file.close();
    this.#open.clear();
    this.#pinned.release();
  }

  #file(name: string): File {
    let file = this.#open.get(name);
    if (file !== undefined) return file;
    // Files are read sequentially, so only one stays open.
    for (const other of this.#open.values()) other.close();
    this.#open.clear();
    file = (this.#manifestFiles.exists(name) ? this.#manifestFiles : this.#pinned.files).open(name);
    this.#open.set(name, file);
    return file;
  }
}

/** Writes a manifest and a superblock for these tables, and lists them with the superblock last. */
export function writeManifestFiles(
  { tables, nextFileNumber, lastSequence, logNumber }: Version,
  into: Files,
  clock: Clock,
  newIdentity?: number,
): readonly BackupFile[] {
  const manifest = Manifest.open({ files: into, clock, newIdentity }, false);
  manifest.reserveFileNumber(nextFileNumber - 1);
  manifest.apply({ added: tables, lastSequence, logNumber });
  manifest.close();
  const names = into.list().filter((name) => parseFileName(name)?.kind !== 'table');
  names.sort((a, b) => Number(isSuperblock(a)) - Number(isSuperblock(b)));
  return names.map((name) => {
    const file = into.open(name);
    const sizeBytes = file.size;
    file.close();
    return { name, sizeBytes };
  });
}

export function fileOf({ number, sizeBytes }: TableRecord): BackupFile {
  return { name: tableName(number), sizeBytes };
}

/** Returns true for a superblock, which a copy must write last. */
export function isSuperblock(name: string): boolean {
  return parseFileName(name)?.kind === 'superblock';
}

/** Reports whether a wrapper changes the stored bytes, for example by encrypting them. */
export function isTransformed({ version, files }: PinnedTables): boolean {
  const stored = files.underlying;
  if (stored === undefined) return false;
  const names = [
    ...files.list().filter(isSuperblock),
    ...version.tables.map(({ number }) => tableName(number)),
  ];
  return names.some((name) => !sameEnds(files, stored, name));
}

function openTarget(target: Files, clock: Clock): Manifest {
  for (const name of listWithoutSystemFiles(target)) {
    const kind = parseFileName(name)?.kind;
    const isForeign = target.hasForeignFiles && kind === 'table' && isUnreadable(target, name);
    if (kind === undefined || kind === 'wal' || isForeign) throw notEmpty(name);
  }
  const manifest = Manifest.open({ files: target, clock }, false);
  // An interrupted copy may have left files that are not in the manifest.
  for (const name of target.list()) {
    const file = parseFileName(name);
    if (file !== undefined) manifest.reserveFileNumber(file.number);
  }
  return manifest;
}

function mayBeCopyOf({ lineage, version }: PinnedTables, target: Manifest): boolean {
  if (lineage === undefined) return target.lineage.identity === 0;
  return isCheckpointOf(lineage, version.lastSequence, target.lineage, target.version.lastSequence);
}

/**
 * Returns true if the source has the same table, and false if it has none with that number.
 * @throws FERRIS_EXISTS if the source has a different table with that number
 */
function isSame(table: TableRecord, version: Version, files: Files, target: Files): boolean {
  const other = version.tables.find(({ number }) => number === table.number);
  if (other === undefined) return false;
  const name = tableName(table.number);
  if (other.sizeBytes === table.sizeBytes && sameEnds(files, target, name)) return true;
  throw notEmpty(name);
}

function sameEnds(files: Files, target: Files, name: string): boolean {
  const a = ends(files, name);
  const b = ends(target, name);
  return a !== undefined && b !== undefined && equalBytes(a, b);
}

/** Returns the header and tail of a table, or undefined if the file does not exist. */
function ends(files: Files, name: string): Uint8Array | undefined {
  if (!files.exists(name)) return undefined;
  const file = files.open(name);
  try {
    const bytes = new Uint8Array(HEADER_BYTES + TAIL_BYTES);
    file.read(0, bytes.subarray(0, HEADER_BYTES));
    file.read(Math.max(0, file.size - TAIL_BYTES), bytes.subarray(HEADER_BYTES));
    return bytes;
  } finally {
    file.close();
  }
}

function* copyTable(from: Files, to: Files, name: string): Generator<void, void, void> {
  const source = from.open(name);
  try {
    discard(to, name);
    const copy = to.create(name);
    try {
      const chunk = new Uint8Array(Math.min(SLICE_BYTES, source.size));
      for (let at = 0; at < source.size;) {
        const read = source.read(at, chunk);
        copy.append(chunk.subarray(0, read));
        at += read;
        yield;
      }
      syncFile(copy);
    } finally {
      copy.close();
    }
  } finally {
    source.close();
  }
}

/** Deletes the tables and manifests that only the previous copy used. */
function dropOld(target: Files, manifest: Manifest): void {
  const tables = new Set(manifest.version.tables.map(({ number }) => number));
  for (const name of target.list()) {
    const file = parseFileName(name);
    if (file?.kind === 'table' && !tables.has(file.number)) discard(target, name);
    if (file?.kind === 'manifest' && file.number !== manifest.number) discard(target, name);
  }
}

function anotherDatabase(): FerrisError {
  const message =
    'the checkpoint destination contains another database, or a copy with writes that this database does not have; use an empty destination, which a restored database also needs';
  return new FerrisError('FERRIS_EXISTS', message);
}

function notEmpty(name: string): FerrisError {
  const message = `the checkpoint destination contains ${name}, which is not part of an earlier checkpoint; use an empty destination`;
  return new FerrisError('FERRIS_EXISTS', message, { file: name });
}
