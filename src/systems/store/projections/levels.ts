// Projects store events into the LSM tree's state: the tables on each level, the current
// compaction, and the bytes written.
//
//     table.finish ──> waiting ──manifest.edit──> on its level ──manifest.edit──> gone
//
// A table becomes live with the manifest edit that adds it. Between finishing its file and that
// edit, it is drawn as waiting.

import type { EngineEvent, EventOf } from '../../../kit/engine.ts';
import { text } from '../../../kit/engine.ts';

/** A table as the tree shows it. */
export interface LevelTable {
  readonly number: number;
  readonly level: number;
  readonly size: number;
  readonly entries: number;
  readonly smallestKey: string;
  readonly largestKey: string;
}

/** A compaction in progress. */
export interface CompactionState {
  readonly inputs: readonly number[];
  readonly outputLevel: number;
}

export interface LevelsState {
  /** Level 0 first; in level 0 the newest table first, in the others by key. */
  readonly levels: readonly (readonly LevelTable[])[];
  /** Finished tables that are not yet in the manifest. */
  readonly waiting: readonly LevelTable[];
  readonly compaction: CompactionState | undefined;
  readonly flushing: boolean;
  /** Bytes written by compactions. */
  readonly compactedBytes: number;
}

/** Number of levels in a store. */
const LEVELS = 7;

export const NO_LEVELS: LevelsState = {
  levels: Array.from({ length: LEVELS }, () => []),
  waiting: [],
  compaction: undefined,
  flushing: false,
  compactedBytes: 0,
};

/** Applies one event. Unrelated events leave the state unchanged. */
export function projectLevels(state: LevelsState, event: EngineEvent): LevelsState {
  switch (event.type) {
    case 'store.flush.begin':
      return { ...state, flushing: true };
    case 'store.flush.end':
      return { ...state, flushing: false };
    case 'table.finish':
      return finished(state, event);
    case 'manifest.edit':
      return edited(state, event);
    case 'compaction.begin':
      return { ...state, compaction: { inputs: event.inputs, outputLevel: event.outputLevel } };
    case 'compaction.move':
      return { ...state, compaction: undefined };
    case 'compaction.end':
      return {
        ...state,
        compaction: undefined,
        compactedBytes: state.compactedBytes + event.bytesOut,
      };
    case 'compaction.abandon':
      return { ...state, compaction: undefined, waiting: without(state.waiting, event.tables) };
    default:
      return state;
  }
}

/** All tables of the version, level by level. */
export function liveTables({ levels }: LevelsState): LevelTable[] {
  return levels.flat();
}

/** Returns the number of sorted runs that a lookup may search, including the memtable. */
export function runCount({ levels }: LevelsState): number {
  const [level0 = [], ...deeper] = levels;
  return 1 + level0.length + deeper.filter((tables) => tables.length > 0).length;
}

function finished(state: LevelsState, event: EventOf<'table.finish'>): LevelsState {
  const table: LevelTable = {
    number: event.table,
    level: state.flushing ? 0 : (state.compaction?.outputLevel ?? 0),
    size: event.size,
    entries: event.entries,
    smallestKey: text(event.smallestKey),
    largestKey: text(event.largestKey),
  };
  return { ...state, waiting: [...without(state.waiting, [event.table]), table] };
}

function edited(state: LevelsState, event: EventOf<'manifest.edit'>): LevelsState {
  const removed = new Set(event.removed);
  const levels = state.levels.map((tables) => tables.filter(({ number }) => !removed.has(number)));
  const {
    levels: [level0 = []],
  } = state;
  const at = level0.findIndex(({ number }) => removed.has(number));
  return placed({ ...state, levels }, event.added, event.levels, state, Math.max(at, 0));
}

/**
 * Places tables known to `before` on their levels. Level 0 tables go at `level0At`: a flushed
 * table is the newest, and a merged table takes the position of its inputs.
 */
function placed(
  state: LevelsState,
  numbers: readonly number[],
  levels: readonly number[],
  before: LevelsState,
  level0At: number,
): LevelsState {
  const known = new Map([...before.waiting, ...before.levels.flat()].map((t) => [t.number, t]));
  const next = state.levels.map((tables) => [...tables]);
  let at = level0At;
  numbers.forEach((number, i) => {
    const table = known.get(number);
    const level = levels[i] as number;
    if (table === undefined) return;
    if (level === 0) next[0]?.splice(at++, 0, { ...table, level });
    else next[level]?.push({ ...table, level });
  });
  for (const tables of next.slice(1)) tables.sort(byKey);
  return { ...state, levels: next, waiting: without(state.waiting, numbers) };
}

function without(tables: readonly LevelTable[], numbers: readonly number[]): LevelTable[] {
  return tables.filter(({ number }) => !numbers.includes(number));
}

function byKey(a: LevelTable, b: LevelTable): number {
  return a.smallestKey < b.smallestKey ? -1 : 1;
}
