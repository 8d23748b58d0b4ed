// What the function of `db.transact` is given: a database of its own, as of one moment.
//
//     await db.transact(async (tx) => {
//       const left = (await tx.getNumber('stock')) ?? 0n;
//       if (left === 0n) throw new Error('sold out');
//       tx.add('stock', -1);
//       tx.put('order/7', 'one crab');
//     });
//
// Reads are promises. Writes are kept here until the function has ended, so they are done at once
// and need no `await`, though it does no harm. A write that throws has no effect.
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
import { type BytesLike, type Encoding, toBytes, whatIs } from './encoding.ts';
import { KEY_RANGE, optionsOf, TX_PUT_OPTIONS } from './known-options.ts';
import {
  addRange,
  boundsOf,
  checkOperator,
  checkTtl,
  type KeyRange,
  type Operand,
  operandBytes,
} from './operations.ts';
import type { Reader } from './reader.ts';
import type { Attempt } from './transaction-attempt.ts';
import { TransactionReader } from './transaction-reader.ts';
import { warnOnce } from './warnings.ts';

/**
 * A key or value for `tx.put` with the versionstamp of the commit in it: ten bytes that sort as commits do, and that no other commit has.
 * @example
 * await db.transact((tx) => tx.put(withVersionstamp('event/'), 'sold')); // keys in the order of commits
 */
export function withVersionstamp(before: BytesLike, after: BytesLike = ''): Stamped {
  return new Stamped(toBytes('key', before), toBytes('key', after));
}

/** What a commit says of itself. */
export interface Committed {
  /** Its place in the order of all commits: what `withVersionstamp` left room for. Undefined when it wrote nothing. */
  readonly versionstamp: Uint8Array | undefined;
}

export class Transaction<D extends Encoding = 'bytes'> extends TransactionReader<D> {
  /** Reads the same moment, and lets others change it: what is read through this is no conflict. */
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

  /** What it may see of others, and they of it. */
  get isolation(): Isolation {
    return this.attempt.draft.isolation;
  }

  /** Sets `key` to `value`, for ever or for `ttlMs`. Either may have room for a versionstamp. @throws FERRIS_TOO_LARGE, FERRIS_INVALID_ARGUMENT, FERRIS_CLOSED when the function has ended */
  put(
    key: BytesLike | Stamped,
    value: BytesLike | Stamped,
    options?: { readonly ttlMs?: number | undefined },
  ): void {
    const { ttlMs } = optionsOf('tx.put', options, TX_PUT_OPTIONS);
    const keyBytes = this.#key(key instanceof Stamped ? key.bytes : key);
    const valueBytes = value instanceof Stamped ? value.bytes : toBytes('value', value);
    this.attempt.checkValue(valueBytes);
    this.attempt.write((batch) => {
      if (ttlMs === undefined) batch.put(keyBytes, valueBytes);
      else batch.putExpiring(keyBytes, valueBytes, this.#clock.nowMs() + checkTtl(ttlMs));
    });
    if (key instanceof Stamped || value instanceof Stamped) this.#leaveRoom(key, value, ttlMs);
  }

  /** Removes `key`; removing what isn't there is fine. Errors are those of `put`. */
  delete(key: BytesLike): void;
  delete(key: BytesLike, options?: unknown): void {
    warnOfOptions('delete', options);
    this.attempt.write((batch) => batch.delete(this.#key(key)));
  }

  /** Removes every key of a range: `{ gte, gt, lte, lt, prefix }`, also those that others add meanwhile. Errors are those of `put`. */
  deleteRange(range: KeyRange): void;
  deleteRange(range: KeyRange, options?: unknown): void {
    this.attempt.assertOpen();
    warnOfOptions('deleteRange', options);
    const bounds = optionsOf('tx.deleteRange', range, KEY_RANGE);
    this.attempt.write((batch, openEnded) => addRange(batch, bounds, openEnded));
  }

  /** Changes `key` by an operator without reading it, so it conflicts with no other change of that kind. Errors are those of `put`. */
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

  /** Retries the transaction, at any isolation level, if the range is written between its first read and its commit. A transaction that writes nothing is never retried. */
  addReadConflict(range: KeyRange): void {
    this.attempt.addReadConflict(conflictSpan('addReadConflict', range));
  }

  /** Others that have read anything of the range conflict with this transaction, as if it had written there. It counts if the transaction writes anything at all. */
  addWriteConflict(range: KeyRange): void {
    this.attempt.assertOpen();
    this.attempt.draft.addTouched(conflictSpan('addWriteConflict', range));
  }

  /** Calls `then` once, after the commit. Here is the place for what can't be taken back, since the function may run several times: sending a mail, say. */
  onCommit(then: (committed: Committed) => void): void {
    this.attempt.assertOpen();
    if (typeof then !== 'function') {
      const message = `onCommit needs a function, not ${whatIs(then)}; write tx.onCommit(() => ...)`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    this.#onCommit.push(then);
  }

  #merge(key: BytesLike, operator: OperatorName, operand: Operand, options: unknown): void {
    checkOperator(operator, this.attempt.merge);
    const bytes = this.attempt.checkValue(operandBytes(operator, operand));
    this.attempt.write((batch) => batch.merge(this.#key(key), operator, bytes));
    warnOfOptions(operator === 'own' ? 'merge' : operator, options);
  }

  #key(key: BytesLike): Uint8Array {
    this.attempt.assertOpen();
    return this.attempt.checkKey(toBytes('key', key));
  }

  /** Notes where in the entry just written versionstamps belong. The value ends it: see lsm/batch.ts. */
  #leaveRoom(
    key: BytesLike | Stamped,
    value: BytesLike | Stamped,
    ttlMs: number | undefined,
  ): void {
    const { draft } = this.attempt;
    const { size } = draft.writes.batch;
    const keyBytes = key instanceof Stamped ? key.bytes : toBytes('key', key);
    const valueBytes = value instanceof Stamped ? value.bytes : toBytes('value', value);
    const storedBytes = valueBytes.length + (ttlMs === undefined ? 0 : EXPIRY_BYTES);
    const keyAt = size - storedBytes - varintSize(storedBytes) - keyBytes.length;
    const isKeyKnown = !(key instanceof Stamped);
    const span = isKeyKnown
      ? { start: copyOf(keyBytes), end: successor(keyBytes) }
      : { start: key.filledWith(0), end: successor(key.filledWith(0xff)) };
    if (!isKeyKnown) draft.addStamp(keyAt + key.offsetBytes, span);
    if (value instanceof Stamped)
      draft.addStamp(size - valueBytes.length + value.offsetBytes, span);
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
