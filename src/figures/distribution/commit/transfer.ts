// A transfer between two accounts on different servers, and one server that is killed after one of
// its messages. Then another client counts the money.
//
//     ann   S1, S2        k   transfers 30 from ann to bob
//     bob   S3, S4        l   counts
//
// A moment is a step of the world in which something was sent: what one step sends leaves at once.

import { FIRST_CLIENT, type Recorded, TICKS_PER_MS } from '../../../../engine/index.ts';
import { madeBy } from '../../../exercise/history.ts';
import { letterOf } from '../../../marks/nodes.ts';
import type { DatabaseAction } from '../../shared/database/actions.ts';
import type { DatabaseWorldEvent } from '../../shared/database/machine.ts';
import { databaseScenario } from '../../shared/database/scenario.ts';
import { type DatabaseState, storageIn } from '../../shared/database/state.ts';

export const ANN = 'account/0000';
export const BOB = 'account/0001';
const ACCOUNTS = 2;
const EACH = 100;
export const SUM = ACCOUNTS * EACH;
export const AMOUNT = 30;

export const PAYER = FIRST_CLIENT;
const COUNTER = FIRST_CLIENT + 1;
const COORDINATORS = [1, 2, 3];
const STORAGE = [11, 12, 13, 14];
export const SERVERS: readonly number[] = [...COORDINATORS, ...STORAGE];
/** All that can be killed, the client of the transfer first. The one that counts lives on. */
export const VICTIMS: readonly number[] = [PAYER, ...SERVERS];

const ms = (count: number) => count * TICKS_PER_MS;

function ask(
  node: number,
  command: Extract<DatabaseAction, { do: 'command' }>['command'],
  forMs: number,
): DatabaseAction {
  return { do: 'command', node, command, forTicks: ms(forMs) };
}

/** Two accounts with 100 each, and their ranges on different servers. */
export const SETUP: readonly DatabaseAction[] = [
  { do: 'run', ticks: ms(420) },
  ask(PAYER, { run: 'open', accounts: ACCOUNTS, amount: EACH }, 30),
  ask(COUNTER, { admin: 'split', at: BOB }, 12),
  ask(COUNTER, { admin: 'move', key: BOB, from: 11, to: 13 }, 25),
  ask(COUNTER, { admin: 'move', key: BOB, from: 12, to: 14 }, 60),
  // By this it learns where the accounts are.
  ask(PAYER, { run: 'sum', accounts: ACCOUNTS }, 80),
];

export const PAY = ask(PAYER, { run: 'transfer', from: 0, to: 1, amount: AMOUNT }, 20);
const COUNT = ask(COUNTER, { run: 'sum', accounts: ACCOUNTS }, 600);

const options = {
  seed: 22,
  coordinators: COORDINATORS.length,
  storage: STORAGE.length,
  clients: 2,
  coordinator: { copies: 2 },
};

const undisturbed = databaseScenario({
  ...options,
  id: 'transfer-undisturbed',
  script: [...SETUP, PAY],
  opening: ['Ann and Bob have 100 each, on different servers.'],
});

/** A step of the transfer in which something was sent. */
export interface Moment {
  /** Of the transfer, up to the end of the step. */
  readonly events: number;
  readonly node: number;
  /** What was sent, each kind once. */
  readonly names: readonly string[];
}

/** From the first message to when every storage server has the transfer. */
export const MOMENTS: readonly Moment[] = momentsOf();

function momentsOf(): Moment[] {
  const { entries } = madeBy(undisturbed, undisturbed.script);
  const first = entries.findIndex(
    ({ event }) => event.type === 'transaction.begin' && event.call === 'transfer',
  );
  const last = entries.findLastIndex(({ event }) => event.type === 'storage.apply');
  const steps = new Map<string, Moment>();
  for (const { event, index, node, timeTicks } of entries.slice(first, last + 1)) {
    if (event.type !== 'net.send') continue;
    const step = `${node} ${timeTicks}`;
    const names = new Set(steps.get(step)?.names).add(event.name);
    steps.set(step, { events: index + 1 - first, node, names: [...names] });
  }
  return [...steps.values()];
}

/** Without a leader the others first have to notice, and so have the storage servers. */
const AFTER_COORDINATOR = ms(1_200);
const AFTER_OTHERS = ms(300);

/** The transfer, a server that is killed after a moment of it, and the count. */
export function killed(victim: number, { events }: Moment): DatabaseAction[] {
  const forTicks = COORDINATORS.includes(victim) ? AFTER_COORDINATOR : AFTER_OTHERS;
  return [...SETUP, { ...PAY, events }, { do: 'crash', node: victim, forTicks }, COUNT];
}

const [leader = 0] = COORDINATORS;
const appending = MOMENTS.find(({ names }) => names.includes('append')) as Moment;

export const transfer = databaseScenario({
  ...options,
  id: 'transfer',
  script: killed(leader, appending),
  opening: [
    `Ann and Bob have ${EACH} each, on different servers. ${letterOf(PAYER)} transfers ${AMOUNT}.`,
  ],
  poster: whenCounted,
  posed: (state) => [
    `${letterOf(leader)} was killed in the middle of the transfer. Afterwards another client counts the money: ${countedIn(state)}.`,
  ],
});

/** How many events in the last transaction has ended: that is the count. */
export function whenCounted(entries: readonly Recorded<DatabaseWorldEvent>[]): number {
  return entries.findLastIndex(({ event }) => event.type === 'transaction.end') + 1;
}

/** Who is killed after which moment, as a run of this figure says it. */
export function killIn(actions: readonly DatabaseAction[]): { victim: number; moment: number } {
  const crash = actions.find((action) => action.do === 'crash');
  const events = actions[SETUP.length]?.events;
  const moment = MOMENTS.findIndex((one) => one.events === events);
  return { victim: crash?.node ?? leader, moment: Math.max(0, moment) };
}

export interface Balance {
  readonly node: number;
  readonly isDown: boolean;
  /** Undefined: it has nothing yet. */
  readonly balance: number | undefined;
}

/** What each storage server of an account has on it, as far as it has followed the log. */
export function balancesOf(state: DatabaseState, key: string): readonly Balance[] {
  const range = state.ranges.findLast(({ start }) => start <= key);
  const nodes = (range?.copies ?? []).map(({ node }) => node).sort((a, b) => a - b);
  return storageIn(state)
    .filter(({ node }) => nodes.includes(node))
    .map(({ node, applied, machine }) => {
      const writes = state.log.filter(({ version }) => version <= applied).flatMap((v) => v.writes);
      const value = writes.findLast((write) => write.key === key)?.value;
      return { node, isDown: machine === 'down', balance: value && Number(value) };
    }) as readonly Balance[];
}

/** What the other client has counted at the end; undefined while it has no answer. */
export function countedIn({ transactions }: DatabaseState): string | undefined {
  const count = transactions.findLast(({ client, call }) => client === COUNTER && call === 'sum');
  return count?.outcome === 'committed' ? count.value : undefined;
}

/** Every try of a transfer, the newest last. */
export function transfersIn({ transactions }: DatabaseState): DatabaseState['transactions'] {
  return transactions.filter(({ call }) => call === 'transfer');
}

/** Where the transfer stands in the log; undefined: it doesn't. */
export function transferIn(state: DatabaseState): number | undefined {
  const ids = transfersIn(state).map(({ id }) => id);
  return state.log.find(({ transaction }) => ids.includes(transaction?.id ?? 0))?.version;
}
