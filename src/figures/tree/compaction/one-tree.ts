// The scenario of the compaction page's first figure: the leveled store of the main figure on its
// own, with a single button.

import type { Recorded } from '../../../../engine/index.ts';
import type { Caption } from '../../../player/caption.ts';
import type { Offer } from '../../../player/scenario.ts';
import { captionOfStore } from './caption.ts';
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
  caption,
  mark: (entry) =>
    entry.event.type === 'compaction.begin' ? { kind: 'write', label: 'a compaction' } : undefined,
  label: () => 'Write more',
  offers: ({ isOff }): Offer<TreesAction>[] => [
    { action: MORE, ...(isOff && { unavailable: 'The power is off.' }) },
  ],
  poster: beforeCompaction,
};

/** Returns the cursor at the start of the last compaction into level 1, when level 0 is full. */
function beforeCompaction(entries: readonly Recorded<TreesEvent>[]): number {
  return (
    entries.findLastIndex(
      ({ event }) => event.type === 'compaction.begin' && event.outputLevel === 1,
    ) + 1
  );
}

function caption({ event }: Recorded<TreesEvent>, state: TreesState): Caption {
  switch (event.type) {
    case 'client.open':
      return [`The store is open. It compacts when level 0 has ${event.runs} tables.`];
    case 'client.batch':
      return [`The client writes ${event.puts} entries.`];
    case 'client.measure':
      return [`The client has written ${state.batches} batches.`];
    case 'store.flush.begin':
    case 'store.flush.end':
    case 'table.finish':
    case 'manifest.edit':
    case 'compaction.begin':
    case 'compaction.move':
    case 'compaction.end':
    case 'store.obsolete':
    case 'store.open.begin':
    case 'manifest.load':
      return capital(captionOfStore(event, state.leveled));
    default:
      return [event.type];
  }
}

/** Capitalizes a store caption, which in the main figure follows the store's name. */
function capital([first = '', ...rest]: Caption): Caption {
  return typeof first === 'string'
    ? [first.replace(/^./, (letter) => letter.toUpperCase()), ...rest]
    : [first, ...rest];
}
