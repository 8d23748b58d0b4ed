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

import { compareBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { Backend, WatchId } from './backend.ts';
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
