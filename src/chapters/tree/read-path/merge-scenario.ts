// The scenario of the merge figure: a k-way merge in which the cursor with the smallest entry
// advances next.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, boolean, integer, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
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

export const mergeScan: Scenario<MergeWorld, MergeAction, MergeState, MergeEvent> = {
  id: 'race',
  version: 1,
  seed: 1,
  script: [{ do: 'scan', snapshot: NEWEST, backward: false }],
  create: (context) => new MergeWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_MERGE,
  project: projectMerge,
  opening: ['A scan is about to merge five sorted runs.'],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<MergeAction>({
    scan: { snapshot: integer(0, NEWEST), backward: boolean },
    seek: { key: oneOf(MERGE_KEYS) },
    next: {},
    prev: {},
  }),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'race.merge') + 1,
  prompt: () => [
    'Each run has a cursor on its first entry. Press “Scan forward” to merge the runs, or “Next entry” to take one entry at a time.',
  ],
};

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
  if (action.do !== 'scan') return [seek, { focus: 'current', caption: caption(first, after) }];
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

function mark({ event }: Recorded<MergeEvent>): Mark | undefined {
  if (event.type === 'race.begin') return { kind: 'fork', label: `scan ${event.direction}` };
  if (event.type === 'race.show') return { kind: 'write', label: `${event.key} is returned` };
  if (event.type === 'table.block.read') return { kind: 'sync', label: 'a block is read' };
  return undefined;
}

function caption({ event }: Recorded<MergeEvent>, state: MergeState): Caption {
  switch (event.type) {
    case 'race.begin':
      return sentence`The merge starts as of #${event.snapshot}. Entries with higher sequence numbers are invisible.`;
    case 'race.cursor':
      return sentence`The cursor for ${NAMES[event.run] ?? ''} ${MOVES[event.move]}: ${event.at ? versionCode(event.at) : 'no entries remain'}.`;
    case 'race.merge':
      return event.at === null
        ? ['Every cursor is exhausted, so the merge ends.']
        : sentence`The next entry is ${versionCode(event.at)} from ${NAMES[runOf(event.at)] ?? ''}. ${VERDICTS[verdictOn(event.at, state.snapshot)]}`;
    case 'race.show':
      return sentence`The scan returns ${code(event.key)} = ${event.value}.`;
    case 'race.end':
      return sentence`The scan returned ${event.keys} keys, using ${state.seeks} seeks, ${state.steps} cursor steps and ${state.reads} block reads.`;
    case 'table.block.read':
      return ['The cursor enters a new block, which has to be read.'];
    default:
      return [event.type];
  }
}

const MOVES: Readonly<Record<Move, string>> = {
  first: 'moves to its first entry',
  last: 'moves to its last entry',
  seek: 'seeks',
  'seek before': 'seeks to the preceding entry',
  next: 'advances',
  prev: 'steps back',
};

const NAMES = RUNS.map(({ name, isMemtable }) =>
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

function label(action: MergeAction): string {
  switch (action.do) {
    case 'scan':
      return `Scan ${action.backward ? 'backward' : 'forward'}`;
    case 'seek':
      return `Seek ${action.key}`;
    case 'next':
      return 'Next entry';
    case 'prev':
      return 'Previous entry';
  }
}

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
