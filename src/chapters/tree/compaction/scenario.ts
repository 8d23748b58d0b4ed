// The scenario of the main compaction figure, which sends the same writes to a leveled and a tiered
// store. The sweeps also use it.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, boolean, CUT, integer, oneOf } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { captionOfTrees } from './caption.ts';
import { NO_TREES, projectTrees, type TreesState } from './projection.ts';
import { narrateTrees } from './story.ts';
import { WORKLOADS } from './workload.ts';
import { type Setup, type TreesAction, type TreesEvent, TreesWorld } from './world.ts';

export type TreesScenario = Scenario<TreesWorld, TreesAction, TreesState, TreesEvent>;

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

export const compaction: TreesScenario = {
  id: 'compaction',
  version: 1,
  seed: 13,
  script: treesAfter({}, 3 * BURST_BATCHES),
  create: (context) => new TreesWorld(context),
  apply: (world, action) => world.apply(action),
  cutPower: (world) => world.cut(),
  initial: NO_TREES,
  project: projectTrees,
  opening: ['A leveled store and a tiered store will receive the same writes.'],
  narrate: narrateTrees,
  caption: captionOfTrees,
  mark,
  label,
  buttons,
  parse: actionParser<TreesAction>({
    open: {
      workload: oneOf(WORKLOADS),
      keys: within(CHOICES.keys),
      runs: within(CHOICES.runs),
      fanout: within(CHOICES.fanout),
      levelBytes: within(CHOICES.levelBytes),
      tableBytes: within(CHOICES.tableBytes),
    },
    burst: { batches: integer(1, BATCHES_MAX), hurried: boolean },
    fill: {},
    compact: {},
    'delete-range': {},
    snapshot: {},
    release: {},
    restart: { survive: oneOf(['nothing', 'everything']) },
    cut: CUT,
  }),
  poster: amidCompaction,
  prompt: () => [
    'The leveled store is in the middle of a compaction. Press “Write a burst” to compare the costs.',
  ],
};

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

function mark({ event, node }: Recorded<TreesEvent>): Mark | undefined {
  const who = node === 1 ? 'leveled' : 'tiered';
  switch (event.type) {
    case 'compaction.begin':
      return { kind: node === 1 ? 'write' : 'sync', label: `a compaction, ${who}` };
    case 'store.stall':
      return { kind: 'error', label: `a write stall, ${who}` };
    case 'power.cut':
      return node === 1 ? { kind: 'crash', label: 'power cut' } : undefined;
    case 'client.snapshot':
      return { kind: 'fork', label: 'a snapshot' };
    case 'client.verify':
      return { kind: 'fork', label: `all keys verified, ${who}` };
    default:
      return undefined;
  }
}

const LABELS = {
  open: 'change settings',
  burst: 'Write a burst',
  fill: 'Write more',
  compact: 'Compact',
  'delete-range': 'Delete a range',
  snapshot: 'Take a snapshot',
  release: 'Release',
  cut: 'Cut the power',
  restart: 'Power on',
} as const;

function label(action: TreesAction): string {
  if (action.do === 'burst' && action.hurried) return `${action.batches} fast batches`;
  return LABELS[action.do];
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
