// The flusher replaces a full memtable with an empty one, and writes it to a level 0 table.
//
//     memtable --freeze--> frozen --rewrite--> finished table --manifest edit--> level 0
//
// A new memtable starts with a new log, so the two hold the same entries and both can be dropped
// after the flush. If the log reaches its size limit before the memtable does, only the log is
// rotated, and the memtable then has several logs.
//
// 1. Each step can fail, for example on a full disk, and is retried on the next call. A failed
//    rewrite is abandoned and its file is deleted. A finished table is kept until its edit
//    succeeds, or is written again if it cannot be read back. No data is lost, because the log is
//    kept until the edit is durable.
// 2. Each step waits until everything that it depends on is durable (docs/decisions/0004).
// 3. The edit that adds the table also retires the logs that held its entries. Those logs are
//    deleted once the edit is durable, unless the same edit adds them to the change log.
// 4. Versions that no snapshot can see are dropped. A memtable that holds only tombstones with
//    nothing to delete produces no table at all.

import { isFerrisError } from '../base/errors.ts';
import type { Position } from './change-log.ts';
import { type CompactorParts, recordOf } from './compaction/compactor.ts';
import { DeeperTables, RetentionPolicy } from './compaction/retention.ts';
import { Rewrite } from './compaction/rewrite.ts';
import type { Logs } from './logs.ts';
import type { Change } from './manifest/manifest.ts';
import type { RetainedLog } from './manifest/retained-log.ts';
import { levelsOf } from './manifest/version.ts';
import type { Memtable } from './memtable/memtable.ts';
import { writerOptions } from './options.ts';
import { RangeDeletes } from './range-deletes.ts';
import { newMemtable } from './recover-store.ts';
import type { TableInfo } from './table/writer.ts';

const EVERYTHING = Number.MAX_SAFE_INTEGER;

/** Closing flushes a memtable of this size or more, which limits replay to a few milliseconds. */
const REPLAY_BYTES_MAX = 1 << 18;

interface FlusherParts extends CompactorParts {
  readonly logs: Logs;
  /** Returns the sequence number of the newest entry. */
  readonly lastSequence: () => number;
}

export class Flusher {
  readonly #parts: FlusherParts;
  /** Logs numbered below this hold only frozen or flushed entries. */
  #logNumber = 0;
  /** The last sequence number in the frozen memtable. */
  #frozenSequence = 0;
  /** The last commit in the frozen memtable, if changes are retained. */
  #frozenPosition: Position | undefined;
  #rewrite: Rewrite | undefined;
  #tableNumber = 0;
  #finished: readonly TableInfo[] | undefined;
  #stats = { flushes: 0, flushedBytes: 0 };

  constructor(parts: FlusherParts) {
    this.#parts = parts;
  }

  /**
   * False while a manifest edit is not yet durable. A log or table created in that window could
   * survive a power failure without the edit, and the database would appear to have lost its
   * manifest.
   */
  get settled(): boolean {
    return this.#parts.manifest.settled;
  }

  /** True when `step` can make progress. */
  get due(): boolean {
    return this.#parts.runs.frozen !== undefined && !this.#mustWait();
  }

  get stats(): { readonly flushes: number; readonly flushedBytes: number } {
    return this.#stats;
  }

  /**
   * Rotates the memtable or the log before a write, if either is full. With asynchronous syncs,
   * rotation may have to wait, and both then keep growing. @throws FERRIS_NO_SPACE, FERRIS_IO
   */
  makeRoom(): void {
    const { settings, runs, logs, health } = this.#parts;
    const { memtableBytes, logBytes } = settings.current;
    if (runs.memtable.approximateBytes >= memtableBytes) {
      this.#finish();
      if (this.#canFreeze()) this.#freeze();
    } else if (logs.size >= logBytes && this.settled) {
      health.guard(() => logs.rotate());
    }
  }

  /** True when the next write would have to finish a flush first. */
  get isFull(): boolean {
    const { settings, runs } = this.#parts;
    return this.due && runs.memtable.approximateBytes >= settings.current.memtableBytes;
  }

  /** Implements `Store.flush`. */
  flush(upTo: number): boolean {
    this.#finish();
    if (this.#flushedSequence() < upTo && this.#canFreeze()) {
      this.#freeze();
      this.#finish();
    }
    return this.#flushedSequence() >= upTo;
  }

  /** Freezes the memtable if it can, and leaves the flush to `step`. Throws like `makeRoom`. */
  startFlush(): void {
    if (this.#canFreeze()) this.#freeze();
  }

  /** Flushes before closing to speed up the next open. On failure, the log still has the data. */
  flushLongLog(): void {
    const { runs, health, lastSequence } = this.#parts;
    if (runs.memtable.approximateBytes < REPLAY_BYTES_MAX || !health.mayWrite) return;
    try {
      this.flush(lastSequence());
    } catch (error) {
      if (!isFerrisError(error)) throw error;
    }
  }

  /** Flushes all entries and starts a new log, so that no existing log is needed again. */
  retireLogs(): void {
    const { runs, logs, health } = this.#parts;
    const { memtable } = runs;
    if (memtable.count > 0 || memtable.rangeDeletes.length > 0) this.#freeze();
    else this.commit({ logNumber: health.guard(() => logs.rotate()) });
    this.#finish();
  }

  /**
   * Runs one slice of the flush, and returns true if another can run immediately.
   * @throws FERRIS_NO_SPACE, FERRIS_IO
   */
  step(entriesMax: number): boolean {
    const memtable = this.#parts.runs.frozen;
    if (memtable !== undefined && !this.#mustWait()) {
      if (this.#finished === undefined) this.#write(memtable, entriesMax);
      if (this.#finished === undefined) return true;
      if (!this.#mustWait()) this.#install(memtable, this.#finished);
    }
    this.#parts.obsoleteFiles.purge();
    return false;
  }

  /**
   * Applies a manifest edit and recomputes the obsolete files. With `endsFlush`, also drops the
   * frozen memtable. @throws FERRIS_NO_SPACE, FERRIS_IO
   */
  commit(change: Change, { endsFlush = false } = {}): void {
    const { health, manifest, runs, obsoleteFiles } = this.#parts;
    health.guard(() => manifest.apply(change));
    runs.install(manifest.version.tables, endsFlush);
    obsoleteFiles.collect();
  }

  /**
   * Abandons any flush in progress, whose entries are still in the log. The table is kept if the
   * outcome of its manifest edit is unknown.
   */
  close(): void {
    if (this.#parts.health.mayWrite) this.#abandon();
    else this.#rewrite?.close();
  }

  /** True when a memtable can be frozen. */
  #canFreeze(): boolean {
    return this.#parts.runs.frozen === undefined && this.settled;
  }

  /** Every entry with a sequence number up to this one is in a table. */
  #flushedSequence(): number {
    return this.#parts.manifest.version.lastSequence;
  }

  /**
   * True while the next step depends on something that is not yet durable. The manifest must be
   * durable before a table is created, and the table and its directory entry must be durable before
   * the edit that adds it.
   */
  #mustWait(): boolean {
    const { directoryDurable } = this.#parts.settings.files;
    return !this.settled || (this.#finished !== undefined && !directoryDurable);
  }

  /** Freezes the memtable, and starts a new memtable and a new log. */
  #freeze(): void {
    const { settings, runs, logs, health, lastSequence } = this.#parts;
    const next = newMemtable(settings, runs.memtable.number + 1);
    const logNumber = health.guard(() => logs.rotate());
    runs.freeze(next);
    this.#logNumber = logNumber;
    this.#frozenSequence = lastSequence();
    this.#frozenPosition = logs.segments?.newest;
  }

  /** Runs the current flush until it finishes or has to wait. @throws FERRIS_NO_SPACE, FERRIS_IO */
  #finish(): void {
    while (this.step(EVERYTHING));
  }

  #write(memtable: Memtable, entriesMax: number): void {
    try {
      this.#rewrite ??= this.#start(memtable);
      this.#finished = this.#rewrite.step(entriesMax);
    } catch (error) {
      this.#abandon();
      throw error;
    }
  }

  #abandon(): void {
    const rewrite = this.#rewrite;
    this.#finished = undefined;
    this.#rewrite = undefined;
    if (rewrite === undefined) return;
    for (const number of rewrite.numbers) this.#parts.tables.forget(number);
    rewrite.abandon();
    this.#parts.obsoleteFiles.releaseTableNumbers([this.#tableNumber]);
  }

  #start(memtable: Memtable): Rewrite {
    const { settings, manifest, obsoleteFiles } = this.#parts;
    const entries = memtable.cursor();
    entries.seekToFirst();
    const [level0 = [], ...levels] = levelsOf(manifest.version.tables);
    const older = new DeeperTables([...level0.map((table) => [table]), ...levels]);
    const retention = new RetentionPolicy(entries, {
      stripes: this.#parts.stripes(),
      rangeDeletes: new RangeDeletes(memtable.rangeDeletes),
      nowMs: settings.clock.nowMs(),
      merge: settings.merge,
      filter: undefined,
      isDeeper: (key) => older.mayHold(key),
      isRangeDeeper: (start, end) => older.mayHoldAny(start, end),
    });
    this.#tableNumber = obsoleteFiles.takeTableNumber();
    const table = this.#tableNumber;
    settings.trace?.({ type: 'store.flush.begin', memtable: memtable.number, table });
    return new Rewrite({
      files: settings.files,
      retention,
      takeNumber: () => table, // a flush writes at most one table
      writer: writerOptions(settings, 0),
      tableBytes: Number.POSITIVE_INFINITY,
      grandparents: [],
      overlapBytesMax: Number.POSITIVE_INFINITY,
    });
  }

  /** Returns the change log with the logs that this flush retires, and within its limits. */
  #flushedChangeLog(): RetainedLog | undefined {
    const { logs, settings } = this.#parts;
    logs.segments?.applyLimits(settings, logs.durableSequence);
    return this.#frozenPosition && logs.segments?.upTo(this.#frozenPosition);
  }

  /** Commits the flush with a single edit that adds the table and retires the logs. */
  #install(memtable: Memtable, finished: readonly TableInfo[]): void {
    try {
      for (const info of finished) this.#parts.tables.open(info.number).touch();
    } catch (error) {
      this.#abandon(); // the next step writes the table again
      throw error;
    }
    const added = finished.map((info) => recordOf(info, 0));
    const logNumber = this.#logNumber;
    const lastSequence = this.#frozenSequence;
    const changeLog = this.#flushedChangeLog();
    this.commit({ added, logNumber, lastSequence, changeLog }, { endsFlush: true });
    this.#parts.obsoleteFiles.releaseTableNumbers([this.#tableNumber]);
    this.#finished = undefined;
    this.#rewrite = undefined;
    this.#stats.flushes++;
    for (const { sizeBytes } of finished) this.#stats.flushedBytes += sizeBytes;
    this.#parts.settings.trace?.({
      type: 'store.flush.end',
      memtable: memtable.number,
      table: this.#tableNumber,
      size: finished[0]?.sizeBytes ?? 0,
    });
  }
}
