// The scenario of the main compaction figure, which sends the same writes to a leveled and a tiered
// store. The sweep also uses it.

import type { Recorded } from '../../../kit/engine.ts';
import { boolean, integer, oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { NO_TREES, projectTrees, type TreesState } from './projection.ts';
import { narrateTrees, TREES_EVENTS } from './story.ts';
import { WORKLOADS } from './workload.ts';
import { POLICIES, type Setup, type TreesAction, type TreesEvent, TreesWorld } from './world.ts';

/** The number of batches per button press. */
export const BURST_BATCHES = 12;
/** The longest burst that a share link may request. */
const BATCHES_MAX = 200;

export const SETUP: Setup = {
  workload: 'overwrite',
  keys: 512,
  runs: 4,
  fanout: 4,
  levelBytes: 8192,
  tableBytes: 4096,
};

/** The values in the menus. A share link may use any value between the first and the last. */
export const CHOICES = {
  keys: [256, 512, 1024, 2048],
  runs: [2, 3, 4, 5, 6, 8, 10],
  fanout: [2, 3, 4, 6, 8, 10],
  levelBytes: [4096, 8192, 16384, 32768],
  tableBytes: [2048, 4096, 8192],
} as const;
export type ChoiceName = keyof typeof CHOICES;

const within = (values: readonly number[]) => integer(values[0], values.at(-1));

/** Returns the actions that open both stores with `setup` and write `batches` batches. */
export function treesAfter(setup: Partial<Setup>, batches: number): TreesAction[] {
  return [
    { do: 'open', ...SETUP, ...setup },
    { do: 'burst', batches, hurried: false },
  ];
}

export const compaction = defineScenario<TreesWorld, TreesAction, TreesState, TreesEvent>({
  id: 'compaction',
  seed: 13,
  script: treesAfter({}, 3 * BURST_BATCHES),
  actions: {
    open: {
      label: 'change settings',
      fields: {
        workload: oneOf(WORKLOADS),
        keys: within(CHOICES.keys),
        runs: within(CHOICES.runs),
        fanout: within(CHOICES.fanout),
        levelBytes: within(CHOICES.levelBytes),
        tableBytes: within(CHOICES.tableBytes),
      },
    },
    burst: {
      label: ({ batches, hurried }) => (hurried ? `${batches} fast batches` : 'Write a burst'),
      fields: { batches: integer(1, BATCHES_MAX), hurried: boolean },
    },
    'delete-range': 'Delete a range',
    snapshot: 'Take a snapshot',
    release: 'Release',
    restart: { label: 'Power on', fields: { survive: oneOf(['nothing', 'everything']) } },
    cut: 'Cut the power',
  },
  create: (context) => new TreesWorld(context),
  cutPower: (world) => world.cutPower(),
  initial: NO_TREES,
  project: projectTrees,
  opening: 'A leveled store and a tiered store will receive the same writes.',
  poster: amidCompaction,
  prompt:
    'The leveled store is in the middle of a compaction. Press “Write a burst” to compare the costs.',
  narrate: narrateTrees,
  events: TREES_EVENTS,
  systemOf: ({ node }) => POLICIES[node - 1],
  buttons,
});

/**
 * Returns a cursor in the last compaction into level 1, after an output table is written and before
 * the manifest edit replaces the inputs.
 */
function amidCompaction(entries: readonly Recorded<TreesEvent>[]): number {
  const begun = entries.findLastIndex(
    ({ event, node }) => event.type === 'compaction.begin' && node === 1 && event.outputLevel === 1,
  );
  const finished = entries.findIndex(
    ({ event, node, index }) => index > begun + 2 && event.type === 'table.finish' && node === 1,
  );
  return begun < 0 ? entries.length : finished + 1;
}

function buttons({ isOff, snapshots }: TreesState): ActionButton<TreesAction>[] {
  const off = isOff ? { unavailable: 'The power is off.' } : {};
  const held = snapshots.length > 0 ? {} : { unavailable: 'No snapshot is held.' };
  return [
    { action: { do: 'burst', batches: BURST_BATCHES, hurried: false }, ...off },
    { action: { do: 'burst', batches: BURST_BATCHES, hurried: true }, ...off },
    { action: { do: 'delete-range' }, ...off },
    { action: { do: 'snapshot' }, ...off },
    { action: { do: 'release' }, ...held },
    { action: { do: 'cut' }, kind: 'fault', ...off },
    {
      action: { do: 'restart', survive: 'nothing' },
      ...(!isOff && { unavailable: 'The power is on.' }),
    },
  ];
}
