// The state that all parts of a client share.
//
// `DatabaseClient` implements `ClientContext` and passes itself to each part. A part that also
// needs another part declares an interface that extends this one, so no part depends on the whole
// client.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../env/program.ts';
import type { Calls } from './calls.ts';

/** A callback that receives the result of an operation. */
export type Done<T> = (result: T) => void;

export interface ClientContext {
  /** The time of the current step. */
  readonly nowTicks: number;
  readonly calls: Calls;
  readonly random: Random;
  /** The coordinators to contact first. */
  readonly coordinators: readonly NodeId[];
  /** The timeout of one attempt. */
  readonly timeoutTicks: number;
  /** The timeout of an operation, including its retries. */
  readonly totalTimeoutTicks: number;
  /** The pause between a refusal and the next attempt. */
  readonly pauseTicks: number;
}
