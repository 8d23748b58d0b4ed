// Answers to the exercises about which files and tables are kept and which are left over.

import {
  beatsThePicker,
  SOLUTION as PICKED,
} from '../../../../src/chapters/tree/compaction/picker-check.ts';
import {
  beatThePicker,
  type PickerState,
  RUNS_MAX,
  withOverlapping,
} from '../../../../src/chapters/tree/compaction/picker-scenario.ts';
import {
  type PickerAction,
  WRITES,
} from '../../../../src/chapters/tree/compaction/picker-world.ts';
import { SOLUTION as CUTS, leavesThree } from '../../../../src/chapters/tree/manifest/check.ts';
import { betweenSteps } from '../../../../src/chapters/tree/manifest/scenario.ts';
import type { ManifestAction } from '../../../../src/chapters/tree/manifest/world.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { liveTables } from '../../../../src/systems/store/projections/levels.ts';
import { answers, byRun } from './table.ts';

const { script } = betweenSteps;
const compact: ManifestAction = { do: 'compact' };
const cut = (after?: number): ManifestAction =>
  after === undefined ? { do: 'cut' } : { do: 'cut', after };
const lost: ManifestAction = { do: 'restart', survive: 'nothing' };
const kept: ManifestAction = { do: 'restart', survive: 'everything' };

export const leaves = answers<readonly ManifestAction[]>({
  id: 'manifest/leave-three',
  judge: byRun(betweenSteps, leavesThree),
  right: {
    'the solution': CUTS,
    'everything got through': CUTS.map((action) => (action.do === 'restart' ? kept : action)),
    'with a write in between': [...CUTS.slice(0, -3), { do: 'fill' }, ...CUTS.slice(-3)],
    'and another look at the end': [...CUTS, { do: 'reopen' }],
  },
  wrong: {
    'no cut': [script, 'cut the power there, and restart'],
    'one cut': [
      [...script, cut(18), lost],
      'Missing: a table that was removed from the table list.',
    ],
    'a cut when all is done': [
      [...script, cut(), lost],
      'Missing: a table that was never on the table list and',
    ],
    'twice the same cut': [[...script, cut(18), lost, compact, cut(18), lost], 'Missing:'],
    'three cuts': [[...CUTS, cut(), lost], 'You cut the power 3 times, but the limit is 2.'],
  },
});

const next: PickerAction = { do: 'next' };

/** Plays all writes; after each, `pick` may name tables to merge into level 1. */
function picking(pick: (state: PickerState) => readonly number[]): PickerAction[] {
  const actions: PickerAction[] = [];
  for (const _ of WRITES) {
    actions.push(next);
    const { entries } = run(beatThePicker, { ...scriptOf(beatThePicker), actions });
    const tables = pick(entries.reduce(beatThePicker.project, beatThePicker.initial));
    if (tables.length > 0) actions.push({ do: 'compact', tables, level: 1 });
  }
  return actions;
}

const all = ({ tree }: PickerState) => liveTables(tree).map(({ number }) => number);
/** Tables of level 0 that overlap nothing else: they move down for nothing. */
const lonely = ({ tree }: PickerState) =>
  (tree.levels[0] ?? [])
    .map(({ number }) => number)
    .filter((number) => withOverlapping(tree, [number]).length === 1)
    .slice(0, 1);

export const picks = answers<readonly PickerAction[]>({
  id: 'compaction/beat-the-picker',
  judge: byRun(beatThePicker, beatsThePicker),
  right: {
    'the solution': PICKED,
    'new keys down as they come, the rest when the limit is near': picking((state) => {
      const alone = lonely(state);
      if (alone.length > 0) return alone;
      return state.runs >= RUNS_MAX || state.writes === WRITES.length
        ? withOverlapping(state.tree, [tree0(state)])
        : [];
    }),
  },
  wrong: {
    'not all is written': [[next, next, next], 'of 10 writes are done'],
    'nothing is merged': [WRITES.map(() => next), 'runs, but the limit is 5.'],
    'everything after each write': [picking(all), 'rewrite less'],
    'everything at the limit': [
      picking((state) => (state.runs >= RUNS_MAX ? all(state) : [])),
      'rewrite less',
    ],
  },
});

function tree0({ tree }: PickerState): number {
  return tree.levels[0]?.[0]?.number ?? 0;
}
