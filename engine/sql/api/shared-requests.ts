// Lets concurrent statements share a separate transaction (`SeparateRequest.sharedBy`). Otherwise
// every insert of a burst would reserve IDs for itself, and all but one would conflict and retry.

import { isFerrisError } from '../../base/errors.ts';
import { SqlError } from '../errors.ts';
import type { Outcome, SeparateRequest } from '../requests.ts';

const inFlight = new WeakMap<object, Promise<Outcome>>();

/** Calls `run`, unless another request is in flight for the same object. It then waits for that one. */
export function runOrJoin(
  { sharedBy }: SeparateRequest,
  run: () => Promise<Outcome>,
): Promise<Outcome> {
  if (sharedBy === undefined) return run();
  const other = inFlight.get(sharedBy);
  // The extra `then` lets the statement that made the request use its result first.
  if (other !== undefined) return other.then(outcomeOfWaiter);
  const outcome = run().finally(() => inFlight.delete(sharedBy));
  inFlight.set(sharedBy, outcome);
  return outcome;
}

/** A failure of the database applies to every statement, but an error in the steps does not. */
function outcomeOfWaiter(outcome: Outcome): Outcome {
  const isShared =
    !outcome.ok && isFerrisError(outcome.error) && !(outcome.error instanceof SqlError);
  return isShared ? outcome : { ok: true, value: undefined };
}
