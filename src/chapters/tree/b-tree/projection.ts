// State of the comparison figure: the shapes of both trees and their I/O counts, folded from
// events.
//
//     btree.page.write --> a new page
//     btree.commit     --> pages freed
//     btree.vacuum     --> a new file
//
// A B-tree page is live from its commit until a later commit frees it. Any other page in the file
// is garbage.

import type { EngineEvent, EventOf, Recorded } from '../../../kit/engine.ts';
import { text } from '../../../kit/engine.ts';
import {
  type LevelsState,
  NO_LEVELS,
  projectLevels,
} from '../../../kit/worlds/projections/levels.ts';
import type { Counted } from './counted-files.ts';
import type { Sizes } from './sides.ts';
import type { Load } from './workload.ts';
import type { BothEvent, ClientEvent } from './world.ts';

export interface TreePage {
  readonly page: number;
  readonly level: number;
  readonly entries: number;
  readonly firstKey: string;
}

export interface TreeState {
  /** The number of the tree's file. */
  readonly file: number;
  /** The pages reachable from the root, including those of a commit in progress. */
  readonly live: ReadonlyMap<number, TreePage>;
  /** The number of pages in the file. */
  readonly pages: number;
  readonly commits: number;
  /** The pages created by the latest write. */
  readonly fresh: readonly number[];
  /** The pages that a vacuum in progress has copied to the new file. */
  readonly copied: ReadonlyMap<number, TreePage>;
}

/** The I/O counts of both trees after a number of operations. */
export interface Point {
  readonly operations: number;
  readonly lsm: Counted;
  readonly btree: Counted;
}

export interface BothState {
  readonly sizes: Sizes | undefined;
  readonly load: Load | undefined;
  readonly levels: LevelsState;
  readonly tree: TreeState;
  readonly points: readonly Point[];
  readonly keys: number;
  /** Set while a load of a single batch is in progress, and its cost is not known yet. */
  readonly isWritingBatch: boolean;
  /** The number of batches in the LSM tree's log since its last flush. */
  readonly logged: number;
  /** The table or page that the current event reads or writes. */
  readonly table: number | undefined;
  readonly page: number | undefined;
}

const NO_TREE: TreeState = {
  file: 0,
  live: new Map(),
  pages: 0,
  commits: 0,
  fresh: [],
  copied: new Map(),
};

export const NOTHING: BothState = {
  sizes: undefined,
  load: undefined,
  levels: NO_LEVELS,
  tree: NO_TREE,
  points: [],
  keys: 0,
  isWritingBatch: false,
  logged: 0,
  table: undefined,
  page: undefined,
};

export function projectBoth(state: BothState, { event }: Recorded<BothEvent>): BothState {
  const calm = { ...state, table: undefined, page: undefined };
  if (event.type.startsWith('client.')) return projectClient(calm, event as ClientEvent);
  if (event.type.startsWith('btree.')) return projectTree(calm, event as EngineEvent);
  const levels = projectLevels(state.levels, event as EngineEvent);
  const isOfTable = event.type === 'table.block.read' || event.type === 'table.finish';
  return {
    ...calm,
    levels,
    ...(isOfTable && { table: event.table }),
    ...(event.type === 'store.flush.end' && { logged: 0 }),
  };
}

function projectClient(state: BothState, event: ClientEvent): BothState {
  switch (event.type) {
    case 'client.open': {
      const { type: _, ...sizes } = event;
      return { ...state, sizes };
    }
    case 'client.load': {
      const { type: _, ...load } = event;
      return { ...state, load };
    }
    case 'client.write':
      return {
        ...state,
        isWritingBatch: event.keys === state.load?.operations,
        logged: state.logged + 1,
        tree: { ...state.tree, fresh: [] },
      };
    case 'client.measure': {
      const { operations, keys, counted } = event;
      const point = { operations, lsm: counted[0], btree: counted[1] };
      return { ...state, keys, isWritingBatch: false, points: [...state.points, point] };
    }
    default:
      return state;
  }
}

function projectTree(state: BothState, event: EngineEvent): BothState {
  const { tree } = state;
  switch (event.type) {
    case 'btree.page.read':
      return { ...state, page: event.page };
    case 'btree.page.write':
      return { ...state, page: event.page, tree: written(tree, event) };
    case 'btree.commit': {
      const { freed, page } = event;
      const live = new Map([...tree.live].filter(([number]) => !freed.includes(number)));
      const commits = tree.commits + 1;
      return {
        ...state,
        tree: { ...tree, file: event.tree, live, pages: page + 1, commits },
      };
    }
    case 'btree.vacuum':
      return { ...state, tree: vacuumed(tree, event) };
    default:
      return state;
  }
}

function written(tree: TreeState, event: EventOf<'btree.page.write'>): TreeState {
  const { page, level, entries } = event;
  const made = { page, level, entries, firstKey: text(event.firstKey) };
  if (tree.file !== 0 && event.tree !== tree.file)
    return { ...tree, copied: new Map([...tree.copied, [page, made]]) };
  const live = new Map(tree.live);
  live.delete(event.replaces);
  live.set(page, made);
  return { ...tree, live, pages: Math.max(tree.pages, page + 1), fresh: [...tree.fresh, page] };
}

/** Replaces the tree with the copy that the vacuum made. */
function vacuumed(tree: TreeState, { to, pages }: EventOf<'btree.vacuum'>): TreeState {
  return { ...tree, file: to, live: tree.copied, pages, fresh: [], copied: new Map() };
}
