// The scenario of the retention figure: all versions of a few keys, the snapshots between them, and
// the versions that flushes and compactions drop.

import type { Recorded } from '../../../kit/engine.ts';
import { oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import type { Judged, KeyEntry } from './retention-model.ts';
import { type RetentionAction, type RetentionEvent, RetentionWorld } from './retention-world.ts';

export const RETENTION_KEYS = ['a', 'b', 'c', 'd'] as const;

export interface RetentionEntry extends KeyEntry {
  /** The level of the entry's table, or -1 for the memtable. */
  readonly level: number;
  readonly fate: 'kept' | 'dropped' | undefined;
}

export interface RetentionState {
  /** Newest first. A dropped entry remains visible until the next flush or compaction. */
  readonly entries: readonly RetentionEntry[];
  readonly snapshots: readonly number[];
  /** The decisions of the latest flush or compaction. */
  readonly judged: readonly Judged[];
}

export const retention = defineScenario<
  RetentionWorld,
  RetentionAction,
  RetentionState,
  RetentionEvent
>({
  id: 'keeper',
  script: [
    { do: 'put', key: 'a' },
    { do: 'put', key: 'b' },
    { do: 'put', key: 'c' },
    { do: 'flush' },
    { do: 'sink' },
    { do: 'put', key: 'a' },
    { do: 'put', key: 'c' },
    { do: 'put', key: 'd' },
    { do: 'snapshot' },
    { do: 'put', key: 'a' },
    { do: 'delete', key: 'b' },
    { do: 'put', key: 'a' },
    { do: 'delete', key: 'd' },
    { do: 'flush' },
    { do: 'release' },
    { do: 'put', key: 'a' },
    { do: 'flush' },
    { do: 'compact', what: 'level0' },
    { do: 'compact', what: 'everything' },
  ],
  actions: {
    put: { label: ({ key }) => `Put ${key}`, fields: { key: oneOf(RETENTION_KEYS) } },
    delete: { label: ({ key }) => `Delete ${key}`, fields: { key: oneOf(RETENTION_KEYS) } },
    snapshot: 'Snapshot',
    release: 'Release',
    flush: 'Flush',
    sink: 'All to level 3',
    compact: {
      label: ({ what }) => (what === 'level0' ? 'Compact level 0' : 'Compact all'),
      fields: { what: oneOf(['level0', 'everything']) },
    },
  },
  create: (context) => new RetentionWorld(context),
  initial: { entries: [], snapshots: [], judged: [] },
  project,
  opening: 'The client will write four keys, some of them several times.',
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'keeper.release'),
  prompt:
    'A snapshot is held, and every entry is in a table. Press “Compact all” to see which entries are kept.',
  narrate,
  events: {
    'keeper.write': ({ entry: { key, sequence, isDelete } }) =>
      sentence`The client writes ${isDelete ? 'a tombstone' : 'a value'} for ${code(key)} at sequence number ${sequence}.`,
    'keeper.snapshot': ({ sequence }) =>
      `The client takes a snapshot at ${sequence}, which must keep seeing the current values.`,
    'keeper.release': () =>
      'The snapshot is released. Its entries remain until the next compaction.',
    'keeper.ran'({ work, outputLevel, judged }) {
      const kept = judged.filter(({ isKept }) => isKept).length;
      const subject = work === 'flush' ? 'A flush' : `A compaction into level ${outputLevel}`;
      return sentence`${subject} ${{ concept: 'durable', text: 'keeps' }} ${plural(kept, 'entry', 'entries')} and ${{ concept: 'lost', text: 'drops' }} ${judged.length - kept || 'none'}.`;
    },
    'keeper.move': ({ outputLevel }) =>
      `A manifest edit moves the table to level ${outputLevel}. It is not rewritten, so no entries are dropped.`,
    'keeper.nothing': () => 'There is nothing to flush or compact.',
  },
  buttons,
});

function project(state: RetentionState, { event }: Recorded<RetentionEvent>): RetentionState {
  switch (event.type) {
    case 'keeper.write': {
      const entry: RetentionEntry = { ...event.entry, level: -1, fate: undefined };
      return { ...state, entries: [entry, ...state.entries], judged: [] };
    }
    case 'keeper.snapshot':
      return { ...state, snapshots: [...state.snapshots, event.sequence], judged: [] };
    case 'keeper.release':
      return { ...state, snapshots: [] };
    case 'keeper.ran':
      return projectDecisions(state, event.judged, event.outputLevel);
    case 'keeper.move':
      return projectMove(state, event.entries, event.outputLevel);
    case 'keeper.nothing':
      return state;
  }
}

function projectDecisions(
  state: RetentionState,
  judged: readonly Judged[],
  level: number,
): RetentionState {
  const verdicts = new Map(judged.map((entry) => [entry.sequence, entry]));
  const entries = state.entries
    .filter(({ fate }) => fate !== 'dropped')
    .map((entry): RetentionEntry => {
      const verdict = verdicts.get(entry.sequence);
      if (verdict === undefined) return { ...entry, fate: undefined };
      return { ...entry, level, fate: verdict.isKept ? 'kept' : 'dropped' };
    });
  return { ...state, entries, judged };
}

function projectMove(
  state: RetentionState,
  moved: readonly KeyEntry[],
  level: number,
): RetentionState {
  const numbers = new Set(moved.map(({ sequence }) => sequence));
  const entries = state.entries
    .filter(({ fate }) => fate !== 'dropped')
    .map((entry) => ({
      ...entry,
      fate: undefined,
      level: numbers.has(entry.sequence) ? level : entry.level,
    }));
  return { ...state, entries, judged: [] };
}

/** A flush or compaction explains one dropped entry and one obsolete entry that it has to keep. */
function narrate(passage: Passage<RetentionAction, RetentionState, RetentionEvent>): StepDrafts {
  const [entry] = passage.entries;
  if (!entry) return [];
  const { event } = entry;
  const partOf = ({ sequence }: KeyEntry) => `entry-${sequence}`;
  if (event.type !== 'keeper.ran') {
    const parts = event.type === 'keeper.move' ? event.entries.map(partOf) : 'snapshot';
    return [
      {
        caption: passage.describe(entry),
        focus: event.type === 'keeper.write' ? partOf(event.entry) : parts,
      },
    ];
  }
  const { judged } = event;
  const isShadowed = ({ key, sequence }: KeyEntry) =>
    judged.some((other) => other.key === key && other.sequence > sequence);
  const examples = [
    judged.find(({ isKept }) => !isKept),
    judged.find((one) => one.isKept && (one.isDelete || isShadowed(one))),
  ];
  return [
    ...examples.map((one) => one && { caption: decisionOn(one), at: entry, focus: partOf(one) }),
    { caption: passage.describe(entry), focus: judged.map(partOf) },
  ];
}

function decisionOn({ key, sequence, isDelete, isKept, why }: Judged): Caption {
  return sentence`The ${isDelete ? 'tombstone' : 'value'} for ${code(key)} at ${sequence} is ${isKept ? 'kept' : 'dropped'}, because ${why}.`;
}

function buttons({ snapshots }: RetentionState): ActionButton<RetentionAction>[] {
  return [
    { action: { do: 'put', key: 'a' } },
    { action: { do: 'put', key: 'b' } },
    { action: { do: 'delete', key: 'a' } },
    { action: { do: 'delete', key: 'b' } },
    { action: { do: 'snapshot' } },
    {
      action: { do: 'release' },
      ...(snapshots.length === 0 && { unavailable: 'No snapshot is held.' }),
    },
    { action: { do: 'flush' } },
    { action: { do: 'compact', what: 'level0' } },
    { action: { do: 'compact', what: 'everything' }, isSuggested: true },
  ];
}
