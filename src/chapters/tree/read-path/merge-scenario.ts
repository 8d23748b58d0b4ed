// The scenario of the merge figure: a k-way merge in which the cursor with the smallest entry
// advances next.

import { boolean, integer, oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import {
  type MergeState,
  NO_MERGE,
  projectMerge,
  runOf,
  type Verdict,
  verdictOn,
} from './merge-projection.ts';
import {
  MERGE_KEYS,
  type MergeAction,
  type MergeEvent,
  MergeWorld,
  type Move,
  NEWEST,
  RUNS,
  type Version,
} from './merge-world.ts';

export const mergeScan = defineScenario<MergeWorld, MergeAction, MergeState, MergeEvent>({
  id: 'race',
  script: [{ do: 'scan', snapshot: NEWEST, backward: false }],
  actions: {
    scan: {
      label: ({ backward }) => `Scan ${backward ? 'backward' : 'forward'}`,
      fields: { snapshot: integer(0, NEWEST), backward: boolean },
    },
    seek: { label: ({ key }) => `Seek ${key}`, fields: { key: oneOf(MERGE_KEYS) } },
    next: 'Next entry',
    prev: 'Previous entry',
  },
  create: (context) => new MergeWorld(context),
  initial: NO_MERGE,
  project: projectMerge,
  opening: 'A scan is about to merge five sorted runs.',
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'race.merge') + 1,
  prompt:
    'Each run has a cursor on its first entry. Press “Scan forward” to merge the runs, or “Next entry” to take one entry at a time.',
  narrate,
  events: {
    'race.begin': ({ snapshot }) =>
      `The merge starts as of #${snapshot}. Entries with higher sequence numbers are invisible.`,
    'race.cursor': ({ run, move, at }) =>
      sentence`The cursor for ${RUN_NAMES[run] ?? ''} ${MOVES[move]}: ${at ? versionCode(at) : 'no entries remain'}.`,
    'race.merge': ({ at }, { state }) =>
      at === null
        ? 'Every cursor is exhausted, so the merge ends.'
        : sentence`The next entry is ${versionCode(at)} from ${RUN_NAMES[runOf(at)] ?? ''}. ${VERDICTS[verdictOn(at, state.snapshot)]}`,
    'race.show': ({ key, value }) => sentence`The scan returns ${code(key)} = ${value}.`,
    'race.end': ({ keys }, { state }) =>
      `The scan returned ${keys} keys, using ${state.seeks} seeks, ${state.steps} cursor steps and ${state.reads} block reads.`,
  },
  buttons,
});

/** The time for a whole scan, slow enough to follow the cursors. */
const SCAN_MS = 7000;

function narrate(passage: Passage<MergeAction, MergeState, MergeEvent>): StepDrafts {
  const { action, before, after, end } = passage;
  const first = passage.find('race.merge');
  if (!first) return [{ caption: 'The merge is past the end, so no cursor moves.' }];
  const seeks = after.seeks - (passage.find('race.begin') ? 0 : before.seeks);
  const seek = seeks > 0 && {
    at: first,
    focus: 'cursor',
    caption: `Positioning the cursors takes ${plural(seeks, 'seek')}, one for each run that has to be searched.`,
  };
  if (action.do !== 'scan') return [seek, { focus: 'current', caption: passage.describe(first) }];
  return [
    { at: first, focus: 'cursor', caption: 'The scan starts with one cursor in each sorted run.' },
    {
      until: end,
      motionMs: SCAN_MS,
      focus: 'current',
      caption: `It repeatedly takes the entry with the ${action.backward ? 'largest' : 'smallest'} key among the cursors, and moves only that cursor.`,
    },
    {
      focus: 'result',
      caption: `The scan visited ${after.passed.length} entries and returned ${plural(after.shown.length, 'key')}. It skipped every entry that is deleted, superseded or newer than #${after.snapshot}.`,
    },
  ];
}

const MOVES: Readonly<Record<Move, string>> = {
  first: 'moves to its first entry',
  last: 'moves to its last entry',
  seek: 'seeks',
  'seek before': 'seeks to the preceding entry',
  next: 'advances',
  prev: 'steps back',
};

const RUN_NAMES = RUNS.map(({ name, isMemtable }) =>
  isMemtable ? `the ${name === 'memtable' ? name : 'frozen memtable'}` : name,
);

const versionCode = ({ key, sequence }: Version) => code(`${key} #${sequence}`);

const VERDICTS: Readonly<Record<Verdict, string>> = {
  shown: 'It is the newest visible version, so a scan returns it.',
  'too new': 'It was written after the snapshot, so a scan skips it.',
  'older version': 'It is an older version, so a scan skips it.',
  tombstone: 'It is a tombstone, so a scan skips the key.',
  'range deleted': 'A range delete covers it, so a scan skips it.',
};

function buttons(state: MergeState): ActionButton<MergeAction>[] {
  const { snapshot } = state;
  const isOff = state.direction === 'by hand' && state.current === null;
  const off = isOff ? { unavailable: 'The merge is past the end. Seek first.' } : {};
  return [
    { action: { do: 'scan', snapshot, backward: false } },
    { action: { do: 'scan', snapshot, backward: true } },
    { action: { do: 'seek', key: 'lobster' } },
    { action: { do: 'next' }, ...off },
    { action: { do: 'prev' }, ...off },
  ];
}
