// Reading, now or as of a snapshot: what a database and its snapshots have in common.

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
import { type Entries, EntryScan, type ScanOptions } from './entry-scan.ts';
import { optionsOf, READ_OPTIONS, SCAN_OPTIONS } from './known-options.ts';
import { recordLossyRead } from './lossy-reads.ts';
import { numberOf } from './operations.ts';

export interface ReadOptions<E extends Encoding> {
  /** How the value is handed out. Default: the database's own, 'bytes' unless it was opened otherwise. */
  readonly encoding?: E | undefined;
}

/** What can be read, now or as of a snapshot. */
export interface Reader<D extends Encoding> {
  /** The value of `key`, or undefined. @throws FERRIS_CLOSED, FERRIS_CORRUPTION, FERRIS_IO, FERRIS_INVALID_ARGUMENT */
  get<E extends Encoding = D>(
    key: BytesLike,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined>;
  /** The values of several keys, in their order, all as of one moment. Errors are those of `get`. */
  getMany<E extends Encoding = D>(
    keys: Iterable<BytesLike>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]>;
  /** The value of `key` as an unsigned whole number, lowest byte first: what `add` keeps. Errors are those of `get`. */
  getNumber(key: BytesLike): Promise<bigint | undefined>;
  /** Whether there is a value for `key`. Errors are those of `get`. */
  has(key: BytesLike): Promise<boolean>;
  /** The entries of a range in key order, all as of one moment. Errors are those of `get`. */
  scan<E extends Encoding = D>(options?: ScanOptions<E>): Entries<E>;
}

/** Reads a backend. `D` is the encoding of results unless a call says otherwise. */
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
    const asked = Array.from(checkIterable(keys), (key) => toBytes('key', key));
    const values = await this.#backend.getMany(asked, this.#snapshot);
    return values.map((value, i) => value && this.#encode(asked[i] as Uint8Array, value, encoding));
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

/** A moment of a database, readable until it is released. */
export class DatabaseSnapshot<D extends Encoding>
  extends BackendReader<D>
  implements AsyncDisposable
{
  readonly #release: () => Promise<void>;

  constructor(backend: Backend, encoding: D, id: SnapshotId) {
    super(backend, encoding, id);
    this.#release = () => backend.releaseSnapshot(id);
  }

  /** Lets go; reads through it are FERRIS_CLOSED from now on. */
  release(): Promise<void> {
    return this.#release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }
}

/** A string is iterable too, but its characters are seldom the keys that were meant. */
export function checkIterable(keys: Iterable<BytesLike>): Iterable<BytesLike> {
  if (typeof keys === 'object' && keys !== null && Symbol.iterator in keys) return keys;
  const message = `getMany needs a list of keys, not ${keys === null ? 'null' : typeof keys}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
