// `db.transact`: run a function, commit what it wrote, and run it again when others were first.
//
//     run fn(tx) --> commit --> committed ---------------------> resolve with what fn returned
//         ^             |
//         '-- pause <-- conflict: what it read has changed
//
// 1. What fn throws ends it: nothing is written, and it isn't tried again.
// 2. Only a conflict is tried again. After any other error of the commit nobody knows here whether
//    it was made, so the caller is told.
// 3. It settles, whatever fn does: after `ageMsMax` it ends, though fn may still be running.

import { show } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { Xoshiro } from '../base/xoshiro.ts';
import type { UserMerge } from '../lsm/operators.ts';
import { SYNC_MODES, type SyncMode } from '../lsm/options.ts';
import { Retries, type RetryLimits } from '../txn/retries.ts';
import { ISOLATIONS, type Isolation } from '../txn/transaction-state.ts';
import type { Backend } from './backend.ts';
import type { Clock } from './clock.ts';
import { type Encoding, isThenable } from './encoding.ts';
import { checkSignal } from './entry-scan.ts';
import { sleep } from './scheduling.ts';
import { type Committed, Transaction } from './transaction.ts';
import { Age } from './transaction-age.ts';
import { Attempt, type AttemptLimits } from './transaction-attempt.ts';
import { Nesting } from './transaction-nesting.ts';
import { warnOnce } from './warnings.ts';

/** How a transaction is run. */
export interface TransactOptions extends Partial<AttemptLimits>, Partial<RetryLimits> {
  /** What it may see of others, and they of it. Default 'serializable': as if one ran after the other. */
  readonly isolation?: Isolation | undefined;
  /** When the promise resolves; see `SyncMode`. With 'full', what was read is durable too. Default: the database's own. */
  readonly sync?: SyncMode | undefined;
  /** Ends it when it is aborted, unless it is committed: rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Decides how long the pauses between tries are. Default: chance. */
  readonly seed?: number | undefined;
}

/** What a transaction runs on. */
export interface TransactionHome<D extends Encoding> {
  readonly backend: Backend;
  readonly encoding: D;
  readonly clock: Clock;
  readonly merge: UserMerge | undefined;
}

/** The limits that FoundationDB's users know, and how long to go on trying. */
const LIMITS: AttemptLimits & RetryLimits = {
  ageMsMax: 5_000,
  bytesMax: 10_000_000,
  keyBytesMax: 10_000,
  valueBytesMax: 100_000,
  triesMax: 100,
  retryMsMax: 10_000,
};

/** See `Database.transact`. */
export async function transact<T, D extends Encoding>(
  home: TransactionHome<D>,
  run: (tx: Transaction<D>) => T | PromiseLike<T>,
  options: TransactOptions,
): Promise<T> {
  if (typeof run !== 'function')
    throw invalid('transact needs a function, such as async (tx) => …');
  Nesting.check(home.backend);
  const { isolation = 'serializable', signal } = options;
  if (!ISOLATIONS.includes(isolation))
    throw invalid(`isolation must be one of ${ISOLATIONS.join(', ')}, not ${String(isolation)}`);
  checkSignal(signal)?.throwIfAborted();
  const limits = limitsOf(options);
  const sync = syncOf(options);
  const { versionWindowMs = Number.POSITIVE_INFINITY } = home.backend.facts;
  if (limits.ageMsMax > versionWindowMs)
    warnOnce(
      `ageMsMax cannot extend the ${versionWindowMs} ms for which a cluster keeps a transaction's read version; split the transaction, or use db.snapshot() for long reads`,
    );
  const startedMs = performance.now();
  let retries: Retries | undefined;
  for (;;) {
    const attempt = new Attempt(home.backend, isolation, limits, home.merge);
    const then: ((committed: Committed) => void)[] = [];
    const tx = new Transaction(attempt, home.encoding, home.clock, then);
    let result: T;
    try {
      result = await within(attempt, signal, () => Nesting.run(home.backend, () => run(tx)));
    } catch (error) {
      attempt.abandon();
      throw error;
    }
    const answer = await attempt.commit(sync);
    if (answer.conflict === undefined) {
      for (const call of then) callLater(call, { versionstamp: answer.versionstamp });
      return result;
    }
    retries ??= new Retries(limits, new Xoshiro(options.seed ?? startedMs * 1000), startedMs);
    const pauseMs = retries.pauseMs(performance.now());
    if (pauseMs === undefined) throw givenUp(retries.tries, answer.conflict);
    if (pauseMs > 0) await sleep(pauseMs);
    signal?.throwIfAborted();
  }
}

/** An invalid mode falls back to the database's default, so that it cannot weaken durability. */
function syncOf({ sync }: TransactOptions): SyncMode | undefined {
  if (sync === undefined || SYNC_MODES.includes(sync)) return sync;
  warnOnce(
    `sync must be one of ${SYNC_MODES.join(', ')}, not ${String(sync)}; transact uses the database's default instead`,
  );
  return undefined;
}

function limitsOf(options: TransactOptions): AttemptLimits & RetryLimits {
  const limits = { ...LIMITS };
  for (const name of Object.keys(LIMITS) as (keyof typeof LIMITS)[]) {
    const given = options[name];
    if (given === undefined) continue;
    if (!(given > 0)) throw invalid(`${name} must be a number above 0, not ${String(given)}`);
    limits[name] = given;
  }
  return limits;
}

/** What `run` gives, unless it takes too long or is aborted first. The attempt ends at once when it has. */
function within<T>(
  attempt: Attempt,
  signal: AbortSignal | undefined,
  run: () => T | PromiseLike<T>,
): Promise<T> {
  const { ageMsMax } = attempt.limits;
  return new Promise((resolve, reject) => {
    const aborted = (): void => settle(() => reject(signal?.reason));
    const age = new Age(ageMsMax, () => settle(() => reject(tooOld(ageMsMax))));
    attempt.whenBeginning = (begun) => void age.waitFor(begun);
    signal?.addEventListener('abort', aborted);
    const settle = (how: () => void): void => {
      age.end();
      signal?.removeEventListener('abort', aborted);
      attempt.end();
      how();
    };
    try {
      const result = run();
      if (isThenable(result))
        result.then(
          (value) => settle(() => resolve(value)),
          (error) => settle(() => reject(error)),
        );
      else settle(() => resolve(result));
    } catch (error) {
      settle(() => reject(error));
    }
  });
}

/** An error in what was to happen after the commit is the program's own: the commit stands. */
function callLater<T>(call: (value: T) => void, value: T): void {
  queueMicrotask(() => call(value));
}

function tooOld(ageMsMax: number): FerrisError {
  const message = `a transaction took longer than ${ageMsMax} ms; do less in it, and wait for others outside of it, or raise ageMsMax (except on a cluster)`;
  return new FerrisError('FERRIS_TOO_OLD', message);
}

function givenUp(tries: number, key: Uint8Array): FerrisError {
  const message =
    `tried ${tries} times, and each time others had written what was read, the last time ${show(key)};` +
    ' try again later, read less, or use add and its kind (does the function itself write past its tx?)';
  return new FerrisError('FERRIS_CONFLICT', message);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
