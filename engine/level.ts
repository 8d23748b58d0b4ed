// An implementation of the Level API, so that code written for Level can run on FerrisDB.
//
//     const db = new FerrisLevel<string, Order>('shop', { valueEncoding: 'json' });
//     await db.put('order 1', { coffees: 2 });
//     for await (const [key, order] of db.iterator({ gte: 'order' })) ...
//
// abstract-level provides the features that all Level databases share: deferred opening, encodings,
// sublevels, hooks and events. It calls the methods here that start with an underscore, and they
// use a backend in the same way that `Database` does:
//
//     abstract-level    FerrisLevel           backend: this thread, or a worker
//     put, batch  --->  one Batch       --->  write
//     iterator    --->  Pages           --->  scanPage, from one snapshot
//     get         --->                        get
//
// 1. A write resolves when it is durable, unless `sync` specifies otherwise. This is FerrisDB's
//    default, and is stricter than that of other Level databases.
// 2. An iterator reads from a snapshot taken when it is created, as do `getMany` and `hasMany`.
// 3. Errors have Level's codes, with the FerrisError as their `cause`.
//
// Only programs that import this file need abstract-level. The rest of the engine does not.

import { type AbstractDatabaseOptions, AbstractLevel, type AbstractSnapshot } from 'abstract-level';
import type { Backend } from './api/backend.ts';
import { LocalBackend } from './api/local/local-backend.ts';
import { openBackend } from './api/open.ts';
import { type BackendOptions, type OpenedBackend, runsInWorker } from './api/open-options.ts';
import { returnAfterLookup } from './api/scheduling.ts';
import { copyOf } from './base/bytes.ts';
import {
  checkExistence,
  refuseExpiry,
  refuseProtections,
  refuseUnknownBounds,
} from './level/checks.ts';
import { LevelError, toLevelError, withLevelErrors } from './level/errors.ts';
import { type Format, type Formatted, fromBytes, ownKey, toKey } from './level/formats.ts';
import { prepareHandles } from './level/handles.ts';
import {
  FerrisIterator,
  FerrisKeyIterator,
  FerrisValueIterator,
  type IteratorOptions,
} from './level/iterators.ts';
import { checkLocation, filesAt, filesKind, type LevelLocation } from './level/location.ts';
import { OrderedWriter } from './level/ordered-writer.ts';
import { copyRange, type RangeOptions } from './level/pages.ts';
import { FerrisSnapshot, releaseSnapshot, snapshotOf, takeSnapshot } from './level/snapshots.ts';
import {
  deleteKeys,
  deleteRange,
  FerrisChainedBatch,
  type Operation,
  type SyncOption,
  syncOf,
  writeAll,
} from './level/writes.ts';
import type { StoreStats } from './lsm/store-stats.ts';

export type { LevelLocation } from './level/location.ts';

/** Level's encoding options combined with FerrisDB's store options. */
export interface FerrisLevelOptions<K, V>
  extends AbstractDatabaseOptions<K, V>,
    Omit<BackendOptions, 'files' | 'sync'>,
    SyncOption {}

type Manifest = ConstructorParameters<typeof AbstractLevel>[0];

interface Opened extends OpenedBackend {
  readonly writer: OrderedWriter;
}

interface ReadOptions {
  readonly keyEncoding: Format;
  readonly valueEncoding: Format;
  readonly snapshot?: AbstractSnapshot;
}

/**
 * A Level database backed by FerrisDB. Unlike in other Level databases, a write resolves only when
 * it is durable, unless you pass `sync: false`.
 * @example
 * const shop = new FerrisLevel('shop', { valueEncoding: 'json' });
 * await shop.put('order 1', { cups: 2 });
 * await shop.get('order 1'); // { cups: 2 }
 * await shop.close();
 */
export class FerrisLevel<KDefault = string, VDefault = string> extends AbstractLevel<
  string | Uint8Array,
  KDefault,
  VDefault
> {
  readonly #location: LevelLocation;
  #opened: Opened | undefined;
  /** True if a subclass or a hook may read options that this class does not know. */
  #hasPlugin = this.constructor !== FerrisLevel;

  /**
   * Creates a database that opens automatically. `location` is an OPFS database name in browsers,
   * a directory in Node, or any storage backend, such as `memoryFiles()`.
   * @throws FERRIS_INVALID_ARGUMENT for any other location
   */
  constructor(location: LevelLocation, options?: FerrisLevelOptions<KDefault, VDefault>) {
    const kind = filesKind(checkLocation(location));
    super(manifestOf(kind), options);
    this.#location = location;
    prepareHandles(this, () => {
      this.#hasPlugin = true;
    });
  }

  /** The directory or name of the database. */
  get location(): string {
    return typeof this.#location === 'string' ? this.#location : this.#location.name;
  }

  /** The reason why opening fell back to another storage backend, or undefined if it did not. */
  get notice(): string | undefined {
    return this.#opened?.notice;
  }

  /** Writes the memtable as a sorted table. @throws LEVEL_DATABASE_NOT_OPEN, LEVEL_IO_ERROR */
  flush(): Promise<void> {
    if (this.status === 'opening') return this.deferAsync(() => this.flush());
    return withLevelErrors(() => {
      const { backend, writer } = this.#requireOpened();
      return writer.submit(() => backend.admin.flush());
    });
  }

  /** Returns the store's counters since it was opened. @throws LEVEL_DATABASE_NOT_OPEN */
  stats(): Promise<StoreStats> {
    if (this.status === 'opening') return this.deferAsync(() => this.stats());
    return withLevelErrors(() => this.#backend.admin.stats());
  }

  get #backend(): Backend {
    return this.#requireOpened().backend;
  }

  get #writer(): OrderedWriter {
    return this.#requireOpened().writer;
  }

  #requireOpened(): Opened {
    if (this.#opened !== undefined) return this.#opened;
    throw new LevelError('LEVEL_DATABASE_NOT_OPEN', 'the database is not open; await open() first');
  }

  readonly #checkWrite = (options: object): void => {
    if (!this.#hasPlugin && this.listenerCount('write') === 0) refuseExpiry(options);
  };

  // The methods that abstract-level calls. Keys and values are already encoded.

  async _open(options: FerrisLevelOptions<KDefault, VDefault>): Promise<void> {
    await withLevelErrors(async () => {
      const sync = syncOf(options);
      if (!this.#hasPlugin) refuseProtections(options);
      const files = await filesAt(this.#location, options.createIfMissing);
      const opened = await openBackend({ ...options, sync, files });
      await checkExistence(opened.backend, options).catch(async (error: unknown) => {
        await opened.backend.close();
        throw error;
      });
      this.#opened = { ...opened, writer: new OrderedWriter(opened.backend) };
    });
  }

  async _close(): Promise<void> {
    const { backend, writer } = this.#requireOpened();
    this.#opened = undefined; // the backend is unusable even if closing fails
    await withLevelErrors(() => writer.submit(() => backend.close()));
  }

  _put(key: Formatted, value: Formatted, options: SyncOption): Promise<void> {
    this.#checkWrite(options);
    return writeAll(this.#writer, [{ type: 'put', key, value }], options);
  }

  _del(key: Formatted, options: SyncOption): Promise<void> {
    return writeAll(this.#writer, [{ type: 'del', key }], options);
  }

  _batch(operations: readonly Operation[], options: SyncOption): Promise<void> {
    for (const operation of operations) this.#checkWrite(operation);
    return writeAll(this.#writer, operations, options);
  }

  _chainedBatch(): FerrisChainedBatch<this, KDefault, VDefault> {
    return new FerrisChainedBatch(this, this.#writer, this.#checkWrite);
  }

  async _get(key: Formatted, options: ReadOptions): Promise<Formatted | undefined> {
    try {
      const backend = this.#backend;
      const bytes = options.snapshot ? ownKey(key) : toKey(key);
      const snapshotId = options.snapshot && (await snapshotOf(backend, options.snapshot));
      if (backend instanceof LocalBackend) {
        const value = getNow(backend, bytes, snapshotId, options);
        return returnAfterLookup(value);
      }
      const value = await backend.get(bytes, snapshotId);
      return value && fromBytes(value, options.valueEncoding);
    } catch (error) {
      throw toLevelError(error);
    }
  }

  _getSync(key: Formatted, options: ReadOptions): Formatted | undefined {
    const backend = this.#backend;
    const snapshotId = snapshotOf(backend, options.snapshot);
    if (!(backend instanceof LocalBackend) || typeof snapshotId === 'object')
      throw new LevelError('LEVEL_NOT_SUPPORTED', 'the store is in a worker; await get() instead');
    try {
      return getNow(backend, key, snapshotId, options);
    } catch (error) {
      throw toLevelError(error);
    }
  }

  async _getMany(
    keys: readonly Formatted[],
    options: ReadOptions,
  ): Promise<(Formatted | undefined)[]> {
    const { valueEncoding } = options;
    const values = await this.#valuesOf(keys, options);
    return values.map((value) => value && fromBytes(value, valueEncoding));
  }

  _has(key: Formatted, options: ReadOptions): Promise<boolean> {
    return withLevelErrors(async () => {
      const backend = this.#backend;
      return backend.has(ownKey(key), await snapshotOf(backend, options.snapshot));
    });
  }

  async _hasMany(keys: readonly Formatted[], options: ReadOptions): Promise<boolean[]> {
    const values = await this.#valuesOf(keys, options);
    return values.map((value) => value !== undefined);
  }

  #valuesOf(
    keys: readonly Formatted[],
    { snapshot }: ReadOptions,
  ): Promise<(Uint8Array | undefined)[]> {
    return withLevelErrors(async () => {
      const backend = this.#backend;
      return backend.getMany(keys.map(ownKey), await snapshotOf(backend, snapshot));
    });
  }

  async _clear(options: RangeOptions & ReadOptions & SyncOption): Promise<void> {
    const { backend, writer } = this.#requireOpened();
    refuseUnknownBounds(options);
    const given = snapshotOf(backend, options.snapshot);
    if (given === undefined && options.limit < 0) return deleteRange(writer, options);
    const range = copyRange(options);
    await writer.runExclusively(async () => {
      const snapshotId = given ?? takeSnapshot(backend);
      try {
        await deleteKeys({ backend, snapshotId }, range, options);
      } finally {
        if (given === undefined) await releaseSnapshot(backend, snapshotId);
      }
    });
  }

  _iterator(options: IteratorOptions): FerrisIterator<this, KDefault, VDefault> {
    return new FerrisIterator(this, this.#backend, options);
  }

  _keys(options: IteratorOptions): FerrisKeyIterator<this, KDefault> {
    return new FerrisKeyIterator(this, this.#backend, options);
  }

  _values(options: IteratorOptions): FerrisValueIterator<this, KDefault, VDefault> {
    return new FerrisValueIterator(this, this.#backend, options);
  }

  _snapshot(options: object): FerrisSnapshot {
    return new FerrisSnapshot(this.#backend, options);
  }
}

/** Returns the manifest of supported features, narrowed to the type that Level declares. */
function manifestOf(kind: string): Manifest {
  const manifest = {
    encodings: { utf8: true, view: true },
    has: true,
    createIfMissing: true,
    errorIfExists: true,
    getSync: !runsInWorker(kind),
    permanence: kind !== 'memory',
    explicitSnapshots: true,
    signals: { iterators: true },
    additionalMethods: { flush: true, stats: true },
  };
  return manifest;
}

/** Reads from a local store. Text is decoded directly from its memory, and bytes are copied. */
function getNow(
  backend: LocalBackend,
  key: Formatted,
  snapshotId: number | undefined,
  { valueEncoding }: ReadOptions,
): Formatted | undefined {
  const value = backend.getNow(toKey(key), snapshotId);
  if (value === undefined || valueEncoding === 'utf8') return value && fromBytes(value, 'utf8');
  return copyOf(value);
}
