// The scenario of the group commit figure: clients, a store and a slow disk in virtual time.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, boolean, integer } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { caption, msText, OPENING } from './caption.ts';
import { type GroupEvent, type Load, Machine, type Rules } from './machine.ts';
import { type GroupState, NO_GROUPS, projectGroups, waitingCount } from './projection.ts';
import { narrate } from './story.ts';

export type GroupAction = ({ readonly do: 'rules' } & Rules) | ({ readonly do: 'serve' } & Load);

export type GroupScenario = Scenario<Machine, GroupAction, GroupState, GroupEvent>;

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

export const groupCommit: GroupScenario = {
  id: 'group-commit',
  version: 1,
  seed: 6,
  script: loadUnder({ groupMax: 1 }, {}),
  create: (context) => new Machine(context),
  apply(machine, action) {
    if (action.do === 'rules') machine.start(action);
    else machine.serve(action);
  },
  initial: NO_GROUPS,
  project: projectGroups,
  opening: OPENING,
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<GroupAction>({
    rules: {
      syncTicks: integer(1, 1000),
      groupMax: integer(1, CLIENTS_MAX),
      waitTicks: integer(0, 1000),
      logBytes: integer(256, LOG_BYTES),
    },
    serve: { clients: integer(1, CLIENTS_MAX), everyTicks: integer(0, 1000), even: boolean },
  }),
  poster: (entries) => afterArrival(entries, LOAD.clients),
  prompt: (state) => [
    `Each write gets its own sync, so ${waitingCount(state)} of ${state.clients.length} writes are still waiting for the disk. Turn on group commit.`,
  ],
};

/** The exercise's scenario: 60 clients that arrive about one millisecond apart. */
export const meetP99: GroupScenario = {
  ...groupCommit,
  id: 'meet-p99',
  script: loadUnder({ groupMax: 1 }, { clients: 60, everyTicks: 10 }),
  poster: (entries) => afterArrival(entries, 9),
  prompt: () => ['Each write gets its own sync, so the queue keeps growing. Change the settings.'],
};

/** Returns the cursor just after client number `count` arrives. */
function afterArrival(entries: readonly Recorded<GroupEvent>[], count: number): number {
  const at = entries.findIndex(
    ({ event }) => event.type === 'client.arrive' && event.client === count,
  );
  return at + 1 || entries.length;
}

function mark({ event }: Recorded<GroupEvent>): Mark | undefined {
  if (event.type === 'store.write.begin')
    return { kind: 'write', label: `a group of ${event.count} starts` };
  if (event.type === 'store.write.acknowledge')
    return { kind: 'sync', label: 'a group is durable' };
  if (event.type === 'wal.create') return { kind: 'fork', label: `log ${event.log} begins` };
  return undefined;
}

function label(action: GroupAction): string {
  if (action.do === 'rules') return `A disk with syncs of ${msText(action.syncTicks)}`;
  const { clients, everyTicks } = action;
  return everyTicks === 0 ? `${clients} clients at once` : `${clients} clients, one by one`;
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
