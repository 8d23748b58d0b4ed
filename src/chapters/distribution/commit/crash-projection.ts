// The state of the opening commit figure, and its adaptation to the cluster map.

import type { Recorded } from '../../../kit/engine.ts';
import type { DatabaseState } from '../../../systems/database/state.ts';
import type { MessageView } from '../../../systems/raft/projection/network.ts';
import { ACCOUNTS, bankProjection, PAYER, replicasOf, WRITES_TEXT } from './bank.ts';
import type { Coin, TransferStep } from './recorder.ts';

export interface CrashState extends Pick<TransferStep, 'coins' | 'entry'> {
  readonly database: DatabaseState;
  readonly step: TransferStep['type'] | undefined;
  /** The number of commit requests that the client has sent. */
  readonly requests: number;
  readonly isClientDown: boolean;
}

export const INITIAL: CrashState = {
  database: bankProjection.initial,
  step: undefined,
  coins: [],
  entry: 0,
  requests: 0,
  isClientDown: false,
};

export function project(state: CrashState, { event }: Recorded<TransferStep>): CrashState {
  const { type, node, entry, events } = event;
  const database = events.reduce(bankProjection.project, state.database);
  const isFlying = ({ message }: Coin) =>
    database.cluster.network.messages.some(({ id, fate }) => id === message && fate === 'flying');
  // A crash does not recall the messages that have already been sent.
  const coins = type === 'transfer.crash' ? state.coins.filter(isFlying) : event.coins;
  const requests = state.requests + (type === 'transfer.request' ? 1 : 0);
  const isClientDown = state.isClientDown || (type === 'transfer.crash' && node === PAYER);
  return { database, step: type, coins, entry, requests, isClientDown };
}

/** Returns a message's contents: both new balances, a storage server's own, or the response. */
export function cargoText(
  { coins, database }: CrashState,
  { id, to }: MessageView,
): string | undefined {
  const coin = coins.find(({ message }) => message === id);
  if (coin === undefined || to === PAYER) return coin?.label;
  const account = ACCOUNTS.find(({ key }) => replicasOf(database, key).includes(to));
  return account ? `$${account.newBalance}` : WRITES_TEXT;
}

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
