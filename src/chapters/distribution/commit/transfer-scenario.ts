// Scenario: a transfer between two accounts on different servers, during which one node crashes
// after sending a message. A second client then sums the balances.
//
//     ann   S1, S2        k   transfers 30 from ann to bob
//     bob   S3, S4        m   counts
//
// A moment is a simulation step that sends messages. All messages of a step leave together.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { FIRST_CLIENT, type Recorded } from '../../../kit/engine.ts';
import { madeBy } from '../../../kit/exercise/history.ts';
import type { StepDrafts } from '../../../kit/play/steps.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import { rangeAt } from '../../../kit/worlds/database/key-line.ts';
import type { DatabaseWorldEvent } from '../../../kit/worlds/database/machine.ts';
import { hasMajority, isServed } from '../../../kit/worlds/database/outage.ts';
import { databaseScenario } from '../../../kit/worlds/database/scenario.ts';
import { type DatabaseState, storageIn } from '../../../kit/worlds/database/state.ts';
import { type DatabasePassage, narrateDatabase } from '../../../kit/worlds/database/story.ts';
import { ms } from '../../../kit/worlds/time.ts';

export const ANN = 'account/0000';
export const BOB = 'account/0001';
export const ACCOUNTS = [
  { name: 'Ann', key: ANN },
  { name: 'Bob', key: BOB },
] as const;
export const EACH = 100;
export const SUM = ACCOUNTS.length * EACH;
export const AMOUNT = 30;

export const PAYER = FIRST_CLIENT;
const COUNTER = FIRST_CLIENT + 1;
const COORDINATORS = [1, 2, 3];
const STORAGE = [11, 12, 13, 14];
export const SERVERS: readonly number[] = [...COORDINATORS, ...STORAGE];
/** The nodes that can crash, starting with the paying client. The counting client never crashes. */
export const VICTIMS: readonly number[] = [PAYER, ...SERVERS];

function ask(
  node: number,
  command: Extract<DatabaseAction, { do: 'command' }>['command'],
  forMs: number,
): DatabaseAction {
  return { do: 'command', node, command, forTicks: ms(forMs) };
}

/** Opens two accounts with 100 each and moves their ranges to different servers. */
export const SETUP: readonly DatabaseAction[] = [
  { do: 'run', ticks: ms(420) },
  ask(PAYER, { run: 'open', accounts: ACCOUNTS.length, amount: EACH }, 30),
  ask(COUNTER, { admin: 'split', at: BOB }, 12),
  ask(COUNTER, { admin: 'move', key: BOB, from: 11, to: 13 }, 25),
  ask(COUNTER, { admin: 'move', key: BOB, from: 12, to: 14 }, 60),
  // This read fills the client's cache of range locations.
  ask(PAYER, { run: 'sum', accounts: ACCOUNTS.length }, 80),
];

export const PAY = ask(PAYER, { run: 'transfer', from: 0, to: 1, amount: AMOUNT }, 20);
export const COUNT = ask(COUNTER, { run: 'sum', accounts: ACCOUNTS.length }, 600);

const options = {
  seed: 22,
  coordinators: COORDINATORS.length,
  storage: STORAGE.length,
  clients: 2,
  coordinator: { replicationFactor: 2 },
};

const undisturbed = databaseScenario({
  ...options,
  id: 'transfer-undisturbed',
  script: [...SETUP, PAY],
  opening: ['Ann and Bob have 100 each, on different servers.'],
});

/** A step of the transfer that sends messages. */
export interface Moment {
  /** The number of the transfer's events up to the end of this step. */
  readonly events: number;
  readonly node: number;
  /** The distinct message types that were sent. */
  readonly names: readonly string[];
}

/** The steps from the first message until every storage server has applied the transfer. */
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

/** Longer, because the other coordinators and the storage servers must detect a lost leader. */
const AFTER_COORDINATOR = ms(1_200);
const AFTER_OTHERS = ms(300);

/**
 * Returns the actions that start the transfer, crash `victim` at a moment, and sum the balances.
 */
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
  narrate,
  poster: whenCounted,
  prompt: (state) => [
    `${letterOf(leader)} crashed during the transfer. Afterward, another client adds up the balances: ${countedIn(state)}.`,
  ],
});

function narrate(passage: DatabasePassage): StepDrafts {
  const { action, before, after } = passage;
  const whole = JSON.stringify({ ...action, events: undefined });
  const setup = SETUP.findIndex((one) => JSON.stringify(one) === whole);
  if (setup === SETUP.length - 1)
    return [{ caption: 'Ann’s account is on S1 and S2, and Bob’s is on S3 and S4.' }];
  if (setup >= 0) return [];
  const steps = narrateDatabase(passage).slice(0, -1);
  if (action.do !== 'command') return [...steps, { caption: statusOf(after), focus: 'total' }];
  if (whole === JSON.stringify({ ...PAY, forTicks: action.forTicks })) {
    const caption = `Client ${letterOf(PAYER)} starts to transfer ${AMOUNT} from Ann to Bob.`;
    const begun = { caption, at: passage.first + 1, focus: 'log' };
    return [begun, ...steps.slice(1), { caption: statusOf(after), focus: 'total' }];
  }
  const counted = countedIn(after);
  if (counted === undefined || countedIn(before) !== undefined) return narrateDatabase(passage);
  const changed = transferIn(after) === undefined ? 'neither account' : 'both accounts';
  const caption = `Another client reads a total of ${counted}, because the transfer changed ${changed}.`;
  return [{ caption, focus: 'total' }];
}

/** Describes the latest transfer. */
function statusOf(state: DatabaseState): string {
  const latest = transfersIn(state).at(-1);
  const entry = state.log.find(({ transaction }) => latest && transaction?.id === latest.id);
  const cause = blockedBy(state);
  if (cause) return `Transfers have to wait, because ${cause}.`;
  if (entry)
    return `The latest transfer has committed: both new balances are in log entry ${entry.version}.`;
  if (latest === undefined) return 'Enough servers are up to commit a transfer.';
  return latest.outcome === 'committed'
    ? 'Ann has too little left, so the latest transfer changed nothing.'
    : 'The latest transfer is not in the committed log, so it has changed neither account.';
}

/** Returns the number of events up to the end of the last transaction, which is the sum. */
export function whenCounted(entries: readonly Recorded<DatabaseWorldEvent>[]): number {
  return entries.findLastIndex(({ event }) => event.type === 'transaction.end') + 1;
}

/** Extracts the crashed node and the moment of the crash from a run's actions. */
export function killIn(actions: readonly DatabaseAction[]): { victim: number; moment: number } {
  const crash = actions.find((action) => action.do === 'crash');
  const events = actions[SETUP.length]?.events;
  const moment = MOMENTS.findIndex((one) => one.events === events);
  return { victim: crash?.node ?? leader, moment: Math.max(0, moment) };
}

export interface Balance {
  readonly node: number;
  readonly isDown: boolean;
  /** Undefined if the server has no value for the account yet. */
  readonly balance: number | undefined;
}

/** Returns an account's balance on each of its replicas, as of that replica's applied version. */
export function balancesOf(state: DatabaseState, key: string): readonly Balance[] {
  const range = rangeAt(state.ranges, key);
  const nodes = (range?.copies ?? []).map(({ node }) => node).sort((a, b) => a - b);
  return storageIn(state)
    .filter(({ node }) => nodes.includes(node))
    .map(({ node, applied, machine }) => {
      const writes = state.log.filter(({ version }) => version <= applied).flatMap((v) => v.writes);
      const value = writes.findLast((write) => write.key === key)?.value;
      return { node, isDown: machine === 'down', balance: value && Number(value) };
    }) as readonly Balance[];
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

/** Returns the reason that no transfer can commit, if there is one. */
export function blockedBy(state: DatabaseState): string | undefined {
  if (!hasMajority(state)) return 'the coordinators have no majority';
  const lost = ACCOUNTS.find(({ key }) => {
    const range = rangeAt(state.ranges, key);
    return range !== undefined && !isServed(state, range);
  });
  return lost && `no replica of ${lost.name}’s account is up`;
}
