// The scenario of the compaction page's first figure: the leveled store of the main figure on its
// own, with a single button.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { captionOfStore } from './caption.ts';
import { READ_KEY, tablesChecked } from './merge-layout.ts';
import { projectTrees, type TreesState } from './projection.ts';
import { BURST_BATCHES, compaction, type TreesScenario, treesAfter } from './scenario.ts';
import { type TreesAction, type TreesEvent, TreesWorld } from './world.ts';

const MORE: TreesAction = { do: 'burst', batches: 4, hurried: false };

export const oneTree: TreesScenario = {
  ...compaction,
  id: 'one-tree',
  script: treesAfter({}, BURST_BATCHES),

  create: (context) => new TreesWorld(context, ['leveled']),
  project: projectTrees,
  opening: ['The store is empty. Its memtable is small, so it will flush often.'],
  narrate,
  caption,
  mark: (entry) =>
    entry.event.type === 'compaction.begin' ? { kind: 'write', label: 'a compaction' } : undefined,
  label: () => 'Write more',
  buttons: ({ isOff }): ActionButton<TreesAction>[] => [
    { action: MORE, ...(isOff && { unavailable: 'The power is off.' }) },
  ],
  poster: beforeCompaction,
  posed: ({ leveled }) => [
    `Level 0 has filled up with ${plural(leveled.tree.levels[0]?.length ?? 0, 'overlapping table')}, and each one slows down reads. Press Play to merge them into level 1.`,
  ],
};

/** Returns the cursor at the start of the last compaction into level 1, when level 0 is full. */
function beforeCompaction(entries: readonly Recorded<TreesEvent>[]): number {
  return (
    entries.findLastIndex(
      ({ event }) => event.type === 'compaction.begin' && event.outputLevel === 1,
    ) + 1
  );
}

function narrate(passage: Passage<TreesAction, TreesState, TreesEvent>): StepDrafts {
  const begun = passage.find('compaction.begin');
  const ended = passage.find('compaction.end');
  if (!begun || !ended) return [{ caption: `Now ${readCost(passage.after)}.`, focus: 'read' }];
  return [
    { caption: 'The client writes, and each full memtable is flushed to a table.', until: begun },
    {
      caption: `So ${readCost(passage.stateAfter(begun))}.`,
      focus: begun.event.inputs.map((n) => `table-${n}`),
    },
    {
      caption: 'Compaction merges them, and keeps only the newest value of each key.',
      until: passage.end,
    },
    { caption: `Now ${readCost(passage.after)}.`, focus: 'read' },
  ];
}

function caption({ event }: Recorded<TreesEvent>, state: TreesState): Caption {
  switch (event.type) {
    case 'client.open':
      return [`The store is open. It compacts when level 0 has ${event.runs} tables.`];
    case 'client.batch':
      return [`The client writes ${event.puts} random keys, which collect in the memtable.`];
    case 'client.measure':
      return [`After ${state.batches} batches of writes, ${readCost(state)}.`];
    case 'compaction.begin':
      return [
        `Level ${event.outputLevel - 1} is full, so a compaction merges ${plural(event.inputs.length, 'table')} into level ${event.outputLevel}. Reads keep using them until it finishes.`,
      ];
    case 'manifest.edit':
      if (event.added.length === 0) return ['The store creates its manifest.'];
      if (event.added.some((table) => event.removed.includes(table)))
        return ['A manifest edit moves the table down one level without rewriting it.'];
      return event.removed.length === 0
        ? [`The flushed table joins level 0, so ${readCost(state)}.`]
        : [`The new tables replace the old ones in one atomic step, so ${readCost(state)}.`];
    case 'compaction.end':
      return [
        `The compaction dropped ${event.entriesIn - event.entriesOut} overwritten values out of ${event.entriesIn}, which frees their disk space.`,
      ];
    case 'store.flush.begin':
    case 'store.flush.end':
    case 'table.finish':
    case 'compaction.move':
    case 'store.obsolete':
    case 'store.open.begin':
    case 'manifest.load':
      return capital(captionOfStore(event, state.leveled));
    default:
      return [event.type];
  }
}

function readCost({ leveled }: TreesState): string {
  return `a read of key ${READ_KEY} checks up to ${plural(tablesChecked(leveled), 'table')}`;
}

/** Capitalizes a store caption, which in the main figure follows the store's name. */
function capital([first = '', ...rest]: Caption): Caption {
  return typeof first === 'string'
    ? [first.replace(/^./, (letter) => letter.toUpperCase()), ...rest]
    : [first, ...rest];
}
