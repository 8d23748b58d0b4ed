// The loop that keeps a listener up to date, for `db.subscribe` and for live SQL queries.
//
//     watch the keys ──> read ──> changed? call the listener ──> wait for a watch ─┐
//       ^──────────────────────────────────────────────────────────────────────────┘
//
// 1. The watches start before the read, so every write is either read or wakes a watch.
// 2. Each result comes from one snapshot, so it never shows part of a transaction. A write does not
//    interrupt the read, so continuous writes cannot starve the listener.
// 3. If a result depends on keys that were not watched, the loop repeats at once with new watches.
//
// docs/decisions/0037 gives the reasons for this design.

import { compareBytes, copyOf, EMPTY_BYTES, equalBytes } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { KnownOptions } from '../base/options.ts';
import { readBatch } from '../lsm/batch.ts';
import { boundsOf, type KeySpan, limitOf, successor } from '../lsm/key-span.ts';
import type { ScanRange } from '../lsm/scan.ts';
import { checkSignal } from './arguments.ts';
import type { Backend, PageRange, WatchId } from './backend.ts';
import { sleep } from './scheduling.ts';

/** The options of `subscribe`. */
export interface SubscribeOptions {
  /**
   * Receives errors from reading the range, from decoding it and from the listener. The
   * subscription continues unless a read failed with an error that is not `retryable`. Default:
   * print the error with `console.error`.
   */
  readonly onError?: ((error: unknown) => void) | undefined;
  /** Ends the subscription when aborted. */
  readonly signal?: AbortSignal | undefined;
}

export const SUBSCRIBE_OPTIONS: KnownOptions<SubscribeOptions> = { onError: true, signal: true };

/** The database that a subscription reads. */
export interface SubscriptionHome {
  readonly backend: Backend;
  /** Reports whether the application has closed the database. */
  readonly isClosed?: () => boolean;
}

/** The source of a subscription, such as a range or a query. It keeps its latest result. */
export interface SubscriptionSource<T> {
  /** The form of the call, for error messages. */
  readonly usage: string;
  /** The keys to watch during and after the next read. */
  readonly spans: readonly KeySpan[];
  /** See `Backend.watchRange`. */
  readonly ignoresExpiry?: true;
  /** Reads the current result, and updates `spans`. It may stop early once `hasEnded`. */
  read(hasEnded: () => boolean): Promise<Reading>;
  /** Returns the latest result. If it throws, the error is reported and the loop continues. */
  result(): T;
}

/** The outcome of one read. */
export interface Reading {
  /** Whether the result differs from the previous one. */
  readonly isChanged: boolean;
  /** Whether the result depends only on keys that were in `spans` before the read. */
  readonly isWatched: boolean;
}

const RETRY_MS_MIN = 10;
const RETRY_MS_MAX = 1000;
/** The bounds of the pause between updates. Timers are too coarse for a shorter one. */
const PAUSE_MS_MIN = 4;
const PAUSE_MS_MAX = 100;

/** Watched if a source needs no keys, because only a watch reports that the database is closed. */
const NO_KEYS: KeySpan = { start: EMPTY_BYTES, end: EMPTY_BYTES };

/** Counts down, because `db.watch` uses the positive IDs. */
let lastId: WatchId = 0;

/** Returns a function that ends the subscription. @throws FERRIS_INVALID_ARGUMENT */
export function startSubscription<T>(
  home: SubscriptionHome,
  source: SubscriptionSource<T>,
  listener: (result: T) => void,
  { onError = printError, signal }: SubscribeOptions,
): () => void {
  checkFunction('listener', listener, source.usage);
  checkFunction('onError', onError, source.usage);
  const subscription = new Subscription(home, listener, onError);
  const unsubscribe = (): void => subscription.end();
  if (checkSignal(signal)?.aborted) return unsubscribe;
  signal?.addEventListener('abort', unsubscribe);
  void subscription.run(source).finally(() => signal?.removeEventListener('abort', unsubscribe));
  return unsubscribe;
}

class Subscription<T> {
  readonly #backend: Backend;
  /** Reports whether FERRIS_CLOSED is the result of a `close` after the subscription started. */
  readonly #wasClosedSince: () => boolean;
  readonly #listener: (result: T) => unknown;
  readonly #onError: (error: unknown) => void;
  #cancelWatch: (() => void) | undefined;
  /** The number of consecutive failed updates. */
  #failures = 0;
  #hasReportedOutage = false;
  #hasEnded = false;

  constructor(
    { backend, isClosed = () => false }: SubscriptionHome,
    listener: (result: T) => void,
    onError: (error: unknown) => void,
  ) {
    this.#backend = backend;
    this.#wasClosedSince = isClosed() ? () => false : isClosed;
    this.#listener = listener;
    this.#onError = onError;
  }

  /** Resolves when the subscription has ended. Never rejects. */
  async run(source: SubscriptionSource<T>): Promise<void> {
    while (!this.#hasEnded) {
      try {
        await this.#update(source);
        this.#failures = 0;
        this.#hasReportedOutage = false;
      } catch (error) {
        await this.#recover(error);
      }
    }
  }

  end(): void {
    this.#hasEnded = true;
    this.#cancelWatch?.();
  }

  /** Delivers the current result, and resolves when it may be out of date. */
  async #update(source: SubscriptionSource<T>): Promise<void> {
    const startMs = performance.now();
    const changed = this.#watch(source);
    changed.catch(() => {}); // the watch may fail before it is awaited
    try {
      const { isChanged, isWatched } = await source.read(() => this.#hasEnded);
      if (this.#wasClosedSince()) this.end();
      if (this.#hasEnded) return;
      if (isChanged) this.#deliver(source);
      if (!isWatched) return;
      // Pausing for as long as the update took leaves half of the time to continuous writers.
      const pauseMs = Math.min(performance.now() - startMs, PAUSE_MS_MAX);
      await Promise.all([changed, pauseMs >= PAUSE_MS_MIN && sleep(pauseMs)]);
    } finally {
      this.#cancelWatch?.();
    }
  }

  /** Resolves when one of the spans may have changed, or when the watches are canceled. */
  #watch({ spans, ignoresExpiry }: SubscriptionSource<T>): Promise<void> {
    const pending = new Set<WatchId>();
    return new Promise((resolve, reject) => {
      this.#cancelWatch = () => {
        for (const id of pending) this.#backend.cancelWatch(id);
        pending.clear();
        resolve();
      };
      for (const { start, end } of spans.length > 0 ? spans : [NO_KEYS]) {
        const id = --lastId;
        pending.add(id);
        this.#backend.watchRange(id, start, end, ignoresExpiry).then(
          () => {
            pending.delete(id);
            resolve();
          },
          (error: unknown) => {
            pending.delete(id);
            if (isFerrisError(error, 'FERRIS_CLOSED')) this.#closed(error);
            else reject(error);
          },
        );
      }
    });
  }

  #closed(error: FerrisError): void {
    const isExpected = this.#hasEnded || this.#wasClosedSince();
    this.end();
    if (!isExpected) this.#report(error);
  }

  #deliver(source: SubscriptionSource<T>): void {
    try {
      const listener = this.#listener;
      Promise.resolve(listener(source.result())).catch((error: unknown) => this.#report(error));
    } catch (error) {
      this.#report(error);
    }
  }

  /** Waits before a retry, or ends the subscription if the error is permanent. */
  async #recover(error: unknown): Promise<void> {
    if (this.#hasEnded) return;
    // The scan lost its version or its owner. If the database is closed, the next watch says so.
    const isScanLost =
      isFerrisError(error, 'FERRIS_TOO_OLD') || isFerrisError(error, 'FERRIS_CLOSED');
    if (!isScanLost && !(isFerrisError(error) && error.retryable)) {
      this.end();
      this.#report(error);
      return;
    }
    const retryMs = Math.min(RETRY_MS_MIN * 2 ** this.#failures++, RETRY_MS_MAX);
    if (!this.#hasReportedOutage && (!isScanLost || retryMs === RETRY_MS_MAX)) {
      this.#hasReportedOutage = true;
      this.#report(error);
    }
    await sleep(retryMs);
  }

  #report(error: unknown): void {
    const onError = this.#onError;
    try {
      onError(error);
    } catch (thrown) {
      printError(thrown);
    }
  }
}

/** Reports whether every key of `inner` is in `outer`. */
export function covers(outer: KeySpan, inner: KeySpan): boolean {
  if (compareBytes(outer.start, inner.start) > 0) return false;
  if (outer.end === undefined) return true;
  return inner.end !== undefined && compareBytes(inner.end, outer.end) <= 0;
}

function checkFunction(name: string, given: unknown, usage: string): void {
  if (typeof given === 'function') return;
  const message = `${name} must be a function; call ${usage}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function printError(error: unknown): void {
  // biome-ignore lint/suspicious/noConsole: without onError, the console is the only channel
  console.error('FerrisDB: error in a subscription (pass onError to handle it):', error);
}

/** The range of a subscription's scan, which `close` does not have to wait for. */
export interface BackgroundRange extends PageRange {
  readonly isBackground?: boolean;
}

/** Every update reads the whole result, so its size is limited. */
const ENTRIES_MAX = 10_000;
const BYTES_MAX = 16 << 20;

type Decode<T> = (key: Uint8Array, value: Uint8Array) => T;

interface Row<T> {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The decoded entry, which later results reuse while the row is unchanged. */
  entry?: T;
}

/** See `Database.subscribe`. @throws FERRIS_INVALID_ARGUMENT */
export function subscribe<T>(
  home: SubscriptionHome,
  range: ScanRange,
  decode: Decode<T>,
  listener: (entries: T[]) => void,
  options: SubscribeOptions,
): () => void {
  return startSubscription(home, new LiveRange(home.backend, range, decode), listener, options);
}

/**
 * The source of `db.subscribe`, whose every result is one scan. A result that reached its `limit`
 * depends only on the keys up to its last one, so only those are watched.
 */
class LiveRange<T> implements SubscriptionSource<T[]> {
  readonly usage = 'subscribe(range, listener, { onError })';
  spans: readonly [KeySpan];
  readonly #backend: Backend;
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  readonly #limit: number;
  readonly #decode: Decode<T>;
  /** The latest result. */
  #rows: readonly Row<T>[] | undefined;

  constructor(backend: Backend, range: ScanRange, decode: Decode<T>) {
    this.#backend = backend;
    this.#span = boundsOf(range);
    this.#reverse = range.reverse ?? false;
    this.#limit = limitOf(range);
    this.#decode = decode;
    // A range with a limit may be huge, so nothing is watched until the first result is known.
    this.spans = [range.limit === undefined ? this.#span : this.#neededFor([], 0)];
  }

  async read(hasEnded: () => boolean): Promise<Reading> {
    const [watched] = this.spans;
    const previous = this.#rows;
    const rows = await this.#scan(hasEnded);
    const needed = this.#neededFor(rows, this.#limit);
    this.#rows = rows;
    this.spans = [needed];
    const unchanged = reuseEntries(previous ?? [], rows, this.#reverse);
    const isChanged = unchanged !== rows.length || unchanged !== previous?.length;
    return { isChanged, isWatched: covers(watched, needed) };
  }

  result(): T[] {
    return (this.#rows ?? []).map((row) => {
      // The decoder gets copies, because the caller may modify the bytes that it receives.
      row.entry ??= this.#decode(copyOf(row.key), copyOf(row.value));
      return row.entry;
    });
  }

  /** @throws FERRIS_TOO_LARGE as soon as the result exceeds a limit, and the errors of a scan */
  async #scan(hasEnded: () => boolean): Promise<Row<T>[]> {
    const { start, end } = this.#span;
    const limit = Math.min(this.#limit, ENTRIES_MAX + 1);
    const reverse = this.#reverse;
    const range: BackgroundRange = { gte: start, lt: end, reverse, limit, isBackground: true };
    const rows: Row<T>[] = [];
    let bytes = 0;
    let page = await this.#backend.openScan(range, undefined);
    try {
      for (;;) {
        readBatch(page.entries, (_kind, key, value) => {
          rows.push({ key, value });
          bytes += key.length + value.length;
        });
        if (rows.length > ENTRIES_MAX) throw tooLarge(`${ENTRIES_MAX} entries`);
        if (bytes > BYTES_MAX) throw tooLarge(`${BYTES_MAX >> 20} MiB`);
        if (page.scan === undefined || hasEnded()) return rows;
        page = await this.#backend.nextPage(page.scan);
      }
    } finally {
      if (page.scan !== undefined) await this.#backend.closeScan(page.scan).catch(() => {});
    }
  }

  /** Returns the keys in which a write could change this result of a scan with this limit. */
  #neededFor(rows: readonly Row<T>[], limit: number): KeySpan {
    if (rows.length < limit) return this.#span;
    const { start, end } = this.#span;
    const last = rows.at(-1)?.key;
    if (last === undefined) return { start, end: start };
    return this.#reverse ? { start: copyOf(last), end } : { start, end: successor(last) };
  }
}

/** Copies the decoded entry to each row that has not changed. Returns the number of such rows. */
function reuseEntries<T>(
  previous: readonly Row<T>[],
  rows: readonly Row<T>[],
  reverse: boolean,
): number {
  let unchanged = 0;
  let previousIndex = 0;
  let index = 0;
  while (previousIndex < previous.length && index < rows.length) {
    const old = previous[previousIndex] as Row<T>;
    const row = rows[index] as Row<T>;
    const order = reverse ? compareBytes(row.key, old.key) : compareBytes(old.key, row.key);
    if (order <= 0) previousIndex++;
    if (order >= 0) index++;
    if (order !== 0 || !equalBytes(old.value, row.value)) continue;
    if (old.entry !== undefined) row.entry = old.entry;
    unchanged++;
  }
  return unchanged;
}

function tooLarge(limit: string): FerrisError {
  const message = `the subscription ended because its result exceeds ${limit}; subscribe to a narrower range or set a limit`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
