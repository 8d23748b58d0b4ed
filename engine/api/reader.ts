// The read methods that a database and its snapshots share.

import { FerrisError } from '../base/errors.ts';
import type { Backend, SnapshotId } from './backend.ts';
import {
  type BytesLike,
  checkEncoding,
  type Encoded,
  type Encoding,
  encode,
  mayBeLossy,
  toBytes,
} from './encoding.ts';
import { type Entries, EntryScan, SCAN_OPTIONS, type ScanOptions } from './entry-scan.ts';
import { type KnownOptions, optionsOf } from './known-options.ts';
import { recordLossyRead } from './lossy-reads.ts';
import { numberOf } from './operations.ts';

export interface ReadOptions<E extends Encoding> {
  /** The encoding of the returned value. Default: the database's encoding. */
  readonly encoding?: E | undefined;
}

export const READ_OPTIONS: KnownOptions<ReadOptions<Encoding>> = { encoding: true };

/** Read access to a database or a snapshot. */
export interface Reader<D extends Encoding> {
  /**
   * Returns the value of `key`, or undefined if the key does not exist.
   * @throws FERRIS_CLOSED, FERRIS_CORRUPTION, FERRIS_IO, FERRIS_INVALID_ARGUMENT; on a
   *   cluster, also FERRIS_NO_QUORUM and FERRIS_TOO_OLD
   */
  get<E extends Encoding = D>(
    key: BytesLike,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined>;
  /**
   * Returns the values of several keys, in the order given, from one consistent snapshot. Throws
   * the same errors as `get`.
   */
  getMany<E extends Encoding = D>(
    keys: Iterable<BytesLike>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]>;
  /**
   * Returns the value of `key` as an unsigned little-endian integer, the format that `add` uses.
   * Throws the same errors as `get`.
   */
  getNumber(key: BytesLike): Promise<bigint | undefined>;
  /** Reports whether `key` exists. Throws the same errors as `get`. */
  has(key: BytesLike): Promise<boolean>;
  /**
   * Returns the entries of a range in key order, from one consistent snapshot. Throws the same
   * errors as `get`.
   * @example
   * for await (const [key, value] of db.scan({ prefix: 'order/' })) console.log(key, value);
   * const lastTen = await db.scan({ prefix: 'order/', reverse: true, limit: 10 }).all();
   */
  scan<E extends Encoding = D>(options?: ScanOptions<E>): Entries<E>;
}

/** Implements `Reader` on a backend. `D` is the default encoding of results. */
export class BackendReader<D extends Encoding> implements Reader<D> {
  readonly #backend: Backend;
  readonly #encoding: D;
  readonly #snapshot: SnapshotId | undefined;

  constructor(backend: Backend, encoding: D, snapshot: SnapshotId | undefined) {
    this.#backend = backend;
    this.#encoding = encoding;
    this.#snapshot = snapshot;
  }

  async get<E extends Encoding = D>(
    key: BytesLike,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined> {
    const encoding = this.#encodingOr(optionsOf('get', options, READ_OPTIONS).encoding);
    const keyBytes = toBytes('key', key);
    const value = await this.#backend.get(keyBytes, this.#snapshot);
    return value && this.#encode(keyBytes, value, encoding);
  }

  async getMany<E extends Encoding = D>(
    keys: Iterable<BytesLike>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]> {
    const encoding = this.#encodingOr(optionsOf('getMany', options, READ_OPTIONS).encoding);
    const keyBytes = Array.from(checkIterable(keys), (key) => toBytes('key', key));
    const values = await this.#backend.getMany(keyBytes, this.#snapshot);
    return values.map(
      (value, i) => value && this.#encode(keyBytes[i] as Uint8Array, value, encoding),
    );
  }

  async getNumber(key: BytesLike): Promise<bigint | undefined> {
    const value = await this.#backend.get(toBytes('key', key), this.#snapshot);
    return value === undefined ? undefined : numberOf(value);
  }

  async has(key: BytesLike): Promise<boolean> {
    return this.#backend.has(toBytes('key', key), this.#snapshot);
  }

  scan<E extends Encoding = D>(options?: ScanOptions<E>): EntryScan<E> {
    const given: ScanOptions<E> = optionsOf('scan', options, SCAN_OPTIONS);
    const encoding = this.#encodingOr(given.encoding);
    return new EntryScan(this.#backend, this.#snapshot, given, encoding);
  }

  #encode<E extends Encoding>(key: Uint8Array, value: Uint8Array, encoding: E): Encoded<E> {
    const encoded = encode(value, encoding);
    if (mayBeLossy(encoded)) recordLossyRead(this.#backend, key, value);
    return encoded;
  }

  #encodingOr<E extends Encoding>(given: E | undefined): E {
    return checkEncoding(given ?? (this.#encoding as Encoding as E));
  }
}

/** A point-in-time view of a database, which is readable until it is released. */
export class DatabaseSnapshot<D extends Encoding>
  extends BackendReader<D>
  implements AsyncDisposable
{
  readonly #release: () => Promise<void>;

  constructor(backend: Backend, encoding: D, id: SnapshotId) {
    super(backend, encoding, id);
    this.#release = () => backend.releaseSnapshot(id);
  }

  /** Releases the snapshot. Later reads from it fail with FERRIS_CLOSED. */
  release(): Promise<void> {
    return this.#release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }
}

/** Rejects non-iterables and also strings, whose characters are rarely the intended keys. */
export function checkIterable(keys: Iterable<BytesLike>): Iterable<BytesLike> {
  if (typeof keys === 'object' && keys !== null && Symbol.iterator in keys) return keys;
  const message = `getMany requires an array of keys, not ${keys === null ? 'null' : typeof keys}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
