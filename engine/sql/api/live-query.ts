// `sql.subscribe`: a SELECT as the source of a subscription (api/subscription.ts).
//
// A result can change only if a key that the query read changes. That includes the descriptors of
// its tables and views, so a schema change needs no special case. However, a watch must start
// before the read, and the keys are known only afterward. Each run therefore watches the ranges of
// the previous run, and is repeated at once if it reads outside them:
//
//     run    watches            reads
//     1      nothing            users 7, teams 2     delivers, and repeats
//     2      users 7, teams 2   users 7, teams 2     waits
//
// A query whose ranges depend on the clock or on `random()` might repeat forever, so after two
// misses in a row, the next run watches all tables.

import {
  covers,
  type Reading,
  SUBSCRIBE_OPTIONS,
  type SubscribeOptions,
  type SubscriptionSource,
  startSubscription,
} from '../../api/subscription.ts';
import { optionsOf } from '../../base/options.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { SqlContext } from '../context.ts';
import type { Bound, TransactDriver } from '../drivers/transact.ts';
import { invalid, SqlError } from '../errors.ts';
import { executeStatement } from '../statement.ts';
import { prefixRange } from '../storage/keys.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { RowCollector } from './collector.ts';
import { ReadRanges } from './read-ranges.ts';

const MISSES_MAX = 2;

type Convert<R> = (row: Row, columns: readonly string[]) => R;

/** See `SqlDatabase.subscribe`. `convert` gives a row the form that the listener receives. */
export function subscribeToQuery<R>(
  driver: TransactDriver,
  bound: Bound,
  convert: Convert<R>,
  listener: (rows: R[]) => void,
  options: SubscribeOptions | undefined,
): () => void {
  if (bound.statement.kind !== 'select')
    throw invalid('a live query must be a SELECT', bound.statement.span);
  const given = optionsOf('subscribe', options, SUBSCRIBE_OPTIONS);
  const source = new LiveQuery(driver, bound, convert);
  return startSubscription(driver.subscriptionHome, source, listener, given);
}

class LiveQuery<R> implements SubscriptionSource<R[]> {
  readonly usage = 'subscribe(query, listener, { onError })';
  /** Rows have no time to live. */
  readonly ignoresExpiry = true;
  spans: readonly KeySpan[] = [];
  readonly #driver: TransactDriver;
  readonly #bound: Bound;
  readonly #convert: Convert<R>;
  /** The number of consecutive runs that read outside the watched ranges. */
  #misses = 0;
  /** The outcome of the latest run is either an error, or columns and rows. */
  #error: SqlError | undefined;
  #columns: string | undefined;
  #rows: readonly (readonly [identity: string, converted: R])[] = [];

  constructor(driver: TransactDriver, bound: Bound, convert: Convert<R>) {
    this.#driver = driver;
    this.#bound = bound;
    this.#convert = convert;
  }

  async read(): Promise<Reading> {
    const ranges = new ReadRanges();
    const isChanged = await this.#run(ranges);
    const needed = ranges.reduce();
    const isWatched = needed.every((range) => this.spans.some((span) => covers(span, range)));
    this.#misses = isWatched ? 0 : this.#misses + 1;
    this.spans = this.#misses < MISSES_MAX ? needed : [prefixRange(this.#driver.context.prefix)];
    return { isChanged, isWatched };
  }

  result(): R[] {
    if (this.#error !== undefined) throw this.#error;
    return this.#rows.map(([, converted]) => converted);
  }

  /** Runs the query, and reports whether its outcome differs from the previous one. */
  async #run(ranges: ReadRanges): Promise<boolean> {
    const { statement, parameters } = this.#bound;
    const sink = new RowCollector((row) => row, this.#driver.context.limits.memoryBytesMax);
    const start = (context: SqlContext) =>
      ranges.record(executeStatement(statement, parameters, context));
    try {
      const { columns } = await this.#driver.read(start, sink, true);
      return this.#setRows(columns, sink.rows);
    } catch (error) {
      if (!(error instanceof SqlError) || error.code === 'FERRIS_TOO_LARGE') throw error;
      // An error such as a missing table also depends on what was read, so a commit can fix it.
      const isChanged = error.message !== this.#error?.message;
      this.#error = error;
      return isChanged;
    }
  }

  /** An unchanged row keeps its object, so that a user interface can skip drawing it. */
  #setRows(columns: readonly string[], rows: readonly Row[]): boolean {
    const isComparable = this.#error === undefined && this.#columns === identityOf(columns);
    const previous = isComparable ? this.#rows : [];
    const identities = rows.map(identityOf);
    const isSame =
      rows.length === previous.length && previous.every(([old], i) => old === identities[i]);
    if (isComparable && isSame) return false;
    const reusable = new Map(previous);
    this.#error = undefined;
    this.#columns = identityOf(columns);
    this.#rows = identities.map((identity, i) => {
      const converted = reusable.get(identity) ?? this.#convert(rows[i] as Row, columns);
      reusable.delete(identity); // duplicate rows must not share an object
      return [identity, converted];
    });
    return true;
  }
}

/** Returns a string that is equal for two rows only if their values are. */
function identityOf(values: readonly SqlValue[]): string {
  const parts = values.map((value) => {
    if (typeof value === 'string') return `${value.length}'${value}`;
    return value !== null && typeof value === 'object' ? `x${value.toHex()}` : String(value);
  });
  return parts.join();
}
