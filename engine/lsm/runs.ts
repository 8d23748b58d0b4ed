// The sorted runs of a store, in the order in which reads search them: newest first.
//
//     memtable           takes the writes
//     frozen memtable    is being flushed, when there is one
//     level 0            table, table, ...  newest first, each a run
//     level 1            table table table  one run
//     level 2 ...
//
// 1. Each run is newer than the runs below it: of two versions of a key, the higher run has the
//    newer one. The first match therefore wins, even if it is a tombstone.
// 2. A set of runs is immutable, and a flush or compaction creates a new set. The runs below the
//    memtable are immutable too. A scan keeps the set that it started with, and ignores later
//    memtable entries because their sequence numbers are too high.
// 3. A scan pins its set, which keeps the table files from being deleted until the scan ends.
//
// This is the log-structured merge tree (O'Neil, Cheng, Gawlick and O'Neil, 1996) in the form used
// by Bigtable (Chang et al., 2006) and LevelDB.

import { assert } from '../base/assert.ts';
import type { Cursor, KeyCursor } from './cursor.ts';
import { EmptySpans } from './empty-spans.ts';
import type { LookupResult } from './entry.ts';
import { SortedTables, type Visitor } from './levels.ts';
import type { TableRecord } from './manifest/edit.ts';
import { levelsOf } from './manifest/version.ts';
import { type Memtable, MemtableRun } from './memtable/memtable.ts';
import { RangeDeletes } from './range-deletes.ts';
import type { TableCache, TableHandle } from './table-cache.ts';

/** A memtable or table that a lookup can search. */
export interface Run {
  /**
   * Finds the newest point entry for `key` as of `sequence`. @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  find(key: Uint8Array, sequence: number, found: LookupResult): boolean;
  /** The ranges that this run deletes. @throws FERRIS_CORRUPTION, FERRIS_IO */
  readonly rangeDeletes: RangeDeletes;
  cursor(): Cursor;
}

/** A table as a run: its manifest record and its handle in the table cache. */
export class TableRun implements Run {
  readonly record: TableRecord;
  readonly smallestKey: Uint8Array;
  readonly largestKey: Uint8Array;
  readonly handle: TableHandle;
  #rangeDeletes: RangeDeletes | undefined;

  constructor(record: TableRecord, handle: TableHandle) {
    this.record = record;
    this.smallestKey = record.smallestKey;
    this.largestKey = record.largestKey;
    this.handle = handle;
    if (!record.hasRangeDeletes) this.#rangeDeletes = RangeDeletes.EMPTY;
  }

  find(key: Uint8Array, sequence: number, found: LookupResult): boolean {
    return this.handle.find(key, sequence, found);
  }

  get rangeDeletes(): RangeDeletes {
    this.#rangeDeletes ??= new RangeDeletes(this.handle.rangeDeletes);
    return this.#rangeDeletes;
  }

  cursor(): KeyCursor {
    return this.handle.cursor();
  }
}

/** An immutable set of runs (RocksDB's SuperVersion). */
export class RunSet {
  readonly memtable: MemtableRun;
  readonly frozen: MemtableRun | undefined;
  /** Tables by level; see manifest/version.ts for their order. */
  readonly levels: readonly (readonly TableRun[])[];
  /** The deepest non-empty level, or -1 if there are no tables. */
  readonly deepestLevel: number;
  /** For each run of tables that has range deletes, the tables that hold them. Usually empty. */
  readonly deleting: readonly (readonly TableRun[])[];
  readonly emptySpans = new EmptySpans();
  /** Newest first: each table of level 0, then each deeper level that has tables. */
  readonly #sorted: readonly SortedTables<TableRun>[];
  /** Number of readers that hold this set; see `Runs.pin`. */
  pins = 0;

  constructor(
    memtable: MemtableRun,
    frozen: MemtableRun | undefined,
    levels: readonly (readonly TableRun[])[],
  ) {
    this.memtable = memtable;
    this.frozen = frozen;
    this.levels = levels;
    this.deepestLevel = levels.findLastIndex((tables) => tables.length > 0);
    const runs = levels
      .flatMap((tables, level) => (level === 0 ? tables.map((table) => [table]) : [tables]))
      .filter((tables) => tables.length > 0);
    this.#sorted = runs.map((tables) => new SortedTables(tables));
    this.deleting = runs
      .map((tables) => tables.filter(({ record }) => record.hasRangeDeletes))
      .filter((tables) => tables.length > 0);
  }

  get tables(): readonly TableRun[] {
    return this.levels.flat();
  }

  /**
   * Visits each run that may hold `key`, newest first, until `visit` returns true.
   * A lookup stops at the first put or delete, which hides all older versions.
   */
  walk(key: Uint8Array, visitor: Visitor<Run>): void {
    if (visitor.visit(this.memtable)) return;
    if (this.frozen !== undefined && visitor.visit(this.frozen)) return;
    // Each table of level 0 is one run, and so is each deeper level.
    for (const run of this.#sorted) {
      // Only a table whose key range covers the key is visited.
      if (run.visitCovering(key, visitor)) return;
    }
  }
}

/** Holds the current set of runs, and tracks the older sets that are still pinned. */
export class Runs {
  readonly #tables: TableCache;
  /** Sets that are no longer current but are still pinned. */
  readonly #held = new Set<RunSet>();
  #current: RunSet;

  constructor(memtable: Memtable, records: readonly TableRecord[], tables: TableCache) {
    this.#tables = tables;
    const runs = records.map((record) => new TableRun(record, tables.open(record.number)));
    this.#current = new RunSet(new MemtableRun(memtable), undefined, byLevel(runs));
  }

  get current(): RunSet {
    return this.#current;
  }

  get memtable(): Memtable {
    return this.#current.memtable.memtable;
  }

  /** The memtable that is being flushed. */
  get frozen(): Memtable | undefined {
    return this.#current.frozen?.memtable;
  }

  /** Freezes the memtable and directs new writes to `next`. */
  freeze(next: Memtable): void {
    const { memtable, frozen, levels } = this.#current;
    assert(frozen === undefined, 'the previous frozen memtable must have been flushed');
    memtable.memtable.freeze();
    this.#become(new RunSet(new MemtableRun(next), memtable, levels));
  }

  /** Replaces the tables with `records`. If `flushed`, also drops the frozen memtable. */
  install(records: readonly TableRecord[], flushed: boolean): void {
    const known = new Map(this.#current.tables.map((run) => [run.record, run]));
    const runs = records.map(
      (record) => known.get(record) ?? new TableRun(record, this.#tables.open(record.number)),
    );
    const { memtable, frozen } = this.#current;
    this.#become(new RunSet(memtable, flushed ? undefined : frozen, byLevel(runs)));
  }

  #become(next: RunSet): void {
    if (this.#current.pins > 0) this.#held.add(this.#current);
    this.#current = next;
  }

  /** Keeps `set` and its table files alive until `unpin`. */
  pin(set: RunSet): void {
    set.pins++;
  }

  /** Returns true if this removed the last pin of a set that is no longer current. */
  unpin(set: RunSet): boolean {
    set.pins--;
    if (set.pins > 0 || set === this.#current) return false;
    this.#held.delete(set);
    return true;
  }

  /** Number of pinned sets. */
  get pinnedCount(): number {
    return this.#held.size + (this.#current.pins > 0 ? 1 : 0);
  }

  /** Returns the file numbers of all tables that a reader can still access. */
  numbersInUse(): Set<number> {
    const sets = [this.#current, ...this.#held];
    return new Set(sets.flatMap((set) => set.tables.map(({ record }) => record.number)));
  }
}

function byLevel(runs: readonly TableRun[]): readonly (readonly TableRun[])[] {
  const levels = levelsOf(runs.map(({ record }) => record));
  const byRecord = new Map(runs.map((run) => [run.record, run]));
  return levels.map((records) => records.map((record) => byRecord.get(record) as TableRun));
}
