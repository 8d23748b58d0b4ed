// Scenario: the transfer of transfer.ts, told in a few steps, with crashes chosen by the reader.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { capitalize } from '../../../kit/ui/format.ts';
import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import { caption, narrate } from './crash-story.ts';
import { type CrashAction, CrashWorld } from './crash-world.ts';
import type { Coin, Step } from './steps.ts';
import { AMOUNT, SERVERS, transfer } from './transfer-scenario.ts';

export interface CrashState extends Pick<Step, 'coins' | 'entry'> {
  readonly database: DatabaseState;
  readonly step: Step['type'] | undefined;
  /** The number of commit requests that the client has sent. */
  readonly requests: number;
}

const steps = optional(integer(0, 1_000));
const node = oneOf(SERVERS);

export const crashTransfer: Scenario<CrashWorld, CrashAction, CrashState, Step> = {
  id: 'crash-transfer',
  version: transfer.version,
  seed: transfer.seed,
  script: [{ do: 'transfer' }],
  create: (context) => new CrashWorld(context),
  apply: (world, action) => world.apply(action),
  shorten: (action, steps) => ({ ...action, steps }),
  atOnce: () => true,
  initial: { database: transfer.initial, step: undefined, coins: [], entry: 0, requests: 0 },
  project,
  opening: ['The cluster has three coordinators and four storage servers.'],
  narrate,
  caption,
  mark,
  label,
  buttons: () => [], // each of the figure's buttons starts a new run
  parse: actionParser<CrashAction>({
    transfer: { steps },
    interrupt: { steps },
    crash: { node, steps },
    restart: { node, steps },
  }),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'transfer.request') + 1,
  prompt: () => [
    `Ann’s $${AMOUNT} is on its way to Bob, whose account is on other servers. Crash the leader midway, or press any server.`,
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

function mark({ event }: Recorded<Step>): Mark | undefined {
  if (event.type === 'transfer.commit') return { kind: 'sync', label: 'committed' };
  if (event.type === 'transfer.crash')
    return { kind: 'crash', label: `${letterOf(event.node)} crashes` };
  return undefined;
}

function label(action: CrashAction): string {
  if (action.do === 'transfer') return `Send $${AMOUNT}`;
  if (action.do === 'interrupt') return 'Crash the leader midway';
  return `${capitalize(action.do)} ${letterOf(action.node)}`;
}
