// The scenario of the group commit figure: clients, a store and a slow disk in virtual time.

import type { Recorded } from '../../../kit/engine.ts';
import { boolean, integer } from '../../../kit/play/action-schema.ts';
import { DURABLE } from '../../../kit/play/concepts.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import { type GroupState, NO_GROUPS, NOT_YET, projectGroups, waitingCount } from './projection.ts';
import { narrate } from './story.ts';
import { msText } from './time.ts';
import { type GroupAction, type GroupEvent, GroupWorld, type Load, type Rules } from './world.ts';

/** The limit on clients: more than a figure can show distinctly, and more than a sweep uses. */
const CLIENTS_MAX = 400;
/** Large enough that the log does not rotate. */
const LOG_BYTES = 1 << 20;

export const RULES: Rules = { syncTicks: 20, groupMax: 64, waitTicks: 0, logBytes: LOG_BYTES };
const LOAD: Load = { clients: 24, everyTicks: 6, even: false };

/** The loads that the opening figure offers. More clients also arrive more often. */
export const LOADS: readonly Load[] = [
  LOAD,
  { clients: 100, everyTicks: 2, even: false },
  { clients: CLIENTS_MAX, everyTicks: 1, even: false },
];

/** Returns the actions that run one load under the given rules. Omitted fields use the defaults. */
export function loadUnder(rules: Partial<Rules>, load: Partial<Load>): GroupAction[] {
  return [
    { do: 'rules', ...RULES, ...rules },
    { do: 'serve', ...LOAD, ...load },
  ];
}

export const groupCommit = defineScenario<GroupWorld, GroupAction, GroupState, GroupEvent>({
  id: 'group-commit',
  seed: 6,
  script: loadUnder({ groupMax: 1 }, {}),
  actions: {
    rules: {
      label: ({ syncTicks }) => `A disk with syncs of ${msText(syncTicks)}`,
      fields: {
        syncTicks: integer(1, 1000),
        groupMax: integer(1, CLIENTS_MAX),
        waitTicks: integer(0, 1000),
        logBytes: integer(256, LOG_BYTES),
      },
    },
    serve: {
      label: ({ clients, everyTicks }) =>
        everyTicks === 0 ? `${clients} clients at once` : `${clients} clients, one by one`,
      fields: { clients: integer(1, CLIENTS_MAX), everyTicks: integer(0, 1000), even: boolean },
    },
  },

  create: (context) => new GroupWorld(context),

  initial: NO_GROUPS,
  project: projectGroups,

  opening: 'The store is open and the disk is idle. Clients are about to arrive.',
  poster: (entries) => afterArrival(entries, LOAD.clients),
  prompt: (state) =>
    `Each write gets its own sync, so ${waitingCount(state)} of ${state.clients.length} writes are still waiting for the disk. Turn on group commit.`,
  narrate,
  events: {
    'client.rules'({ syncTicks, groupMax, waitTicks }) {
      const sharing =
        groupMax === 1
          ? 'Each write gets its own sync'
          : `Up to ${plural(groupMax, 'write')} share a sync`;
      const delay = waitTicks > 0 ? `, with a commit delay of ${msText(waitTicks)}` : '';
      return `A sync on this disk takes ${msText(syncTicks)}. ${sharing}${delay}.`;
    },
    'client.arrive': ({ client }, { state }) =>
      state.syncs.at(-1)?.doneTicks === NOT_YET
        ? `Client ${client} arrives while the disk is busy, so its write joins the queue.`
        : `Client ${client} arrives while the disk is idle.`,
    'client.answer': ({ client, waitedTicks }) =>
      sentence`The store acknowledges client ${client}’s write as ${DURABLE} after ${msText(waitedTicks)}.`,
  },

  buttons,
});

/** The exercise's scenario: 60 clients that arrive about one millisecond apart. */
export const meetP99: typeof groupCommit = {
  ...groupCommit,
  id: 'meet-p99',
  script: loadUnder({ groupMax: 1 }, { clients: 60, everyTicks: 10 }),
  poster: (entries) => afterArrival(entries, 60),
  prompt: 'Each write gets its own sync, so the queue keeps growing. Change the settings.',
};

/** Returns the cursor just after client number `count` arrives. */
function afterArrival(entries: readonly Recorded<GroupEvent>[], count: number): number {
  const at = entries.findIndex(
    ({ event }) => event.type === 'client.arrive' && event.client === count,
  );
  return at + 1 || entries.length;
}

function buttons({ clients, rules }: GroupState): ActionButton<GroupAction>[] {
  const more = (load: Load): ActionButton<GroupAction> => ({
    action: { do: 'serve', ...load },
    ...(rules === undefined && { unavailable: 'The store is not open yet.' }),
    ...(clients.length + load.clients > CLIENTS_MAX && {
      unavailable: 'The figure is full.',
    }),
  });
  return [
    more({ clients: 10, everyTicks: 0, even: true }),
    more({ clients: 10, everyTicks: 6, even: false }),
  ];
}
