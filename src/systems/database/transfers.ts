// Tracks each client's latest transfer across its attempts. Transaction events identify an attempt,
// but not the accounts and the amount that the workload chose.

import type { Recorded } from '../../kit/engine.ts';
import type { DatabaseWorldEvent } from './world.ts';

export interface TransferOrder {
  readonly client: number;
  /** Account numbers. */
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

export interface Transfer extends TransferOrder {
  /** The transaction ID of the current attempt, or 0 before the first one. */
  readonly id: number;
  readonly attempts: number;
  readonly beganAtTicks: number;
  readonly endedAtTicks: number | undefined;
  /** `declined` means that the balance was too low. */
  readonly outcome: 'open' | 'committed' | 'declined' | 'unknown' | 'failed';
}

/** Makes `order` its client's latest transfer. */
export function withOrder(
  transfers: readonly Transfer[],
  order: TransferOrder,
  beganAtTicks: number,
): readonly Transfer[] {
  const others = transfers.filter(({ client }) => client !== order.client);
  const unstarted = { id: 0, attempts: 0, endedAtTicks: undefined, outcome: 'open' } as const;
  return [...others, { ...order, ...unstarted, beganAtTicks }];
}

export function projectTransfers(
  transfers: readonly Transfer[],
  { event, node, timeTicks }: Recorded<DatabaseWorldEvent>,
): readonly Transfer[] {
  if (event.type !== 'transaction.begin' && event.type !== 'transaction.end') return transfers;
  const at = transfers.findIndex(({ client, outcome }) => client === node && outcome === 'open');
  const open = transfers[at];
  if (open === undefined || event.call !== 'transfer') return transfers;
  if (event.type === 'transaction.begin')
    return transfers.with(at, { ...open, id: event.id, attempts: open.attempts + 1 });
  if (event.id !== open.id || event.outcome === 'conflict') return transfers;
  const isDeclined = event.outcome === 'committed' && event.value === 'refused';
  const outcome = isDeclined ? 'declined' : event.outcome;
  return transfers.with(at, { ...open, outcome, endedAtTicks: timeTicks });
}
