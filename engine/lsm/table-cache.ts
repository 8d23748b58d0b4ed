// The table cache, which limits the number of open table files.
//
//     open(7)            find / cursor             evicted
//     -------->  asleep  ------------->  awake  ------------------>  asleep
//                file number            index, filter, file handle   file number
//
// An awake (loaded) table holds its index and filter, about 0.5% of its size, and a file handle,
// which can be scarce. At most `maxOpen` tables are awake, and waking another evicts the least
// recently used one. Waking a table takes three reads.
//
// 1. Creating a `TableHandle` does no I/O.
// 2. Eviction is transparent: handles and cursors wake the table when they need it.
// 3. An evicted table's blocks stay in the block cache, and its range deletes stay in memory once
//    they have been loaded.
// 4. A failed wake leaves no state behind, so a corrupt table is retried, and throws, on every use.
// 5. If the process runs out of file descriptors, the limit drops to half of the awake tables.
//
// LevelDB's equivalent is db/table_cache.cc.

import { assert } from '../base/assert.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { Files } from '../env/files.ts';
import type { Trace } from '../trace/events.ts';
import type { KeyCursor } from './cursor.ts';
import type { LookupResult } from './entry.ts';
import { tableName } from './file-names.ts';
import type { RangeDelete } from './range-deletes.ts';
import type { Block } from './table/block.ts';
import type { BlockCache, CachedBlocks } from './table/block-cache.ts';
import { Table } from './table/table.ts';
import { type Blocks, type CursorOptions, TableCursor } from './table/table-cursor.ts';
import type { TableIndex } from './table/table-index.ts';

/** Default limit on the number of awake tables. */
const OPEN_MAX = 256;
/** With no more awake tables than this, the cache is not why file descriptors have run out. */
const OPEN_MIN = 32;

export interface TableCacheOptions {
  readonly files: Files;
  /** Shared by all tables. Without it, every lookup reads from the file. */
  readonly blockCache?: BlockCache | undefined;
  /** Maximum number of awake tables, at least 1. Default 256. */
  readonly maxOpen?: number | undefined;
  readonly trace?: Trace | undefined;
}

/** Table cache statistics. */
export interface TableCacheStats {
  /** Number of handles. `awake` counts those whose table file is open. */
  readonly open: number;
  readonly awake: number;
  /** Number of times that a table was loaded. `sleeps` counts evictions. */
  readonly wakes: number;
  readonly sleeps: number;
}

/** Owns the handles of all tables in a store. */
export class TableCache {
  readonly files: Files;
  readonly trace: Trace | undefined;
  readonly #blockCache: BlockCache | undefined;
  #maxOpen: number;
  readonly #handles = new Map<number, TableHandle>();
  readonly #awake = new Set<TableHandle>();
  #wakes = 0;
  #sleeps = 0;
  #uses = 0;

  constructor({ files, blockCache, maxOpen = OPEN_MAX, trace }: TableCacheOptions) {
    assert(maxOpen >= 1, 'maxOpen must be at least 1');
    this.files = files;
    this.trace = trace;
    this.#blockCache = blockCache;
    this.#maxOpen = maxOpen;
  }

  get stats(): TableCacheStats {
    const { size: open } = this.#handles;
    return { open, awake: this.#awake.size, wakes: this.#wakes, sleeps: this.#sleeps };
  }

  /** Returns the handle of table `number`, which is the same until `forget`. Does no I/O. */
  open(number: number): TableHandle {
    let handle = this.#handles.get(number);
    if (handle === undefined) {
      handle = new TableHandle(this, number, this.#blockCache?.part(number));
      this.#handles.set(number, handle);
    }
    return handle;
  }

  /** Closes a table that is about to be deleted, and drops its cached blocks. Idempotent. */
  forget(number: number): void {
    const handle = this.#handles.get(number);
    if (handle === undefined) return;
    this.#handles.delete(number);
    this.#awake.delete(handle);
    handle.end();
  }

  /** Closes all tables. */
  close(): void {
    for (const number of [...this.#handles.keys()]) this.forget(number);
  }

  /** Returns an increasing stamp, which handles record on each use for LRU eviction. */
  nextUse(): number {
    return ++this.#uses;
  }

  /** Calls `use`, and then evicts the tables that it woke, so that they hold no file handles. */
  briefly<T>(use: () => T): T {
    const before = new Set(this.#awake);
    try {
      return use();
    } finally {
      for (const handle of this.#awake) if (!before.has(handle)) this.#sleep(handle);
    }
  }

  /** Loads the table of `handle` with `open`, after evicting other tables if necessary. */
  wake(handle: TableHandle, open: () => Table): Table {
    while (this.#awake.size >= this.#maxOpen) this.#sleepOldest();
    try {
      const table = open();
      this.#awake.add(handle);
      this.#wakes++;
      return table;
    } catch (error) {
      if (!lacksDescriptors(error) || this.#awake.size <= OPEN_MIN) throw error;
      this.#maxOpen = this.#awake.size >>> 1;
      return this.wake(handle, open);
    }
  }

  #sleepOldest(): void {
    let oldest: TableHandle | undefined;
    for (const handle of this.#awake) {
      if (oldest === undefined || handle.lastUse < oldest.lastUse) oldest = handle;
    }
    if (oldest !== undefined) this.#sleep(oldest);
  }

  #sleep(handle: TableHandle): void {
    this.#awake.delete(handle);
    this.#sleeps++;
    handle.sleep();
  }
}

function lacksDescriptors(error: unknown): boolean {
  return isFerrisError(error) && (error.cause as { code?: string } | undefined)?.code === 'EMFILE';
}

/**
 * A lazily loaded table. Any use can load it, and can therefore throw the errors of `Table.open`:
 * FERRIS_NOT_FOUND, FERRIS_CORRUPTION, FERRIS_UNSUPPORTED or FERRIS_IO. After `TableCache.forget`,
 * it throws FERRIS_CLOSED.
 */
export class TableHandle implements Blocks {
  readonly number: number;
  readonly #cache: TableCache;
  readonly #cached: CachedBlocks | undefined;
  #table: Table | undefined;
  #rangeDeletes: readonly RangeDelete[] | undefined;
  #isForgotten = false;
  /** The stamp of the most recent use, for LRU eviction. */
  lastUse = 0;

  /** See `TableCache.open`. */
  constructor(cache: TableCache, number: number, cached: CachedBlocks | undefined) {
    this.#cache = cache;
    this.number = number;
    this.#cached = cached;
  }

  /** See `Table.find`. */
  find(key: Uint8Array, sequence: number, found: LookupResult): boolean {
    return this.#use().find(key, sequence, found);
  }

  /** Returns a cursor over all point entries. It holds at most one block in memory. */
  cursor(options?: CursorOptions): KeyCursor {
    return new TableCursor(this, options);
  }

  get rangeDeletes(): readonly RangeDelete[] {
    this.#rangeDeletes ??= this.#use().rangeDeletes;
    return this.#rangeDeletes;
  }

  /** Loads the table, to check that a newly written table is readable. */
  touch(): void {
    void this.#use().bloom;
  }

  /** For cursors. */
  get index(): TableIndex {
    return this.#use().index;
  }

  /** For cursors. */
  block(index: number, keep: boolean): Block {
    return this.#use().block(index, keep);
  }

  /** Closes the table until its next use. */
  sleep(): void {
    this.#table?.close();
    this.#table = undefined;
    this.#cache.trace?.({ type: 'table.sleep', table: this.number });
  }

  /** Closes the table permanently. */
  end(): void {
    this.#table?.close();
    this.#table = undefined;
    this.#cached?.clear();
    this.#isForgotten = true;
  }

  #use(): Table {
    this.lastUse = this.#cache.nextUse();
    return this.#table ?? this.#wake();
  }

  #wake(): Table {
    if (this.#isForgotten) {
      const message = `table ${this.number} is no longer part of the database; open a new scan`;
      throw new FerrisError('FERRIS_CLOSED', message, { file: tableName(this.number) });
    }
    const { files, trace } = this.#cache;
    const open = () => Table.open(files, tableName(this.number), this.number, trace, this.#cached);
    this.#table = this.#cache.wake(this, open);
    return this.#table;
  }
}
