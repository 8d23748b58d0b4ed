// The read methods of a transaction, which see its snapshot and its own writes.

import { copyOf } from '../base/bytes.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import { boundsOf, limitOf } from '../lsm/scan.ts';
import type { KeyAndValue } from '../txn/own-scan.ts';
import {
  type BytesLike,
  checkEncoding,
  type Encoded,
  type Encoding,
  encode,
  encodeCopy,
  toBytes,
} from './encoding.ts';
import {
  checkSignal,
  type Entries,
  rangeOf,
  SCAN_OPTIONS,
  type ScanEntry,
  type ScanOptions,
} from './entry-scan.ts';
import { optionsOf } from './known-options.ts';
import { numberOf } from './operations.ts';
import { checkIterable, READ_OPTIONS, type Reader, type ReadOptions } from './reader.ts';
import type { Attempt, ScanSettings } from './transaction-attempt.ts';

/** Reads from a transaction's snapshot, including the transaction's own writes. */
export class TransactionReader<D extends Encoding> implements Reader<D> {
  protected readonly attempt: Attempt;
  readonly #encoding: D;
  /** Whether a concurrent write to the data that was read is a conflict. */
  readonly #isTracked: boolean;

  constructor(attempt: Attempt, encoding: D, isTracked: boolean) {
    this.attempt = attempt;
    this.#encoding = encoding;
    this.#isTracked = isTracked;
  }

  get<E extends Encoding = D>(
    key: BytesLike,
    options: ReadOptions<E> = {},
  ): Promise<Encoded<E> | undefined> {
    const { encoding } = optionsOf('get', options, READ_OPTIONS);
    return this.#get(key, (value) => this.#encoded(value, encoding as E | undefined));
  }

  getMany<E extends Encoding = D>(
    keys: Iterable<BytesLike>,
    options: ReadOptions<E> = {},
  ): Promise<(Encoded<E> | undefined)[]> {
    const { encoding } = optionsOf('getMany', options, READ_OPTIONS);
    return this.#getMany(
      () => Array.from(checkIterable(keys), (key) => copyOf(toBytes('key', key))),
      (values) => values.map((value) => this.#encoded(value, encoding as E | undefined)),
    );
  }

  getNumber(key: BytesLike): Promise<bigint | undefined> {
    return this.#get(key, (value) => value && numberOf(value));
  }

  has(key: BytesLike): Promise<boolean> {
    return this.#get(key, (value) => value !== undefined);
  }

  scan<E extends Encoding = D>(options: ScanOptions<E> = {}): TransactionScan<E> {
    const given: ScanOptions<E> = optionsOf('scan', options, SCAN_OPTIONS);
    return new TransactionScan(
      this.attempt,
      this.#isTracked,
      given,
      this.#encodingOr(given.encoding),
    );
  }

  #get<T>(key: BytesLike, as: (value: Uint8Array | undefined) => T): Promise<T> {
    return this.#getMany(
      () => [copyOf(toBytes('key', key))],
      ([value]) => as(value),
    );
  }

  #getMany<T>(
    keys: () => readonly Uint8Array[],
    as: (values: readonly (Uint8Array | undefined)[]) => T,
  ): Promise<T> {
    const read = async (): Promise<T> => as(await this.attempt.getMany(keys(), this.#isTracked));
    return this.attempt.resumed(read());
  }

  #encoded<E extends Encoding>(
    value: Uint8Array | undefined,
    encoding: E | undefined,
  ): Encoded<E> | undefined {
    return value && encode(value, this.#encodingOr(encoding));
  }

  #encodingOr<E extends Encoding>(given: E | undefined): E {
    return checkEncoding(given ?? (this.#encoding as Encoding as E));
  }
}

/** The entries of a range in a transaction. Only the part that the loop reaches counts as read. */
export class TransactionScan<E extends Encoding> implements Entries<E> {
  readonly #attempt: Attempt;
  readonly #isTracked: boolean;
  readonly #span: KeySpan;
  readonly #settings: ScanSettings;
  readonly #encoding: E;

  constructor(attempt: Attempt, isTracked: boolean, options: ScanOptions<E>, encoding: E) {
    this.#attempt = attempt;
    this.#isTracked = isTracked;
    const range = rangeOf(options);
    const { reverse = false, signal } = options;
    this.#span = boundsOf(range);
    this.#settings = { reverse, limit: limitOf(range), signal: checkSignal(signal) };
    this.#encoding = encoding;
  }

  async all(): Promise<ScanEntry<E>[]> {
    const entries: ScanEntry<E>[] = [];
    for await (const page of this.#attempt.scan(this.#span, this.#settings, this.#isTracked))
      for (const entry of page) entries.push(this.#encode(entry));
    return entries;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<ScanEntry<E>, void, void> {
    for await (const page of this.#attempt.scan(this.#span, this.#settings, this.#isTracked))
      for (const entry of page) yield this.#encode(entry);
  }

  #encode([key, value]: KeyAndValue): ScanEntry<E> {
    return [encodeCopy(key, this.#encoding), encodeCopy(value, this.#encoding)];
  }
}
