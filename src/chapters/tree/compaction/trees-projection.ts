// State of the figure of two trees, folded from events. Node 1 is the leveled store, and node 2 the
// tiered store.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import {
  type LevelsState,
  type LevelTable,
  NO_LEVELS,
  projectLevels,
} from '../../../systems/store/projections/levels.ts';
import { type Slab, slabsOf, topOf } from './slabs.ts';
import { type ClientEvent, POLICIES, type Setup, type TreesEvent } from './trees-world.ts';

export interface SideState {
  readonly tree: LevelsState;
  /** All tables that compactions have written, oldest first. */
  readonly outputs: readonly LevelTable[];
  /** The greatest height that each level's slabs have reached. */
  readonly peaks: readonly number[];
  /** The write stall that is in effect, until a compaction ends. */
  readonly stall?: 'slowdown' | 'stop' | undefined;
}

export interface TreesState {
  readonly setup: Setup | undefined;
  readonly leveled: SideState;
  readonly tiered: SideState;
  /** The write amplification of each store, in the order of `POLICIES`. */
  readonly factors: readonly number[];
  readonly batches: number;
  /** The number of the key that the client has just asked for. */
  readonly readKey?: number | undefined;
}

const NO_SIDE: SideState = { tree: NO_LEVELS, outputs: [], peaks: NO_LEVELS.levels.map(() => 0) };

export const NO_TREES: TreesState = {
  setup: undefined,
  leveled: NO_SIDE,
  tiered: NO_SIDE,
  factors: [],
  batches: 0,
};

/** Returns the size of a store's tables, which includes both the inputs and outputs of a merge. */
export function spaceOf({ tree }: SideState): number {
  return bytesOf([...tree.levels.flat(), ...tree.waiting]);
}

/** Returns the tables whose range includes a key. A get skips all others. */
export function tablesAt({ tree }: SideState, key: number): Slab[] {
  return slabsOf(tree).filter(({ start, end, role }) => {
    return role !== 'pending' && start <= key && key < end;
  });
}

export function bytesOf(tables: readonly LevelTable[]): number {
  return tables.reduce((sum, { size }) => sum + size, 0);
}

export function projectTrees(state: TreesState, { event, node }: Recorded<TreesEvent>): TreesState {
  if (event.type.startsWith('client.')) return projectClient(state, event as ClientEvent);
  const policy = POLICIES[node - 1];
  if (policy === undefined) return state;
  return { ...state, [policy]: projectSide(state[policy], event as EngineEvent) };
}

function projectClient(state: TreesState, event: ClientEvent): TreesState {
  switch (event.type) {
    case 'client.open': {
      const { type: _, ...setup } = event;
      return { ...state, setup };
    }
    case 'client.batch':
      return { ...state, batches: state.batches + 1, readKey: undefined };
    case 'client.get':
      return { ...state, readKey: event.key };
    case 'client.measure':
      return { ...state, factors: event.factors };
    default:
      return state;
  }
}

function projectSide(side: SideState, event: EngineEvent): SideState {
  if (event.type === 'store.stall') return { ...side, stall: event.verdict };
  const tree = projectLevels(side.tree, event);
  const isOutput = event.type === 'table.finish' && tree.compaction && !tree.flushing;
  const outputs = isOutput ? [...side.outputs, tree.waiting.at(-1)!] : side.outputs;
  const slabs = event.type === 'manifest.edit' ? slabsOf(tree) : [];
  const peaks = side.peaks.map((peak, level) =>
    Math.max(peak, topOf(slabs.filter((slab) => slab.level === level))),
  );
  return { tree, outputs, peaks, stall: event.type === 'compaction.end' ? undefined : side.stall };
}
