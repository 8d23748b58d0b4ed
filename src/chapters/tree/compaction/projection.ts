// State of the main compaction figure: both trees and their costs over time, folded from events.
//
//     events of node 1 --> leveled: levels, files on disk      client.measure --> the costs
//     events of node 2 --> tiered:  levels, files on disk                         of both stores
//
// A table file counts as on disk from its completion until its deletion. Space amplification
// therefore reflects that a compaction needs room for its inputs and outputs at the same time.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import {
  type LevelsState,
  type LevelTable,
  liveTables,
  NO_LEVELS,
  projectLevels,
  runCount,
  without,
} from '../../../kit/worlds/projections/levels.ts';
import { tableNumber } from '../../../kit/worlds/store/tables.ts';
import { type ClientEvent, NOTHING, POLICIES, type Setup, type TreesEvent } from './world.ts';

/** The amplification factors of one store. */
export interface Costs {
  /** Bytes written to disk per byte that the client wrote. */
  readonly write: number;
  /** The number of runs that a get may have to check, including the memtable. */
  readonly read: number;
  /** The peak size of the table files since the previous point, per byte of live data. */
  readonly space: number;
}
export type CostName = keyof Costs;
export const COST_NAMES: readonly CostName[] = ['write', 'read', 'space'];
export const COST_TITLES: Readonly<Record<CostName, string>> = {
  write: 'Bytes written per client byte',
  read: 'Runs that a get may check',
  space: 'Disk space per byte of live data',
};

/** Formats an amplification factor such as `3.2`, or a dash if it is undefined. */
export function factor(value: number | undefined): string {
  return value === undefined ? '–' : String(Number(value.toFixed(value < 10 ? 2 : 1)));
}

/** The costs of both stores after one batch. */
export interface Point {
  readonly leveled: Costs;
  readonly tiered: Costs;
}

export interface SideState {
  readonly tree: LevelsState;
  /** The tables whose files are on disk. */
  readonly files: readonly LevelTable[];
  /** The peak total size of `files` since the last point. */
  readonly peakBytes: number;
}

export interface TreesState {
  readonly setup: Setup | undefined;
  readonly leveled: SideState;
  readonly tiered: SideState;
  readonly points: readonly Point[];
  readonly batches: number;
  readonly liveKeys: number;
  /** The sequence numbers of the open snapshots. */
  readonly snapshots: readonly number[];
  readonly isOff: boolean;
}

const NO_SIDE: SideState = { tree: NO_LEVELS, files: [], peakBytes: 0 };

export const NO_TREES: TreesState = {
  setup: undefined,
  leveled: NO_SIDE,
  tiered: NO_SIDE,
  points: [],
  batches: 0,
  liveKeys: 0,
  snapshots: [],
  isOff: false,
};

/** Returns unreferenced files: inputs of finished compactions and outputs of interrupted ones. */
export function garbageOf({ tree, files }: SideState): LevelTable[] {
  const needed = new Set([...liveTables(tree), ...tree.waiting].map(({ number }) => number));
  return files.filter(({ number }) => !needed.has(number));
}

export function entriesIn({ tree }: SideState): number {
  return liveTables(tree).reduce((sum, { entries }) => sum + entries, 0);
}

export function projectTrees(state: TreesState, entry: Recorded<TreesEvent>): TreesState {
  const { event, node } = entry;
  const policy = POLICIES[node - 1];
  if (event.type.startsWith('client.')) return projectClient(state, event as ClientEvent, node);
  if (policy === undefined) return state;
  const side = projectSide(state[policy], event as EngineEvent);
  const isOff = event.type === 'power.cut' || (state.isOff && event.type !== 'manifest.load');
  const snapshots = isOff ? [] : state.snapshots;
  return { ...state, [policy]: side, isOff, snapshots };
}

function projectClient(state: TreesState, event: ClientEvent, node: number): TreesState {
  switch (event.type) {
    case 'client.open': {
      const { type: _, ...setup } = event;
      return { ...state, setup };
    }
    case 'client.batch':
      return { ...state, batches: state.batches + 1 };
    case 'client.measure':
      return projectMeasurement(state, event);
    case 'client.snapshot':
      return { ...state, snapshots: [...state.snapshots, event.sequence] };
    case 'client.release':
      return { ...state, snapshots: [] };
    case 'client.verify': {
      const policy = POLICIES[node - 1];
      return policy ? { ...state, [policy]: onDisk(state[policy], event.files) } : state;
    }
  }
}

function projectMeasurement(
  state: TreesState,
  { counted, liveKeys, liveBytes }: Extract<ClientEvent, { type: 'client.measure' }>,
): TreesState {
  const costs = (at: 0 | 1): Costs => {
    const side = at === 0 ? state.leveled : state.tiered;
    const { writtenBytes, diskBytes } = counted[at] ?? NOTHING;
    return {
      write: hundredths(diskBytes, writtenBytes),
      read: runCount(side.tree),
      space: hundredths(side.peakBytes, liveBytes),
    };
  };
  const point = { leveled: costs(0), tiered: costs(1) };
  return {
    ...state,
    leveled: resetPeak(state.leveled),
    tiered: resetPeak(state.tiered),
    points: [...state.points, point],
    liveKeys,
  };
}

/** Divides and rounds to two decimal places, identically on every platform. */
function hundredths(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((part * 100) / whole) / 100;
}

function resetPeak(side: SideState): SideState {
  return { ...side, peakBytes: bytesOf(side.files) };
}

function projectSide(side: SideState, event: EngineEvent): SideState {
  const tree = projectLevels(side.tree, event);
  const files = filesAfter(side.files, event, tree);
  const peakBytes = Math.max(side.peakBytes, bytesOf(files));
  return { tree, files, peakBytes };
}

function filesAfter(
  files: readonly LevelTable[],
  event: EngineEvent,
  tree: LevelsState,
): readonly LevelTable[] {
  if (event.type === 'table.finish') {
    const table = tree.waiting.find(({ number }) => number === event.table);
    return table ? [...without(files, [event.table]), table] : files;
  }
  if (event.type === 'compaction.abandon') return without(files, event.tables);
  if (event.type !== 'store.obsolete') return files;
  const number = tableNumber(event.file);
  return number === undefined ? files : without(files, [number]);
}

function onDisk(side: SideState, numbers: readonly number[]): SideState {
  return { ...side, files: side.files.filter(({ number }) => numbers.includes(number)) };
}

export function bytesOf(files: readonly LevelTable[]): number {
  return files.reduce((sum, { size }) => sum + size, 0);
}
