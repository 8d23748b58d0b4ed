// The `tx` object that `db.transact` passes to its function: a private view of one snapshot.
//
//     await db.transact(async (tx) => {
//       const left = (await tx.getNumber('stock')) ?? 0n;
//       if (left === 0n) throw new Error('sold out');
//       tx.add('stock', -1);
//       tx.put('order/7', 'one crab');
//     });
//
// Reads return promises. Writes are buffered until the function returns, so they are synchronous
// and need no `await`, although one does no harm. A write that throws has no effect.
//
// Only `put` has options. The other writes accept them in their implementation signature only, to
// warn a JavaScript caller who passes the options of the matching `Database` method.

import { copyOf, isBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { varintSize } from '../base/varint.ts';
import { EXPIRY_BYTES } from '../lsm/expiry.ts';
import { type KeySpan, successor } from '../lsm/key-span.ts';
import type { OperatorName } from '../lsm/operators.ts';
import type { Isolation } from '../txn/transaction-state.ts';
import { Stamped } from '../txn/versionstamp.ts';
import type { Clock } from './clock.ts';
import { type BytesLike, describeType, type Encoding, toBytes } from './encoding.ts';
import { optionsOf } from './known-options.ts';
import {
  addRange,
  boundsOf,
  checkOperator,
  checkTtl,
  KEY_RANGE,
  type KeyRange,
  type Operand,
  operandBytes,
  TTL_OPTIONS,
} from './operations.ts';
import type { Reader } from './reader.ts';
import type { Attempt } from './transaction-attempt.ts';
import { TransactionReader } from './transaction-reader.ts';
import { warnOnce } from './warnings.ts';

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
export class Transaction<D extends Encoding = 'bytes'> extends TransactionReader<D> {
  /**
   * Reads the same data without adding it to the read set, so concurrent writes to it do not
   * conflict.
   */
  readonly snapshot: Reader<D>;
  readonly #clock: Clock;
  readonly #onCommit: ((committed: Committed) => void)[];

  constructor(
    attempt: Attempt,
    encoding: D,
    clock: Clock,
    onCommit: ((committed: Committed) => void)[],
  ) {
    super(attempt, encoding, true);
    this.snapshot = new TransactionReader(attempt, encoding, false);
    this.#clock = clock;
    this.#onCommit = onCommit;
  }

  /** The transaction's isolation level. */
  get isolation(): Isolation {
    return this.attempt.state.isolation;
  }

  /**
   * Sets `key` to `value`, permanently or for `ttlMs`. Either may contain a versionstamp.
   * @throws FERRIS_TOO_LARGE, FERRIS_INVALID_ARGUMENT, FERRIS_CLOSED once the function has returned
   */
  put(
    key: BytesLike | Stamped,
    value: BytesLike | Stamped,
    options?: { readonly ttlMs?: number | undefined },
  ): void {
    const { ttlMs } = optionsOf('tx.put', options, TTL_OPTIONS);
    const keyBytes = this.#key(key instanceof Stamped ? key.bytes : key);
    const valueBytes = value instanceof Stamped ? value.bytes : toBytes('value', value);
    this.attempt.checkValue(valueBytes);
    this.attempt.state.write((batch) => {
      if (ttlMs === undefined) batch.put(keyBytes, valueBytes);
      else batch.putExpiring(keyBytes, valueBytes, this.#clock.nowMs() + checkTtl(ttlMs));
    });
    if (key instanceof Stamped || value instanceof Stamped) this.#addStamps(key, value, ttlMs);
  }

  /** Deletes `key`, which need not exist. Throws the same errors as `put`. */
  delete(key: BytesLike): void;
  delete(key: BytesLike, options?: unknown): void {
    warnOfOptions('delete', options);
    this.attempt.state.write((batch) => batch.delete(this.#key(key)));
  }

  /**
   * Deletes every key in the range `{ gte, gt, lte, lt, prefix }`, including keys that other
   * transactions add before this one commits. Throws the same errors as `put`.
   */
  deleteRange(range: KeyRange): void;
  deleteRange(range: KeyRange, options?: unknown): void {
    this.attempt.assertOpen();
    warnOfOptions('deleteRange', options);
    const bounds = optionsOf('tx.deleteRange', range, KEY_RANGE);
    this.attempt.state.write((batch, openEnded) => addRange(batch, bounds, openEnded));
  }

  /**
   * Applies an operator to `key` without reading it, so concurrent merges do not conflict. Throws
   * the same errors as `put`.
   */
  merge(key: BytesLike, operator: OperatorName, operand: Operand): void;
  merge(key: BytesLike, operator: OperatorName, operand: Operand, options?: unknown): void {
    this.#merge(key, operator, operand, options);
  }

  /** See `Database.add`. */
  add(key: BytesLike, amount?: Operand): void;
  add(key: BytesLike, amount: Operand = 1, options?: unknown): void {
    this.#merge(key, 'add', amount, options);
  }

  /** See `Database.and`. */
  and(key: BytesLike, bits: Operand): void;
  and(key: BytesLike, bits: Operand, options?: unknown): void {
    this.#merge(key, 'and', bits, options);
  }

  /** See `Database.or`. */
  or(key: BytesLike, bits: Operand): void;
  or(key: BytesLike, bits: Operand, options?: unknown): void {
    this.#merge(key, 'or', bits, options);
  }

  /** See `Database.xor`. */
  xor(key: BytesLike, bits: Operand): void;
  xor(key: BytesLike, bits: Operand, options?: unknown): void {
    this.#merge(key, 'xor', bits, options);
  }

  /** See `Database.min`. */
  min(key: BytesLike, number: Operand): void;
  min(key: BytesLike, number: Operand, options?: unknown): void {
    this.#merge(key, 'min', number, options);
  }

  /** See `Database.max`. */
  max(key: BytesLike, number: Operand): void;
  max(key: BytesLike, number: Operand, options?: unknown): void {
    this.#merge(key, 'max', number, options);
  }

  /**
   * Retries the transaction, at any isolation level, if the range is written between its first read
   * and its commit. A transaction that writes nothing is never retried.
   */
  addReadConflict(range: KeyRange): void {
    this.attempt.addReadConflict(conflictSpan('addReadConflict', range));
  }

  /**
   * Makes transactions that have read any part of the range conflict with this one, as if it had
   * written there. Has no effect if this transaction writes nothing.
   */
  addWriteConflict(range: KeyRange): void {
    this.attempt.assertOpen();
    this.attempt.state.addTouched(conflictSpan('addWriteConflict', range));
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
    this.#onCommit.push(then);
  }

  #merge(key: BytesLike, operator: OperatorName, operand: Operand, options: unknown): void {
    checkOperator(operator, this.attempt.merge);
    const bytes = this.attempt.checkValue(operandBytes(operator, operand));
    this.attempt.state.write((batch) => batch.merge(this.#key(key), operator, bytes));
    warnOfOptions(operator === 'own' ? 'merge' : operator, options);
  }

  #key(key: BytesLike): Uint8Array {
    this.attempt.assertOpen();
    return this.attempt.checkKey(toBytes('key', key));
  }

  /**
   * Records the versionstamp offsets of the entry just written, which ends with its value
   * (lsm/batch.ts).
   */
  #addStamps(
    key: BytesLike | Stamped,
    value: BytesLike | Stamped,
    ttlMs: number | undefined,
  ): void {
    const { state } = this.attempt;
    const { size } = state.writes.batch;
    const keyBytes = key instanceof Stamped ? key.bytes : toBytes('key', key);
    const valueBytes = value instanceof Stamped ? value.bytes : toBytes('value', value);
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

function warnOfOptions(method: string, options: unknown): void {
  if (typeof options !== 'object' || options === null) return;
  warnOnce(
    `tx.${method} takes no options, so they have no effect; pass sync to transact and ttlMs to tx.put`,
  );
}

function conflictSpan(method: string, range: KeyRange): KeySpan {
  const usage = `${method} needs a range, such as { gte: key, lte: key }`;
  if (range === undefined || range === null)
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', usage);
  if (typeof range === 'object' && !isBytes(range))
    return boundsOf(optionsOf(method, range, KEY_RANGE));
  warnOnce(`${usage}; any other argument covers every key`);
  return boundsOf({});
}
