// The scenario of the scan figure: a k-way merge in which the cursor with the smallest entry
// advances next.

import { boolean, integer, oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import {
  type MergeState,
  NO_MERGE,
  projectMerge,
  runOf,
  type Verdict,
  verdictOn,
} from './scan-projection.ts';
import {
  MERGE_KEYS,
  type MergeAction,
  type MergeEvent,
  MergeWorld,
  type Move,
  NEWEST,
  RUNS,
  type Version,
} from './scan-world.ts';

export const mergeScan = defineScenario<MergeWorld, MergeAction, MergeState, MergeEvent>({
  id: 'race',
  script: [{ do: 'scan', snapshot: NEWEST, backward: false }],
  actions: {
    scan: {
      label: ({ backward }) => (backward ? 'Scan backward' : 'Scan'),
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
  atOnce: (action) => action.do === 'scan' || action.do === 'seek', // neither continues a merge
  prompt:
    'Each run’s cursor outlines an entry, and the filled one comes first. Press “Scan” to merge the runs.',
  narrate: (passage) => narrate(passage).map((step) => step && { motionMs: 0, ...step }),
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
    'race.end': ({ keys }) => `The scan returned ${plural(keys, 'key')}.`,
  },
  buttons,
});

/** The time for a whole scan, slow enough to follow the cursors. */
const SCAN_MS = 7000;

function narrate(passage: Passage<MergeAction, MergeState, MergeEvent>): StepDrafts {
  const { action, after, end } = passage;
  const first = passage.find('race.merge');
  if (!first) return [{ caption: 'The merge is past the end, so no cursor moves.' }];
  const seeks = plural(Object.values(after.moves).filter((move) => move === 'seek').length, 'seek');
  if (action.do === 'seek') {
    const caption = sentence`Starting at ${code(action.key)} takes ${seeks}, one in each run.`;
    return [{ focus: 'seek', caption }];
  }
  if (action.do !== 'scan') {
    const moved = passage.all('race.cursor');
    const { at } = first.event;
    const isNew = passage.find('race.begin') !== undefined;
    const turned = `Reversing direction takes one step and ${seeks}, one in each of the other runs.`;
    if (!isNew && moved.length > 1) return [{ focus: 'seek', caption: turned }];
    if (isNew || !at) return [passage.stepAt(first, ['current'])];
    const caption = sentence`The cursor in ${RUN_NAMES[moved[0]?.event.run ?? 0] ?? ''} steps. Next is ${versionCode(at)}, in ${RUN_NAMES[runOf(at)] ?? ''}. ${VERDICTS[verdictOn(at, after.snapshot)]}`;
    return [{ focus: 'current', caption }];
  }
  const keys = plural(Object.keys(after.shown).length, 'key');
  const extreme = action.backward ? 'largest' : 'smallest';
  return [
    { at: first, focus: 'cursor', caption: 'The scan starts with one cursor in each sorted run.' },
    {
      at: end,
      motionMs: SCAN_MS,
      phrase: `The cursor with the ${extreme} key advances`,
      focus: 'current',
      caption: `It repeatedly takes the entry with the ${extreme} key among the cursors, and moves only that cursor.`,
    },
    {
      focus: 'result',
      caption:
        after.snapshot < NEWEST
          ? `As of #${after.snapshot}, the scan ignored the newer, dotted entries and returned ${keys}.`
          : `Always taking the ${extreme} key, the scan visited ${after.passed.length} entries and returned ${keys}. It skipped the entries that are struck out.`,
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

function buttons({ snapshot, direction, current }: MergeState): ActionButton<MergeAction>[] {
  const isManual = direction === 'by hand';
  const unavailable = isManual && current === null ? 'No entries remain. Scan again.' : undefined;
  return [
    { action: { do: 'scan', snapshot, backward: false } },
    { action: { do: 'next' }, unavailable, isSuggested: isManual },
    { action: { do: 'prev' }, unavailable },
  ];
}
