// The trial of the tombstone rule. It compares the tables and the reads with the store's model.

import { Random } from '../../../kit/engine.ts';
import type { Run } from '../../../kit/play/history.ts';
import type { Failure, Finding, Trial } from '../../../kit/play/trial.ts';
import { expectedAfter } from '../../../systems/store/expected.ts';
import type { ClientOperation } from '../../../systems/store/world.ts';
import { columnPart, type MergeState, NO_TABLES, projectMerge } from './merge-projection.ts';
import { merge, PARTIAL_COMPACTION } from './merge-scenario.ts';
import {
  FLUSHES,
  type Flush,
  flushOf,
  INCREMENT,
  incremented,
  MERGE_KEYS,
  type MergeAction,
  type MergeEvent,
  type MergeWorld,
  operationsOf,
  TABLES_MAX,
} from './merge-world.ts';

type MergeRun = Run<MergeAction, MergeEvent>;

const PUT = { do: 'flush', puts: ['fig'], deletes: [] } as const;
const DELETE: MergeAction = { do: 'flush', puts: [], deletes: ['fig'] };
const ADD: MergeAction = { do: 'flush', puts: [], deletes: [], adds: ['fig'] };
const COMPACT = { do: 'compact-newest', count: 2 } as const;
const GET: MergeAction = { do: 'get', key: 'fig' };

const LIKELY: readonly (readonly MergeAction[])[] = [
  PARTIAL_COMPACTION,
  [
    { do: 'flush', puts: ['egg', 'fig'], deletes: [] },
    { do: 'snapshot' },
    { do: 'flush', puts: ['ham'], deletes: ['fig'] },
    COMPACT,
    GET,
  ],
  [PUT, { do: 'snapshot' }, DELETE, COMPACT, GET],
  [PUT, DELETE, { do: 'snapshot' }, { ...PUT, puts: ['ham'] }, COMPACT, GET],
  [PUT, DELETE, ADD, COMPACT, GET],
  [PUT, DELETE, ADD, { ...COMPACT, operatorFails: true }, GET],
];

export const trial: Trial<MergeWorld, MergeAction, MergeState, MergeEvent> = {
  scenario: merge,
  editable: { path: 'engine/lsm/compaction/retention.ts', symbol: 'RetentionPolicy.#takeDelete' },
  experiments: [
    { label: 'Drop the tombstone early', mutant: 'a tombstone is dropped above an older table' },
    { label: 'Ignore snapshots', mutant: 'a tombstone is dropped despite an older snapshot' },
  ],
  checks: 'every read returns the last put or delete, plus any later increments',
  candidate: (attempt, random) => ({
    seed: attempt + 1,
    actions: LIKELY[attempt] ?? [
      ...Array.from({ length: random.between(3, 14) }, () => randomAction(random)),
      ...MERGE_KEYS.map((key) => ({ do: 'get', key }) as const),
    ],
  }),
  check,
};

function randomAction(random: Random): MergeAction {
  if (random.chance(1, 3))
    return {
      do: 'compact-newest',
      count: random.between(2, TABLES_MAX),
      operatorFails: random.chance(1, 6),
    };
  if (random.chance(1, 4)) return { do: random.pick(['snapshot', 'write'] as const) };
  const keys = MERGE_KEYS.filter(() => random.chance(1, 2));
  if (random.chance(1, 5)) return { do: 'flush', puts: [], deletes: [], adds: keys };
  const deletes = keys.filter(() => random.chance(1, 3));
  return { do: 'flush', puts: keys.filter((key) => !deletes.includes(key)), deletes };
}

function check(run: MergeRun): Failure | undefined {
  const random = new Random(run.history.seed);
  const flushes = flushesOf(run);
  const written: ClientOperation[] = [];
  /** For each key, the flush or compaction since which the tables have contradicted the model. */
  const broken = new Map<string, Finding>();
  let first: Finding | undefined;
  let state = NO_TABLES;
  for (const entry of run.entries) {
    const { event, index } = entry;
    state = projectMerge(state, entry);
    if (event.type === 'merge.flush') {
      const flush = flushes.shift() as Flush;
      written.push(...operationsOf(flush, random));
      for (const key of flush.adds ?? [])
        written.push([key, incremented(expectedAfter(written).get(key))]);
    }
    if (event.type === 'merge.flush' || event.type === 'merge.end') {
      const expected = expectedAfter(written);
      for (const key of new Set([...MERGE_KEYS, ...written.map(([key]) => key)])) {
        if ((storedValue(state, key) ?? undefined) === expected.get(key)) broken.delete(key);
        else if (!broken.has(key))
          broken.set(key, findingOf(run, index, state, key, !expected.has(key)));
        first ??= broken.get(key);
      }
    }
    if (event.type !== 'merge.result') continue;
    const { key, value } = event;
    const expected = expectedAfter(written).get(key) ?? null;
    if (value === expected) continue;
    const sentence =
      expected === null
        ? `The client deleted ${key}, but a read now returns ${valueText(value)}. The deleted key is back.`
        : `The client’s writes leave ${key} at ${expected}, but a read now returns ${valueText(value)}.`;
    const harm = { cursor: index + 1, sentence, focus: ['found', 'result'] };
    const cause = broken.get(key) ?? harm;
    const context = contextOf(run, key, index).filter(({ cursor }) => cursor !== cause.cursor);
    return { broken: cause, harm, context };
  }
  return first && { broken: first };
}

/** Tells the history of one key, up to the event at `end`. */
function contextOf({ entries }: MergeRun, key: string, end: number): Finding[] {
  return entries.slice(0, end).flatMap(({ event, index }) => {
    const step = (sentence: string, part: string) => ({
      cursor: index + 1,
      sentence,
      focus: [part],
    });
    if (event.type === 'merge.snapshot') return step('A reader takes a snapshot.', 'snapshot');
    if (event.type === 'merge.end') return step('The compaction deletes its inputs.', 'deleted');
    if (event.type === 'merge.begin')
      return step(
        `A compaction merges ${event.count ? `the newest ${event.count}` : 'all'} tables.`,
        'output',
      );
    const row = event.type === 'merge.flush' && event.table?.rows.find((one) => one.key === key);
    if (!row) return [];
    const entry = row.value === null ? 'a tombstone' : valueText(row.value);
    return step(`A flush writes ${entry} for ${key} to a new table.`, 'newest');
  });
}

/** Returns the flushes that the run performed, because a full figure ignores some actions. */
function flushesOf({ history, spans, entries }: MergeRun): Flush[] {
  return spans.flatMap(({ first, end }, index) => {
    const action = history.actions[index];
    const done = entries.slice(first, end).filter(({ event }) => event.type === 'merge.flush');
    if (done.length === 0) return [];
    if (action?.do === 'flush') return [action];
    if (action?.do === 'put' || action?.do === 'delete') return [flushOf(action)];
    const wasEmpty = entries.slice(0, first).reduce(projectMerge, NO_TABLES).tables.length === 0;
    return FLUSHES.slice(wasEmpty ? 0 : 1).slice(0, done.length);
  });
}

/** Returns the key's entries, newest first. */
function entriesOf({ tables }: MergeState, key: string) {
  return tables
    .flatMap(({ number, rows }) => rows.map((row) => ({ ...row, table: number })))
    .filter((row) => row.key === key);
}

function storedValue(state: MergeState, key: string): string | null {
  return entriesOf(state, key).reduceRight<string | null>(
    (older, { value }) => (value === INCREMENT ? incremented(older) : value),
    null,
  );
}

/** Describes the flush or compaction that ended at `index` and left the key with a wrong value. */
function findingOf(
  { entries }: MergeRun,
  index: number,
  state: MergeState,
  key: string,
  isDeleted: boolean,
): Finding {
  const isFlush = entries[index]?.event.type === 'merge.flush';
  const begin = entries.findLastIndex(
    (entry) => entry.index < index && entry.event.type === 'merge.begin',
  );
  const decision = entries
    .slice(isFlush ? index : begin, index)
    .find(({ event }) => event.type === 'merge.key' && event.key === key);
  const subject = isFlush ? 'The flush' : 'The compaction';
  const [newest] = entriesOf(state, key);
  const isHeld = decision?.event.type === 'merge.key' && decision.event.kept !== undefined;
  let sentence = `After ${subject.toLowerCase()}, a read of ${key} would find ${valueText(storedValue(state, key))}, which differs from the latest write.`;
  if (newest?.value && isDeleted && isHeld && typeof state.snapshot === 'number')
    sentence = `${subject} drops the tombstone of ${key}, but keeps the older value ${newest.value} for the snapshot.`;
  else if (newest?.value && isDeleted && !isHeld)
    sentence = `${subject} drops the tombstone of ${key}, although table ${newest.table} still holds the older value ${newest.value}.`;
  return { cursor: (decision?.index ?? index) + 1, sentence, focus: [columnPart(key)] };
}

function valueText(value: string | null): string {
  return value === '' ? 'an empty value' : (value?.slice(0, 20) ?? 'nothing');
}
