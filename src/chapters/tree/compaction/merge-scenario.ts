// The scenario of the compaction page's first figure: a slow read, and the merge that speeds it up.

import {
  anyText,
  boolean,
  integer,
  listOf,
  oneOf,
  optional,
} from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { capitalize, listText, plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { short, word } from '../../../systems/store/lsm/words.ts';
import type { Row } from '../../../systems/store/tables.ts';
import { columnPart, type MergeState, NO_TABLES, projectMerge } from './merge-projection.ts';
import {
  type Flush,
  INCREMENT,
  MERGE_KEYS,
  type MergeAction,
  type MergeEvent,
  MergeWorld,
  READ_KEY,
  TABLES_MAX,
} from './merge-world.ts';

type MergePassage = Passage<MergeAction, MergeState, MergeEvent>;
type KeyMerge = Extract<MergeEvent, { type: 'merge.key' }>;

export const KEY_LENGTH_MAX = 10;

const DROPPED = { concept: 'lost', text: 'dropped' } as const;
const EXAMPLE_MS = 2400;
const OTHER_KEYS_MS = 4000;
const TABLE_MS = 600;
const CHANGE_MS = 1400;

const olderText = (count: number): string => plural(count, 'older entry', 'older entries');
const isKey = (key: unknown): key is string => anyText(KEY_LENGTH_MAX)(key) && key !== '';
const isKeyList = listOf(oneOf(MERGE_KEYS), MERGE_KEYS.length);

/** A compaction that includes the tombstone of `fig`, but not the key's older values. */
export const PARTIAL_COMPACTION: readonly MergeAction[] = [
  { do: 'write' },
  { do: 'compact-newest', count: 3 },
  { do: 'get', key: 'fig' },
];

export const merge = defineScenario<MergeWorld, MergeAction, MergeState, MergeEvent>({
  id: 'merge',
  script: [{ do: 'write' }, { do: 'read' }, { do: 'compact' }],
  actions: {
    read: `Read ${READ_KEY}`,
    compact: 'Compact',
    write: 'Write and flush several tables',
    flush: {
      label: flushLabel,
      fields: { puts: isKeyList, deletes: isKeyList, adds: optional(isKeyList) },
    },
    snapshot: 'Take a snapshot',
    release: 'Release the snapshot',
    'compact-newest': {
      label: ({ count, operatorFails }) =>
        `Compact the newest ${count} tables${operatorFails ? ' while the merge operator fails' : ''}`,
      fields: { count: integer(2, TABLES_MAX), operatorFails: optional(boolean) },
    },
    get: { label: ({ key }) => `Read ${key}`, fields: { key: isKey } },
    put: { label: ({ key }) => `Put ${key}`, fields: { key: isKey } },
    delete: { label: ({ key }) => `Delete ${key}`, fields: { key: isKey } },
  },
  create: (context) => new MergeWorld(context),
  initial: NO_TABLES,
  project: projectMerge,
  opening: 'The store is empty. Each flush will add a table of stock counts.',
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'merge.read'),
  prompt: ({ tables }) =>
    `Each of ${tables.length} flushes has left a table of stock counts, with the newest on top. Press “Read” to look up ${READ_KEY}, or press any entry.`,
  narrate(passage) {
    if (passage.entries.length === 0) return [];
    return NARRATORS[passage.action.do](passage);
  },
  events: {
    'merge.flush': ({ table }, { state }) =>
      table
        ? `${typeof state.snapshot === 'number' ? 'After the snapshot, a' : 'A'} flush writes table ${table.number}, in which ${listText(table.rows.map(entryText))}.`
        : 'The flush has no entry to keep, so it writes no table.',
    'merge.snapshot': () => 'A reader takes a snapshot, so compactions must keep what it can see.',
    'merge.release': () => 'The reader releases its snapshot. No table changes yet.',
    'merge.read': ({ key = READ_KEY }) =>
      sentence`A read of ${word(key)} starts at the newest table.`,
    'merge.result': ({ key, value }, { state }) =>
      value === null && state.checks.at(-1)?.isFound
        ? sentence`The read of ${word(key)} returns nothing, because it stops at a tombstone.`
        : sentence`The read of ${word(key)} returns ${value ?? 'nothing'}.`,
    'merge.begin': ({ output }) =>
      output ? `The compaction starts to write table ${output}.` : 'The compaction starts.',
    'merge.key': outcomeOf,
    'merge.end'(_, { state: { deleted, dropped } }) {
      const rows = deleted.flatMap((table) => table.rows);
      const kept = rows.filter(({ sequence }) => !dropped.includes(sequence)).length;
      return kept > 0
        ? `The new table replaces the ${deleted.length} inputs, which are deleted. Of their ${rows.length} entries, ${kept} ${kept === 1 ? 'remains' : 'remain'}.`
        : `No entry remains, so the ${deleted.length} inputs are deleted without a replacement.`;
    },
  },
  buttons,
});

const NARRATORS: Record<MergeAction['do'], (passage: MergePassage) => StepDrafts> = {
  write: narrateWrite,
  read: narrateRead,
  compact: narrateMerge,
  'compact-newest': narrateMerge,
  flush: narrateFlush,
  put: narrateFlush,
  delete: narrateFlush,
  snapshot: (passage) => [passage.stepAt('merge.snapshot', 'snapshot', 'Snapshot')],
  release: (passage) => [passage.stepAt('merge.release', 'snapshot', 'Release')],
  get: narrateRead,
};

function entryText({ key, value }: Row): string {
  return value === null ? `${key} is deleted` : `${key} is ${value}`;
}

function flushLabel({ puts, deletes, adds = [] }: Flush): string {
  const parts = [
    ...(puts.length > 0 ? [`put ${listText(puts)}`] : []),
    ...(deletes.length > 0 ? [`delete ${listText(deletes)}`] : []),
    ...(adds.length > 0 ? [`add 1 to ${listText(adds)}`] : []),
  ];
  return capitalize([...parts, parts.length > 0 ? 'then flush' : 'flush'].join(', '));
}

function buttons({ tables, checks, output }: MergeState): ActionButton<MergeAction>[] {
  const isMerged = tables.length <= 1;
  return [
    { action: { do: 'read' }, unavailable: tables.length > 0 ? undefined : 'The store is empty.' },
    {
      action: { do: 'compact' },
      isSuggested: checks.length > 0 || output !== undefined,
      unavailable: isMerged ? 'A merge needs several tables. Write more first.' : undefined,
    },
    {
      action: { do: 'write' },
      label: 'Write more',
      isSuggested: true,
      unavailable: isMerged ? undefined : 'The figure is full. Compact it first.',
    },
  ];
}

function outcomeOf({ key, kept, dropped, held }: KeyMerge): Caption {
  const hidden = dropped.length > 1 ? `, along with ${olderText(dropped.length - 1)}` : '';
  if (!kept)
    return sentence`${word(key)} was deleted, so nothing is copied. Its tombstone is ${DROPPED}${hidden}.`;
  if (kept.value === null && held?.[0]?.value)
    return sentence`The snapshot still needs the older value of ${word(key)}, ${held[0].value}, so the tombstone is kept to hide that value from other readers.`;
  if (kept.value === null)
    return sentence`The tombstone of ${word(key)} is copied to the new table, because it may still hide an older value.`;
  if (kept.value === INCREMENT)
    return sentence`The increment of ${word(key)} cannot be applied yet, so it is copied to the new table.`;
  if (held)
    return sentence`The merge copies the newest value of ${word(key)}, ${kept.value}, and keeps an older version for the snapshot.`;
  if (dropped.length === 0)
    return sentence`${word(key)} has only one value, which is copied to the new table.`;
  return sentence`The merge copies the newest value of ${word(key)}, ${kept.value}, to a new table, and ${olderText(dropped.length)} ${dropped.length === 1 ? 'is' : 'are'} ${DROPPED}.`;
}

function phraseOf({ key, kept }: KeyMerge): Caption {
  if (!kept) return sentence`The deleted key ${word(key)} is ${DROPPED}`;
  return sentence`The ${kept.value === null ? 'tombstone' : 'newest entry'} of ${word(key)} is copied`;
}

function narrateFlush(passage: MergePassage): StepDrafts {
  const { action, before, after } = passage;
  const step = passage.stepAt('merge.flush', after.snapshot ? 'snapshot' : 'newest', 'Flush');
  const table = passage.find('merge.flush')?.event.table;
  if (!step || !table?.rows[0]) return [step];
  const motion = { isContinuous: true, motionMs: CHANGE_MS, phrase: 'A flush adds a table on top' };
  if (action.do === 'flush') return [{ ...step, ...motion }];
  const { key, value } = table.rows[0];
  const older = before.tables.flatMap(({ rows }) => rows).filter((row) => row.key === key).length;
  const effect = older > 0 ? `hides ${olderText(older)}` : 'is the key’s only entry';
  const caption =
    value === null
      ? sentence`Deleting ${word(key)} erases nothing. A flush writes table ${table.number} with a tombstone, which ${effect}.`
      : sentence`The client puts ${word(key)}. A flush writes table ${table.number} with the new value, ${value}, which ${effect}.`;
  return [{ ...step, ...motion, caption, focus: 'newest' }];
}

function narrateWrite({ entries, after, end }: MergePassage): StepDrafts {
  return [
    {
      name: 'Flush',
      at: end,
      isContinuous: true,
      motionMs: entries.length * TABLE_MS,
      focus: 'tables',
      code: 'merge.flush',
      phrase: 'Each flush adds a table on top',
      caption: 'The client updates its keys, and each flush adds a table on top of the older ones.',
    },
    {
      name: 'Result',
      focus: 'table',
      code: 'summary',
      caption: `The store has ${after.tables.length} tables again, so it has to keep compacting for as long as clients write.`,
    },
  ];
}

function codeOfRead(passage: MergePassage) {
  const asks = passage.all('lookup.ask');
  const at = asks.at(-1);
  if (at?.event.answer !== 'put') return at ?? 'store.get';
  return { name: asks.length === 1 ? 'foundFirst' : 'foundLater', at };
}

function narrateRead(passage: MergePassage): StepDrafts {
  const { key, deleted } = passage.after;
  const asks = passage.all('lookup.ask');
  return [
    asks.length > 0 && {
      name: 'Search',
      from: asks[0],
      at: asks.at(-1),
      isContinuous: true,
      motionMs: asks.length * TABLE_MS,
      focus: columnPart(key),
      code: asks[0],
      phrase: sentence`Searching for ${word(key)}, newest table first`,
      caption: sentence`The read searches the tables for ${word(key)}, starting with the newest.`,
    },
    {
      name: 'Result',
      focus: ['found', 'result', deleted.length > 0 ? 'after' : 'before'],
      code: codeOfRead(passage),
      caption: resultOfRead(passage),
      motionMs: 0,
    },
  ];
}

function resultOfRead(passage: MergePassage): Caption {
  const { key, checks, tables } = passage.after;
  const result = passage.find('merge.result');
  const { table, isFound } = checks.at(-1) ?? {};
  const reached = tables.findIndex(({ number }) => number === table) + 1;
  const skipped = (isFound ? reached : tables.length) - checks.length;
  if (!result && isFound && checks.length === tables.length && checks.length > 1)
    return sentence`Only the oldest table has ${word(key)}, so the read checked all ${checks.length} tables. Compaction can merge them.`;
  if (!result) return sentence`The read of ${word(key)} checks ${plural(checks.length, 'table')}.`;
  if (checks.length === 0)
    return sentence`No table’s key range includes ${word(key)}, so the read returns nothing without checking a table.`;
  const skips = skipped > 0 ? `, and skipped ${skipped} by key range` : '';
  return [...passage.describe(result), ` It checked ${plural(checks.length, 'table')}${skips}.`];
}

/** Returns the breakpoint that decided the fate of a key's newest entry. */
function decisionOf({ kept, held }: KeyMerge): string {
  if (kept?.value) return 'newestValue';
  return kept && !held ? 'tombstoneOutside' : 'tombstone';
}

/** After `write`, the first key has been overwritten and the second deleted, so each gets a step. */
function narrateMerge(passage: MergePassage): StepDrafts {
  const keys = passage.all('merge.key');
  const [examples, others] = [keys.slice(0, 2), keys.slice(2)];
  const { before, after = 0 } = passage.after.cost;
  const gain = before === after ? ', as it did before' : ` instead of ${before}`;
  const replacement = passage.stepAt('merge.end', 'table', 'Replace');
  const deleted = others.filter(({ event }) => !event.kept).length;
  const drops = deleted > 0 ? ` It drops ${plural(deleted, 'deleted key')}.` : '';
  const steps: StepDrafts = [
    ...examples.map((at) => ({
      name: short(at.event.key),
      at,
      motionMs: EXAMPLE_MS,
      focus: columnPart(at.event.key),
      code: decisionOf(at.event),
      phrase: phraseOf(at.event),
      caption: passage.describe(at),
    })),
    others.length > 0 && {
      name: 'Others',
      at: others.at(-1),
      motionMs: Math.min(others.length * CHANGE_MS, OTHER_KEYS_MS),
      focus: 'output',
      code: 'newestWins',
      phrase: 'The newest entry of each key wins',
      caption: `The merge continues in key order, and the newest entry of each key wins.${drops}`,
    },
    replacement && { ...replacement, motionMs: CHANGE_MS, phrase: 'The input tables are deleted' },
    passage.action.do === 'compact' && {
      name: 'Read',
      from: passage.find('lookup.ask'),
      motionMs: CHANGE_MS,
      phrase: sentence`A read searches for ${word(READ_KEY)}`,
      focus: ['found', 'after'],
      code: codeOfRead(passage),
      caption: sentence`A read of ${word(READ_KEY)} now checks ${plural(after, 'table')}${gain}.`,
    },
  ];
  return steps.map((step) => step && { ...step, isContinuous: true });
}
