// Repair rebuilds a database from the readable parts of a corrupt one.
//
//     manifest    if intact, it selects the tables and logs; if lost or cut short, it uses all
//     tables      intact tables are read normally, corrupt ones block by block (salvage.ts)
//     logs        every record with a valid checksum is read
//          \  everything is merged, keeping the newest version of each key
//           --> new tables in one sorted run  --> a new manifest
//
// 1. Repair always produces a database that opens, and a report of what was lost. It detects the
//    loss of the newest log only if the database was closed (seal.ts).
// 2. The old files are unchanged until the new superblock is written, so an interrupted repair can
//    be restarted. After that, the next open deletes them. Copy them first if you want to examine
//    them later.
// 3. If the manifest is lost, tables that compaction had replaced but not yet deleted are read too.
//    They mostly hold duplicates, but a deleted key can reappear and a merge can be applied twice.
// 4. Corruption can leave holes: where newer entries are lost, older versions or deleted keys
//    become visible. Normal recovery keeps a prefix of the writes, so use repair only if it fails.
// 5. The change log restarts under a new ID. If the manifest is lost, retention is turned off.
//
// Modeled on LevelDB's RepairDB (db/repair.cc), which leaves the merging to compaction.

import { compareBytes } from '../base/bytes.ts';
import type { Clock } from '../env/clock.ts';
import type { Files } from '../env/files.ts';
import { discard, syncNames } from '../env/sync.ts';
import { readBatch } from './batch.ts';
import { restartedLog } from './changes/recover.ts';
import { RetentionPolicy, SnapshotStripes } from './compaction/retention.ts';
import { Rewrite } from './compaction/rewrite.ts';
import type { Cursor } from './cursor.ts';
import { KIND_DELETE_RANGE, LookupResult, SEQUENCE_MAX } from './entry.ts';
import { parseFileName, superblockName, tableName, walName } from './file-names.ts';
import { Manifest } from './manifest/manifest.ts';
import { LEVELS, type Version } from './manifest/version.ts';
import { Memtable } from './memtable/memtable.ts';
import { MergeCursor } from './merge.ts';
import type { UserMerge } from './operators.ts';
import { type RangeDelete, RangeDeletes } from './range-deletes.ts';
import { insertOnce, isCorruption, salvageTable } from './salvage.ts';
import { lossAfter, unseal } from './seal.ts';
import { Table } from './table/table.ts';
import { verifyTable } from './table/verify.ts';
import type { TableInfo } from './table/writer.ts';
import { recoverLogs } from './wal/recover.ts';
import type { RecoveryReport } from './wal/recovery-report.ts';
import type { RecordVisitor } from './wal/replay.ts';
import { isTimeRecord } from './wal/time-record.ts';

export interface RepairOptions {
  readonly files: Files;
  readonly clock: Clock;
  /** The user-defined merge function. Without it, merges that need it are kept unapplied. */
  readonly merge?: UserMerge | undefined;
  /** The identity for a database that has lost its own, or part of a table (manifest/identity.ts). */
  readonly newIdentity?: number | undefined;
}

/** The outcome of a repair for one file. */
export interface RepairedFile {
  readonly name: string;
  /**
   * 'salvaged' means that part of the file is lost. 'missing' means that the manifest or a later
   * log refers to a file that does not exist, or that the last writes before a close are gone. If the manifest is lost and the later log is empty, a
   * 'missing' log may just have been obsolete.
   */
  readonly state: 'sound' | 'salvaged' | 'missing';
  /** Number of table entries or log records that were read. */
  readonly read: number;
  /** Number of table blocks or log bytes that were lost, or undefined if unknown. */
  readonly lost: number | undefined;
}

export interface RepairReport {
  /** True when nothing is known to be lost. */
  readonly whole: boolean;
  /** 'lost' means that repair had to guess which tables and logs were live. */
  readonly manifest: 'sound' | 'lost' | 'none';
  readonly files: readonly RepairedFile[];
  readonly lastSequence: number;
  /** Entries and tables of the new database. */
  readonly entries: number;
  readonly tables: number;
}

const TABLE_BYTES = 4 << 20;
const SLICE_ENTRIES = 1 << 14;

/**
 * Rebuilds a database from its readable data. No store may have the files open. Corrupt tables and
 * all logs are held in memory during the repair.
 * @throws FERRIS_NO_SPACE (nothing has changed), FERRIS_IO
 */
export function repair(options: RepairOptions): RepairReport {
  return new Repair(options).run();
}

class Repair {
  readonly #options: RepairOptions;
  readonly #report: RepairedFile[] = [];
  readonly #runs: Cursor[] = [];
  readonly #rangeDeletes: RangeDelete[] = [];
  readonly #tables: Table[] = [];
  readonly #found = new LookupResult();
  #tablesAreIntact = true;
  #lastSequence = 0;
  #entries = 0;

  constructor(options: RepairOptions) {
    this.#options = options;
  }

  run(): RepairReport {
    const { manifest, state } = this.#openManifest();
    try {
      const { version } = manifest;
      this.#lastSequence = version.lastSequence;
      const tables =
        state === 'sound' ? version.tables.map(({ number }) => number) : this.#numbers('table');
      for (const number of tables) this.#readTable(number);
      this.#readLogs(state === 'sound' ? version.logNumber : 0);
      if (state !== 'lost' && lossAfter(this.#options.files, this.#lastSequence))
        this.#report.push({
          name: 'the end of the log',
          state: 'missing',
          read: 0,
          lost: undefined,
        });
      this.#write(manifest);
      unseal(this.#options.files, this.#lastSequence);
      const isValid = this.#report.every((file) => file.state === 'sound');
      return {
        whole: isValid && state !== 'lost',
        manifest: state,
        files: this.#report,
        lastSequence: this.#lastSequence,
        entries: this.#entries,
        tables: manifest.version.tables.length,
      };
    } finally {
      for (const table of this.#tables) table.close();
      manifest.close();
    }
  }

  #openManifest(): { manifest: Manifest; state: RepairReport['manifest'] } {
    const hasTables = this.#numbers('table').length > 0;
    const opened = this.#tryOpen(hasTables);
    if (opened !== undefined && opened.number > 0 && !this.#hasLostEdits(opened.version))
      return { manifest: opened, state: 'sound' };
    opened?.close();
    const { files, clock, newIdentity } = this.#options;
    const hasManifests = this.#numbers('manifest').length + this.#numbers('superblock').length > 0;
    // Remove the unusable superblocks, which would prevent a new manifest from being opened.
    for (const slot of [0, 1]) discard(files, superblockName(slot));
    syncNames(files);
    const manifest = Manifest.open({ files, clock, newIdentity }, false);
    return { manifest, state: hasTables || hasManifests ? 'lost' : 'none' };
  }

  /** Reports whether tables that are newer than the manifest have replaced a file that it needs. */
  #hasLostEdits({ tables, nextFileNumber, logNumber }: Version): boolean {
    const numbers = this.#numbers('table');
    if (!numbers.some((number) => number >= nextFileNumber)) return false;
    if (tables.some(({ number }) => !numbers.includes(number))) return true;
    return this.#replay(logNumber, () => {}).logs[0]?.bad?.reason === 'file missing';
  }

  #replay(fromLog: number, visit: RecordVisitor): RecoveryReport {
    const logs = this.#numbers('wal').map((fileNumber) => {
      return { fileNumber, fileName: walName(fileNumber) };
    });
    return recoverLogs({ files: this.#options.files, logs, fromLog, mode: 'skip-corrupt' }, visit);
  }

  #tryOpen(needed: boolean): Manifest | undefined {
    const { files, clock } = this.#options;
    try {
      return Manifest.open({ files, clock }, needed);
    } catch (error) {
      if (isCorruption(error)) return undefined;
      throw error;
    }
  }

  #readTable(number: number): void {
    const { files } = this.#options;
    const name = tableName(number);
    if (!files.exists(name)) {
      this.#report.push({ name, state: 'missing', read: 0, lost: undefined });
      return;
    }
    const table = this.#openIntactTable(number);
    if (table !== undefined) {
      this.#tables.push(table);
      this.#runs.push(table.cursor({ cache: false }));
      for (const range of table.rangeDeletes) this.#rangeDeletes.push(range);
      this.#noteSequence(table.properties.largestSequence);
      this.#report.push({ name, state: 'sound', read: table.properties.entries, lost: 0 });
      return;
    }
    const { entries, lostBlocks } = salvageTable(files, number);
    this.#takeMemtable(entries);
    this.#report.push({ name, state: 'salvaged', read: entries.count, lost: lostBlocks });
  }

  /** Opens and verifies a table. Returns undefined if any part of it is corrupt. */
  #openIntactTable(number: number): Table | undefined {
    let table: Table | undefined;
    try {
      table = Table.open(this.#options.files, tableName(number), number);
      verifyTable(table);
      return table;
    } catch (error) {
      table?.close();
      if (isCorruption(error)) return undefined;
      throw error;
    }
  }

  #readLogs(fromLog: number): void {
    const { files } = this.#options;
    const memtable = new Memtable({ number: 1 });
    this.#tablesAreIntact = this.#report.every(({ state }) => state === 'sound');
    const inTables = this.#lastSequence;
    let first: number | undefined;
    const found = this.#replay(fromLog, (payload) => {
      if (isTimeRecord(payload)) return;
      readBatch(payload, (kind, key, value, sequence) => {
        first ??= sequence;
        this.#noteSequence(sequence);
        if (kind === KIND_DELETE_RANGE) memtable.insertRangeDelete(sequence, key, value);
        else if (!this.#isInTables(key, sequence)) insertOnce(memtable, sequence, kind, key, value);
      });
    });
    // Sequence numbers are contiguous, so if the tables reach the first logged entry, all earlier
    // logs were flushed.
    const isFlushed = first !== undefined && first <= inTables + 1;
    for (const [index, log] of found.logs.entries()) {
      const { fileName: name, records, droppedBytes, verdict } = log;
      const exists = files.exists(name);
      if (index === 0 && !exists && isFlushed) continue;
      const state = exists ? (droppedBytes > 0 ? 'salvaged' : 'sound') : 'missing';
      if (verdict !== 'ended by decree')
        this.#report.push({ name, state, read: records, lost: exists ? droppedBytes : undefined });
    }
    this.#takeMemtable(memtable);
  }

  /**
   * Returns true if a table holds this entry, or a value that a flush folded it into, so that it is
   * not applied twice. A flush takes all versions of a key, so finding a newer version in a table
   * is proof enough. If any table is corrupt, no entry is skipped.
   */
  #isInTables(key: Uint8Array, sequence: number): boolean {
    if (!this.#tablesAreIntact) return false;
    return this.#tables.some(
      (table) => table.find(key, SEQUENCE_MAX, this.#found) && this.#found.sequence >= sequence,
    );
  }

  #takeMemtable(memtable: Memtable): void {
    const cursor = memtable.cursor();
    for (cursor.seekToFirst(); cursor.valid; cursor.next()) this.#noteSequence(cursor.sequence);
    for (const { sequence } of memtable.rangeDeletes) this.#noteSequence(sequence);
    this.#runs.push(cursor);
    for (const range of memtable.rangeDeletes) this.#rangeDeletes.push(range);
  }

  /** Writes all entries as one run in the bottom level, and a manifest that lists only that run. */
  #write(manifest: Manifest): void {
    const { files, clock } = this.#options;
    for (const name of files.list()) {
      const file = parseFileName(name);
      if (file !== undefined && file.kind !== 'superblock') manifest.reserveFileNumber(file.number);
    }
    const rewrite = this.#rewrite(manifest);
    try {
      let finished: readonly TableInfo[] | undefined;
      while (finished === undefined) finished = rewrite.step(SLICE_ENTRIES);
      this.#entries = finished.reduce((sum, { entries }) => sum + entries, 0);
      const level = LEVELS - 1;
      const added = finished.map(({ tombstones: _, rangeDeletes, ...info }) => {
        return { ...info, level, hasRangeDeletes: rangeDeletes > 0 };
      });
      const removed = manifest.version.tables.map(({ number }) => number);
      const logNumber = manifest.takeFileNumber();
      const lastSequence = this.#lastSequence;
      const oldLog = manifest.version.changeLog;
      const changeLog = oldLog && restartedLog(oldLog, lastSequence, clock.nowMs());
      const change = { added, removed, logNumber, lastSequence, changeLog };
      // A checkpoint may have the entries that the tables have lost, so it must not be replaced.
      const lineage = { identity: this.#options.newIdentity ?? 0, branches: [] };
      manifest.apply(this.#tablesAreIntact ? change : { ...change, lineage });
    } catch (error) {
      rewrite.abandon();
      throw error;
    }
  }

  #rewrite(manifest: Manifest): Rewrite {
    const { files, clock, merge } = this.#options;
    const input = new Distinct(new MergeCursor(this.#runs));
    input.seekToFirst();
    const nothingIsDeeper = { isDeeper: () => false, isRangeDeeper: () => false };
    const rangeDeletes = new RangeDeletes(this.#rangeDeletes);
    const rules = {
      stripes: new SnapshotStripes(),
      nowMs: clock.nowMs(),
      merge,
      filter: undefined,
    };
    return new Rewrite({
      files,
      retention: new RetentionPolicy(input, { ...rules, rangeDeletes, ...nothingIsDeeper }),
      takeNumber: () => manifest.takeFileNumber(),
      writer: { createdMs: clock.nowMs() },
      tableBytes: TABLE_BYTES,
      grandparents: [],
      overlapBytesMax: Number.POSITIVE_INFINITY,
    });
  }

  #numbers(kind: 'table' | 'wal' | 'manifest' | 'superblock'): number[] {
    const found = this.#options.files.list().map(parseFileName);
    const numbers = found.flatMap((file) => (file?.kind === kind ? [file.number] : []));
    return numbers.sort((a, b) => a - b);
  }

  #noteSequence(sequence: number): void {
    if (sequence > this.#lastSequence) this.#lastSequence = sequence;
  }
}

/** Removes duplicates: the same entry can be in both a flushed log and its table, for example. */
class Distinct implements Cursor {
  readonly #input: Cursor;

  constructor(input: Cursor) {
    this.#input = input;
  }

  get valid(): boolean {
    return this.#input.valid;
  }

  get key(): Uint8Array {
    return this.#input.key;
  }

  get sequence(): number {
    return this.#input.sequence;
  }

  get kind() {
    return this.#input.kind;
  }

  get value(): Uint8Array {
    return this.#input.value;
  }

  next(): void {
    const key = this.#input.key.slice();
    const { sequence } = this.#input;
    do this.#input.next();
    while (this.valid && this.sequence === sequence && compareBytes(this.key, key) === 0);
  }

  prev(): void {
    this.#input.prev();
  }

  seekToFirst(): void {
    this.#input.seekToFirst();
  }

  seekToLast(): void {
    this.#input.seekToLast();
  }

  seek(key: Uint8Array, sequence: number): void {
    this.#input.seek(key, sequence);
  }

  seekBefore(key: Uint8Array, sequence: number): void {
    this.#input.seekBefore(key, sequence);
  }
}
