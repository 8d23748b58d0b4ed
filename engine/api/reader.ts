// The read methods that a database and its snapshots share.

import { checkNoOptions, ignoring, type KnownOptions, optionsOf } from '../base/options.ts';
import { formatPosition } from '../lsm/change-log.ts';
import { checkIterable, checkSignal } from './arguments.ts';
import type { Backend, SnapshotId } from './backend.ts';
import { NUMBER_OPTIONS, type NumberOptions, readCounter } from './counters.ts';
import { type BorrowOptions, bytesToDecode, decodeEntries, directAccess } from './direct.ts';
import { ASYNC_DISPOSE } from './dispose.ts';
import type {
  Encodable,
  Encoded,
  Encoding,
  EncodingPair,
  KeyEncoding,
  ValueEncoding,
  ValueOptions,
} from './encoding.ts';
import { Handle } from './handle.ts';
import { NO_VALUES } from './operations.ts';
import {
  type AnyScanOptions,
  type Entries,
  EntryScan,
  openPages,
  rangeOf,
  SCAN_OPTIONS,
  type ScanEncodings,
  type ScanEntry,
  type ScanOptions,
} from './scan.ts';
import { returnAfterLookup } from './scheduling.ts';
import { mayBeLossy, recordLossyRead } from './watch.ts';

export interface ReadOptions<E extends ValueEncoding> {
  /** The encoding of the returned value, 'bytes' or 'utf8'. Default: the database's. */
  readonly encoding?: (E & Encoding) | undefined;
  /** Like `encoding`, but accepts any encoding, and takes precedence. */
  readonly valueEncoding?: E | undefined;
}

export const READ_OPTIONS: KnownOptions<ReadOptions<ValueEncoding>> = {
  encoding: true,
  valueEncoding: true,
  ...ignoring('sync'),
};

export const HAS_OPTIONS = { ...NO_VALUES, ...ignoring('sync') };

export const GET_SYNC_OPTIONS: KnownOptions<ReadOptions<ValueEncoding> & BorrowOptions> = {
  ...READ_OPTIONS,
  borrow: true,
};

export const SCAN_SYNC_OPTIONS: KnownOptions<AnyScanOptions & BorrowOptions> = {
  ...SCAN_OPTIONS,
  borrow: true,
};

/** Read access to a database or a snapshot. `K` and `V` are its key and value encodings. */
export interface Reader<K extends KeyEncoding, V extends ValueEncoding = K> {
  /**
   * Returns the value of `key`, or undefined if the key does not exist.
   * @throws FERRIS_CLOSED, FERRIS_CORRUPTION, FERRIS_IO, FERRIS_INVALID_ARGUMENT; on a
   *   cluster, also FERRIS_NO_QUORUM and FERRIS_TOO_OLD
   */
  get<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined>;
  /**
   * Returns the values of several keys, in the order given, from one consistent snapshot. Throws
   * the same errors as `get`.
   */
  getMany<E extends ValueEncoding = V>(
    keys: Iterable<Encodable<K>>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]>;
  /**
   * Returns the counter at `key`, a signed 8-byte integer that `add` or another atomic operation
   * has written.
   * @throws FERRIS_INVALID_ARGUMENT if the key holds another kind of value; the errors of `get`
   */
  getNumber(key: Encodable<K>, options?: NumberOptions): Promise<bigint | undefined>;
  /** Reports whether `key` exists. Throws the same errors as `get`. */
  has(key: Encodable<K>): Promise<boolean>;
  /**
   * Returns the entries of a range in key order, from one consistent snapshot. Throws the same
   * errors as `get`.
   * @example
   * for await (const [key, value] of db.scan({ prefix: 'order/' })) console.log(key, value);
   * const lastTen = await db.scan({ prefix: 'order/', reverse: true, limit: 10 }).all();
   */
  scan<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV>,
  ): Entries<NoInfer<SK>, NoInfer<SV>>;
  /** Returns keys and values in the given `encoding` instead of the database's encodings. */
  scan<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV>,
  ): Entries<E, SV>;
}

/** The result of `scanSync`, which can be iterated once. */
export type SyncEntries<K extends KeyEncoding, V extends ValueEncoding = K> = Generator<
  ScanEntry<K, V>,
  void,
  undefined
>;

/** Synchronous read access to a database, a snapshot or a transaction in the store's thread. */
export interface SyncReader<K extends KeyEncoding, V extends ValueEncoding = K> {
  /**
   * Like `get`, but returns the value directly, and blocks the thread if it must read a file. On a
   * database, it sees every write that has been acknowledged.
   * @throws FERRIS_UNSUPPORTED if the store runs in a worker or on a cluster, or is shared
   *   between tabs; the errors of `get`
   */
  getSync<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E> & BorrowOptions,
  ): Encoded<E> | undefined;
  /**
   * Like `scan`, for a loop without `await`. It reads the snapshot as of its first step, and keeps
   * that snapshot's files until the loop ends. Throws the same errors as `getSync`.
   * @example
   * for (const [key, value] of db.scanSync({ prefix: 'order/' })) console.log(key, value);
   */
  scanSync<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV> & BorrowOptions,
  ): SyncEntries<NoInfer<SK>, NoInfer<SV>>;
  /** Returns keys and values in the given `encoding` instead of the database's encodings. */
  scanSync<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV> & BorrowOptions,
  ): SyncEntries<E, SV>;
}

/** Implements `Reader` on a backend. */
export class BackendReader<K extends KeyEncoding, V extends ValueEncoding = K>
  extends Handle
  implements Reader<K, V>, SyncReader<K, V>
{
  readonly #backend: Backend;
  readonly #encodings: EncodingPair;
  readonly #snapshot: SnapshotId | undefined;

  constructor(backend: Backend, encodings: EncodingPair, snapshot: SnapshotId | undefined) {
    super();
    this.#backend = backend;
    this.#encodings = encodings;
    this.#snapshot = snapshot;
  }

  async get<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined> {
    const self = this.self();
    const results = resultEncodings(self.#encodings, 'get', options);
    const { direct } = self.#backend;
    if (direct !== undefined) {
      const keyBytes = self.#encodings.encodeKey(key);
      const view = direct.getNow(keyBytes, self.#snapshot);
      const value = view && self.#decode(results, keyBytes, bytesToDecode(view, results.values));
      return returnAfterLookup(value as Encoded<E> | undefined);
    }
    const keyBytes = self.#encodings.ownKey(key);
    const value = await self.#backend.get(keyBytes, self.#snapshot);
    return value && (self.#decode(results, keyBytes, value) as Encoded<E>);
  }

  getSync<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E> & BorrowOptions,
  ): Encoded<E> | undefined {
    const self = this.self();
    const direct = directAccess(self.#backend, 'get');
    const results = resultEncodings(self.#encodings, 'getSync', options, GET_SYNC_OPTIONS);
    const keyBytes = self.#encodings.encodeKey(key);
    const view = direct.getNow(keyBytes, self.#snapshot);
    if (view === undefined) return undefined;
    const value = bytesToDecode(view, results.values, options?.borrow);
    return self.#decode(results, keyBytes, value) as Encoded<E>;
  }

  async getMany<E extends ValueEncoding = V>(
    keys: Iterable<Encodable<K>>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]> {
    const self = this.self();
    const results = resultEncodings(self.#encodings, 'getMany', options);
    const keyBytes = Array.from(checkIterable(keys), (key) => self.#encodings.ownKey(key));
    const values = await self.#backend.getMany(keyBytes, self.#snapshot);
    return values.map(
      (value, i) =>
        value && (self.#decode(results, keyBytes[i] as Uint8Array, value) as Encoded<E>),
    );
  }

  async getNumber(key: Encodable<K>, options?: NumberOptions): Promise<bigint | undefined> {
    const self = this.self();
    const { unsigned } = optionsOf('getNumber', options, NUMBER_OPTIONS, self.#encodings);
    const keyBytes = self.#encodings.ownKey(key);
    const value = await self.#backend.get(keyBytes, self.#snapshot);
    return value && readCounter(value, keyBytes, unsigned);
  }

  has(key: Encodable<K>): Promise<boolean>;
  async has(key: Encodable<K>, options?: object): Promise<boolean> {
    const self = this.self();
    if (typeof options === 'object') optionsOf('has', options, HAS_OPTIONS, self.#encodings);
    return self.#backend.has(self.#encodings.encodeKey(key), self.#snapshot);
  }

  scan<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV>,
  ): EntryScan<NoInfer<SK>, NoInfer<SV>>;
  scan<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV>,
  ): EntryScan<E, SV>;
  scan(options?: AnyScanOptions, surplus?: unknown): unknown {
    const self = this.self();
    const given: AnyScanOptions = optionsOf('scan', options, SCAN_OPTIONS);
    checkNoOptions('scan', surplus);
    const results = self.#encodings.with(given);
    const range = rangeOf(given, self.#encodings.with({ keyEncoding: given.keyEncoding }));
    const openSource = () => openPages(self.#backend, range, self.#snapshot);
    return new EntryScan(openSource, results, given.signal);
  }

  scanSync<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV> & BorrowOptions,
  ): SyncEntries<NoInfer<SK>, NoInfer<SV>>;
  scanSync<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV> & BorrowOptions,
  ): SyncEntries<E, SV>;
  scanSync(options?: AnyScanOptions & BorrowOptions, surplus?: unknown): unknown {
    const self = this.self();
    const direct = directAccess(self.#backend, 'scan');
    const given = optionsOf('scanSync', options, SCAN_SYNC_OPTIONS);
    checkNoOptions('scanSync', surplus);
    const results = self.#encodings.with(given);
    const range = rangeOf(given, self.#encodings.with({ keyEncoding: given.keyEncoding }));
    const openCursor = () => direct.scanNow(range, self.#snapshot);
    return decodeEntries(direct, openCursor, results, given.borrow, checkSignal(given.signal));
  }

  #decode(results: EncodingPair, key: Uint8Array, value: Uint8Array): unknown {
    const decoded = results.decodeValue(value, key);
    if (results.values.name === 'utf8' && mayBeLossy(decoded))
      recordLossyRead(this.#backend, key, value);
    return decoded;
  }
}

/** Checks the options of a point read, and returns the encodings of its result. */
export function resultEncodings(
  defaults: EncodingPair,
  call: string,
  options: ReadOptions<ValueEncoding> | undefined,
  known: object = READ_OPTIONS,
): EncodingPair {
  if (options === undefined) return defaults;
  const { encoding, valueEncoding } = optionsOf(
    call,
    options,
    known as typeof READ_OPTIONS,
    defaults,
  );
  return defaults.with({ encoding, valueEncoding });
}

/** A point-in-time view of a database, which is readable until it is released. */
export class DatabaseSnapshot<K extends KeyEncoding, V extends ValueEncoding = K>
  extends BackendReader<K, V>
  implements AsyncDisposable
{
  readonly #backend: Backend;
  readonly #id: SnapshotId;

  constructor(backend: Backend, encodings: EncodingPair, id: SnapshotId) {
    super(backend, encodings, id);
    this.#backend = backend;
    this.#id = id;
  }

  /**
   * Returns the snapshot's position in the change log. The changes after that position are exactly
   * those that the snapshot lacks.
   * @throws FERRIS_NOT_FOUND if changes were not retained when the snapshot was taken
   */
  async position(): Promise<string> {
    return formatPosition(await this.self().#backend.positionOf(this.self().#id));
  }

  /** Releases the snapshot. Later reads from it fail with FERRIS_CLOSED. */
  release(): Promise<void> {
    return this.self().#backend.releaseSnapshot(this.self().#id);
  }

  [ASYNC_DISPOSE](): Promise<void> {
    return this.release();
  }
}
