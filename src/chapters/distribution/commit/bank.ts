// The bank of the commit figures: its cluster, its clients' commands, and queries of its state.
//
// Ann's account is on the storage servers S1 and S2, and Bob's is on S3 and S4. One client, the
// payer, transfers $30 from Ann to Bob. Another, the auditor, then adds up the balances.

import { databaseNodes, FIRST_CLIENT } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import { rangeAt } from '../../../systems/database/key-range.ts';
import { hasMajority, isServed } from '../../../systems/database/outage.ts';
import { type DatabaseState, databaseProjection } from '../../../systems/database/state.ts';
import type { Transfer } from '../../../systems/database/transfers.ts';

export const ANN = 'account/0000';
const BOB = 'account/0001';
export const OPENING_BALANCE = 100;
export const AMOUNT = 30;
export const ACCOUNTS = [
  { name: 'Ann', key: ANN, newBalance: OPENING_BALANCE - AMOUNT },
  { name: 'Bob', key: BOB, newBalance: OPENING_BALANCE + AMOUNT },
] as const;
/** The writes in the transfer's request and log entry, one on each line. */
export const WRITES_TEXT = ACCOUNTS.map(({ name, newBalance }) => `${name} $${newBalance}`).join(
  '\n',
);
export const TOTAL_BALANCE = ACCOUNTS.length * OPENING_BALANCE;
/** A transfer identifies accounts by their positions in `ACCOUNTS`. */
const ANN_TO_BOB = { from: 0, to: 1, amount: AMOUNT };

export const PAYER = FIRST_CLIENT;
const AUDITOR = FIRST_CLIENT + 1;

export const SEED = 22;
export const CLUSTER = {
  coordinators: 3,
  storage: 4,
  clients: 2,
  coordinator: { replicationFactor: 2 },
};
const nodes = databaseNodes(CLUSTER);
const [S1, S2, S3, S4] = nodes.storage;
export const SERVERS: readonly number[] = [...nodes.coordinators, ...nodes.storage];
export const bankProjection = databaseProjection(nodes);

/** Returns an action that gives a client a command, and then runs the cluster for `forMs`. */
export function commandOf(
  node: number,
  command: Extract<DatabaseAction, { do: 'command' }>['command'],
  forMs: number,
): DatabaseAction {
  return { do: 'command', node, command, forTicks: ms(forMs) };
}

/** Waits for the cluster to start, opens both accounts, and moves Bob's to its own servers. */
export const SETUP: readonly DatabaseAction[] = [
  { do: 'run', ticks: ms(420) },
  commandOf(PAYER, { run: 'open', accounts: ACCOUNTS.length, amount: OPENING_BALANCE }, 30),
  commandOf(AUDITOR, { admin: 'split', at: BOB }, 12),
  commandOf(AUDITOR, { admin: 'move', key: BOB, from: S1!, to: S3! }, 25),
  commandOf(AUDITOR, { admin: 'move', key: BOB, from: S2!, to: S4! }, 60),
  // This read fills the client's cache of range locations.
  commandOf(PAYER, { run: 'sum', accounts: ACCOUNTS.length }, 80),
];

export const TRANSFER = commandOf(PAYER, { run: 'transfer', ...ANN_TO_BOB }, 20);
export const AUDIT = commandOf(AUDITOR, { run: 'sum', accounts: ACCOUNTS.length }, 600);

/** Returns the storage servers that serve an account. */
export function replicasOf({ ranges }: DatabaseState, key: string): number[] {
  return rangeAt(ranges, key)?.copies.flatMap(({ node, serves }) => (serves ? [node] : [])) ?? [];
}

/** Returns an account's balance as of the version that a storage server has applied. */
export function balanceOn({ storage, log }: DatabaseState, node: number, key: string): number {
  const applied = storage.find((server) => server.node === node)?.applied ?? 0;
  const writes = log.filter(({ version }) => version <= applied).flatMap(({ writes }) => writes);
  return Number(writes.findLast((write) => write.key === key)?.value ?? 0);
}

/** Returns the total that the auditor read, or undefined if it has no response yet. */
export function auditedTotal({ transactions }: DatabaseState): string | undefined {
  const audit = transactions.findLast(({ client, call }) => client === AUDITOR && call === 'sum');
  return audit?.outcome === 'committed' ? audit.value : undefined;
}

/** Returns every attempt of the transfer, oldest first. */
export function transferAttempts({ transactions }: DatabaseState): DatabaseState['transactions'] {
  return transactions.filter(({ call }) => call === 'transfer');
}

/** Returns the transfer's version in the log, or undefined if no attempt has committed. */
export function commitVersion(state: DatabaseState): number | undefined {
  const ids = transferAttempts(state).map(({ id }) => id);
  return state.log.find(({ transaction }) => ids.includes(transaction?.id ?? 0))?.version;
}

/** Returns the latest transfer, if there is one, as the client's screen shows it. */
export function shownTransfers(state: DatabaseState, attempts: number): Transfer[] {
  return transferAttempts(state)
    .slice(-1)
    .map(({ id, outcome, value, beganAtTicks, endedAtTicks }) => ({
      client: PAYER,
      ...ANN_TO_BOB,
      id,
      attempts,
      beganAtTicks,
      endedAtTicks,
      // The client retries after a conflict, so the transfer is still open.
      outcome: value === 'refused' ? 'declined' : outcome === 'conflict' ? 'open' : outcome,
    }));
}

/** Returns the reason that no transfer can commit, if there is one. */
export function outageCause(state: DatabaseState): string | undefined {
  if (!hasMajority(state)) return 'the coordinators have no majority';
  const lost = ACCOUNTS.find(({ key }) => {
    const range = rangeAt(state.ranges, key);
    return range !== undefined && !isServed(state, range);
  });
  return lost && `no replica of ${lost.name}’s account is up`;
}
