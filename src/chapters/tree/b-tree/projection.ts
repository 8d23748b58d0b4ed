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
import type { Counted } from '../../../systems/store/counted-files.ts';
import {
  type LevelsState,
  NO_LEVELS,
  projectLevels,
} from '../../../systems/store/projections/levels.ts';
import type { SideName } from './sides.ts';
import type { Load } from './workload.ts';
import type { BothEvent, ClientEvent } from './world.ts';

export interface TreePage {
  readonly page: number;
  readonly level: number;
  readonly entries: number;
  /** For a branch, the key that separates its first two children. */
  readonly firstKey: string;
  readonly replaces: number;
}

export interface TreeState {
  /** The number of the tree's file. */
  readonly file: number;
  /** The pages reachable from the root, including those of a commit in progress. */
  readonly live: ReadonlyMap<number, TreePage>;
  /** The number of pages in the file. */
  readonly pages: number;
  /** The pages that the latest request wrote or, if it was a read, fetched from disk. */
  readonly touched: readonly number[];
  /** True if the latest request ended with a vacuum, which wrote the `touched` pages. */
  readonly isVacuumed?: boolean;
  /** The pages that a vacuum in progress has copied to the new file. */
  readonly copied: ReadonlyMap<number, TreePage>;
}

type Counts = Readonly<Record<SideName, Counted>>;

export interface BothState {
  readonly load: Load | undefined;
  readonly levels: LevelsState;
  readonly tree: TreeState;
  /** The I/O counts now, and at the start of the load. */
  readonly counts?: Counts | undefined;
  readonly countsBefore?: Counts | undefined;
  readonly keys: number;
  /** The tables that the latest request fetched blocks from, unless it was a write. */
  readonly tablesRead?: readonly number[] | undefined;
  /** The tables that the latest request wrote, in a flush or a compaction. */
  readonly tablesWritten: readonly number[];
  /** The keys of each batch in the LSM tree's log since its last flush. */
  readonly logged: readonly (readonly string[])[];
  readonly pageBytes: number;
}

const NO_TREE: TreeState = {
  file: 0,
  live: new Map(),
  pages: 0,
  touched: [],
  copied: new Map(),
};

export const NOTHING: BothState = {
  load: undefined,
  levels: NO_LEVELS,
  tree: NO_TREE,
  keys: 0,
  tablesWritten: [],
  logged: [],
  pageBytes: 0,
};

/** Returns the kind of I/O by which the figure compares the trees under the current load. */
export function measureOf({ load }: BothState): 'read' | 'written' | 'read and written' {
  if (load?.kind === 'mixed') return 'read and written';
  return load?.kind === 'reads' || load?.kind === 'scans' ? 'read' : 'written';
}

/** Returns the bytes of that kind that a tree has transferred since the load began. */
export function costOf(state: BothState, side: SideName): number {
  const since = (bytes: keyof Counted) =>
    (state.counts?.[side][bytes] ?? 0) - (state.countsBefore?.[side][bytes] ?? 0);
  const [read, written] = [since('readBytes'), since('writtenBytes')];
  return { read, written, 'read and written': read + written }[measureOf(state)];
}

/** Covers the B-tree's cost of committing each key separately, in the figure's small pages. */
const BAR_BYTES_PER_OPERATION = 2048;

/** Returns the cost that fills a bar. Loads of equal length share it, unless a cost exceeds it. */
export function fullBarBytes(state: BothState): number {
  const bytes = (state.load?.operations ?? 1) * BAR_BYTES_PER_OPERATION;
  return Math.max(bytes, costOf(state, 'lsm'), costOf(state, 'btree'));
}

/** Returns the number of levels of branches. */
export function heightOf({ live }: TreeState): number {
  return Math.max(0, ...[...live.values()].map(({ level }) => level));
}

/** Returns the pages of a level, in key order. */
export function pagesOf({ live }: TreeState, level: number): TreePage[] {
  const pages = [...live.values()].filter((page) => page.level === level);
  return pages.sort((a, b) => (a.firstKey < b.firstKey ? -1 : 1));
}

/** Returns the leaf of `before` that received a key in the commit that led to `after`. */
export function leafOf(before: TreeState, after: TreeState, key: string): number | undefined {
  const rewritten = pagesOf(after, 0).filter(({ replaces }) => before.live.has(replaces));
  return rewritten.findLast(({ firstKey }) => firstKey <= key)?.replaces;
}

/** Returns the position in `parents` of the branch above the page at position `at` of its level. */
export function parentOf(at: number, parents: readonly TreePage[]): number {
  let children = 0;
  for (const [nth, { entries }] of parents.entries()) {
    children += entries;
    if (at < children) return nth;
  }
  return parents.length - 1;
}

export function projectBoth(state: BothState, { event }: Recorded<BothEvent>): BothState {
  if (event.type.startsWith('client.')) return projectClient(state, event as ClientEvent);
  const { tablesRead, tree } = state;
  if (tablesRead && event.type === 'table.block.read')
    return { ...state, tablesRead: [...new Set([...tablesRead, event.table])] };
  if (tablesRead && event.type === 'btree.page.read')
    return { ...state, tree: { ...tree, touched: [...tree.touched, event.page] } };
  return {
    ...state,
    levels: projectLevels(state.levels, event as EngineEvent),
    tree: projectTree(tree, event as EngineEvent),
    tablesWritten:
      event.type === 'table.finish' ? [...state.tablesWritten, event.table] : state.tablesWritten,
    // The batch that finds the memtable full is the first record of the new log.
    logged: event.type === 'store.flush.end' ? state.logged.slice(-1) : state.logged,
  };
}

function projectClient(state: BothState, event: ClientEvent): BothState {
  const tree = { ...state.tree, touched: [], isVacuumed: false };
  switch (event.type) {
    case 'client.open':
      return { ...state, pageBytes: event.pageBytes };
    case 'client.load':
      return { ...state, load: event, countsBefore: state.counts };
    case 'client.write': {
      const logged = [...state.logged, event.names];
      return { ...state, tree, tablesRead: undefined, tablesWritten: [], logged };
    }
    case 'client.get':
    case 'client.scan':
      return { ...state, tree, tablesRead: [], tablesWritten: [] };
    case 'client.measure': {
      const [lsm, btree] = event.counted;
      return { ...state, keys: event.keys, counts: { lsm, btree } };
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
      return { ...tree, file: event.tree, live, pages: event.page + 1 };
    }
    case 'btree.vacuum': {
      const { to: file, pages } = event;
      const touched = [...tree.copied.keys()];
      return {
        ...tree,
        file,
        live: tree.copied,
        pages,
        touched,
        isVacuumed: true,
        copied: new Map(),
      };
    }
    default:
      return tree;
  }
}

function projectPage(tree: TreeState, event: EventOf<'btree.page.write'>): TreeState {
  const { page, level, entries, replaces } = event;
  const made = { page, level, entries, replaces, firstKey: text(event.firstKey) };
  if (tree.file !== 0 && event.tree !== tree.file)
    return { ...tree, copied: new Map([...tree.copied, [page, made]]) };
  const live = new Map(tree.live);
  live.delete(replaces);
  live.set(page, made);
  return { ...tree, live, pages: Math.max(tree.pages, page + 1), touched: [...tree.touched, page] };
}
