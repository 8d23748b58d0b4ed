// `db.subscribe`, which keeps a listener up to date with the entries of a range.
//
//     watch the range ──> read it ──> changed? call the listener ──> wait for the watch ─┐
//       ^────────────────────────────────────────────────────────────────────────────────┘
//
// 1. The watch starts before the read, so every write is either read or wakes the watch.
// 2. Each result comes from one scan, so it never shows part of a transaction. A write does not
//    interrupt the scan, so continuous writes cannot starve the listener.
// 3. A result that reached its `limit` depends only on the keys up to its last one, and only those
//    are watched. If the next result extends further, the loop repeats at once with a wider watch.
//
// docs/decisions/0037 gives the reasons for this design.

import { compareBytes, copyOf, equalBytes } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import { readBatch } from '../lsm/batch.ts';
import { type KeySpan, successor } from '../lsm/key-span.ts';
import { boundsOf, limitOf, type ScanRange } from '../lsm/scan.ts';
import type { Backend, PageRange, WatchId } from './backend.ts';
import { checkSignal } from './entry-scan.ts';
import type { KnownOptions } from './known-options.ts';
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
interface SubscriptionHome {
  readonly backend: Backend;
  /** Reports whether the application has closed the database. */
  readonly isClosed?: () => boolean;
}

/** The range of a subscription's scan, which `close` does not have to wait for. */
export interface BackgroundRange extends PageRange {
  readonly isBackground?: boolean;
}

/** Every update reads the whole result, so its size is limited. */
const ENTRIES_MAX = 10_000;
const BYTES_MAX = 16 << 20;

const RETRY_MS_MIN = 10;
const RETRY_MS_MAX = 1000;
/** The bounds of the pause between updates. Timers are too coarse for a shorter one. */
const PAUSE_MS_MIN = 4;
const PAUSE_MS_MAX = 100;

type Decode<T> = (key: Uint8Array, value: Uint8Array) => T;

interface Row<T> {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The decoded entry, which later results reuse while the row is unchanged. */
  entry?: T;
}

/** Counts down, because `db.watch` uses the positive IDs. */
let lastId: WatchId = 0;

/** See `Database.subscribe`. @throws FERRIS_INVALID_ARGUMENT */
export function subscribe<T>(
  home: SubscriptionHome,
  range: ScanRange,
  decode: Decode<T>,
  listener: (entries: T[]) => void,
  { onError = printError, signal }: SubscribeOptions,
): () => void {
  checkFunction('listener', listener);
  checkFunction('onError', onError);
  const subscription = new Subscription(home, range, decode, listener, onError);
  const unsubscribe = (): void => subscription.end();
  if (checkSignal(signal)?.aborted) return unsubscribe;
  signal?.addEventListener('abort', unsubscribe);
  void subscription.run().finally(() => signal?.removeEventListener('abort', unsubscribe));
  return unsubscribe;
}

class Subscription<T> {
  readonly #backend: Backend;
  /** Reports whether FERRIS_CLOSED is the result of a `close` after the subscription started. */
  readonly #wasClosedSince: () => boolean;
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  readonly #limit: number;
  readonly #decode: Decode<T>;
  readonly #listener: (entries: T[]) => unknown;
  readonly #onError: (error: unknown) => void;
  /** The keys on which the latest result depends (rule 3). */
  #needed: KeySpan;
  /** The latest result. */
  #rows: readonly Row<T>[] | undefined;
  #cancelWatch: (() => void) | undefined;
  /** The number of consecutive failed updates. */
  #failures = 0;
  #hasReportedOutage = false;
  #hasEnded = false;

  constructor(
    { backend, isClosed = () => false }: SubscriptionHome,
    range: ScanRange,
    decode: Decode<T>,
    listener: (entries: T[]) => void,
    onError: (error: unknown) => void,
  ) {
    this.#backend = backend;
    this.#wasClosedSince = isClosed() ? () => false : isClosed;
    this.#span = boundsOf(range);
    this.#reverse = range.reverse ?? false;
    this.#limit = limitOf(range);
    this.#decode = decode;
    this.#listener = listener;
    this.#onError = onError;
    // A range with a limit may be huge, so nothing is watched until the first result is known.
    this.#needed = range.limit === undefined ? this.#span : this.#neededFor([], 0);
  }

  /** Resolves when the subscription has ended. Never rejects. */
  async run(): Promise<void> {
    while (!this.#hasEnded) {
      try {
        await this.#update();
        this.#failures = 0;
        this.#hasReportedOutage = false;
      } catch (error) {
        await this.#recover(error);
      }
    }
  }

  end(): void {
    this.#hasEnded = true;
    this.#rows = undefined;
    this.#cancelWatch?.();
  }

  /** Delivers the current result, and resolves when it may be out of date. */
  async #update(): Promise<void> {
    const startMs = performance.now();
    const watched = this.#needed;
    const changed = this.#watch(watched);
    changed.catch(() => {}); // the watch may fail before it is awaited
    try {
      const rows = await this.#read();
      if (this.#hasEnded) return;
      this.#needed = this.#neededFor(rows, this.#limit);
      this.#deliver(rows);
      if (!covers(watched, this.#needed)) return;
      // Pausing for as long as the update took leaves half of the time to continuous writers.
      const pauseMs = Math.min(performance.now() - startMs, PAUSE_MS_MAX);
      await Promise.all([changed, pauseMs >= PAUSE_MS_MIN && sleep(pauseMs)]);
    } finally {
      this.#cancelWatch?.();
    }
  }

  /** Resolves when the span may have changed, or when the watch is canceled. */
  #watch({ start, end }: KeySpan): Promise<void> {
    const id = --lastId;
    return new Promise((resolve, reject) => {
      let isPending = true;
      const settle = (): void => {
        isPending = false;
        resolve();
      };
      this.#cancelWatch = () => {
        if (isPending) this.#backend.cancelWatch(id);
        settle();
      };
      this.#backend.watchRange(id, start, end).then(settle, (error: unknown) => {
        isPending = false;
        if (!isFerrisError(error, 'FERRIS_CLOSED')) return reject(error);
        const isExpected = this.#hasEnded || this.#wasClosedSince();
        this.end();
        if (!isExpected) this.#report(error);
      });
    });
  }

  /** @throws FERRIS_TOO_LARGE as soon as the result exceeds a limit, and the errors of a scan */
  async #read(): Promise<Row<T>[]> {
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
        if (rows.length > ENTRIES_MAX || bytes > BYTES_MAX) throw tooLarge();
        if (page.scan === undefined || this.#hasEnded) return rows;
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

  /** Calls the listener unless the result equals the previous one. */
  #deliver(rows: readonly Row<T>[]): void {
    const previous = this.#rows;
    this.#rows = rows;
    const unchanged = reuseEntries(previous ?? [], rows, this.#reverse);
    if (unchanged === rows.length && unchanged === previous?.length) return;
    try {
      // The decoder gets copies, because the caller may modify the bytes that it receives.
      const entries = rows.map((row) => {
        row.entry ??= this.#decode(copyOf(row.key), copyOf(row.value));
        return row.entry;
      });
      const listener = this.#listener;
      Promise.resolve(listener(entries)).catch((error: unknown) => this.#report(error));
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

function covers(outer: KeySpan, inner: KeySpan): boolean {
  if (compareBytes(outer.start, inner.start) > 0) return false;
  if (outer.end === undefined) return true;
  return inner.end !== undefined && compareBytes(inner.end, outer.end) <= 0;
}

function checkFunction(name: string, given: unknown): void {
  if (typeof given === 'function') return;
  const message = `${name} must be a function; call subscribe(range, listener, { onError })`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function tooLarge(): FerrisError {
  const message = `the subscription ended because its result exceeds ${ENTRIES_MAX} entries or ${BYTES_MAX >> 20} MiB; subscribe to a narrower range or set a limit`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}

function printError(error: unknown): void {
  // biome-ignore lint/suspicious/noConsole: without onError, the console is the only channel
  console.error('FerrisDB: error in a subscription (pass onError to handle it):', error);
}
