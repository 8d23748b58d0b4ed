// The scenario of the compaction page's first figure: the leveled store of the main figure on its
// own. Its level 0 is full, and the reader starts the compaction.

import type { StepDrafts } from '../../../kit/play/steps.ts';
import { plural, sizeText } from '../../../kit/ui/format.ts';
import { tablesFor } from '../../../kit/worlds/projections/levels.ts';
import type { TreesState } from './projection.ts';
import { compaction, SETUP, treesAfter } from './scenario.ts';
import { TREES_EVENTS, type TreesPassage } from './story.ts';
import { keyOf } from './workload.ts';
import { TreesWorld } from './world.ts';

/** The key whose read the figure follows. */
export const READ_KEY = 440;
/** Enough for a first compaction, so that the deeper levels have tables. */
const FIRST_BATCHES = 5;

/** Returns the tables that a read of `READ_KEY` may have to check. */
export const checkedTables = ({ leveled }: TreesState) => tablesFor(leveled.tree, keyOf(READ_KEY));

const checkedText = (state: TreesState) => plural(checkedTables(state).length, 'table');
const level0Tables = ({ leveled }: TreesState) => leveled.tree.levels[0]?.length ?? 0;
const partsOf = (tables: readonly number[]) => tables.map((number) => `table-${number}`);

export const oneTree: typeof compaction = {
  ...compaction,
  id: 'one-tree',
  script: [...treesAfter({}, FIRST_BATCHES), { do: 'fill' }],
  create: (context) => new TreesWorld(context, ['leveled']),
  opening: 'The store is empty. Its memtable is small, so it will flush often.',
  narrate,
  events: {
    ...TREES_EVENTS,
    'client.measure': (_, { state }) =>
      `After batch ${state.batches}, a read of key ${READ_KEY} checks up to ${checkedText(state)}.`,
  },
  systemOf: () => undefined,
  buttons(state) {
    const off = state.isOff ? 'The power is off.' : undefined;
    const isFull = level0Tables(state) >= (state.setup ?? SETUP).runs;
    return [
      { action: { do: 'compact' }, unavailable: isFull ? off : 'Level 0 is not full yet.' },
      { action: { do: 'fill' }, unavailable: isFull ? 'Level 0 is full. Compact it first.' : off },
    ];
  },
  poster: (entries) => entries.length,
  prompt: (state) =>
    `Level 0 is full, with ${level0Tables(state)} overlapping tables that slow down every read. Press “Compact” to merge them.`,
};

function narrate(passage: TreesPassage): StepDrafts {
  const { action, before, after, end } = passage;
  const merged = passage.find('compaction.end')?.event;
  const read = ['read', ...partsOf(checkedTables(after))];
  if (action.do === 'compact' && merged)
    return [
      {
        caption: `A read of key ${READ_KEY} has to check up to ${checkedText(before)}.`,
        focus: partsOf(checkedTables(before)),
      },
      {
        caption: `Compaction merges level 0 into level 1, and keeps only the newest value of each key.${merged.outputs.length > 1 ? ' The new tables do not overlap.' : ''}`,
        until: end,
        focus: partsOf([
          ...(passage.find('compaction.begin')?.event.inputs ?? []),
          ...merged.outputs,
        ]),
      },
      {
        caption: `The same read now checks ${checkedText(after)}. The merge rewrote ${sizeText(merged.bytesOut)}.`,
        focus: read,
      },
    ];
  const flushed = passage.all('store.flush.end').map(({ event }) => event.table);
  if (action.do === 'open') return [{ caption: oneTree.opening, focus: 'disk' }];
  if (flushed.length === 0) return [{ caption: 'No table is flushed.', focus: 'disk' }];
  return [
    {
      caption: `The client writes, and ${plural(flushed.length, 'flush adds', 'flushes each add')} a table to level 0.`,
      until: end,
      focus: ['disk', ...partsOf(flushed)],
    },
    {
      caption: `Level 0 has ${plural(level0Tables(after), 'table')}, and a read of key ${READ_KEY} has to check up to ${checkedText(after)} in all.`,
      focus: read,
    },
  ];
}
