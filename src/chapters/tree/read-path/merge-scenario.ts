// The scenario of the merge figure: a k-way merge in which the cursor with the smallest entry
// advances next.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { type MergeState, NO_MERGE, projectMerge, runOf, verdictOn } from './merge-projection.ts';
import {
  MERGE_KEYS,
  type MergeAction,
  type MergeEvent,
  type MergeFigureEvent,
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
  caption,
  mark,
  label,
  buttons,
  parse,
  poster: afterSome,
};

/** Returns the cursor after the scan's second key, when some versions have already been skipped. */
function afterSome(entries: readonly Recorded<MergeEvent>[]): number {
  const shows = entries.flatMap(({ event }, at) => (event.type === 'race.show' ? [at + 1] : []));
  return shows[1] ?? entries.length;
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
      return begun(event);
    case 'race.cursor':
      return moved(event);
    case 'race.merge':
      return event.at === null
        ? ['Every cursor is exhausted, so the merge ends.']
        : chosen(event.at, state);
    case 'race.show':
      return ['The scan returns ', { code: event.key }, ` = ${event.value}.`];
    case 'race.end':
      return [
        `The scan returned ${event.keys} keys, using ${state.seeks} seeks, ${state.steps} cursor steps and ${state.reads} block reads.`,
      ];
    case 'table.block.read':
      return ['The cursor enters a new block, which has to be read.'];
    default:
      return [event.type];
  }
}

function begun({
  snapshot,
  direction,
}: Extract<MergeFigureEvent, { type: 'race.begin' }>): Caption {
  if (direction === 'by hand')
    return [
      `You are stepping through the merge one entry at a time. Entries up to #${snapshot} are visible.`,
    ];
  const from = direction === 'forward' ? 'first key' : 'last key';
  return [
    `A scan starts at the ${from}, as of #${snapshot}. It ignores entries with higher sequence numbers.`,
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

function moved({ run, move, at }: Extract<MergeFigureEvent, { type: 'race.cursor' }>): Caption {
  const start = `The cursor for ${NAMES[run]} ${MOVES[move]}: `;
  return at === null ? [`${start}no entries remain.`] : [start, versionCode(at), '.'];
}

const NAMES = RUNS.map(({ name, isMemtable }) =>
  isMemtable ? `the ${name === 'memtable' ? name : 'frozen memtable'}` : name,
);

const versionCode = ({ key, sequence }: Version) => ({ code: `${key} #${sequence}` });

function chosen(at: Version, { snapshot }: MergeState): Caption {
  const first: Caption = ['The next entry is ', versionCode(at), ` from ${NAMES[runOf(at)]}`];
  switch (verdictOn(at, snapshot)) {
    case 'too new':
      return [...first, `. It was written after #${snapshot}, so the scan skips it.`];
    case 'older version':
      return [...first, '. It is an older version, so the scan skips it.'];
    case 'tombstone':
      return [...first, '. It is a tombstone, so the scan skips the key.'];
    case 'range deleted':
      return [...first, '. A range delete covers it, so the scan skips it.'];
    case 'shown':
      return [...first, ', which is the newest visible version.'];
  }
}

function label(action: MergeAction): string {
  switch (action.do) {
    case 'scan':
      return `Scan ${action.backward ? 'backward' : 'forward'} as of ${action.snapshot}`;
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

function parse(given: unknown): MergeAction | undefined {
  const { do: name, snapshot, backward, key } = given as Record<string, unknown>;
  switch (name) {
    case 'scan':
      if (!isSnapshot(snapshot) || typeof backward !== 'boolean') return undefined;
      return { do: name, snapshot, backward };
    case 'seek':
      return typeof key === 'string' && MERGE_KEYS.includes(key) ? { do: name, key } : undefined;
    case 'next':
    case 'prev':
      return { do: name };
    default:
      return undefined;
  }
}

function isSnapshot(given: unknown): given is number {
  return Number.isInteger(given) && (given as number) >= 0 && (given as number) <= NEWEST;
}
