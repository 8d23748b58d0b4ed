// Scenario: the transfer of transfer.ts, told in a few steps, with crashes chosen by the reader.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { crashCaption, isDown } from '../../../kit/worlds/database/outage.ts';
import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import { type CrashAction, CrashWorld } from './crash-world.ts';
import { type Coin, hasEntry, type Step } from './steps.ts';
import { AMOUNT, blockedBy, countedIn, SERVERS, transfer, transferIn } from './transfer.ts';

export interface CrashState extends Pick<Step, 'coins' | 'entry'> {
  readonly database: DatabaseState;
  readonly step: Step['type'] | undefined;
  /** The number of commit requests that the client has sent. */
  readonly requests: number;
}

const LEADER = 1;
const STEPS_MAX = 1_000;

/** The leader crashes while the entry is on its way to the followers. */
export const LEADER_CRASHES: readonly CrashAction[] = [
  { do: 'transfer', steps: 2 },
  { do: 'crash', node: LEADER },
];

export const crashTransfer: Scenario<CrashWorld, CrashAction, CrashState, Step> = {
  id: 'crash-transfer',
  version: transfer.version,
  seed: transfer.seed,
  script: [{ do: 'transfer' }],
  create: (context) => new CrashWorld(context),
  apply: (world, action) => world.apply(action),
  shorten: (action, steps) => ({ ...action, steps }),
  initial: { database: transfer.initial, step: undefined, coins: [], entry: 0, requests: 0 },
  project,
  opening: ['The cluster has three coordinators and four storage servers.'],
  caption,
  mark,
  label: (action) =>
    action.do === 'transfer'
      ? `Send $${AMOUNT}`
      : `${action.do === 'crash' ? 'Crash' : 'Restart'} ${letterOf(action.node)}`,
  buttons: () => [], // the stage has its own controls
  parse,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'transfer.request') + 1,
  posed: () => [
    `Ann’s $${AMOUNT} is on its way to Bob, whose account is on other servers. Can a crash make the money disappear?`,
  ],
};

function project(state: CrashState, { event }: Recorded<Step>): CrashState {
  const { type, entry, events } = event;
  const database = events.reduce(transfer.project, state.database);
  const isFlying = ({ message }: Coin) =>
    database.cluster.network.messages.some(({ id, fate }) => id === message && fate === 'flying');
  // A crash does not recall the messages that have already been sent.
  const coins = type === 'transfer.crash' ? state.coins.filter(isFlying) : event.coins;
  const requests = state.requests + (type === 'transfer.request' ? 1 : 0);
  return { database, step: type, coins, entry, requests };
}

function caption({ event }: Recorded<Step>, state: CrashState): Caption {
  const { database } = state;
  const who = letterOf(event.node);
  switch (event.type) {
    case 'transfer.ready':
      return ['Ann’s account is on S1 and S2, and Bob’s is on S3 and S4. No server has both.'];
    case 'transfer.request':
      return [requestText(state, who)];
    case 'transfer.replicate':
      return [`${who} writes the whole transfer as one log entry, and sends it to the followers.`];
    case 'transfer.stored':
      return [storedText(state)];
    case 'transfer.commit':
      return [
        'A majority has the entry, so the transfer is ',
        { concept: 'committed' },
        '. No crash can undo it now, although no balance has changed yet.',
      ];
    case 'transfer.respond':
      return [`${who} tells the client that the transfer has committed.`];
    case 'transfer.deliver':
      return ['Each storage server that is behind gets its half of the transfer from the log.'];
    case 'transfer.applied':
      return ['Every storage server that is up has applied the transfer.'];
    case 'transfer.counted':
      return [countedText(database)];
    case 'transfer.crash':
      return crashCaption(event.node, database);
    case 'transfer.restart':
      return [`${who} restarts from its disk, and will get anything that it missed from the log.`];
    case 'transfer.elected':
      return [`${who} wins an election and takes over as `, { concept: 'leader' }, '.'];
    case 'transfer.blocked':
      return [
        `Clients have to wait, because ${blockedBy(database) ?? 'the cluster is still recovering'}. No money is lost. Press a server that is off to restart it.`,
      ];
  }
}

function requestText({ requests, database }: CrashState, leader: string): string {
  if (requests === 1)
    return `The client sends both new balances to the leader, ${leader}, in a single request.`;
  return transferIn(database) === undefined
    ? `The client got no response, so it sends the same request again, to ${leader}.`
    : `The client got no response, so it retries. ${leader} will recognize the request, so Ann won’t pay twice.`;
}

function storedText({ database, entry }: CrashState): string {
  const holders = database.coordinators
    .filter(({ node }) => hasEntry(database, node, entry) && !isDown(database, node))
    .map(({ node }) => letterOf(node));
  return holders.length === 1
    ? `Of the coordinators that are up, only ${holders[0]} has the entry, which is not a majority.`
    : `The entry is now in the logs of ${holders.slice(0, -1).join(', ')} and ${holders.at(-1)}, so it doesn’t depend on a single server.`;
}

function countedText(database: DatabaseState): string {
  const result =
    transferIn(database) === undefined ? 'Neither account changed' : 'Both accounts changed';
  const down = SERVERS.filter((node) => isDown(database, node)).map(letterOf);
  const despite = down.length > 0 ? `, even with ${down.join(' and ')} off` : '';
  return `No money was lost: another client reads a total of $${countedIn(database)}. ${result}${despite}.`;
}

function mark({ event }: Recorded<Step>): Mark | undefined {
  if (event.type === 'transfer.commit') return { kind: 'sync', label: 'committed' };
  if (event.type === 'transfer.crash')
    return { kind: 'crash', label: `${letterOf(event.node)} crashes` };
  return undefined;
}

function parse(given: unknown): CrashAction | undefined {
  const { do: verb, node: wanted, steps } = given as Record<string, unknown>;
  const isCount = typeof steps === 'number' && Number.isInteger(steps);
  if (steps !== undefined && !(isCount && steps >= 0 && steps <= STEPS_MAX)) return undefined;
  const limit = isCount ? { steps } : {};
  if (verb === 'transfer') return { do: verb, ...limit };
  const node = SERVERS.find((one) => one === wanted);
  if (node === undefined || (verb !== 'crash' && verb !== 'restart')) return undefined;
  return { do: verb, node, ...limit };
}
