// `Database`, the promise-based public API on top of a backend.
//
//     const db = await open({ files: memoryFiles() });
//     await db.put('crab', 'orange');
//     await db.get('crab', { encoding: 'utf8' });          // 'orange'
//     await db.add('visits', 1);
//     for await (const [key, value] of db.scan({ prefix: 'c' })) ...
//     await db.close();
//
// Keys are ordered bytewise. A write's sync mode determines when it is acknowledged, that is, when
// its promise resolves. With `full`, the default, an acknowledged write survives a power cut.

import {
  checkNoOptions,
  copyOptions,
  ignoring,
  type KnownOptions,
  optionsOf,
} from '../base/options.ts';
import type { FilesKind, FilesSource } from '../env/files.ts';
import type { CheckpointReport } from '../lsm/backup.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { OperatorName, UserMerge } from '../lsm/operators.ts';
import type { SyncMode, Tuning, TuningOptions } from '../lsm/options.ts';
import {
  readAmplification,
  type StoreStats,
  spaceAmplification,
  writeAmplification,
} from '../lsm/store-stats.ts';
import type { VerifyReport } from '../lsm/verify.ts';
import type { RecoveryReport } from '../lsm/wal/recovery-report.ts';
import type { Backend } from './backend.ts';
import type { ChangeStream } from './change-stream.ts';
import { type AnyChangesOptions, type Change, type ChangesOptions, changes } from './changes.ts';
import { NUMBER_OPTIONS, type NumberOptions, type Operand } from './counters.ts';
import { checkSource } from './custom-files.ts';
import type { BorrowOptions } from './direct.ts';
import { ASYNC_DISPOSE } from './dispose.ts';
import {
  type Encodable,
  type Encoded,
  type Encoding,
  type EncodingChoice,
  EncodingPair,
  type KeyEncoding,
  type ValueEncoding,
  type ValueOptions,
} from './encoding.ts';
import { Handle } from './handle.ts';
import type { LatencyReport } from './local/latencies.ts';
import {
  type BatchOperation,
  boundsOf,
  encodeOperations,
  type KeyRange,
  NO_VALUES,
  UNORDERED_RANGE,
} from './operations.ts';
import {
  BackendReader,
  DatabaseSnapshot,
  type Reader,
  type ReadOptions,
  type SyncEntries,
  type SyncReader,
} from './reader.ts';
import { type ChangeLog, changeLog, type RetentionOptions, retainChanges } from './retention.ts';
import {
  type AnyScanOptions,
  type EntryScan,
  type OrderedRange,
  rangeOf,
  SCAN_OPTIONS,
  type ScanEncodings,
  type ScanEntry,
  type ScanOptions,
} from './scan.ts';
import { type Clock, SYSTEM_CLOCK } from './scheduling.ts';
import {
  type ByteStream,
  backupChunks,
  exportChunks,
  type ImportOptions,
  importChunks,
  toStream,
} from './streams.ts';
import { SUBSCRIBE_OPTIONS, type SubscribeOptions, subscribe } from './subscription.ts';
import {
  checkSync,
  type TransactionHome,
  type TransactOptions,
  type TransactSyncOptions,
  transact,
  transactSync,
} from './transact.ts';
import type { SyncTransaction, Transaction } from './transaction.ts';
import { Nesting } from './transaction-attempt.ts';
import { type WatchOptions, watch } from './watch.ts';

export interface WriteOptions {
  /** Determines when the write is acknowledged; see `SyncMode`. Default: the database's mode. */
  readonly sync?: SyncMode | undefined;
}

export interface PutOptions extends WriteOptions {
  /** Time to live in milliseconds, after which the key expires. Default: no expiry. */
  readonly ttlMs?: number | undefined;
}

const BATCH_OPTIONS: KnownOptions<WriteOptions> = { sync: true };
const WRITE_OPTIONS: KnownOptions<WriteOptions> = { sync: true, ...NO_VALUES };
const PUT_OPTIONS: KnownOptions<PutOptions & ValueOptions<ValueEncoding>> = {
  ttlMs: true,
  sync: true,
  valueEncoding: true,
};
const MERGE_OPTIONS = { ...NUMBER_OPTIONS, ...WRITE_OPTIONS };
const COPIED_RANGE = { ...UNORDERED_RANGE, ...ignoring('sync') };
const LIVE_QUERY = { ...SCAN_OPTIONS, ...SUBSCRIBE_OPTIONS };
export const TUNING_OPTIONS: KnownOptions<TuningOptions> = {
  sync: true,
  memtableBytes: true,
  logBytes: true,
  syncEveryBytes: true,
  blockBytes: true,
  bloomBitsPerKey: true,
  codec: true,
  compaction: true,
  level0Tables: true,
  levelBytes: true,
  levelFanout: true,
  tableBytes: true,
  slowdownTables: true,
  stopTables: true,
};

/** A store's counters and the figures derived from them. */
export interface Properties extends StoreStats {
  /** Bytes written to storage per byte written by the application. */
  readonly writeAmplification: number;
  /** The number of sorted runs that a lookup may have to search. */
  readonly readAmplification: number;
  /** Total bytes in tables per byte in the deepest level. */
  readonly spaceAmplification: number;
  /** Operation latencies, measured in the thread that runs the store. */
  readonly latencies: LatencyReport;
}

/** An open database. `K` and `V` are the encodings of its keys and values. */
export class Database<K extends KeyEncoding = 'bytes', V extends ValueEncoding = K>
  extends Handle
  implements Reader<K, V>, SyncReader<K, V>, AsyncDisposable
{
  /**
   * The reason why `open` fell back to another storage backend, or a report that the fallback has
   * data that is not in use. Otherwise undefined.
   */
  readonly notice: string | undefined;
  readonly #backend: Backend;
  readonly #encodings: EncodingPair;
  readonly #reader: BackendReader<K, V>;
  readonly #clock: Clock;
  readonly #home: TransactionHome;
  readonly #nowMs = (): number => this.#clock.nowMs();
  readonly #isCluster: boolean;
  #isClosed = false;

  constructor(
    backend: Backend,
    encoding: (K & Encoding) | EncodingChoice<K, V>,
    notice?: string,
    clock: Clock = SYSTEM_CLOCK,
    merge?: UserMerge,
  ) {
    super();
    this.#backend = backend;
    this.#encodings = EncodingPair.of(typeof encoding === 'object' ? encoding : { encoding });
    this.#reader = new BackendReader(backend, this.#encodings, undefined);
    this.#clock = clock;
    this.#isCluster = backend.facts.kind === 'cluster';
    this.#home = { backend, encodings: this.#encodings, clock, merge };
    this.notice = notice;
  }

  /** Returns the backend of `db`, for a layer that bypasses its encodings. @internal */
  static backendOf(db: Database<KeyEncoding, ValueEncoding>): Backend {
    return db.self().#backend;
  }

  /** Reports whether the application has closed `db`. @internal */
  static isClosed(db: Database<KeyEncoding, ValueEncoding>): boolean {
    return db.self().#isClosed;
  }

  /**
   * The storage backend in use, such as 'opfs', 'idb', 'memory' or 'node', or else 'cluster'. A
   * backend of your own reports its own kind, which the type does not list.
   */
  get kind(): FilesKind {
    return this.self().#backend.facts.kind;
  }

  /** The database's name or directory. */
  get name(): string {
    return this.self().#backend.facts.name;
  }

  /** The location of the store. Only a shared database can run in another tab. */
  get runsIn(): 'this thread' | 'a worker' | 'another tab' | 'a cluster' | 'a simulated cluster' {
    return this.self().#backend.facts.runsIn;
  }

  /** The results of the recovery that ran when the database was opened. */
  get report(): RecoveryReport {
    return this.self().#backend.facts.report;
  }

  /**
   * Sets `key` to `value`. With `ttlMs`, the key expires after that many milliseconds.
   * @throws FERRIS_TOO_LARGE, FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CLOSED, FERRIS_INVALID_ARGUMENT;
   *   on a cluster, also FERRIS_NO_QUORUM and FERRIS_UNKNOWN_OUTCOME
   * @example
   * await db.put('session/42', 'Ada', { ttlMs: 60_000 });
   */
  put<E extends ValueEncoding = V>(
    key: Encodable<K>,
    value: Encodable<NoInfer<E>>,
    options?: PutOptions & ValueOptions<E>,
  ): Promise<void> {
    const operation = { type: 'put', key, value, ttlMs: options?.ttlMs } as const;
    return this.self().#write('put', [operation], options, PUT_OPTIONS);
  }

  /** Deletes `key`. Deleting a missing key is not an error. Throws the same errors as `put`. */
  delete(key: Encodable<K>, options?: WriteOptions): Promise<void> {
    return this.self().#write('delete', [{ type: 'delete', key }], options, WRITE_OPTIONS);
  }

  /**
   * Atomically deletes every key in a range, given as `{ gte, gt, lte, lt, prefix }`, without
   * reading the keys. Throws the same errors as `put`.
   */
  async deleteRange(range: KeyRange<Encodable<K>>, options?: WriteOptions): Promise<void> {
    const self = this.self();
    const { gte, gt, lte, lt, prefix } = optionsOf(
      'deleteRange',
      range,
      UNORDERED_RANGE,
      self.#encodings,
    );
    const operation = { type: 'deleteRange', gte, gt, lte, lt, prefix } as const;
    await self.#write('deleteRange', [operation], options, WRITE_OPTIONS);
  }

  /**
   * Applies a merge operator to `key` without reading it. The operator 'own' is the `merge`
   * function passed to `open`. Throws the same errors as `put`.
   */
  merge(
    key: Encodable<K>,
    operator: OperatorName,
    operand: Operand,
    options?: WriteOptions & NumberOptions,
  ): Promise<void> {
    const operation = {
      type: 'merge',
      key,
      operator,
      operand,
      unsigned: options?.unsigned,
    } as const;
    const call = operator === 'own' ? 'merge' : operator;
    return this.self().#write(call, [operation], options, MERGE_OPTIONS);
  }

  /**
   * Atomically adds `amount` (default 1) to the counter at `key`, a signed 8-byte integer that wraps
   * on overflow. A missing key counts as 0, and a negative amount subtracts. If the key holds another
   * kind of value, such as a JSON number, later reads of it fail. Throws the same errors as `put`.
   * @example
   * await db.add('visits', 2);
   * await db.getNumber('visits'); // 2n
   */
  add(
    key: Encodable<K>,
    amount: Operand = 1,
    options?: WriteOptions & NumberOptions,
  ): Promise<void> {
    return this.merge(key, 'add', amount, options);
  }

  /**
   * Sets `key` to the bitwise AND of its value and `bits`, or to `bits` if the key is missing.
   * Throws the same errors as `put`.
   */
  and(key: Encodable<K>, bits: Operand, options?: WriteOptions & NumberOptions): Promise<void> {
    return this.merge(key, 'and', bits, options);
  }

  /** Sets `key` to the bitwise OR of its value and `bits`. Throws the same errors as `put`. */
  or(key: Encodable<K>, bits: Operand, options?: WriteOptions & NumberOptions): Promise<void> {
    return this.merge(key, 'or', bits, options);
  }

  /** Sets `key` to the bitwise XOR of its value and `bits`. Throws the same errors as `put`. */
  xor(key: Encodable<K>, bits: Operand, options?: WriteOptions & NumberOptions): Promise<void> {
    return this.merge(key, 'xor', bits, options);
  }

  /**
   * Sets `key` to `number` if the key is missing or its value is greater. Throws the same errors as
   * `put`.
   */
  min(key: Encodable<K>, number: Operand, options?: WriteOptions & NumberOptions): Promise<void> {
    return this.merge(key, 'min', number, options);
  }

  /**
   * Sets `key` to `number` if the key is missing or its value is less. Throws the same errors as
   * `put`.
   */
  max(key: Encodable<K>, number: Operand, options?: WriteOptions & NumberOptions): Promise<void> {
    return this.merge(key, 'max', number, options);
  }

  /**
   * Applies the operations atomically: after an error or a power cut, either all of them have taken
   * effect or none has. Throws the same errors as `put`.
   * @example
   * await db.batch([
   *   { type: 'delete', key: 'cart/7' },
   *   { type: 'put', key: 'order/7', value: 'lemon cake' },
   * ]);
   */
  batch(
    operations: Iterable<BatchOperation<Encodable<K>, Encodable<V>>>,
    options?: WriteOptions,
  ): Promise<void> {
    return this.self().#write('batch', operations, options, BATCH_OPTIONS);
  }

  get<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined> {
    return this.self().#reader.get(key, options);
  }

  getSync<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E> & BorrowOptions,
  ): Encoded<E> | undefined {
    return this.self().#reader.getSync(key, options);
  }

  getMany<E extends ValueEncoding = V>(
    keys: Iterable<Encodable<K>>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]> {
    return this.self().#reader.getMany(keys, options);
  }

  getNumber(key: Encodable<K>, options?: NumberOptions): Promise<bigint | undefined> {
    return this.self().#reader.getNumber(key, options);
  }

  has(key: Encodable<K>): Promise<boolean>;
  has(...given: [never]): Promise<boolean> {
    return this.self().#reader.has(...given);
  }

  scan<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV>,
  ): EntryScan<NoInfer<SK>, NoInfer<SV>>;
  scan<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV>,
  ): EntryScan<E, SV>;
  scan(...given: unknown[]): unknown {
    return this.self().#reader.scan(...(given as []));
  }

  scanSync<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV> & BorrowOptions,
  ): SyncEntries<NoInfer<SK>, NoInfer<SV>>;
  scanSync<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV> & BorrowOptions,
  ): SyncEntries<E, SV>;
  scanSync(...given: unknown[]): unknown {
    return this.self().#reader.scanSync(...(given as []));
  }

  /**
   * Runs `run` in a transaction, commits its writes and resolves with its result. Reads see one
   * snapshot plus the transaction's own writes. After a conflict, `run` is called again.
   * @throws FERRIS_CONFLICT after too many attempts; FERRIS_TOO_OLD or FERRIS_TOO_LARGE if a limit
   *   is exceeded; any error from `run`, in which case nothing is written; and the errors of `put`
   * @example
   * const left = await db.transact(async (tx) => {
   *   const stock = Number((await tx.get('stock', { encoding: 'utf8' })) ?? 3);
   *   tx.put('stock', String(stock - 1));
   *   return stock - 1;
   * });
   */
  transact<T>(
    run: (tx: Transaction<K, V>) => T | PromiseLike<T>,
    options?: TransactOptions,
  ): Promise<T> {
    return transact(this.self().#home, run, options);
  }

  /**
   * Runs a synchronous function in a transaction, commits its writes and returns its result. It
   * sees pending puts, and runs only once, because nothing can conflict with it. The thread is
   * blocked until the commit is acknowledged in its sync mode.
   * @throws FERRIS_UNSUPPORTED where `getSync` does, and with sync 'full' on IndexedDB;
   *   FERRIS_CONFLICT while an import is being installed; FERRIS_INVALID_ARGUMENT if `run` returns
   *   a promise; any error from `run`, in which case nothing is written; and the errors of `put`
   * @example
   * const left = db.transactSync((tx) => {
   *   const stock = Number(tx.getSync('stock', { encoding: 'utf8' }) ?? 3);
   *   tx.put('stock', String(stock - 1));
   *   return stock - 1;
   * });
   */
  transactSync<T>(run: (tx: SyncTransaction<K, V>) => T, options?: TransactSyncOptions): T {
    return transactSync(this.self().#home, run, options);
  }

  /**
   * Resolves when the value of `key` differs from `seen`, which defaults to its current value. A
   * change that is reverted immediately may be missed.
   * @throws FERRIS_CLOSED if the database is closed first; the signal's reason if it is aborted
   * @example
   * const changed = db.watch('status', { seen: await db.get('status') });
   * await db.put('status', 'ready');
   * await changed;
   */
  watch<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options: WatchOptions<Encodable<NoInfer<E>>> & ValueOptions<E> = {},
  ): Promise<void> {
    return watch(this.self().#backend, this.self().#encodings, key, options);
  }

  /**
   * Calls `listener` with the current entries of a range, and again after each commit that changes
   * them. Updates may be combined, but never show part of a transaction. Returns a function that
   * ends the subscription. Errors, including those of decoding, go to `options.onError`. A result
   * can have at most 10,000 entries and 16 MiB. `keyEncoding` and `valueEncoding` apply as in a
   * scan, and can be part of either `range` or `options`.
   * @throws FERRIS_INVALID_ARGUMENT
   * @example
   * const unsubscribe = db.subscribe({ prefix: 'order/' }, (entries) => console.log(entries));
   * await db.put('order/1', 'two coffees');
   * unsubscribe();
   */
  subscribe<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    range: OrderedRange<Encodable<NoInfer<SK>>> & ScanEncodings<SK, SV>,
    listener: (entries: ScanEntry<NoInfer<SK>, NoInfer<SV>>[]) => void,
    options: SubscribeOptions & ScanEncodings<SK, SV> = {},
  ): () => void {
    // Either argument can have any option.
    const given: AnyScanOptions & SubscribeOptions = copyOptions('subscribe', range, LIVE_QUERY);
    for (const [name, value] of Object.entries(copyOptions('subscribe', options, LIVE_QUERY)))
      if (value !== undefined) Reflect.set(given, name, value);
    const encodings = this.self().#encodings.with(given);
    return subscribe(
      { backend: this.self().#backend, isClosed: () => this.self().#isClosed },
      rangeOf(given, this.self().#encodings.with({ keyEncoding: given.keyEncoding })),
      (key, value) => encodings.decodeEntry(key, value) as ScanEntry<SK, SV>,
      listener,
      given,
    );
  }

  /**
   * Starts keeping a log of commits for `changes`, or changes its limits. The setting is durable and
   * applies to every client. `false` turns it off and discards the log. Releases that have no change
   * log cannot open the database while it is on.
   * @throws FERRIS_INVALID_ARGUMENT if a limit is out of range, and the errors of `put`
   */
  retainChanges(options?: RetentionOptions | false): Promise<void> {
    return retainChanges(this.self().#backend.admin, options);
  }

  /** Returns the limits and the extent of the change log, or undefined if changes are not retained. */
  changeLog(): Promise<ChangeLog | undefined> {
    return changeLog(this.self().#backend.admin);
  }

  /**
   * Returns the durable commits after a position, in commit order, with their changes to a range
   * (default: all keys). Without a position, it starts with a copy of the range. Ranges and encodings
   * work as in a scan. The loop waits for new commits until the stream or the database is closed.
   * @throws FERRIS_NOT_FOUND unless changes are retained; FERRIS_POSITION_EXPIRED,
   *   FERRIS_POSITION_UNKNOWN, FERRIS_INVALID_ARGUMENT
   * @example
   * await db.retainChanges();
   * await db.put('order/1', 'two coffees');
   * for await (const { position, changes } of db.changes({ prefix: 'order/', follow: false }))
   *   console.log(position, changes);
   */
  changes<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ChangesOptions<Encodable<SK>> & ScanEncodings<SK, SV> & { encoding?: undefined },
  ): ChangeStream<Change<Encoded<NoInfer<SK>>, Encoded<NoInfer<SV>>>>;
  changes<E extends Encoding, SV extends ValueEncoding = E>(
    options: ChangesOptions<Encodable<K>> & ValueOptions<SV> & { encoding: E },
  ): ChangeStream<Change<Encoded<E>, Encoded<SV>>>;
  changes(options?: AnyChangesOptions, surplus?: unknown): unknown {
    checkNoOptions('changes', surplus);
    const self = this.self();
    const home = { backend: self.#backend, isClosed: () => self.#isClosed };
    return changes(home, self.#encodings, options);
  }

  /**
   * Takes a snapshot, a read-only view that later writes do not affect. Release it when done.
   * @throws FERRIS_CLOSED
   * @example
   * const snapshot = await db.snapshot();
   * await db.put('stock', '0');
   * const before = await snapshot.get('stock'); // unaffected by the put
   * await snapshot.release();
   */
  async snapshot(): Promise<DatabaseSnapshot<K, V>> {
    const id = await this.self().#backend.snapshot();
    return new DatabaseSnapshot(this.self().#backend, this.self().#encodings, id);
  }

  /**
   * Writes the memtable to storage as a sorted table.
   * @throws FERRIS_UNSUPPORTED on a cluster
   */
  flush(): Promise<void> {
    return this.self().#backend.admin.flush();
  }

  /**
   * Compacts the tables in a range (default: all keys) into one sorted run, dropping entries that
   * are no longer visible to any reader. Overlapping calls run in turn.
   * @throws FERRIS_CORRUPTION, FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CLOSED; FERRIS_UNSUPPORTED on a cluster
   */
  async compact(range?: KeyRange<Encodable<K>>): Promise<void> {
    const { start, end } = this.self().#spanOf('compact', range);
    await this.self().#backend.admin.compact(start, end);
  }

  /**
   * Changes options of the open database and returns all tuning options now in effect.
   * @throws FERRIS_INVALID_ARGUMENT if a value is out of range, in which case nothing changes;
   *   FERRIS_UNSUPPORTED on a cluster
   */
  async setOptions(options: TuningOptions): Promise<Tuning> {
    return this.self().#backend.admin.setOptions(
      cloneable(optionsOf('setOptions', options, TUNING_OPTIONS)),
    );
  }

  /**
   * Returns a consistent snapshot of the keys and values in a range (default: all keys) as a stream
   * for `import`. The snapshot is taken when the stream is first read. The format is described in
   * lsm/export-stream.ts.
   */
  export(range?: KeyRange<Encodable<K>>): ReadableStream<Uint8Array<ArrayBuffer>>;
  export(range?: KeyRange<Encodable<K>>, surplus?: unknown): unknown {
    const { start: gte, end: lt } = this.self().#spanOf('export', range);
    checkNoOptions('export', surplus);
    return toStream(exportChunks(this.self().#backend, { gte, lt }, this.self().#clock));
  }

  /**
   * Imports an export and resolves with the number of entries once they are durable. An embedded
   * database stores all of them or none; a cluster keeps the batches committed before a failure.
   * @throws FERRIS_CORRUPTION if the input is damaged; FERRIS_EXISTS if the export and the database
   *   have SQL tables in the same subspace, unless they are the same or `replace` is set
   */
  import(stream: ByteStream, options?: ImportOptions): Promise<number> {
    return importChunks(this.self().#backend, stream, options);
  }

  /**
   * Returns a consistent backup of the whole database as a stream for `restore`, without blocking
   * reads or writes. The format is described in lsm/backup-stream.ts.
   * @example
   * await restore(db.backup(), nodeFiles('copy'));
   */
  backup(): ReadableStream<Uint8Array<ArrayBuffer>>;
  backup(surplus?: unknown): unknown {
    checkNoOptions('backup', surplus);
    return toStream(backupChunks(this.self().#backend, this.self().#clock));
  }

  /**
   * Copies a consistent snapshot of the database to `target` without blocking reads or writes.
   * Repeating a checkpoint to the same target copies only the new files. Calls run in turn.
   * @throws FERRIS_EXISTS if the target contains anything but an unmodified checkpoint of this
   *   database; FERRIS_UNSUPPORTED if the store runs in a worker or on a cluster, where `backup`
   *   works instead
   */
  checkpoint(target: FilesSource<string>): Promise<CheckpointReport>;
  async checkpoint(target: FilesSource<string>, surplus?: unknown): Promise<CheckpointReport> {
    checkSource('checkpoint', target);
    checkNoOptions('checkpoint', surplus);
    return this.self().#backend.admin.checkpoint(target);
  }

  /**
   * Verifies every checksum, checks that the files are consistent, and reports any problems. On a
   * cluster, compares the replicas of each range instead.
   */
  verify(): Promise<VerifyReport> {
    return this.self().#backend.admin.verify();
  }

  /**
   * Returns the counters accumulated since the database was opened.
   * @throws FERRIS_UNSUPPORTED on a cluster
   */
  stats(): Promise<StoreStats> {
    return this.self().#backend.admin.stats();
  }

  /**
   * Returns the counters, the write, read and space amplification, and operation latencies.
   * @throws FERRIS_UNSUPPORTED on a cluster
   */
  async properties(): Promise<Properties> {
    const [stats, latencies] = await Promise.all([
      this.self().#backend.admin.stats(),
      this.self().#backend.admin.latencies(),
    ]);
    return {
      ...stats,
      latencies,
      writeAmplification: writeAmplification(stats),
      readAmplification: readAmplification(stats),
      spaceAmplification: spaceAmplification(stats),
    };
  }

  /**
   * Waits for the writes in flight, makes them durable, and releases files, locks and connections.
   * Watches and transactions whose function is still running fail with FERRIS_CLOSED, and so do
   * unfinished scans, flushes, compactions, imports and copies.
   */
  close(): Promise<void> {
    this.self().#isClosed = true;
    return this.self().#backend.close();
  }

  /**
   * Simulates a process crash, for experiments and tests. Nothing more is synced or shut down
   * cleanly, and pending promises are rejected. The next `open` runs recovery.
   * @throws FERRIS_UNSUPPORTED on a cluster
   */
  crash(): Promise<void> {
    this.self().#isClosed = true;
    return this.self().#backend.crash();
  }

  [ASYNC_DISPOSE](): Promise<void> {
    return this.close();
  }

  #spanOf(call: string, range: KeyRange<unknown> | undefined): KeySpan {
    return boundsOf(optionsOf(call, range, COPIED_RANGE, this.#encodings), this.#encodings);
  }

  /** This is not an async function, which would add a promise to every write. */
  #write(
    call: string,
    operations: Iterable<BatchOperation<unknown, unknown>>,
    options: (WriteOptions & ValueOptions<ValueEncoding>) | undefined,
    known: KnownOptions<WriteOptions>,
  ): Promise<void> {
    try {
      Nesting.checkWrite(this.#backend);
      const { sync } = optionsOf<WriteOptions>(call, options, known, this.#encodings);
      const encodings = this.#encodings.with({ valueEncoding: options?.valueEncoding });
      // A cluster measures expiry times from the commit.
      const originMs = this.#isCluster ? SYSTEM_CLOCK.nowMs() : 0;
      const batch = encodeOperations(
        operations,
        encodings,
        this.#nowMs,
        this.#home.merge,
        originMs,
      );
      return this.#backend.write(batch.payload, checkSync(sync), batch.openEnded);
    } catch (error) {
      return Promise.reject(error);
    }
  }
}

/** Copies the only option that is an object, because a reactive proxy cannot be sent to a worker. */
export function cloneable<T extends TuningOptions>(options: T): T {
  return Array.isArray(options.codec) ? { ...options, codec: [...options.codec] } : options;
}
