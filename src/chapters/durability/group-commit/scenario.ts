// The scenario of the group commit figure: clients, two stores and their slow disks in virtual time.

import { boolean, integer, optional } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { DURABLE } from '../../../kit/text/concepts.ts';
import { plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { SYNC_TICKS } from '../../../systems/store/timed-store.ts';
import { type GroupState, NO_GROUPS, projectGroups } from './projection.ts';
import { LANE_NAMES, narrate, progressIn } from './story.ts';
import {
  type GroupAction,
  type GroupEvent,
  GroupWorld,
  type Load,
  msText,
  RULES,
  type Rules,
} from './world.ts';

const CLIENTS_MAX = 400;
export const LOAD: Load = { clients: 24, everyTicks: 6 };

/** The loads that the opening figure offers. More clients also arrive more often. */
export const LOADS: readonly Load[] = [
  LOAD,
  { clients: 100, everyTicks: 2 },
  { clients: CLIENTS_MAX, everyTicks: 1 },
];

/** Returns the actions that run one load under the given rules. Omitted fields use the defaults. */
export function loadUnder(rules: Partial<Rules>, load: Partial<Load> = {}): GroupAction[] {
  return [
    { do: 'rules', ...RULES, ...rules },
    { do: 'serve', ...LOAD, ...load },
  ];
}

/** Returns the rules and the load of a history. */
export function settingsIn(actions: readonly GroupAction[]): { rules: Rules; load: Load } {
  return {
    rules: actions.findLast((action) => action.do === 'rules') ?? RULES,
    load: actions.find((action) => action.do === 'serve') ?? LOAD,
  };
}

export const groupCommit = defineScenario<GroupWorld, GroupAction, GroupState, GroupEvent>({
  id: 'group-commit',
  version: 2,
  setupCount: 1,
  seed: 6,
  script: [{ do: 'rules', ...RULES }],
  actions: {
    rules: {
      label: ({ groupMax }) => `Groups of up to ${groupMax}`,
      fields: {
        groupMax: integer(1, CLIENTS_MAX),
        waitTicks: integer(0, 1000),
        logBytes: integer(256, RULES.logBytes),
      },
    },
    serve: {
      label: ({ clients, everyTicks, isImport }) =>
        `${clients} ${isImport ? 'rows' : 'clients'}${everyTicks === 0 ? ' at once' : ', one by one'}`,
      fields: {
        clients: integer(1, CLIENTS_MAX),
        everyTicks: integer(0, 1000),
        isImport: optional(boolean),
      },
    },
    cut: 'Cut the power',
  },

  create: (context) => new GroupWorld(context),
  cutPower: (world) => world.cutPower(),
  keepsPace: (action) => action.do === 'serve',
  // Each step sets its own duration, so the rate only selects virtual time.
  isInVirtualTime: true,

  initial: NO_GROUPS,
  project: projectGroups,

  opening: 'Both stores are open, and their disks are idle.',
  prompt: `Two stores will receive the same writes, and a sync takes ${msText(SYNC_TICKS)}. Start the race, and cut the power whenever you like.`,
  narrate,
  systemOf: ({ event, node }) =>
    /^(race\.|power\.|client\.rules)/.test(event.type) ? undefined : LANE_NAMES[node],
  events: {
    'client.rules': () => `Each store has a disk whose syncs take ${msText(SYNC_TICKS)}.`,
    'client.arrive': ({ client }) => `Write ${client} joins the queue.`,
    'client.check': ({ recovered }) => `Recovery finds ${plural(recovered, 'write')}.`,
    'race.time': (_, { state }) => progressIn(state),
    'client.answer': ({ client, waitedTicks }) =>
      sentence`The store acknowledges write ${client} as ${DURABLE} after ${msText(waitedTicks)}.`,
  },

  buttons: ({ isOff, lanes }) => [
    {
      action: { do: 'cut' },
      kind: 'fault',
      unavailable: isOff || lanes[0].clients.length === 0 ? 'Start a race first.' : undefined,
    },
  ],
});

/** The exercise's scenario: 60 clients that arrive about one millisecond apart. */
export const meetP99: typeof groupCommit = {
  ...groupCommit,
  id: 'meet-p99',
  script: loadUnder({ groupMax: 1 }, { clients: 60, everyTicks: 10 }),
  prompt: 'Each write gets its own sync, so the run exceeds both limits. Change the settings.',
};
