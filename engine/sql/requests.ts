// The interface between the executor and its drivers. The executor is a generator that does no
// I/O: it yields plain requests, and a driver answers each one from a transaction. The same
// executor therefore runs on an embedded store, on a cluster and in the simulator.
//
//     request      response
//     get          a value or undefined for each key, in one round trip
//     scan         up to `limit` entries; fewer means that the range is exhausted
//     write        none
//     rows         none
//     separately   the `Outcome` of one attempt to run the steps in a separate transaction
//
// A request and its response pass through every generator that has delegated with `yield*`, and a
// short statement spends much of its time there. Functions on its path therefore return the steps
// of another function instead of delegating to them, and yield their own `get` requests.

import { type ByteRange, copyOf } from '../base/bytes.ts';
import { successor } from '../lsm/key-span.ts';
import type { Row } from './values/value.ts';

/** The object that a request reads or writes, for EXPLAIN ANALYZE and figures. */
export interface Source {
  /** A read of `statistics` only informs the planner, so it must not join the read set. */
  readonly kind: 'schema' | 'table' | 'index' | 'ids' | 'statistics';
  /** The table's name. It is empty for a schema key that belongs to no single table. */
  readonly table: string;
  readonly index?: string;
}

/** Reports whether a read joins its transaction's read set, and whether a live query watches it. */
export function isTracked({ kind }: Source): boolean {
  return kind !== 'statistics';
}

/** A stored key and its value. The executor does not modify either. */
export type Entry = readonly [key: Uint8Array, value: Uint8Array];

/** Receives the entries of a scan in order. It must not throw, and must not keep its arguments. */
export interface EntryReader {
  read(key: Uint8Array, value: ByteRange): void;
}

/** The response to a `get` request. */
export type StoredValues = (Uint8Array | undefined)[];

/** The keys from `start` up to, but not including, `end`. */
export interface KeyRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

/** One write. A driver applies the writes of a request in order. */
export type SqlWrite =
  | { kind: 'put'; source: Source; key: Uint8Array; value: Uint8Array }
  | { kind: 'delete'; source: Source; key: Uint8Array }
  | { kind: 'deleteRange'; source: Source; start: Uint8Array; end: Uint8Array };

export type SqlRequest =
  | { kind: 'get'; source: Source; keys: Uint8Array[] }
  | {
      kind: 'scan';
      source: Source;
      start: Uint8Array;
      end: Uint8Array;
      reverse: boolean;
      limit: number;
      /** If set, the driver may also end the page once its values exceed this size. */
      bytesMax?: number;
      /**
       * If set, a driver may save copying by lending the first entries to this reader and leaving
       * them out of the response. It must still return the entry that reaches the limit.
       */
      reader?: EntryReader | undefined;
    }
  /** Yielded after every check has passed, so that a statement that fails writes nothing. */
  | { kind: 'write'; writes: SqlWrite[] }
  | { kind: 'rows'; columns: string[]; rows: Row[] }
  | SeparateRequest;

export type ScanRequest = Extract<SqlRequest, { kind: 'scan' }>;

/** Returns a request that is plain data and gets a complete response, for code that observes it. */
export function observable<R extends SqlRequest>(request: R): R {
  if (!('reader' in request)) return request;
  const { reader: _, ...plain } = request;
  return plain as R;
}

/**
 * Asks the driver to run `steps` in a new serializable transaction and commit it, independently of
 * the statement's transaction. The driver makes one attempt and reports any error in the `Outcome`.
 * The executor decides whether to retry, because an index build retries with a smaller batch.
 */
export interface SeparateRequest {
  kind: 'separately';
  purpose:
    | 'reserve ids'
    | 'add index'
    | 'backfill index'
    | 'publish index'
    | 'cancel index'
    | 'sample rows'
    | 'store statistics';
  /** The number of consecutive attempts that have failed. A driver with a clock backs off by it. */
  failures: number;
  /** These steps yield only `get`, `scan` and `write` requests. */
  steps: Steps<unknown>;
  /**
   * The object that the result is for, if statements share it. While one request for it is in flight,
   * a driver may answer others with undefined when that one has ended, without running their steps.
   */
  sharedBy?: object;
}

/** The response to a `SeparateRequest`: what the steps returned, or why they did not commit. */
export type Outcome<T = unknown> = { ok: true; value: T } | { ok: false; error: unknown };

/** A computation that yields requests, receives their responses and returns a `T`. */
export type Steps<T> = Generator<SqlRequest, T, unknown>;

/**
 * A request without an effect. An operator that can compute for long without reading yields it if
 * `SqlContext.isInterruptible` is set, so that the driver can yield or abandon the statement.
 */
export const PAUSE: SqlRequest = { kind: 'rows', columns: [], rows: [] };

/** The number of entries in the first and in the largest page of `scanAll`. */
const PAGE_ENTRIES_MIN = 64;
const PAGE_ENTRIES_MAX = 1024;

/** Returns `value` without a request. */
// biome-ignore lint/correctness/useYield: the caller needs steps, but the result is already known
export function* finished<T>(value: T): Steps<T> {
  return value;
}

/** Reads `keys` in one round trip, or in none if there are no keys. */
export function* getKeys(source: Source, keys: Uint8Array[]): Steps<StoredValues> {
  if (keys.length === 0) return [];
  return (yield { kind: 'get', source, keys }) as StoredValues;
}

/** Reads the first `limit` entries of a range, or the last ones in descending order. */
export function* scanPage(
  source: Source,
  { start, end }: KeyRange,
  limit: number,
  reverse = false,
): Steps<Entry[]> {
  return (yield { kind: 'scan', source, start, end, reverse, limit }) as Entry[];
}

/** Returns the part of `range` that remains after a page that ended with `lastKey`. */
export function rangeAfter(range: KeyRange, lastKey: Uint8Array, reverse = false): KeyRange {
  if (reverse) return { start: range.start, end: lastKey };
  return { start: successor(lastKey), end: range.end };
}

/** Returns the range that a scan has read. @param last the entry that reached its limit, if any */
export function scannedRange({ start, end, reverse }: ScanRequest, last?: Entry): KeyRange {
  if (last === undefined) return { start, end };
  return reverse ? { start: copyOf(last[0]), end } : { start, end: successor(last[0]) };
}

/** Reads a whole range in growing pages, and runs `visit` on each page. */
export function* scanAll(
  source: Source,
  range: KeyRange,
  visit: (page: Entry[]) => Steps<void> | undefined,
): Steps<void> {
  let rest = range;
  for (let limit = PAGE_ENTRIES_MIN; ; limit = Math.min(2 * limit, PAGE_ENTRIES_MAX)) {
    const page = yield* scanPage(source, rest, limit);
    const steps = visit(page);
    if (steps !== undefined) yield* steps;
    if (page.length < limit) return;
    rest = rangeAfter(rest, (page[page.length - 1] as Entry)[0]);
  }
}

/** Adds `writes` to the transaction. */
export function* write(writes: SqlWrite[]): Steps<void> {
  if (writes.length > 0) yield { kind: 'write', writes };
}

/** Makes one attempt to run and commit `steps` in a separate transaction. */
export function* separately<T>(
  purpose: SeparateRequest['purpose'],
  steps: Steps<T>,
  failures = 0,
  sharedBy?: object,
): Steps<Outcome<T>> {
  const request = { kind: 'separately', purpose, failures, steps } as const;
  return (yield sharedBy ? { ...request, sharedBy } : request) as Outcome<T>;
}
