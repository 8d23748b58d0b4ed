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
  readonly load: Load | undefined;
  readonly levels: LevelsState;
  readonly tree: TreeState;
  readonly points: readonly Point[];
  readonly keys: number;
  /** Set while a load of a single batch is in progress, and its cost is not known yet. */
  readonly isWritingBatch: boolean;
  /** The number of batches in the LSM tree's log since its last flush. */
  readonly logged: number;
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
  load: undefined,
  levels: NO_LEVELS,
  tree: NO_TREE,
  points: [],
  keys: 0,
  isWritingBatch: false,
  logged: 0,
};

export function projectBoth(state: BothState, { event }: Recorded<BothEvent>): BothState {
  if (event.type.startsWith('client.')) return projectClient(state, event as ClientEvent);
  return {
    ...state,
    levels: projectLevels(state.levels, event as EngineEvent),
    tree: projectTree(state.tree, event as EngineEvent),
    logged: event.type === 'store.flush.end' ? 0 : state.logged,
  };
}

function projectClient(state: BothState, event: ClientEvent): BothState {
  switch (event.type) {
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

function projectTree(tree: TreeState, event: EngineEvent): TreeState {
  switch (event.type) {
    case 'btree.page.write':
      return projectPage(tree, event);
    case 'btree.commit': {
      const live = new Map([...tree.live].filter(([page]) => !event.freed.includes(page)));
      return { ...tree, file: event.tree, live, pages: event.page + 1, commits: tree.commits + 1 };
    }
    case 'btree.vacuum': {
      const { to: file, pages } = event;
      return { ...tree, file, live: tree.copied, pages, fresh: [], copied: new Map() };
    }
    default:
      return tree;
  }
}

function projectPage(tree: TreeState, event: EventOf<'btree.page.write'>): TreeState {
  const { page, level, entries } = event;
  const made = { page, level, entries, firstKey: text(event.firstKey) };
  if (tree.file !== 0 && event.tree !== tree.file)
    return { ...tree, copied: new Map([...tree.copied, [page, made]]) };
  const live = new Map(tree.live);
  live.delete(event.replaces);
  live.set(page, made);
  return { ...tree, live, pages: Math.max(tree.pages, page + 1), fresh: [...tree.fresh, page] };
}
