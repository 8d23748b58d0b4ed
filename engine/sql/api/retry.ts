// `retryConflicts`, which gives the transactions of connections and ORMs the retry policy of
// `db.transact`.

import { sleep } from '../../api/scheduling.ts';
import { limitsOf } from '../../api/transact.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { type KnownOptions, optionsOf } from '../../base/options.ts';
import { Xoshiro } from '../../base/xoshiro.ts';
import { Retries, type RetryLimits } from '../../txn/retries.ts';
import { SYSTEM_ENV } from './system-env.ts';

const RETRY_OPTIONS: KnownOptions<RetryLimits> = { triesMax: true, retryMsMax: true };

/**
 * Calls `run`, and calls it again with exponential backoff while it fails with FERRIS_CONFLICT.
 * `run` must contain one whole transaction, and its other effects must be safe to repeat.
 * @throws the last conflict once a limit is reached, and any other error of `run`
 * @example
 * await retryConflicts(() => connection.exec('BEGIN; UPDATE stock SET units = 0; COMMIT'));
 */
export async function retryConflicts<T>(
  run: () => PromiseLike<T>,
  options?: Partial<RetryLimits>,
): Promise<T> {
  if (typeof run !== 'function') {
    const message = 'retryConflicts needs a function that starts the transaction';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const limits = limitsOf(optionsOf('retryConflicts', options, RETRY_OPTIONS));
  const retries = new Retries(limits, new Xoshiro(SYSTEM_ENV.random()), performance.now());
  for (;;) {
    try {
      return await run();
    } catch (error) {
      const pauseMs = isConflict(error) ? retries.pauseMs(performance.now()) : undefined;
      if (pauseMs === undefined) throw error;
      if (pauseMs > 0) await sleep(pauseMs);
    }
  }
}

/** Drizzle reports the error of a statement as the cause of its own error. */
function isConflict(error: unknown): boolean {
  const isWrapped = error instanceof Error && !(error instanceof FerrisError);
  return isFerrisError(isWrapped ? error.cause : error, 'FERRIS_CONFLICT');
}
