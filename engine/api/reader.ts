// The read methods that a database and its snapshots share.

import { FerrisError } from '../base/errors.ts';
import { checkIterable, type KnownOptions, optionsOf } from './arguments.ts';
import { type Backend, isInThisThread, type SnapshotId } from './backend.ts';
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
import { numberOf } from './operations.ts';
import {
  type AnyScanOptions,
  BackendPages,
  type Entries,
  EntryScan,
  rangeOf,
  SCAN_OPTIONS,
  type ScanEncodings,
  type ScanOptions,
} from './scan.ts';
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
   * Returns the value of `key` as an unsigned little-endian integer, the format that `add` uses.
   * Throws the same errors as `get`.
   */
  getNumber(key: Encodable<K>): Promise<bigint | undefined>;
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

/** Implements `Reader` on a backend. */
export class BackendReader<K extends KeyEncoding, V extends ValueEncoding = K>
  extends Handle
  implements Reader<K, V>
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
    const results = self.#resultEncodings('get', options);
    const keyBytes = self.#encodings.encodeKey(key);
    const value = await self.#backend.get(keyBytes, self.#snapshot);
    return value && (self.#decode(results, keyBytes, value) as Encoded<E>);
  }

  /**
   * Like `get`, but returns the value directly, and blocks the thread if it must read a file.
   * @throws FERRIS_UNSUPPORTED unless the store runs in this thread; the errors of `get`
   */
  getSync<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E>,
  ): Encoded<E> | undefined {
    const self = this.self();
    const backend = self.#backend;
    if (!isInThisThread(backend)) throw noSyncReads();
    const results = self.#resultEncodings('getSync', options);
    const keyBytes = self.#encodings.encodeKey(key);
    const view = backend.getNow(keyBytes, self.#snapshot);
    if (view === undefined) return undefined;
    const value = results.values.keepsBytes ? view.slice() : view;
    return self.#decode(results, keyBytes, value) as Encoded<E>;
  }

  async getMany<E extends ValueEncoding = V>(
    keys: Iterable<Encodable<K>>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]> {
    const self = this.self();
    const results = self.#resultEncodings('getMany', options);
    const keyBytes = Array.from(checkIterable(keys), (key) => self.#encodings.encodeKey(key));
    const values = await self.#backend.getMany(keyBytes, self.#snapshot);
    return values.map(
      (value, i) =>
        value && (self.#decode(results, keyBytes[i] as Uint8Array, value) as Encoded<E>),
    );
  }

  async getNumber(key: Encodable<K>): Promise<bigint | undefined> {
    const self = this.self();
    const keyBytes = self.#encodings.encodeKey(key);
    const value = await self.#backend.get(keyBytes, self.#snapshot);
    return value && numberOf(self.#encodings.checkCounter(value, keyBytes));
  }

  async has(key: Encodable<K>): Promise<boolean> {
    const self = this.self();
    return self.#backend.has(self.#encodings.encodeKey(key), self.#snapshot);
  }

  scan<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV>,
  ): EntryScan<NoInfer<SK>, NoInfer<SV>>;
  scan<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV>,
  ): EntryScan<E, SV>;
  scan(options?: AnyScanOptions): unknown {
    const self = this.self();
    const given: AnyScanOptions = optionsOf('scan', options, SCAN_OPTIONS);
    const results = self.#encodings.with(given);
    const range = rangeOf(given, self.#encodings.with({ keyEncoding: given.keyEncoding }));
    const openPages = () => new BackendPages(self.#backend, range, self.#snapshot);
    return new EntryScan(openPages, results, given.signal);
  }

  #decode(results: EncodingPair, key: Uint8Array, value: Uint8Array): unknown {
    const decoded = results.decodeValue(value, key);
    if (results.values.name === 'utf8' && mayBeLossy(decoded))
      recordLossyRead(this.#backend, key, value);
    return decoded;
  }

  #resultEncodings(call: string, options: ReadOptions<ValueEncoding> | undefined): EncodingPair {
    if (options === undefined) return this.#encodings;
    const { encoding, valueEncoding } = optionsOf(call, options, READ_OPTIONS);
    return this.#encodings.with({ encoding, valueEncoding });
  }
}

/** A point-in-time view of a database, which is readable until it is released. */
export class DatabaseSnapshot<K extends KeyEncoding, V extends ValueEncoding = K>
  extends BackendReader<K, V>
  implements AsyncDisposable
{
  readonly #release: () => Promise<void>;

  constructor(backend: Backend, encodings: EncodingPair, id: SnapshotId) {
    super(backend, encodings, id);
    this.#release = () => backend.releaseSnapshot(id);
  }

  /** Releases the snapshot. Later reads from it fail with FERRIS_CLOSED. */
  release(): Promise<void> {
    return this.self().#release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }
}

function noSyncReads(): FerrisError {
  const message =
    'getSync needs a store in this thread, not one in a worker, shared between tabs or on a cluster; use await get()';
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}
