// The read methods of a transaction, which see its snapshot and its own writes.

import { copyOf } from '../base/bytes.ts';
import { boundsOf, limitOf } from '../lsm/scan.ts';
import type {
  Encodable,
  Encoded,
  Encoding,
  KeyEncoding,
  ValueEncoding,
  ValueOptions,
} from './encoding.ts';
import type { EncodingPair } from './encoding-pair.ts';
import {
  type AnyScanOptions,
  EntryScan,
  rangeOf,
  SCAN_OPTIONS,
  type ScanEncodings,
  type ScanOptions,
} from './entry-scan.ts';
import { Handle } from './handle.ts';
import { optionsOf } from './known-options.ts';
import { numberOf } from './operations.ts';
import { checkIterable, READ_OPTIONS, type Reader, type ReadOptions } from './reader.ts';
import type { Attempt } from './transaction-attempt.ts';
import { TransactionPages } from './transaction-scan.ts';

/** Reads from a transaction's snapshot, including the transaction's own writes. */
export class TransactionReader<K extends KeyEncoding, V extends ValueEncoding = K>
  extends Handle
  implements Reader<K, V>
{
  protected readonly attempt: Attempt;
  protected readonly encodings: EncodingPair;
  /** Whether a concurrent write to the data that was read is a conflict. */
  readonly #isTracked: boolean;

  constructor(attempt: Attempt, encodings: EncodingPair, isTracked: boolean) {
    super();
    this.attempt = attempt;
    this.encodings = encodings;
    this.#isTracked = isTracked;
  }

  get<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E>,
  ): Promise<Encoded<E> | undefined> {
    const decode = this.self().#decoder('get', options);
    return this.self().#get(key, (value, keyBytes) => value && decode(value, keyBytes));
  }

  getMany<E extends ValueEncoding = V>(
    keys: Iterable<Encodable<K>>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]> {
    const decode = this.self().#decoder('getMany', options);
    return this.attempt.read(
      () => Array.from(checkIterable(keys), (key) => this.self().#copyKey(key)),
      this.self().#isTracked,
      (values, keyBytes) =>
        values.map((value, i) => value && decode(value, keyBytes[i] as Uint8Array)),
    );
  }

  getNumber(key: Encodable<K>): Promise<bigint | undefined> {
    return this.self().#get(
      key,
      (value, keyBytes) => value && numberOf(this.encodings.checkCounter(value, keyBytes)),
    );
  }

  has(key: Encodable<K>): Promise<boolean> {
    return this.self().#get(key, (value) => value !== undefined);
  }

  scan<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV>,
  ): EntryScan<NoInfer<SK>, NoInfer<SV>>;
  scan<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV>,
  ): EntryScan<E, SV>;
  scan(options?: AnyScanOptions): unknown {
    const given: AnyScanOptions = optionsOf('scan', options, SCAN_OPTIONS);
    const results = this.encodings.with(given);
    const range = rangeOf(given, this.encodings.with({ keyEncoding: given.keyEncoding }));
    const request = {
      span: boundsOf(range),
      reverse: range.reverse ?? false,
      limit: limitOf(range),
      isTracked: this.self().#isTracked,
    };
    return new EntryScan(() => new TransactionPages(this.attempt, request), results, given.signal);
  }

  #get<T>(
    key: Encodable<K>,
    convert: (value: Uint8Array | undefined, key: Uint8Array) => T,
  ): Promise<T> {
    return this.attempt.read(
      () => [this.#copyKey(key)],
      this.#isTracked,
      (values, keys) => convert(values[0], keys[0] as Uint8Array),
    );
  }

  /** The key is copied because it is used after the read, when the caller may have reused it. */
  #copyKey(key: Encodable<K>): Uint8Array {
    return copyOf(this.encodings.encodeKey(key));
  }

  /** An invalid encoding is reported by the returned function, so that the read rejects. */
  #decoder<E extends ValueEncoding>(
    call: string,
    options: ReadOptions<E> | undefined,
  ): (value: Uint8Array, key: Uint8Array) => Encoded<E> {
    const { encoding, valueEncoding } = optionsOf(call, options, READ_OPTIONS);
    return (value, key) =>
      this.encodings.with({ encoding, valueEncoding }).decodeValue(value, key) as Encoded<E>;
  }
}
