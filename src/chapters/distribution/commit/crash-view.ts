// Adapts a step of the transfer to the props of the cluster map.

import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import type { Transfer } from '../../../kit/worlds/database/transfers.ts';
import type { CrashState } from './crash-scenario.ts';
import { AMOUNT, PAYER, transfersIn } from './transfer-scenario.ts';

/** The nominal duration of a hop. */
export const HOP_TICKS = 1_000;

/**
 * Returns the state to draw. The coins of one step really leave up to a millisecond apart, but they
 * are drawn traveling together, and a server's balance changes only after its coin has arrived.
 */
export function drawnState(now: CrashState, previous: CrashState): DatabaseState {
  const { database, coins, step } = now;
  const { cluster } = database;
  const messages = cluster.network.messages.map((message) =>
    coins.some((coin) => coin.message === message.id)
      ? { ...message, fate: 'flying' as const, sentAtTicks: 0, arrivesAtTicks: HOP_TICKS }
      : message,
  );
  return {
    ...database,
    storage: (step === 'transfer.deliver' ? previous.database : database).storage,
    cluster: { ...cluster, network: { ...cluster.network, messages } },
  };
}

/** Returns the transfer as the client's screen shows it. */
export function shownTransfer({ database, requests }: CrashState): Transfer[] {
  const {
    id = 0,
    outcome = 'open',
    beganAtTicks = 0,
    endedAtTicks,
  } = transfersIn(database).at(-1) ?? {};
  const order = { client: PAYER, from: 0, to: 1, amount: AMOUNT };
  const shown = outcome === 'conflict' ? 'open' : outcome;
  return [{ ...order, id, attempts: requests, beganAtTicks, endedAtTicks, outcome: shown }];
}
