// `db.transact`: runs a function, commits its writes, and retries after a conflict.
//
//     run fn(tx) --> commit --> committed ---------------------> resolve with fn's result
//         ^             |
//         '-- pause <-- conflict: data that it read has changed
//
// 1. If fn throws, nothing is written and the transaction is not retried.
// 2. Only conflicts are retried. After any other commit error the transaction may have been
//    committed, so the error goes to the caller.
// 3. The promise always settles: it rejects after `ageMsMax` even if fn is still running.
// 4. If a shared database changes its owner, fn starts over with fresh limits.
//
// `db.transactSync` holds the thread from the first read to the commit, so it runs fn exactly once.

import { show } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { ignoring, isThenable, type KnownOptions, optionsOf } from '../base/options.ts';
import { Xoshiro } from '../base/xoshiro.ts';
import type { UserMerge } from '../lsm/operators.ts';
import { SYNC_MODES, type SyncMode } from '../lsm/options.ts';
import { DEFAULT_RETRY_LIMITS, Retries, type RetryLimits } from '../txn/retries.ts';
import { ISOLATIONS, type Isolation } from '../txn/transaction-state.ts';
import { checkSignal, warnOnce } from './arguments.ts';
import type { Backend } from './backend.ts';
import { directAccess } from './direct.ts';
import type { EncodingPair, KeyEncoding, ValueEncoding } from './encoding.ts';
import { type Clock, hasFakeTimers, sleep } from './scheduling.ts';
import { type SyncTransaction, Transaction } from './transaction.ts';
import { Attempt, type AttemptLimits, Nesting } from './transaction-attempt.ts';

/** The options of `transact`. */
export interface TransactOptions extends Partial<AttemptLimits>, Partial<RetryLimits> {
  /**
   * The isolation level. Default 'serializable': transactions behave as if they ran one at a time.
   */
  readonly isolation?: Isolation | undefined;
  /**
   * Determines when the promise resolves; see `SyncMode`. With 'full', the data that was read is
   * durable too. Defaults to the database's mode.
   */
  readonly sync?: SyncMode | undefined;
  /**
   * Aborts the transaction unless it has committed. The promise rejects with the signal's reason.
   */
  readonly signal?: AbortSignal | undefined;
  /** Seed for the retry backoff jitter. Random by default. */
  readonly seed?: number | undefined;
}

/** The options of `transactSync`, which has no conflicts, retries or time limit. */
export type TransactSyncOptions = Pick<
  TransactOptions,
  'sync' | 'bytesMax' | 'keyBytesMax' | 'valueBytesMax'
>;

export const TRANSACT_OPTIONS: KnownOptions<TransactOptions> = {
  isolation: true,
  sync: true,
  signal: true,
  seed: true,
  triesMax: true,
  retryMsMax: true,
  ageMsMax: true,
  bytesMax: true,
  keyBytesMax: true,
  valueBytesMax: true,
};

const TRANSACT_SYNC_OPTIONS: KnownOptions<TransactSyncOptions> = {
  sync: true,
  bytesMax: true,
  keyBytesMax: true,
  valueBytesMax: true,
  ...ignoring('ageMsMax', 'seed'),
};

/** The database that a transaction runs on. */
export interface TransactionHome {
  readonly backend: Backend;
  readonly encodings: EncodingPair;
  readonly clock: Clock;
  readonly merge: UserMerge | undefined;
}

/** The default limits. Those on time and size are FoundationDB's. */
const LIMITS: AttemptLimits & RetryLimits = {
  ageMsMax: 5_000,
  bytesMax: 10_000_000,
  keyBytesMax: 10_000,
  valueBytesMax: 100_000,
  ...DEFAULT_RETRY_LIMITS,
};

const LIMIT_NAMES = /* @__PURE__ */ Object.keys(LIMITS) as (keyof typeof LIMITS)[];

/** See `Database.transact`. */
export function transact<T, K extends KeyEncoding, V extends ValueEncoding>(
  home: TransactionHome,
  run: (tx: Transaction<K, V>) => T | PromiseLike<T>,
  options: TransactOptions | undefined,
): Promise<T> {
  const { encodings, clock } = home;
  try {
    if (typeof run !== 'function')
      throw invalid('transact needs a function, such as async (tx) => …');
    const given = optionsOf('transact', options, TRANSACT_OPTIONS, encodings);
    return runAttempts(home, (attempt) => run(new Transaction(attempt, encodings, clock)), given);
  } catch (error) {
    return Promise.reject(error);
  }
}

/** Calls `run` with one attempt after another, until one commits. */
export async function runAttempts<T>(
  home: Pick<TransactionHome, 'backend' | 'merge'>,
  run: (attempt: Attempt) => T | PromiseLike<T>,
  options: TransactOptions,
): Promise<T> {
  Nesting.checkAsync(home.backend);
  const { isolation = 'serializable', signal, seed } = options;
  if (!ISOLATIONS.includes(isolation))
    throw invalid(`isolation must be one of ${ISOLATIONS.join(', ')}, not ${String(isolation)}`);
  checkSignal(signal)?.throwIfAborted();
  const limits = limitsOf(options);
  const sync = checkSync(options.sync);
  const { versionWindowMs = Number.POSITIVE_INFINITY } = home.backend.facts;
  if (limits.ageMsMax > versionWindowMs)
    warnOnce(
      `ageMsMax cannot extend the ${versionWindowMs} ms for which a cluster keeps a transaction's read version; split the transaction, or use db.snapshot() for long reads`,
    );
  let startedMs = performance.now();
  let retries: Retries | undefined;
  const restart = (): void => {
    signal?.throwIfAborted();
    startedMs = performance.now();
    retries = undefined;
  };
  for (;;) {
    const attempt = new Attempt(home.backend, isolation, limits, home.merge);
    let result: T;
    try {
      result = await runWithinLimits(attempt, signal, () =>
        Nesting.run(attempt, () => run(attempt)),
      );
    } catch (error) {
      const { isSnapshotLost } = attempt;
      attempt.abandon();
      if (isSnapshotLost) {
        restart();
        continue;
      }
      for (const callback of attempt.onRollback ?? []) callback();
      throw error;
    }
    const { conflict, versionstamp, isSnapshotLost } = await attempt.commit(sync);
    if (isSnapshotLost) {
      restart();
      continue;
    }
    if (conflict === undefined) {
      for (const callback of attempt.onCommit) callLater(callback, { versionstamp });
      return result;
    }
    for (const callback of attempt.onConflict ?? []) callback(conflict);
    retries ??= new Retries(limits, new Xoshiro(seed ?? startedMs * 1000), startedMs);
    const pauseMs = retries.pauseMs(performance.now());
    if (pauseMs === undefined) throw tooManyConflicts(retries.tries, conflict);
    if (pauseMs > 0) await sleep(pauseMs);
    signal?.throwIfAborted();
  }
}

/** See `Database.transactSync`. */
export function transactSync<T, K extends KeyEncoding, V extends ValueEncoding>(
  home: TransactionHome,
  run: (tx: SyncTransaction<K, V>) => T,
  given: TransactSyncOptions | undefined,
): T {
  const options = optionsOf('transactSync', given, TRANSACT_SYNC_OPTIONS, home.encodings);
  const { backend } = home;
  const direct = directAccess(backend, 'transact');
  if (typeof run !== 'function') throw invalid('transactSync needs a function, such as (tx) => …');
  Nesting.check(backend);
  const attempt = new Attempt(backend, 'serializable', limitsOf(options), home.merge, true);
  const tx = new Transaction<K, V>(attempt, home.encodings, home.clock);
  let result: T | undefined;
  const { versionstamp } = direct.commitNow(() => {
    try {
      result = Nesting.run(attempt, () => run(tx));
    } finally {
      attempt.end();
    }
    if (!isThenable(result)) {
      const request = attempt.takeRequest();
      return attempt.needsFullSync ? { ...request, sync: 'full' } : request;
    }
    // The rest of the function fails when it uses tx, which must not also end the process.
    Promise.resolve(result).catch(() => {});
    throw invalid(
      'the function of transactSync returned a promise, so nothing was committed; remove `async`, or use db.transact',
    );
  }, checkSync(options.sync));
  for (const callback of attempt.onCommit) callLater(callback, { versionstamp });
  return result as T;
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function checkSync(sync: SyncMode | undefined): SyncMode | undefined {
  if (sync === undefined || SYNC_MODES.includes(sync)) return sync;
  throw invalid(`sync must be one of ${SYNC_MODES.join(', ')}, not ${String(sync)}`);
}

/** Fills in the default limits. @throws FERRIS_INVALID_ARGUMENT */
export function limitsOf(options: TransactOptions): AttemptLimits & RetryLimits {
  let limits = LIMITS;
  for (const name of LIMIT_NAMES) {
    const given = options[name];
    if (given === undefined) continue;
    if (!(given > 0)) throw invalid(`${name} must be a number above 0, not ${String(given)}`);
    limits = { ...limits, [name]: given };
  }
  return limits;
}

/**
 * Runs the function under the age limit and the signal, and ends the attempt as soon as it settles.
 */
function runWithinLimits<T>(
  attempt: Attempt,
  signal: AbortSignal | undefined,
  run: () => T | PromiseLike<T>,
): Promise<T> {
  const { ageMsMax } = attempt.limits;
  return new Promise((resolve, reject) => {
    const aborted = (): void => settle(() => reject(signal?.reason));
    const age = new AgeTimer(ageMsMax, () => settle(() => reject(tooOld(ageMsMax))));
    attempt.onBeginning = (begun) => void age.pauseUntil(begun);
    signal?.addEventListener('abort', aborted);
    const settle = (finish: () => void): void => {
      age.end();
      signal?.removeEventListener('abort', aborted);
      attempt.end();
      finish();
    };
    const fail = (error: unknown): void => settle(() => reject(error));
    const succeed = (value: T): void => {
      const checking = attempt.check();
      if (checking === undefined) settle(() => resolve(value));
      else checking.then(() => settle(() => resolve(value)), fail);
    };
    try {
      const result = run();
      if (isThenable(result)) result.then(succeed, fail);
      else succeed(result);
    } catch (error) {
      fail(error);
    }
    void age.armIfSlow();
  });
}

/** The function as it was on import, because Jest's fake timers replace it. */
const { queueMicrotask } = globalThis;

/**
 * Defers an `onCommit` callback, so that its exception cannot make a committed transaction fail.
 */
function callLater<T>(call: (value: T) => void, value: T): void {
  queueMicrotask(() => call(value));
}

function tooOld(ageMsMax: number): FerrisError {
  const message = `a transaction took longer than ${ageMsMax} ms; shorten it, move slow calls outside it, or raise ageMsMax (except on a cluster)`;
  return new FerrisError('FERRIS_TOO_OLD', message);
}

function tooManyConflicts(tries: number, key: Uint8Array): FerrisError {
  const message =
    `transaction aborted after ${tries} ${tries === 1 ? 'conflict' : 'conflicts'} (last on key ${show(key)});` +
    ' retry later, read fewer keys, or use an atomic operation such as add(), and check that the function writes only through tx';
  return new FerrisError('FERRIS_CONFLICT', message);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Enforces `ageMsMax`. It pauses while the transaction waits for a read version. */
class AgeTimer {
  readonly #onExpired: () => void;
  #leftMs: number;
  #sinceMs = performance.now();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isPaused = false;
  #hasEnded = false;

  /** @param onExpired called once, when `ageMs` have elapsed */
  constructor(ageMs: number, onExpired: () => void) {
    this.#leftMs = ageMs;
    this.#onExpired = onExpired;
  }

  /** A function that only reads a local store ends within a few microtasks, and needs no timer. */
  async armIfSlow(): Promise<void> {
    const microtasks = hasFakeTimers() ? 0 : UNTIMED_MICROTASKS; // fake time can pass at once
    for (let i = 0; i < microtasks && !this.#hasEnded; i++) await undefined;
    this.#arm();
  }

  /** Pauses the timer until `begun` settles. */
  async pauseUntil(begun: Promise<unknown>): Promise<void> {
    clearTimeout(this.#timer);
    this.#isPaused = true;
    this.#leftMs -= performance.now() - this.#sinceMs;
    await begun.catch(() => {}); // the read reports the error
    this.#isPaused = false;
    this.#sinceMs = performance.now();
    this.#arm();
  }

  end(): void {
    this.#hasEnded = true;
    if (this.#timer !== undefined) clearTimeout(this.#timer);
  }

  #arm(): void {
    if (this.#hasEnded || this.#isPaused) return;
    clearTimeout(this.#timer);
    const leftMs = Math.ceil(this.#leftMs - (performance.now() - this.#sinceMs));
    this.#timer = setTimeout(this.#onExpired, Math.min(Math.max(leftMs, 0), TIMER_MS_MAX));
  }
}

/** Enough for a few reads. In a browser, they cost less than setting and clearing a timer. */
const UNTIMED_MICROTASKS = 16;

/** Node fires a timer immediately if its delay is longer than this. */
const TIMER_MS_MAX = 2 ** 31 - 1;
