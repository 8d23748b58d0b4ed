// The scenario of the figure of two trees, which sends the same writes to a leveled and a tiered
// store.

import { boolean, integer, oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { NO_TREES, projectTrees, type TreesState } from './trees-projection.ts';
import { narrateTrees, TREES_EVENTS } from './trees-story.ts';
import {
  POLICIES,
  type Setup,
  type TreesAction,
  type TreesEvent,
  TreesWorld,
} from './trees-world.ts';
import { WORKLOADS } from './workload.ts';

/** The number of batches of the first press, which flush 36 tables, and of each later one. */
export const FIRST_BATCHES = 37;
export const BURST_BATCHES = 12;
/** The longest burst that a share link may request. */
const BATCHES_MAX = 200;

export const SETUP: Setup = { workload: 'overwrite', tieredRuns: 8, fanout: 10 };

export const BURST: TreesAction = { do: 'burst', batches: BURST_BATCHES, hurried: false };
export const FAST_BURST: TreesAction = { do: 'burst', batches: BURST_BATCHES, hurried: true };

/** Returns the actions that open both stores with `setup` and write `batches` batches. */
export function treesAfter(setup: Partial<Setup>, batches = FIRST_BATCHES): TreesAction[] {
  return [
    { do: 'open', ...SETUP, ...setup },
    { do: 'burst', batches, hurried: false },
  ];
}

export const compaction = defineScenario<TreesWorld, TreesAction, TreesState, TreesEvent>({
  id: 'compaction',
  version: 2,
  setupCount: 1,
  seed: 13,
  script: [{ do: 'open', ...SETUP }],
  actions: {
    open: {
      label: 'change settings',
      fields: { workload: oneOf(WORKLOADS), tieredRuns: integer(2, 10), fanout: integer(2, 10) },
    },
    burst: {
      label: ({ hurried }) => (hurried ? 'Write too fast' : 'Write'),
      fields: { batches: integer(1, BATCHES_MAX), hurried: boolean },
    },
    get: { label: 'Get a key', fields: { key: integer(0, 99_999) } },
    snapshot: 'Take a snapshot',
  },
  create: (context) => new TreesWorld(context),
  initial: NO_TREES,
  project: projectTrees,
  opening: 'A leveled store and a tiered store will receive the same writes.',
  prompt:
    'Both stores are empty. Press “Write” to send them the same keys, and watch their tables.',
  narrate: narrateTrees,
  events: TREES_EVENTS,
  systemOf: ({ node }) => POLICIES[node - 1],
  buttons,
});

function buttons({ batches }: TreesState): ActionButton<TreesAction>[] {
  if (batches > 0) return [{ action: BURST, label: 'Write more' }];
  return [{ action: { do: 'burst', batches: FIRST_BATCHES, hurried: false } }];
}
