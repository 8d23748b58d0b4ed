// Bulk ingestion: adds many entries to a store atomically by writing tables directly.
//
//     entries, keys ascending --> [table] [table] [table]     not yet in the manifest
//                                          |
//                       one manifest edit  v                  all become part of the database
//
// 1. Entries bypass the log and the memtable. The new tables' file numbers are protected from
//    obsolete-file deletion. After a crash, none of the entries are visible, and the next open
//    deletes the files.
// 2. All entries share one sequence number, which must be newer than all earlier writes. It is
//    chosen ahead of the store's, because writes continue during the ingest. If those writes
//    overtake it, the tables are rewritten with a later number while writers are blocked. Merges
//    take the numbers that follow it, because they must be newer than the value below them.
// 3. All older entries are flushed before the edit. The edit raises the version's last sequence to
//    the ingest's, because recovery expects the next log record to follow that number.
// 4. Each table goes to the deepest level where neither that level nor any level above overlaps it,
//    or else to level 0 as the newest table. During a compaction, whose output could land anywhere,
//    it always goes to level 0.
// 5. Each step waits until everything that it depends on is durable (docs/decisions/0004).
// 6. If the store retains its changes, the same edit adds the tables to the change log.
//
// RocksDB's IngestExternalFile does the same with tables written elsewhere, and stores an ingested
// table's sequence number separately from its entries.

import { compareBytes } from '../base/bytes.ts';
import { isCleanFailure } from '../env/health.ts';
import { discard, syncNames } from '../env/sync.ts';
import { type ImportedTable, importSegments, PartCounter } from './changes/import-parts.ts';
import { recordOf } from './compaction/compactor.ts';
import { type CopiedEntry, inTableOrder } from './copied-entries.ts';
import { KIND_MERGE } from './entry.ts';
import { tableName } from './file-names.ts';
import type { TableRecord } from './manifest/edit.ts';
import type { Change } from './manifest/manifest.ts';
import type { Segment } from './manifest/retained-log.ts';
import { LEVELS } from './manifest/version.ts';
import { fold, isBuiltIn } from './operators.ts';
import { writerOptions } from './options.ts';
import type { Store, StoreParts } from './store.ts';
import { type TableInfo, TableWriter } from './table/writer.ts';
import { TableCache } from './table-cache.ts';

/** Number of entries that can be written during an ingest before it must rewrite its tables. */
const SEQUENCES_AHEAD = 1 << 17;

/** Size multiplier for ingested tables. Many small tables in level 0 would stall writers. */
const TABLE_SIZE_FACTOR = 16;

/** Entries copied between two yields. */
const SLICE_ENTRIES = 4096;

/** The reason that `install` yields: to let other work run, or to wait for a sync. */
export type Pause = 'slice' | 'until durable';

export class Ingest {
  readonly #store: Store;
  readonly #parts: StoreParts;
  /** A private table cache, used until the store owns the tables. */
  readonly #tables: TableCache;
  readonly #ahead: number;
  #sequence: number;
  #heightMax = 0;
  #writer: TableWriter | undefined;
  #isTableFull = false;
  #counter = new PartCounter();
  #finished: ImportedTable[] = [];
  /** File numbers of the tables that were started and not abandoned. */
  readonly #numbers = new Set<number>();
  #entries = 0;
  #isBegun = false;
  /** True once the edit was attempted, after which the tables may be part of the database. */
  #editAttempted = false;

  /**
   * @param ahead the number of entries the store can accept before a rewrite is needed
   * @throws FERRIS_CLOSED, FERRIS_IO if the store is not writable
   */
  constructor(store: Store, ahead = SEQUENCES_AHEAD) {
    this.#store = store;
    this.#ahead = ahead;
    this.#parts = store.parts();
    const { files, trace } = this.#parts.settings;
    this.#tables = new TableCache({ files, trace, maxOpen: 1 });
    this.#sequence = store.lastSequence + ahead;
  }

  /**
   * True when entries can be added, which requires a durable manifest: a table must never survive a
   * crash without one. If false, check again after the next sync completes.
   * @throws FERRIS_NO_SPACE, FERRIS_IO
   */
  get ready(): boolean {
    const { flusher } = this.#parts;
    if (!this.#isBegun) flusher.commit({}); // creates the manifest if necessary
    this.#isBegun = true;
    return flusher.settled;
  }

  /**
   * Adds a batch of copied keys (copied-entries.ts), which must follow those of the previous batch.
   * After an error, call `abandon`.
   * @throws FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CORRUPTION if the batch is malformed, and the
   *   errors of `fold` if the store could not apply one of its merges
   */
  add(batch: Uint8Array): void {
    for (const _ of this.addInSteps(batch));
  }

  /** Like `add`, but yields before each further table, because OPFS needs time to open files. */
  *addInSteps(batch: Uint8Array): Generator<Pause, void, void> {
    for (const entry of inTableOrder(batch)) {
      const { key, kind, value } = entry;
      if (kind === KIND_MERGE && !isBuiltIn(value[0] as number))
        fold(key, undefined, [value], this.#parts.settings.merge);
      if (this.#isTableFull) yield 'slice';
      this.#put(entry);
    }
  }

  /**
   * Commits the added entries and waits until they are durable. The caller must block writers until
   * the generator finishes. Throws the same errors as `add`.
   */
  *install(): Generator<Pause, void, void> {
    this.#finishTable();
    if (this.#entries === 0) return;
    const { settings, flusher } = this.#parts;
    for (;;) {
      if (this.#sequence <= this.#store.lastSequence) yield* this.#copy();
      else if (this.#store.flush() && flusher.settled && settings.files.directoryDurable) break;
      else yield 'until durable';
    }
    this.#commit();
    while (!flusher.settled) yield 'until durable';
  }

  /** True once `abandon` can no longer undo the ingest. */
  get mayBeInstalled(): boolean {
    return this.#editAttempted;
  }

  /** Cancels the ingest and deletes its tables, unless they may have been installed. */
  abandon(): void {
    this.#writer?.abandon();
    this.#writer = undefined;
    this.#tables.close();
    if (!this.#editAttempted) this.#drop([...this.#numbers]);
  }

  get #lastSequence(): number {
    return this.#sequence + this.#heightMax;
  }

  #put({ key, kind, value, height }: CopiedEntry): void {
    if (this.#isTableFull) this.#finishTable();
    this.#writer ??= this.#begin();
    this.#writer.add(key, this.#sequence + height, kind, value);
    this.#heightMax = Math.max(this.#heightMax, height);
    if (height > 0) return; // a table or a part can end only with the last entry of a key
    this.#counter.add(key, value);
    this.#entries++;
    const sizeMax = this.#parts.settings.current.tableBytes * TABLE_SIZE_FACTOR;
    this.#isTableFull = this.#writer.sizeBytes >= sizeMax;
  }

  #begin(): TableWriter {
    const { settings, obsoleteFiles } = this.#parts;
    const number = obsoleteFiles.takeTableNumber();
    this.#numbers.add(number);
    return new TableWriter(settings.files, tableName(number), number, writerOptions(settings, 0));
  }

  #finishTable(): void {
    if (this.#writer === undefined) return;
    this.#finished.push({ ...this.#writer.finish(), parts: this.#counter.parts });
    this.#counter = new PartCounter();
    this.#writer = undefined;
    this.#isTableFull = false;
    syncNames(this.#parts.settings.files);
  }

  /** Rewrites the tables with a sequence number that is newer than all others. */
  *#copy(): Generator<Pause, void, void> {
    const old = this.#finished.map(({ number }) => number);
    const oldSequence = this.#sequence;
    this.#finished = [];
    this.#sequence = this.#store.lastSequence + this.#ahead;
    for (const number of old) {
      const cursor = this.#tables.open(number).cursor();
      cursor.seekToFirst();
      for (let entries = 1; cursor.valid; entries++) {
        const { key, kind, value, sequence } = cursor;
        this.#put({ key, kind, value, height: sequence - oldSequence });
        cursor.next();
        if (entries % SLICE_ENTRIES === 0 || this.#isTableFull) yield 'slice';
      }
    }
    this.#finishTable();
    this.#drop(old);
  }

  #drop(numbers: readonly number[]): void {
    const { settings, obsoleteFiles } = this.#parts;
    for (const number of numbers) {
      this.#tables.forget(number);
      discard(settings.files, tableName(number));
      this.#numbers.delete(number);
    }
    obsoleteFiles.releaseTableNumbers(numbers);
  }

  /** Adds all the tables to the database in one manifest edit. */
  #commit(): void {
    const { obsoleteFiles } = this.#parts;
    for (const { number } of this.#finished) this.#tables.open(number).touch(); // must be readable
    this.#tables.close();
    const added = this.#finished.map(({ parts: _, ...info }) =>
      recordOf(info, this.#levelFor(info)),
    );
    this.#editAttempted = true;
    try {
      this.#applyEdit({ added, lastSequence: this.#lastSequence });
    } catch (error) {
      if (isCleanFailure(error)) this.#editAttempted = false; // the edit was not applied
      throw error;
    }
    this.#parts.wrote(this.#lastSequence);
    obsoleteFiles.releaseTableNumbers(this.#numbers);
  }

  /** Applies the edit, which also records the import as a commit if changes are retained (6). */
  #applyEdit(change: Change): void {
    const { flusher, logs, settings } = this.#parts;
    const { segments } = logs;
    if (segments === undefined) {
      flusher.commit(change);
      return;
    }
    const timeMs = segments.commitTime(settings.clock.nowMs());
    const commit = { log: segments.oldest.log, version: this.#lastSequence, timeMs };
    const imported = importSegments(this.#finished, commit);
    const changeLog = segments.upTo((imported.at(-1) as Segment).last);
    flusher.commit({
      ...change,
      changeLog: { ...changeLog, segments: [...changeLog.segments, ...imported] },
    });
    for (const segment of imported) segments.add(segment);
  }

  /** Chooses the level for a table (4). */
  #levelFor(info: TableInfo): number {
    if (this.#store.compaction.busy) return 0;
    const { version, release } = this.#store.pinTables();
    release();
    const overlappedLevels = version.tables
      .filter((table) => overlap(table, info))
      .map(({ level }) => level);
    return Math.max(0, Math.min(LEVELS, ...overlappedLevels) - 1);
  }
}

type Range = Pick<TableRecord, 'smallestKey' | 'largestKey'>;

function overlap(a: Range, b: Range): boolean {
  return (
    compareBytes(a.smallestKey, b.largestKey) <= 0 && compareBytes(b.smallestKey, a.largestKey) <= 0
  );
}
