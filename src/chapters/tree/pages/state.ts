// The actions, events and state of the B-tree figures.

import type { Trip } from '../../../kit/draw/travel.svelte.ts';
import type { Recorded } from '../../../kit/engine.ts';

export type Table = 'small' | 'full-leaf' | 'full-root' | 'gaps' | 'large';

export const LARGE_ROWS = 100_000;
/** The rows that fit in a leaf, in every table but the large one. */
export const LEAF_ROWS = 4;
export const CACHE_PAGES = 100;
export const SAMPLE_LOOKUPS = 1_000;

export type Request =
  { readonly do: 'find'; readonly key: number } | { readonly do: 'insert'; readonly key: number };
export type Action =
  Request | { readonly do: 'open'; readonly table: Table } | { readonly do: 'sample' };

/** The part of a page that is near the requested key. */
export interface Excerpt {
  readonly number: number;
  /** The number of rows or children in the whole page. */
  readonly count: number;
  /** A leaf's keys, or the bounds around a branch's children, with null at each end of the page. */
  readonly keys: readonly (number | null)[];
  readonly children: readonly number[];
}

export interface Level {
  readonly pageCount: number;
  readonly pages: readonly Excerpt[];
}

/** A page on the path from the root to a key. */
export interface Visit {
  readonly page: number;
  /** Set if SQLite read the page from the file, instead of finding it in memory. */
  readonly isRead: boolean;
  /** In a branch, the child that covers the key, and the keys on both sides of its pointer. */
  readonly next?: {
    readonly child: number;
    readonly low: number | null;
    readonly high: number | null;
  };
}

export interface Insertion {
  /** The pages of the tree that SQLite wrote. */
  readonly written: readonly number[];
  readonly newLeaves: readonly number[];
  /** The keys that are now in a different page. */
  readonly moved: readonly number[];
  /** The siblings that SQLite had to read. */
  readonly read: readonly number[];
}

export type PagesEvent =
  | {
      readonly type: 'pages.open';
      readonly table: Table;
      readonly rowCount: number;
      readonly pageBytes: number;
      readonly levels: readonly Level[];
    }
  | { readonly type: 'pages.request'; readonly request: Request; readonly levels: readonly Level[] }
  | ({ readonly type: 'pages.visit' } & Visit)
  | { readonly type: 'pages.result'; readonly isFound: boolean }
  | ({ readonly type: 'pages.insert'; readonly levels: readonly Level[] } & Insertion)
  | {
      readonly type: 'pages.sample';
      readonly readsByLevel: readonly number[];
      readonly lastPath: readonly number[];
    };

export interface PagesState {
  readonly table: Table;
  readonly rowCount: number;
  readonly pageBytes: number;
  /** From the root down. */
  readonly levels: readonly Level[];
  /** The pages that were used most recently, which are therefore in SQLite's cache. */
  readonly cached: readonly number[];
  /** The pages that have been drawn as branches. */
  readonly branches: readonly number[];
  /** The current request, and its progress. */
  readonly request?: Request | undefined;
  readonly visits: readonly Visit[];
  readonly isFound?: boolean | undefined;
  readonly insertion?: Insertion | undefined;
  readonly readsByLevel?: readonly number[] | undefined;
}

export const EMPTY: PagesState = {
  table: 'small',
  rowCount: 0,
  pageBytes: 0,
  levels: [],
  cached: [],
  branches: [],
  visits: [],
};

/** The number of cached pages that the drawing has room for. */
export const CACHED_SHOWN = 6;

const IDLE = {
  request: undefined,
  visits: [],
  isFound: undefined,
  insertion: undefined,
  readsByLevel: undefined,
};

export function project(state: PagesState, { event }: Recorded<PagesEvent>): PagesState {
  const using = (pages: readonly number[]): number[] =>
    [...new Set([...pages, ...state.cached])].slice(0, CACHED_SHOWN);
  const upper = 'levels' in event ? event.levels.slice(0, -1).flatMap(({ pages }) => pages) : [];
  const branches = [...new Set([...state.branches, ...upper.map(({ number }) => number)])];
  switch (event.type) {
    case 'pages.open':
      return { ...EMPTY, ...event };
    case 'pages.request':
      return { ...state, ...IDLE, request: event.request, levels: event.levels, branches };
    case 'pages.visit':
      return { ...state, visits: [...state.visits, event], cached: using([event.page]) };
    case 'pages.result':
      return { ...state, isFound: event.isFound };
    case 'pages.insert': {
      const cached = using([...event.written, ...event.read]);
      return {
        ...state,
        levels: event.levels,
        rowCount: state.rowCount + 1,
        insertion: event,
        cached,
        branches,
      };
    }
    case 'pages.sample':
      return {
        ...state,
        ...IDLE,
        readsByLevel: event.readsByLevel,
        cached: event.lastPath,
        branches: event.lastPath.slice(0, -1),
      };
  }
}

/** Returns the number of pages that the current request has read from the file. */
export function readCountOf({ visits, insertion }: PagesState): number {
  return visits.filter(({ isRead }) => isRead).length + (insertion?.read.length ?? 0);
}

/** The requested key descends, rows move to other leaves, and pages are copied into the cache. */
export function tripsBetween(before: PagesState, after: PagesState): Trip[] {
  const { insertion, request } = after;
  const stored = before.levels.flatMap(({ pages }) => pages.map(({ number }) => number));
  const read = after.cached.filter((one) => stored.includes(one) && !before.cached.includes(one));
  const keys = insertion ? after.levels.at(-1)!.pages.flatMap((leaf) => leaf.keys) : [];
  const [part, start] = insertion ? [`key-${request?.key}`, 0.4] : ['sought', 0];
  const from = before.visits.length > 0 ? 'former-sought' : 'client';
  return [
    { part, from, span: [start, 1] },
    ...keys.map((key) => ({ part: `key-${key}`, from: `former-key-${key}`, span: [0, 0.6] })),
    ...read.map((page) => ({ part: `cached-${page}`, from: `page-${page}`, span: [0, 0.45] })),
  ];
}
