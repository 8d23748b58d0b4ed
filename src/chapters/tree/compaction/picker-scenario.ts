// The scenario of the "Beat the picker" exercise, in which the reader chooses the inputs, timing
// and output level of each compaction.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import { tablesText } from '../../../kit/events/store.ts';
import { integer, listOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import {
  type LevelsState,
  liveTables,
  NO_LEVELS,
  projectLevels,
  runCount,
} from '../../../systems/store/projections/levels.ts';
import { type PickerAction, type PickerEvent, PickerWorld, WRITES } from './picker-world.ts';

export interface PickerState {
  readonly tree: LevelsState;
  readonly writes: number;
  /** The current number of runs on disk. `runsMax` is the highest number so far. */
  readonly runs: number;
  readonly runsMax: number;
}

/** The maximum number of runs at any time. */
export const RUNS_MAX = 5;
const TABLES_MAX = 40;

export const beatThePicker = defineScenario<PickerWorld, PickerAction, PickerState, PickerEvent>({
  id: 'beat-the-picker',
  seed: 13,
  script: [{ do: 'next' }, { do: 'next' }, { do: 'next' }],
  actions: {
    next: 'Next write',
    compact: {
      label: ({ tables, level }) => `${tables.join(' ')} into level ${level}`,
      fields: { tables: listOf(integer(), TABLES_MAX), level: integer(0, 6) },
    },
  },
  create: (context) => new PickerWorld(context),
  initial: { tree: NO_LEVELS, writes: 0, runs: 0, runsMax: 0 },
  project,
  opening: `The client has ${WRITES.length} writes to make, and automatic compaction is off.`,
  prompt: 'Make the next write, or select some tables and choose the level to compact them into.',
  narrate: (passage) => paced(narrate(passage)),
  events: {
    'picker.write': ({ write, what }) => `Write ${write} of ${WRITES.length}: ${what}.`,
    'picker.refused': ({ message }) =>
      sentence`The engine ${{ concept: 'current', text: 'rejects this' }}: ${message.replace('invalid compaction: ', '')}.`,
  },
  buttons,
});

function project(state: PickerState, { event }: Recorded<PickerEvent>): PickerState {
  if (event.type === 'picker.write') return { ...state, writes: event.write };
  if (event.type === 'picker.refused') return state;
  const tree = projectLevels(state.tree, event as EngineEvent);
  const runs = runCount(tree) - 1; // exclude the memtable
  return { ...state, tree, runs, runsMax: Math.max(state.runsMax, runs) };
}

/**
 * Extends `picked` with every table whose key range overlaps it, transitively. The result can be
 * compacted into any level at or below that of its deepest table.
 */
export function withOverlapping(tree: LevelsState, picked: readonly number[]): number[] {
  const all = liveTables(tree);
  const taken = new Set(picked);
  for (let before = -1; before !== taken.size;) {
    before = taken.size;
    const inputs = all.filter(({ number }) => taken.has(number));
    for (const table of all) {
      const meets = inputs.some(
        ({ smallestKey, largestKey }) =>
          smallestKey <= table.largestKey && table.smallestKey <= largestKey,
      );
      if (meets) taken.add(table.number);
    }
  }
  return [...taken].sort((a, b) => a - b);
}

function narrate(passage: Passage<PickerAction, PickerState, PickerEvent>): StepDrafts {
  const { action, entries, after } = passage;
  const last = entries.at(-1);
  if (!last) return [{ caption: 'All writes are done.', focus: 'writes' }];
  const added = passage.all('manifest.edit').flatMap(({ event }) => event.added);
  const focus = added.map((number) => `table-${number}`);
  const runs = `The store has ${plural(after.runs, 'run')}.`;
  if (action.do === 'next') {
    const what = WRITES[after.writes - 1]?.what;
    const text = `Write ${after.writes} puts ${what}, and is flushed to ${tablesText(added)}. ${runs}`;
    return [{ caption: text, focus }];
  }
  const inputs = action.tables.map((number) => `table-${number}`);
  const merged = passage.find('compaction.end')?.event;
  if (!merged) return [{ caption: passage.describe(last), focus: inputs }];
  return [
    {
      caption: `The compaction merges ${tablesText(action.tables)} into level ${action.level}.`,
      at: last,
      focus: [...inputs, ...focus],
    },
    {
      caption: `It kept ${merged.entriesOut} of ${merged.entriesIn} entries, and rewrote ${merged.bytesOut} bytes. ${runs}`,
      focus: 'rewritten',
    },
  ];
}

function buttons({ writes, runs }: PickerState): ActionButton<PickerAction>[] {
  const reason =
    writes >= WRITES.length
      ? 'All writes are done.'
      : runs >= RUNS_MAX
        ? `The store has ${runs} runs. Compact first.`
        : undefined;
  return [{ action: { do: 'next' }, unavailable: reason }];
}
