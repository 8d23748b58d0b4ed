// The store: a log-structured merge tree with three main operations, write, get and scan.
//
//              write                        get, scan
//                |                              |
//                v                              v
//      log (wal) --> memtable ------------> memtable
//                       | full: freeze      frozen memtable
//                       v                   level 0, newest first
//                 frozen memtable           level 1, level 2, ...
//                       | flush, in slices
//                       v
//                  level 0  <-- the manifest lists the tables
//                       | compaction, in slices
//                       v
//                  level 1, level 2, ...
//
// 1. A write goes to the log, then to the memtable, and is then acknowledged. Everything that a
//    reader can see has been logged.
// 2. Recovery yields a prefix of the writes, with no gaps or partial batches, that contains every
//    write acknowledged as durable.
// 3. At most one memtable is frozen. If the active memtable fills up before the frozen one is
//    flushed, the next write finishes the flush first (back-pressure).
// 4. After a failed sync, the state of the disk is unknown, so the store becomes read-only until it
//    is reopened. Other failed operations can be retried.
// 5. A file is deleted only when the edit that made it obsolete is durable and no scan is using it.
//
// A write passes through batch.ts, logs.ts and memtable/memtable.ts, and flusher.ts replaces a full
// memtable. The read path is in reader.ts, runs.ts and scan.ts. background.ts schedules flushes and
// compactions, changes/ keeps the optional change log, and env/health.ts tracks fatal errors. All
// calls are synchronous; api/database.ts wraps them in promises.

import { FerrisError } from '../base/errors.ts';
import { Health } from '../env/health.ts';
import { announce } from '../trace/systems.ts';
import { Background, type Pressure } from './background.ts';
import type { PinnedTables } from './backup.ts';
import { type Batch, checkBatch, stampBatch } from './batch.ts';
import { ChangeLog } from './changes/store-change-log.ts';
import { Compactor } from './compaction/compactor.ts';
import { rangeCompaction, tableCompaction } from './compaction/manual.ts';
import type { CompactionRequest } from './compaction/queue.ts';
import { Flusher } from './flusher.ts';
import { Logs } from './logs.ts';
import type { Manifest } from './manifest/manifest.ts';
import { levelsOf } from './manifest/version.ts';
import { ObsoleteFiles } from './obsolete-files.ts';
import {
  type Settings,
  type StoreOptions,
  type SyncMode,
  settingsOf,
  type Tuning,
  type TuningOptions,
  tuned,
} from './options.ts';
import { Reader } from './reader.ts';
import { type RecoveredStore, recoverStore } from './recover-store.ts';
import { Runs } from './runs.ts';
import type { Scan, ScanRange } from './scan.ts';
import { seal, unseal } from './seal.ts';
import { type ReadPoint, type Snapshot, Snapshots } from './snapshots.ts';
import { contentStats, type StoreStats } from './store-stats.ts';
import { BlockCache } from './table/block-cache.ts';
import { TableCache } from './table-cache.ts';
import type { RecoveryReport } from './wal/recovery-report.ts';

/** The parts of a store that an ingest and the maintenance use. */
export interface StoreParts {
  readonly settings: Settings;
  readonly health: Health;
  readonly manifest: Manifest;
  readonly tables: TableCache;
  readonly reader: Reader;
  readonly runs: Runs;
  readonly obsoleteFiles: ObsoleteFiles;
  readonly flusher: Flusher;
  readonly compactor: Compactor;
  readonly logs: Logs;
  /** Sets the store's last sequence number. */
  readonly wrote: (sequence: number) => void;
}

/** An open store. A directory can be used by only one store at a time. */
export class Store {
  /** The results of recovery when the store was opened. */
  readonly report: RecoveryReport;
  /** The commits in commit order, which are retained only on request. */
  readonly changeLog: ChangeLog;
  /** Called when an asynchronous sync completes. */
  onDurable: (() => void) | undefined;

  readonly #settings: Settings;
  readonly #health: Health;
  readonly #manifest: Manifest;
  readonly #blockCache: BlockCache;
  readonly #tables: TableCache;
  readonly #runs: Runs;
  readonly #reader: Reader;
  readonly #logs: Logs;
  readonly #obsoleteFiles: ObsoleteFiles;
  readonly #background: Background;
  readonly #flusher: Flusher;
  readonly #snapshots = new Snapshots(() => this.#readable());
  readonly #recoveredSequence: number;
  #lastSequence: number;
  /** The newest write whose acknowledgment has had to wait for a sync, or 0 if none has. */
  #awaitedSequence = 0;
  /** An ingest bypasses the log, so it becomes durable with its manifest edit instead. */
  #ingestSequence = 0;
  #durableIngestSequence = 0;
  #closed = false;
  readonly #written = { writeGroups: 0, writtenEntries: 0, writtenBytes: 0 };

  /**
   * Opens the database in `options.files`, or starts an empty one if none exists.
   * @throws FERRIS_CORRUPTION if the files are corrupt, FERRIS_UNSUPPORTED if a newer release wrote
   *   them, FERRIS_IO, FERRIS_INVALID_ARGUMENT for an option out of range; FERRIS_NO_SPACE only
   *   when a lossy recovery has to retire corrupt logs
   */
  static open(options: StoreOptions): Store {
    const settings = settingsOf(options);
    announce('store files', settings.files);
    const store = new Store(settings, recoverStore(settings));
    announce('store', store);
    try {
      store.changeLog.restartIfBroken(store.report);
      // After a lossy recovery, retire the corrupt logs before accepting any writes.
      if (store.report.lostDurableData) {
        store.#flusher.retireLogs();
        unseal(settings.files, store.lastSequence);
      }
      return store;
    } catch (error) {
      settings.files.onDurable = undefined;
      store.#closeFiles();
      throw error;
    }
  }

  private constructor(settings: Settings, recovered: RecoveredStore) {
    const { manifest, memtable, report, lastSequence } = recovered;
    const { files, trace, openTablesMax, blockCacheBytes } = settings;
    this.#settings = settings;
    this.#manifest = manifest;
    this.report = report;
    this.#lastSequence = this.#recoveredSequence = lastSequence;
    this.#blockCache = new BlockCache(blockCacheBytes, trace);
    const cache = { files, blockCache: this.#blockCache, maxOpen: openTablesMax, trace };
    const tables = new TableCache(cache);
    this.#tables = tables;
    this.#runs = new Runs(memtable, manifest.version.tables, tables);
    this.#logs = new Logs(settings, recovered);
    const health = new Health(files);
    this.#health = health;
    const runs = this.#runs;
    const obsoleteFiles = new ObsoleteFiles(settings, recovered, runs, tables);
    this.#obsoleteFiles = obsoleteFiles;
    this.#reader = new Reader(settings, runs, obsoleteFiles, health);
    const stripes = () => this.#snapshots.stripes();
    const parts = { settings, manifest, runs, tables, obsoleteFiles, health, stripes };
    this.#flusher = new Flusher({
      ...parts,
      logs: this.#logs,
      lastSequence: () => this.#lastSequence,
    });
    this.#background = new Background(settings, this.#flusher, new Compactor(parts));
    this.changeLog = new ChangeLog({
      ...parts,
      logs: this.#logs,
      flusher: this.#flusher,
      store: this,
    });
    files.onDurable = () => this.#afterDurable();
  }

  /** Sequence number of the newest entry. */
  get lastSequence(): number {
    return this.#lastSequence;
  }

  /** Writes up to this sequence number survive a power failure. */
  get durableSequence(): number {
    return Math.max(this.#logs.durableSequence, this.#durableIngestSequence);
  }

  /** File number of the newest log, or 0 if there is none. The first write starts a new one. */
  get logNumber(): number {
    return this.#logs.number;
  }

  /** The oldest sequence number that a snapshot or `keepAfter` still lets readers use. */
  get horizon(): number {
    const { keptAfter } = this.#snapshots;
    return Math.min(this.#snapshots.sequences()[0] ?? this.#lastSequence, keptAfter);
  }

  /** Applies one batch; see `writeGroup`. */
  write(batch: Batch, sync: SyncMode = this.#settings.current.sync): number {
    return this.#append([batch.bytes], batch.count, sync);
  }

  /**
   * Applies encoded batches in order, with one append and at most one sync (group commit). Each
   * batch is atomic on its own. Returns the sequence number of the last entry. With sync 'full',
   * the group is durable once `durableSequence` reaches that number.
   *
   * @param payloads encoded batches; their sequence numbers are filled in place
   * @throws FERRIS_NO_SPACE (nothing was applied), FERRIS_IO (the outcome is unknown, and the store
   *   is read-only until reopened), FERRIS_CORRUPTION (a payload is malformed), FERRIS_CLOSED
   */
  writeGroup(
    payloads: readonly Uint8Array[],
    sync: SyncMode = this.#settings.current.sync,
  ): number {
    let count = 0;
    for (const payload of payloads) count += checkBatch(payload).count;
    return this.#append(payloads, count, sync);
  }

  /**
   * Returns the value of `key` as of `snapshot` (default: now), or undefined. The result is a view
   * of the store's memory. Do not modify it, and copy it if you need it after the next write.
   */
  get(key: Uint8Array, snapshot?: ReadPoint): Uint8Array | undefined {
    return this.#readable().get(key, snapshot?.sequence ?? this.#lastSequence);
  }

  /**
   * Scans the visible keys of a range in order, as of `snapshot` (default: now). The scan pins
   * table files, so read it to the end or close it.
   */
  scan(range: ScanRange = {}, snapshot?: ReadPoint): Scan {
    return this.#readable().scan(range, snapshot?.sequence ?? this.#lastSequence);
  }

  /** Takes a snapshot of the current state, or of an earlier one that `keepAfter` has retained. */
  snapshot(sequence = this.#lastSequence): Snapshot {
    this.#assertOpen();
    const position = sequence === this.#lastSequence ? this.#logs.segments?.newest : undefined;
    return this.#snapshots.take(sequence, position);
  }

  /**
   * Retains every version written after `sequence`, so that reads can use any later sequence
   * number. Call it again with a higher number to release old versions.
   */
  keepAfter(sequence: number): void {
    this.#snapshots.keptAfter = sequence;
  }

  /**
   * Pins the current tables for a backup until they are released. Call `flush` first to include the
   * entries that are still in memory.
   */
  pinTables(): PinnedTables {
    this.#assertOpen();
    const { version, lineage } = this.#manifest;
    const { files, newIdentity } = this.#settings;
    const hasIdentities = lineage.identity !== 0 || newIdentity !== undefined;
    return { version, ...(hasIdentities && { lineage }), files, release: this.#reader.pin() };
  }

  /** Exposes internals to the rest of the engine. Throws if the store is not writable. */
  parts(): StoreParts {
    this.assertWritable();
    return {
      settings: this.#settings,
      health: this.#health,
      manifest: this.#manifest,
      tables: this.#tables,
      reader: this.#reader,
      runs: this.#runs,
      obsoleteFiles: this.#obsoleteFiles,
      compactor: this.#background.compactor,
      flusher: this.#flusher,
      logs: this.#logs,
      wrote: (sequence) => {
        this.#lastSequence = sequence;
        this.#ingestSequence = sequence;
        this.#advanceIngest();
      },
    };
  }

  /** Requests a sync of all writes so far; see `durableSequence`. @throws FERRIS_IO */
  sync(): void {
    this.assertWritable();
    this.#health.guard(() => this.#logs.sync());
  }

  /**
   * Writes the memtable to a table. Returns false if entries up to sequence number `upTo` (default:
   * all) are not yet in tables because a step is waiting for an asynchronous sync. In that case,
   * call it again with the same `upTo` after `onDurable`.
   * @throws FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CLOSED
   */
  flush(upTo = this.#lastSequence): boolean {
    this.assertWritable();
    return this.#flusher.flush(upTo);
  }

  /**
   * Flushes, then schedules a compaction of the keys from `start` to `end` (inclusive; default:
   * all) into one sorted run, dropping versions that no reader can see, unless a single table can
   * be moved instead. `work` runs the compaction in slices, and `compaction.busy` is true until it
   * finishes. Throws the same errors as `flush`.
   */
  compactRange(start?: Uint8Array, end?: Uint8Array): void {
    this.flush();
    this.requestCompaction(rangeCompaction(start, end));
  }

  /** Queues a compaction, which `work` carries out after earlier requests and before the policy's. */
  requestCompaction(wanted: CompactionRequest): void {
    this.#background.compactor.request(wanted);
  }

  /**
   * Compacts the tables with these file numbers into `outputLevel`, bypassing the compaction
   * policy. If syncs are synchronous, the compaction finishes before this call returns.
   * @throws FERRIS_INVALID_ARGUMENT if older entries would end up above newer ones, and the errors
   *   of `work`
   */
  compactTables(numbers: readonly number[], outputLevel: number): void {
    this.assertWritable();
    this.#background.compactor.runNow((levels) => tableCompaction(levels, numbers, outputLevel));
  }

  /**
   * The compaction status: whether one is in progress, and the error of the last one if it failed
   * and nothing has changed since.
   */
  get compaction(): { readonly busy: boolean; readonly failure: unknown } {
    return this.#background.compactor;
  }

  /** The current values of the tuning options. */
  get options(): Tuning {
    return this.#settings.current;
  }

  /**
   * Changes the given options. Existing tables and memtables are not affected.
   * @throws FERRIS_INVALID_ARGUMENT for a value out of range, in which case nothing is changed
   */
  setOptions(options: TuningOptions): void {
    this.#assertOpen();
    this.#settings.current = tuned(this.#settings.current, options);
  }

  /**
   * Runs at most one slice of background work, and returns true if more remains. A driver calls it
   * between requests so that no single call blocks for long.
   * @param tablesMax limits the tables that the slice starts. Default: no limit.
   * @throws FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CLOSED, FERRIS_CORRUPTION; a failed compaction is
   *   not retried until something changes
   */
  work(entriesMax = 1024, tablesMax?: number): boolean {
    this.assertWritable();
    return this.#background.step(entriesMax, tablesMax);
  }

  /** True when `work` has something to do. */
  get workDue(): boolean {
    return this.isWritable && this.#background.due;
  }

  /** False if `assertWritable` would throw. */
  get isWritable(): boolean {
    return !this.#closed && this.#health.mayWrite;
  }

  /** True if the store is writable, and all of its writes and edits are durable. */
  get isSettled(): boolean {
    return this.isWritable && this.durableSequence >= this.#lastSequence && this.#manifest.settled;
  }

  /** True when the next slice of `work` is part of a flush rather than a compaction. */
  get flushDue(): boolean {
    return this.#flusher.due;
  }

  /**
   * The write stall that a driver should apply. On 'slowdown', run a few slices of `work` before
   * the next write. On 'stop', run slices until the pressure drops. See the `driven` option.
   */
  get pressure(): Pressure {
    return this.#flusher.isFull ? 'stop' : this.#background.pressure;
  }

  /** Returns the store's counters and sizes. */
  stats(): StoreStats {
    const { version } = this.#manifest;
    return {
      ...this.#written,
      ...this.#logs.stats(),
      ...this.#flusher.stats,
      ...this.#background.compactions,
      ...this.#background.stalls,
      ...contentStats(levelsOf(version.tables), this.#runs.memtable),
      snapshots: this.#snapshots.count,
      oldestSnapshot: this.#snapshots.sequences()[0],
      pinnedRunSets: this.#runs.pinnedCount,
      blockCache: this.#blockCache.stats,
      tableCache: this.#tables.stats,
      lastSequence: this.#lastSequence,
      durableSequence: this.durableSequence,
    };
  }

  /** Seals the store before it closes, if it `isSettled` (seal.ts). No data depends on a seal. */
  seal(): void {
    if (!this.isSettled) return;
    try {
      if (this.#lastSequence > this.#recoveredSequence)
        seal(this.#settings.files, this.#lastSequence);
      this.#health.guard(() => this.#manifest.seal());
    } catch {
      // The files are as valid as after a crash.
    }
  }

  /**
   * Syncs all writes and closes the files. Calling it again has no effect. A large memtable is
   * flushed first, so that the next open has little to replay. With asynchronous syncs, `onDurable`
   * is still called when they complete.
   * @throws FERRIS_IO, after closing the files, if acknowledged writes cannot be made durable
   */
  close(): void {
    if (this.#closed) return;
    try {
      this.#flusher.flushLongLog();
      if (this.durableSequence < this.#lastSequence) this.#logs.sync();
    } finally {
      this.#settings.trace?.({ type: 'store.close' });
      this.#closeFiles();
    }
  }

  #closeFiles(): void {
    this.#closed = true;
    this.#reader.close();
    this.#logs.close();
    this.#background.close();
    this.#manifest.close();
    this.#tables.close();
  }

  /** Commits a group of batches, which hold `count` entries in total. */
  #append(payloads: readonly Uint8Array[], count: number, sync: SyncMode): number {
    this.assertWritable();
    if (count === 0) {
      // An empty durable write acts as a barrier: it waits for all earlier writes.
      if (sync === 'full' && this.durableSequence < this.#lastSequence) this.sync();
      return this.#lastSequence;
    }
    this.#flusher.makeRoom();
    this.#background.stall(count);
    const firstSequence = this.#lastSequence + 1;
    this.#settings.trace?.({ type: 'store.write.begin', firstSequence, count, sync });
    let sequence = this.#lastSequence;
    for (const payload of payloads) sequence += stampBatch(payload, sequence + 1);
    this.#health.guard(() => {
      this.#logs.append(payloads, sequence, sync);
      // The batches are in the log, so they can now become visible to readers.
      for (const payload of payloads) this.#runs.memtable.insertBatch(payload);
    });
    this.#runs.current.emptySpans.wrote(payloads);
    this.#lastSequence = sequence;
    this.#countGroup(payloads, count);
    if (sync !== 'full' || this.durableSequence >= sequence) this.#acknowledge(sequence);
    else this.#awaitedSequence = sequence; // `#afterDurable` acknowledges the whole group
    return sequence;
  }

  #countGroup(payloads: readonly Uint8Array[], count: number): void {
    for (const payload of payloads) this.#written.writtenBytes += payload.length;
    this.#written.writeGroups++;
    this.#written.writtenEntries += count;
  }

  #acknowledge(lastSequence: number): void {
    const durable = this.durableSequence >= lastSequence;
    this.#settings.trace?.({ type: 'store.write.acknowledge', lastSequence, durable });
  }

  #advanceIngest(): void {
    if (this.#durableIngestSequence < this.#ingestSequence && this.#manifest.settled)
      this.#durableIngestSequence = this.#ingestSequence;
  }

  #afterDurable(): void {
    const before = this.durableSequence;
    const durable = this.#logs.advance();
    this.#advanceIngest();
    if (!this.#closed) this.#obsoleteFiles.purge();
    if (durable > before && this.#awaitedSequence > before)
      this.#acknowledge(Math.min(durable, this.#awaitedSequence));
    this.onDurable?.();
  }

  #readable(): Reader {
    this.#assertOpen();
    return this.#reader;
  }

  #assertOpen(): void {
    if (this.#closed)
      throw new FerrisError('FERRIS_CLOSED', 'this database is closed; reopen it to continue');
  }

  /** @throws FERRIS_CLOSED, FERRIS_IO or the backend's fatal error, if the store is not writable */
  assertWritable(): void {
    this.#assertOpen();
    this.#health.assertMayWrite();
  }
}
