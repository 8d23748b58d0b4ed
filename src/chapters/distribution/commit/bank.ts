// The cluster of the commit figures, in which two accounts are stored on different servers, and
// the questions that the figures ask about its state.
//
//     Ann   S1, S2        k   transfers 30 from Ann to Bob
//     Bob   S3, S4        m   adds up the balances

import { databaseNodes, FIRST_CLIENT } from '../../../kit/engine.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import { rangeAt } from '../../../kit/worlds/database/key-range.ts';
import { hasMajority, isServed } from '../../../kit/worlds/database/outage.ts';
import { type DatabaseState, databaseProjection } from '../../../kit/worlds/database/state.ts';
import type { Transfer } from '../../../kit/worlds/database/transfers.ts';
import { ms } from '../../../kit/worlds/time.ts';

export const ANN = 'account/0000';
const BOB = 'account/0001';
export const ACCOUNTS = [
  { name: 'Ann', key: ANN },
  { name: 'Bob', key: BOB },
] as const;
export const EACH = 100;
export const SUM = ACCOUNTS.length * EACH;
export const AMOUNT = 30;

export const PAYER = FIRST_CLIENT;
const COUNTER = FIRST_CLIENT + 1;

export const SEED = 22;
export const CLUSTER = {
  coordinators: 3,
  storage: 4,
  clients: 2,
  coordinator: { replicationFactor: 2 },
};
const nodes = databaseNodes(CLUSTER);
export const SERVERS: readonly number[] = [...nodes.coordinators, ...nodes.storage];
export const bankProjection = databaseProjection(nodes);

function commandOf(
  node: number,
  command: Extract<DatabaseAction, { do: 'command' }>['command'],
  forMs: number,
): DatabaseAction {
  return { do: 'command', node, command, forTicks: ms(forMs) };
}

/** Opens two accounts with 100 each and moves their ranges to different servers. */
export const SETUP: readonly DatabaseAction[] = [
  { do: 'run', ticks: ms(420) },
  commandOf(PAYER, { run: 'open', accounts: ACCOUNTS.length, amount: EACH }, 30),
  commandOf(COUNTER, { admin: 'split', at: BOB }, 12),
  commandOf(COUNTER, { admin: 'move', key: BOB, from: 11, to: 13 }, 25),
  commandOf(COUNTER, { admin: 'move', key: BOB, from: 12, to: 14 }, 60),
  // This read fills the client's cache of range locations.
  commandOf(PAYER, { run: 'sum', accounts: ACCOUNTS.length }, 80),
];

export const PAY = commandOf(PAYER, { run: 'transfer', from: 0, to: 1, amount: AMOUNT }, 20);
export const COUNT = commandOf(COUNTER, { run: 'sum', accounts: ACCOUNTS.length }, 600);

/** Returns the storage servers that serve an account. */
export function replicasOf({ ranges }: DatabaseState, key: string): number[] {
  return rangeAt(ranges, key)?.copies.flatMap(({ node, serves }) => (serves ? [node] : [])) ?? [];
}

/** Returns an account's balance as of the version that a storage server has applied. */
export function balanceOn({ storage, log }: DatabaseState, node: number, key: string): number {
  const applied = storage.find((one) => one.node === node)?.applied ?? 0;
  const writes = log.filter(({ version }) => version <= applied).flatMap(({ writes }) => writes);
  return Number(writes.findLast((write) => write.key === key)?.value ?? 0);
}

/** Returns the total that the second client read, or undefined if it has no response yet. */
export function countedIn({ transactions }: DatabaseState): string | undefined {
  const count = transactions.findLast(({ client, call }) => client === COUNTER && call === 'sum');
  return count?.outcome === 'committed' ? count.value : undefined;
}

/** Returns every attempt of the transfer, oldest first. */
export function transfersIn({ transactions }: DatabaseState): DatabaseState['transactions'] {
  return transactions.filter(({ call }) => call === 'transfer');
}

/** Returns the transfer's version in the log, or undefined if it is not in the log. */
export function transferIn(state: DatabaseState): number | undefined {
  const ids = transfersIn(state).map(({ id }) => id);
  return state.log.find(({ transaction }) => ids.includes(transaction?.id ?? 0))?.version;
}

/** Returns the latest transfer, if there is one, as the client's screen shows it. */
export function shownTransfers(state: DatabaseState, attempts: number): Transfer[] {
  return transfersIn(state)
    .slice(-1)
    .map(({ id, outcome, value, beganAtTicks, endedAtTicks }) => ({
      client: PAYER,
      from: 0,
      to: 1,
      amount: AMOUNT,
      id,
      attempts,
      beganAtTicks,
      endedAtTicks,
      outcome: value === 'refused' ? 'declined' : outcome === 'conflict' ? 'open' : outcome,
    }));
}

/** Returns the reason that no transfer can commit, if there is one. */
export function blockedBy(state: DatabaseState): string | undefined {
  if (!hasMajority(state)) return 'the coordinators have no majority';
  const lost = ACCOUNTS.find(({ key }) => {
    const range = rangeAt(state.ranges, key);
    return range !== undefined && !isServed(state, range);
  });
  return lost && `no replica of ${lost.name}’s account is up`;
}
