// Encodes the API's write operations as a batch.
//
//     { type: 'put', key: 'a', value: '1', ttlMs: 5000 }   ->   expiring put, a, now + 5000, 1
//     { type: 'merge', key: 'n', operator: 'add', operand: 1 } ->   merge, n, add64, 01 00 00 ...
//     { type: 'deleteRange', prefix: 'a' }                 ->   range delete, a, b
//
// A range with no upper bound has no end key to encode, because there is always a longer key. It is
// encoded as the shortest possible range, and its index is recorded. When the batch is applied, the
// store's thread knows the last key and rewrites the entry (lsm/open-ranges.ts).

import { compareBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { describeType, ignoring, type KnownOptions, optionsOf } from '../base/options.ts';
import { Batch } from '../lsm/batch.ts';
import { checkExpiresMs } from '../lsm/expiry.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import { keyAfter } from '../lsm/open-ranges.ts';
import type { OperatorName, UserMerge } from '../lsm/operators.ts';
import { encodeMerge, type Operand } from './counters.ts';
import type { BytesLike, EncodingPair } from './encoding.ts';

/** A range of keys, given by at most one lower bound, one upper bound and one prefix. */
export interface KeyRange<Key = BytesLike> {
  /** Inclusive lower bound. */
  readonly gte?: Key | undefined;
  /** Exclusive lower bound. */
  readonly gt?: Key | undefined;
  /** Inclusive upper bound. Tuples that extend it are greater; see `tuple.after`. */
  readonly lte?: Key | undefined;
  /** Exclusive upper bound. */
  readonly lt?: Key | undefined;
  /** Selects only keys that start with this prefix. A tuple prefix matches whole elements. */
  readonly prefix?: Key | undefined;
}

export const KEY_RANGE: KnownOptions<KeyRange> = {
  gte: true,
  gt: true,
  lte: true,
  lt: true,
  prefix: true,
};

/** The options of reads, for the calls that have no use for them. */
export const NO_VALUES = /* @__PURE__ */ ignoring('encoding', 'valueEncoding');

/** A range whose keys a call uses in no particular order. It may be one that a scan has used. */
export const UNORDERED_RANGE = { ...KEY_RANGE, ...NO_VALUES, ...ignoring('reverse') };

/** One operation in a batch. */
export type BatchOperation<Key = BytesLike, Value = BytesLike> =
  | {
      readonly type: 'put';
      readonly key: Key;
      readonly value: Value;
      /** Time to live in milliseconds, after which the key expires. Default: no expiry. */
      readonly ttlMs?: number | undefined;
      /** The time at which the key expires, in milliseconds since 1970, if `ttlMs` is absent. */
      readonly expiresMs?: number | undefined;
    }
  | { readonly type: 'delete'; readonly key: Key }
  | {
      readonly type: 'merge';
      readonly key: Key;
      readonly operator: OperatorName;
      readonly operand: Operand;
      /** See `NumberOptions`. */
      readonly unsigned?: boolean | undefined;
    }
  | ({ readonly type: 'deleteRange' } & KeyRange<Key>);

type AnyOperation = BatchOperation<unknown, unknown>;

const OPERATION_FIELDS = {
  put: { type: true, key: true, value: true, ttlMs: true, expiresMs: true },
  delete: { type: true, key: true, ...ignoring('value') },
  merge: { type: true, key: true, operator: true, operand: true, unsigned: true },
  deleteRange: { type: true, ...UNORDERED_RANGE },
} as const;

/** @throws FERRIS_INVALID_ARGUMENT for an unknown type or field */
function checkFields(operation: AnyOperation, encodings: EncodingPair): void {
  const type = operation?.type;
  if (type === 'put' || type === 'delete') {
    if (hasOnlyUsualFields(operation)) return;
  } else if (type !== 'merge' && type !== 'deleteRange') throw badOperation(operation);
  optionsOf<object>(`${type} in a batch`, operation, OPERATION_FIELDS[type], encodings);
}

/** Comparing the names is several times faster than looking them up in a table. */
function hasOnlyUsualFields(operation: Record<string, unknown>): boolean {
  for (const name in operation)
    if (name !== 'type' && name !== 'key' && name !== 'value' && operation[name] !== undefined)
      return false;
  return true;
}

/** An encoded batch, ready for a backend. */
export interface EncodedBatch {
  readonly payload: Uint8Array;
  /** Indexes of the range deletes that have no upper bound, or undefined if there are none. */
  readonly openEnded: readonly number[] | undefined;
}

/**
 * Encodes operations as a batch.
 * @param nowMs returns the current time, for operations that have a TTL
 * @param merge the database's merge function, which the operator 'own' requires
 * @param originMs the time from which the backend measures expiry times
 * @throws FERRIS_INVALID_ARGUMENT, FERRIS_TOO_LARGE
 */
export function encodeOperations(
  operations: Iterable<AnyOperation>,
  encodings: EncodingPair,
  nowMs: () => number,
  merge?: UserMerge,
  originMs = 0,
): EncodedBatch {
  if (typeof operations === 'string' || typeof operations?.[Symbol.iterator] !== 'function')
    throw invalid(
      `a batch must be an array like [{ type: 'delete', key }], not ${describeType(operations)}`,
    );
  const batch = new Batch(Array.isArray(operations) ? capacityFor(operations) : undefined);
  const openEnded: number[] = [];
  for (const operation of operations) {
    checkFields(operation, encodings);
    if (operation.type === 'deleteRange') addRange(batch, operation, encodings, openEnded);
    else addOne(batch, operation, encodings, nowMs, merge, originMs);
  }
  return { payload: batch.bytes, openEnded: openEnded.length > 0 ? openEnded : undefined };
}

/** Room for an entry's kind and lengths. */
const ENTRY_OVERHEAD_BYTES = 8;
const CAPACITY_BYTES_MIN = 256;
const CAPACITY_BYTES_MAX = 1 << 20;

/**
 * Estimates the buffer size for operations that have not been validated yet, so that the batch
 * rarely has to grow. This short loop also lets the CPU fetch many keys from memory in parallel,
 * whereas the encoding loop would wait for one cache miss at a time.
 */
function capacityFor(operations: readonly { key?: unknown; value?: unknown }[]): number {
  let bytes = 0;
  for (const operation of operations)
    bytes += ENTRY_OVERHEAD_BYTES + lengthOf(operation?.key) + lengthOf(operation?.value);
  // A batch checks its size limit when it grows, so a large one must start at the usual size.
  if (bytes > CAPACITY_BYTES_MAX) return CAPACITY_BYTES_MIN;
  let capacity = CAPACITY_BYTES_MIN;
  while (capacity < bytes) capacity *= 2;
  return capacity;
}

/** Returns infinity for an object, whose encoding can have any size. */
function lengthOf(given: unknown): number {
  if (typeof given === 'string' || given instanceof Uint8Array) return given.length;
  return typeof given === 'object' ? Number.POSITIVE_INFINITY : 0;
}

/** Converts `range` to half-open bounds. `end` is undefined if there is no upper bound. */
export function boundsOf(range: KeyRange<unknown>, encodings: EncodingPair): KeySpan {
  const { gte, gt, lte, lt } = encodings.encodeRange(range);
  if (gte !== undefined && gt !== undefined) throw invalid('specify gte or gt, not both');
  if (lte !== undefined && lt !== undefined) throw invalid('specify lte or lt, not both');
  const after = gt === undefined ? EMPTY_BYTES : keyAfter(gt);
  if (after === undefined) return { start: EMPTY_BYTES, end: EMPTY_BYTES }; // no key follows
  const through = lte === undefined ? undefined : keyAfter(lte);
  return { start: gte ?? after, end: lt ?? through };
}

type SingleKey = Exclude<AnyOperation, { type: 'deleteRange' }>;

function addOne(
  batch: Batch,
  operation: SingleKey,
  encodings: EncodingPair,
  nowMs: () => number,
  merge: UserMerge | undefined,
  originMs: number,
): void {
  const key = encodings.encodeKey(operation.key);
  if (operation.type === 'put') {
    const value = encodings.encodeValue(operation.value);
    const { ttlMs, expiresMs } = operation;
    if (ttlMs !== undefined) batch.putExpiring(key, value, nowMs() + checkTtl(ttlMs));
    else if (expiresMs === undefined) batch.put(key, value);
    else if (expiresMs < EXPIRES_MS_MIN && nowMs() + originMs > 10 * EXPIRES_MS_MIN)
      throw invalid(`expiresMs must be milliseconds since 1970, not ${expiresMs}; or use ttlMs`);
    else batch.putExpiring(key, value, Math.max(0, checkExpiresMs(expiresMs) - originMs));
  } else if (operation.type === 'delete') batch.delete(key);
  else batch.merge(key, ...encodeMerge(operation, merge));
}

/** Adds a range delete to a batch, and records its index in `openEnded` if it is unbounded. */
export function addRange(
  batch: Batch,
  range: KeyRange<unknown>,
  encodings: EncodingPair,
  openEnded: number[],
): void {
  const { gte, gt, lte, lt, prefix } = range;
  // An empty prefix is usually a variable that was never set.
  if ((gte ?? gt ?? lte ?? lt ?? (prefix === '' ? undefined : prefix)) === undefined) {
    const all = encodings.keys.name === 'tuple' ? '{ prefix: [] }' : "{ gte: '' }";
    throw invalid(`deleteRange needs a bound or a prefix; to delete everything, pass ${all}`);
  }
  const { start, end } = boundsOf(range, encodings);
  const index = batch.count;
  // As in a scan, a range whose bounds are reversed is empty.
  const shortest = end ?? keyAfter(start);
  if (shortest === undefined) batch.delete(start);
  else if (compareBytes(start, shortest) < 0) batch.deleteRange(start, shortest);
  if (end === undefined) openEnded.push(index); // last, because adding the entry can throw
}

/** @throws FERRIS_INVALID_ARGUMENT unless `ttlMs` is a positive integer */
export function checkTtl(ttlMs: number): number {
  if (Number.isSafeInteger(ttlMs) && ttlMs > 0 && ttlMs <= TTL_MS_MAX) return ttlMs;
  throw invalid(
    `ttlMs must be a positive integer, not ${typeof ttlMs === 'string' ? 'a string' : String(ttlMs)}`,
  );
}

/** A time before 1973 is a duration or is in seconds, unless the database has a clock of its own. */
const EXPIRES_MS_MIN = 1e11;

/** About 140,000 years. A larger value must be a mistake. */
const TTL_MS_MAX = 2 ** 52;

function badOperation(operation: unknown): FerrisError {
  if (typeof operation !== 'object' || operation === null || Array.isArray(operation))
    return invalid(
      `a batch operation must be an object like { type: 'delete', key }, not ${describeType(operation)}`,
    );
  const { type } = operation as { type?: unknown };
  const types = "'put', 'delete', 'merge' or 'deleteRange'";
  return invalid(`a batch operation's type must be ${types}, not ${String(type)}`);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
