// The retry loop of a `SteppedTransaction`. It retries after a conflict or an expired read version,
// but never after an unknown outcome.

import { Xoshiro } from '../../base/xoshiro.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { DEFAULT_RETRY_LIMITS, Retries } from '../../txn/retries.ts';
import type { Isolation } from '../../txn/transaction-state.ts';
import type { Version } from '../records.ts';
import type { DatabaseClient } from './database-client.ts';
import { type Steps, waitFor } from './steps.ts';
import { SteppedTransaction, TransactionFailed } from './transaction.ts';

export type TransactResult<T> =
  | { readonly outcome: 'committed'; readonly value: T; readonly version: Version }
  /** The transaction may have been committed, or may be committed later, so it is not retried. */
  | { readonly outcome: 'unknown' }
  /** Nothing was written. `reason` is the failure of the last attempt. */
  | { readonly outcome: 'failed'; readonly reason: 'conflict' | 'too old' | 'no answer' };

/** Runs `body` and commits its writes, retrying as necessary. */
export function* transact<T>(
  client: DatabaseClient,
  body: (tx: SteppedTransaction) => Steps<T>,
  isolation?: Isolation,
): Steps<TransactResult<T>> {
  const nowMs = () => client.nowTicks / TICKS_PER_MS;
  const retries = new Retries(DEFAULT_RETRY_LIMITS, new Xoshiro(client.random.u32()), nowMs());
  for (;;) {
    const tx = new SteppedTransaction(client, isolation);
    let reason: 'conflict' | 'too old' | 'no answer';
    try {
      const value = yield* body(tx);
      const decision = yield* tx.commit();
      if (decision === undefined) return { outcome: 'unknown' };
      const { outcome, version } = decision;
      if (outcome === 'done') return { outcome: 'committed', value, version };
      reason = outcome === 'conflict' || outcome === 'too old' ? outcome : 'no answer';
    } catch (error) {
      if (!(error instanceof TransactionFailed)) throw error;
      reason = error.failure;
    }
    const pauseMs = retries.pauseMs(nowMs());
    if (pauseMs === undefined || reason === 'no answer') return { outcome: 'failed', reason };
    if (pauseMs > 0)
      yield* waitFor<void>((resume) =>
        client.calls.later(client.nowTicks, resume, pauseMs * TICKS_PER_MS),
      );
  }
}
