// The `tx` object that `db.transact` passes to its function: a private view of one snapshot.
//
//     await db.transact(async (tx) => {
//       const left = (await tx.getNumber('stock')) ?? 0n;
//       if (left === 0n) throw new Error('sold out');
//       tx.add('stock', -1);
//       tx.put('order/7', 'one crab');
//     });
//
// Reads see the transaction's own writes. Writes are buffered until the function returns, so they
// need no `await`, although one does no harm. A write that throws has no effect.
//
// The deletes accept options in their implementation signature only, to check a JavaScript caller
// that passes the options of the matching `Database` method.

import { copyOf } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import {
  checkNoOptions,
  describeType,
  ignoring,
  type KnownOptions,
  optionsOf,
} from '../base/options.ts';
import { varintSize } from '../base/varint.ts';
import { EXPIRY_BYTES } from '../lsm/expiry.ts';
import { type KeySpan, limitOf, boundsOf as spanOf, successor } from '../lsm/key-span.ts';
import type { OperatorName } from '../lsm/operators.ts';
import type { Isolation } from '../txn/transaction-state.ts';
import { Stamped } from '../txn/versionstamp.ts';
import { checkIterable, checkSignal } from './arguments.ts';
import {
  encodeMerge,
  NUMBER_OPTIONS,
  type NumberOptions,
  type Operand,
  readCounter,
} from './counters.ts';
import { type BorrowOptions, bytesToDecode, decodeEntries, directAccess } from './direct.ts';
import {
  type BytesLike,
  type Coder,
  type Encodable,
  type Encoded,
  type Encoding,
  type EncodingPair,
  type KeyEncoding,
  stampedOf,
  toBytes,
  type ValueEncoding,
  type ValueOptions,
} from './encoding.ts';
import { Handle } from './handle.ts';
import {
  addRange,
  boundsOf,
  checkTtl,
  type KeyRange,
  NO_VALUES,
  UNORDERED_RANGE,
} from './operations.ts';
import {
  GET_SYNC_OPTIONS,
  HAS_OPTIONS,
  READ_OPTIONS,
  type Reader,
  type ReadOptions,
  resultEncodings,
  SCAN_SYNC_OPTIONS,
  type SyncEntries,
  type SyncReader,
} from './reader.ts';
import {
  type AnyScanOptions,
  EntryScan,
  rangeOf,
  SCAN_OPTIONS,
  type ScanEncodings,
  type ScanOptions,
} from './scan.ts';
import type { Clock } from './scheduling.ts';
import type { Attempt } from './transaction-attempt.ts';
import { type ScanRequest, TransactionCursor, TransactionPages } from './transaction-scan.ts';

/** Reads from a transaction's snapshot, including the transaction's own writes. */
export class TransactionReader<K extends KeyEncoding, V extends ValueEncoding = K>
  extends Handle
  implements Reader<K, V>, SyncReader<K, V>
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
    return this.self().#get('get', key, options, READ_OPTIONS, decodeValue<E>);
  }

  getSync<E extends ValueEncoding = V>(
    key: Encodable<K>,
    options?: ReadOptions<E> & BorrowOptions,
  ): Encoded<E> | undefined {
    const direct = directAccess(this.attempt.backend, 'get');
    const results = resultEncodings(this.encodings, 'getSync', options, GET_SYNC_OPTIONS);
    const keyBytes = this.encodings.encodeKey(key);
    const view = this.attempt.readNow(direct, keyBytes, this.self().#isTracked);
    if (view === undefined) return undefined;
    const value = bytesToDecode(view, results.values, options?.borrow);
    return results.decodeValue(value, keyBytes) as Encoded<E>;
  }

  getMany<E extends ValueEncoding = V>(
    keys: Iterable<Encodable<K>>,
    options?: ReadOptions<E>,
  ): Promise<(Encoded<E> | undefined)[]> {
    let results: EncodingPair;
    return this.attempt.read(
      () => {
        results = resultEncodings(this.encodings, 'getMany', options, READ_OPTIONS);
        return Array.from(checkIterable(keys), (key) => this.encodings.ownKey(key));
      },
      this.self().#isTracked,
      (values, keyBytes) =>
        values.map((value, i) => decodeValue<E>(value, keyBytes[i] as Uint8Array, results)),
    );
  }

  getNumber(key: Encodable<K>, options?: NumberOptions): Promise<bigint | undefined> {
    const unsigned = options?.unsigned;
    return this.self().#get(
      'getNumber',
      key,
      options,
      NUMBER_OPTIONS,
      (value, keyBytes) => value && readCounter(value, keyBytes, unsigned),
    );
  }

  has(key: Encodable<K>): Promise<boolean>;
  has(key: Encodable<K>, options?: object): Promise<boolean> {
    const given = typeof options === 'object' ? options : undefined;
    return this.self().#get('has', key, given, HAS_OPTIONS, (value) => value !== undefined);
  }

  scan<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV>,
  ): EntryScan<NoInfer<SK>, NoInfer<SV>>;
  scan<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV>,
  ): EntryScan<E, SV>;
  scan(options?: AnyScanOptions, surplus?: unknown): unknown {
    this.attempt.assertAsync();
    const given: AnyScanOptions = optionsOf('scan', options, SCAN_OPTIONS);
    checkNoOptions('scan', surplus);
    const results = this.encodings.with(given);
    const request = this.self().#scanRequest(given);
    return new EntryScan(() => new TransactionPages(this.attempt, request), results, given.signal);
  }

  scanSync<SK extends KeyEncoding = K, SV extends ValueEncoding = V>(
    options?: ScanOptions<never, Encodable<SK>> & ScanEncodings<SK, SV> & BorrowOptions,
  ): SyncEntries<NoInfer<SK>, NoInfer<SV>>;
  scanSync<E extends Encoding = K & Encoding, SV extends ValueEncoding = E>(
    options?: ScanOptions<E, Encodable<K>> & ValueOptions<SV> & BorrowOptions,
  ): SyncEntries<E, SV>;
  scanSync(options?: AnyScanOptions & BorrowOptions, surplus?: unknown): unknown {
    const direct = directAccess(this.attempt.backend, 'scan');
    const given = optionsOf('scanSync', options, SCAN_SYNC_OPTIONS);
    checkNoOptions('scanSync', surplus);
    const results = this.encodings.with(given);
    const request = this.self().#scanRequest(given);
    const openCursor = () => new TransactionCursor(this.attempt, direct, request);
    return decodeEntries(direct, openCursor, results, given.borrow, checkSignal(given.signal));
  }

  #scanRequest(given: AnyScanOptions): ScanRequest {
    const range = rangeOf(given, this.encodings.with({ keyEncoding: given.keyEncoding }));
    return {
      span: spanOf(range),
      reverse: range.reverse ?? false,
      limit: limitOf(range),
      isTracked: this.#isTracked,
    };
  }

  #get<T>(
    call: string,
    key: Encodable<K>,
    options: object | undefined,
    known: object,
    convert: (value: Uint8Array | undefined, key: Uint8Array, results: EncodingPair) => T,
  ): Promise<T> {
    let results: EncodingPair;
    return this.attempt.read(
      () => {
        results = resultEncodings(this.encodings, call, options, known);
        return [this.encodings.ownKey(key)];
      },
      this.#isTracked,
      (values, keys) => convert(values[0], keys[0] as Uint8Array, results),
    );
  }
}

function decodeValue<E extends ValueEncoding>(
  value: Uint8Array | undefined,
  key: Uint8Array,
  results: EncodingPair,
): Encoded<E> | undefined {
  return value && (results.decodeValue(value, key) as Encoded<E>);
}

const PUT_OPTIONS = { ttlMs: true, valueEncoding: true, ...ignoring('sync') } as const;
const WRITE_OPTIONS = { ...NO_VALUES, ...ignoring('sync') };

/**
 * Builds a key or value for `tx.put` that contains the commit's versionstamp: ten bytes that are
 * unique to the commit and sort in commit order.
 * @example
 * await db.transact((tx) => tx.put(withVersionstamp('event/'), 'sold')); // keys sort in commit order
 */
export function withVersionstamp(before: BytesLike, after: BytesLike = ''): Stamped {
  return new Stamped(toBytes('key', before), toBytes('key', after));
}

/** The argument of an `onCommit` callback. */
export interface Committed {
  /**
   * The commit's position in the commit order, as filled in for `withVersionstamp`. Undefined if
   * the transaction wrote nothing.
   */
  readonly versionstamp: Uint8Array | undefined;
}

/** The `tx` argument of `Database.transact`. Reads return promises, and writes are buffered. */
export class Transaction<
  K extends KeyEncoding = 'bytes',
  V extends ValueEncoding = K,
> extends TransactionReader<K, V> {
  /**
   * Reads the same data without adding it to the read set, so concurrent writes to it do not
   * conflict.
   */
  readonly snapshot: Reader<K, V> & SyncReader<K, V>;
  readonly #clock: Clock;

  constructor(attempt: Attempt, encodings: EncodingPair, clock: Clock) {
    super(attempt, encodings, true);
    this.snapshot = new TransactionReader<K, V>(attempt, encodings, false);
    this.#clock = clock;
  }

  /** Returns the state of `tx`, for a layer that bypasses its encodings. @internal */
  static attemptOf(tx: Transaction<KeyEncoding, ValueEncoding>): Attempt {
    return tx.attempt;
  }

  /** The transaction's isolation level. */
  get isolation(): Isolation {
    return this.attempt.state.isolation;
  }

  /**
   * Sets `key` to `value`, permanently or for `ttlMs`. Either may contain a versionstamp: use
   * `withVersionstamp`, or put a `new tuple.Versionstamp()` in a tuple.
   * @throws FERRIS_TOO_LARGE, FERRIS_INVALID_ARGUMENT, FERRIS_CLOSED once the function has returned
   */
  put<E extends ValueEncoding = V>(
    key: Encodable<K> | Stamped,
    value: Encodable<NoInfer<E>> | Stamped,
    options?: { readonly ttlMs?: number | undefined } & ValueOptions<E>,
  ): void {
    const { ttlMs, valueEncoding } = this.self().#writeOptions('tx.put', options, PUT_OPTIONS);
    this.attempt.assertOpen();
    const { keys, values } = this.encodings.with({ valueEncoding });
    const encodedKey = encodeStamped(keys, 'key', key);
    const keyBytes = this.attempt.checkKey(bytesOf(encodedKey));
    const encodedValue = encodeStamped(values, 'value', value);
    const valueBytes = this.attempt.checkValue(bytesOf(encodedValue));
    this.attempt.state.write((batch) => {
      if (ttlMs === undefined) batch.put(keyBytes, valueBytes);
      else batch.putExpiring(keyBytes, valueBytes, this.self().#clock.nowMs() + checkTtl(ttlMs));
    });
    if (encodedKey instanceof Stamped || encodedValue instanceof Stamped)
      this.self().#addStamps(encodedKey, encodedValue, ttlMs);
  }

  /** Deletes `key`, which need not exist. Throws the same errors as `put`. */
  delete(key: Encodable<K>): void;
  delete(key: Encodable<K>, options?: object): void {
    // `keys.forEach(tx.delete, tx)` passes an index.
    if (typeof options !== 'number') this.self().#writeOptions('tx.delete', options, WRITE_OPTIONS);
    this.attempt.state.write((batch) => batch.delete(this.self().#key(key)));
  }

  /**
   * Deletes every key in the range `{ gte, gt, lte, lt, prefix }`, including keys that other
   * transactions add before this one commits. Throws the same errors as `put`.
   */
  deleteRange(range: KeyRange<Encodable<K>>): void;
  deleteRange(range: KeyRange<Encodable<K>>, options?: object): void {
    this.attempt.assertOpen();
    const bounds = optionsOf('tx.deleteRange', range, UNORDERED_RANGE, this.encodings);
    this.self().#writeOptions('tx.deleteRange', options, WRITE_OPTIONS);
    this.attempt.state.write((batch, openEnded) =>
      addRange(batch, bounds, this.encodings, openEnded),
    );
  }

  /**
   * Applies an operator to `key` without reading it, so concurrent merges do not conflict. Throws
   * the same errors as `put`.
   */
  merge(
    key: Encodable<K>,
    operator: OperatorName,
    operand: Operand,
    options?: NumberOptions,
  ): void {
    this.self().#merge(key, operator, operand, options);
  }

  /** See `Database.add`. */
  add(key: Encodable<K>, amount: Operand = 1, options?: NumberOptions): void {
    this.self().#merge(key, 'add', amount, options);
  }

  /** See `Database.and`. */
  and(key: Encodable<K>, bits: Operand, options?: NumberOptions): void {
    this.self().#merge(key, 'and', bits, options);
  }

  /** See `Database.or`. */
  or(key: Encodable<K>, bits: Operand, options?: NumberOptions): void {
    this.self().#merge(key, 'or', bits, options);
  }

  /** See `Database.xor`. */
  xor(key: Encodable<K>, bits: Operand, options?: NumberOptions): void {
    this.self().#merge(key, 'xor', bits, options);
  }

  /** See `Database.min`. */
  min(key: Encodable<K>, number: Operand, options?: NumberOptions): void {
    this.self().#merge(key, 'min', number, options);
  }

  /** See `Database.max`. */
  max(key: Encodable<K>, number: Operand, options?: NumberOptions): void {
    this.self().#merge(key, 'max', number, options);
  }

  /**
   * Retries the transaction, at any isolation level, if the range is written between its first read
   * and its commit. A transaction that writes nothing is never retried.
   */
  addReadConflict(range: KeyRange<Encodable<K>>): void {
    this.attempt.addReadConflict(conflictSpan('addReadConflict', range, this.encodings));
  }

  /**
   * Makes transactions that have read any part of the range conflict with this one, as if it had
   * written there. Has no effect if this transaction writes nothing.
   */
  addWriteConflict(range: KeyRange<Encodable<K>>): void {
    this.attempt.assertOpen();
    this.attempt.state.addTouched(conflictSpan('addWriteConflict', range, this.encodings));
  }

  /**
   * Calls `then` once, after the commit. Use it for side effects such as sending email, because the
   * transaction's function may run several times.
   */
  onCommit(then: (committed: Committed) => void): void {
    this.attempt.assertOpen();
    if (typeof then !== 'function') {
      const message = `onCommit needs a function, not ${describeType(then)}; write tx.onCommit(() => ...)`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    this.attempt.onCommit.push(then);
  }

  #merge(key: Encodable<K>, name: OperatorName, operand: Operand, options?: NumberOptions): void {
    const { unsigned } = this.#writeOptions(`tx.${name}`, options, NUMBER_OPTIONS);
    const [operator, bytes] = encodeMerge(
      { operator: name, operand, unsigned },
      this.attempt.merge,
    );
    this.attempt.checkValue(bytes);
    this.attempt.state.write((batch) => batch.merge(this.#key(key), operator, bytes));
  }

  /** A write is part of the commit, so a write that asks for durability makes the commit durable. */
  #writeOptions<T extends object>(
    call: string,
    options: T | undefined,
    known: KnownOptions<T>,
  ): Partial<T> {
    const given = optionsOf(call, options, known, this.encodings);
    if ((given as { sync?: unknown }).sync === 'full') this.attempt.needsFullSync = true;
    return given;
  }

  #key(key: Encodable<K>): Uint8Array {
    this.attempt.assertOpen();
    return this.attempt.checkKey(this.encodings.encodeKey(key));
  }

  /**
   * Records the versionstamp offsets of the entry just written, which ends with its value
   * (lsm/batch.ts).
   */
  #addStamps(
    key: Uint8Array | Stamped,
    value: Uint8Array | Stamped,
    ttlMs: number | undefined,
  ): void {
    const { state } = this.attempt;
    const { size } = state.writes.batch;
    const keyBytes = bytesOf(key);
    const valueBytes = bytesOf(value);
    const storedBytes = valueBytes.length + (ttlMs === undefined ? 0 : EXPIRY_BYTES);
    const keyAt = size - storedBytes - varintSize(storedBytes) - keyBytes.length;
    const isKeyKnown = !(key instanceof Stamped);
    const span = isKeyKnown
      ? { start: copyOf(keyBytes), end: successor(keyBytes) }
      : { start: key.filledWith(0), end: successor(key.filledWith(0xff)) };
    if (!isKeyKnown) state.addStamp(keyAt + key.offsetBytes, span);
    if (value instanceof Stamped)
      state.addStamp(size - valueBytes.length + value.offsetBytes, span);
  }
}

/** The `tx` argument of `Database.transactSync`, which reads with `getSync` and `scanSync`. */
export type SyncTransaction<K extends KeyEncoding = 'bytes', V extends ValueEncoding = K> = Omit<
  Transaction<K, V>,
  keyof Reader<K, V> | 'snapshot'
>;

/** Encodes an argument of `put`, which may contain a placeholder for the versionstamp. */
function encodeStamped(coder: Coder, role: 'key' | 'value', given: unknown): Uint8Array | Stamped {
  if (given instanceof Stamped) return given;
  return stampedOf(coder, role, given) ?? coder.encode(role, given);
}

function bytesOf(encoded: Uint8Array | Stamped): Uint8Array {
  return encoded instanceof Stamped ? encoded.bytes : encoded;
}

function conflictSpan(method: string, range: KeyRange<unknown>, encodings: EncodingPair): KeySpan {
  if (range) return boundsOf(optionsOf(method, range, UNORDERED_RANGE, encodings), encodings);
  const message = `${method} needs a range, such as { gte: key, lte: key }`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
