// Retries the separate transactions of ID reservations, index builds and ANALYZE. Each of them is
// safe to repeat, even after an attempt whose outcome is unknown.

import { type ErrorCode, isFerrisError } from '../../base/errors.ts';
import { SqlError } from '../errors.ts';
import { type SeparateRequest, type Steps, separately } from '../requests.ts';

/** The number of consecutive failures at which to give up. It is lower for slow failures. */
const FAILURES_MAX: Partial<Record<ErrorCode, number>> = {
  FERRIS_CONFLICT: 100,
  FERRIS_TOO_LARGE: 20,
  FERRIS_TOO_OLD: 20,
  FERRIS_UNKNOWN_OUTCOME: 20,
  FERRIS_NO_QUORUM: 3,
};

/**
 * Commits the steps that `attempt` returns in their own transaction, and returns their result.
 * @param sharedBy see `SeparateRequest`; `T` must then include undefined
 */
export function* commitSeparately<T>(
  purpose: SeparateRequest['purpose'],
  attempt: (failures: number) => Steps<T>,
  sharedBy?: object,
): Steps<T> {
  for (let failures = 0; ; failures++) {
    const outcome = yield* separately(purpose, attempt(failures), failures, sharedBy);
    if (outcome.ok) return outcome.value;
    const { error } = outcome;
    // A SqlError is the verdict of the steps themselves, and another attempt would repeat it.
    const isTransient = isFerrisError(error) && !(error instanceof SqlError);
    if (!isTransient || failures + 1 >= (FAILURES_MAX[error.code] ?? 0)) throw error;
  }
}
