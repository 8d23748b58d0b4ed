// State of the skip list figure: the list's nodes and the progress of the current search.

import type { Recorded } from '../../../kit/engine.ts';
import type { LargeSearch } from './large.ts';
import type { Column } from './layout.ts';
import {
  type Comparison,
  compareNames,
  END,
  HEAD,
  LEVELS,
  type ListEvent,
  type ListNode,
} from './world.ts';

export interface ListState {
  /** The nodes in key order. */
  readonly nodes: readonly ListNode[];
  /** The search key. */
  readonly target: string | undefined;
  /** The links that the search has read. */
  readonly steps: readonly Comparison[];
  /** The result, once the search has ended. */
  readonly found: boolean | undefined;
  /** The node being inserted, and the number of levels on which it is linked so far. */
  readonly fresh:
    | {
        readonly key: string;
        readonly height: number;
        readonly levels: number;
        readonly isComplete: boolean;
      }
    | undefined;
  /** A copy of the list's memory. */
  readonly memory: Uint8Array;
  /** The search in a large list, if one is shown, and the number of levels that it has finished. */
  readonly large: LargeSearch | undefined;
  readonly descended: number;
  /** The comparisons that the same search has made so far in a linked list of that size. */
  readonly walked: number;
}

export const NO_LIST: ListState = {
  nodes: [],
  target: undefined,
  steps: [],
  found: undefined,
  fresh: undefined,
  memory: new Uint8Array(0),
  large: undefined,
  descended: 0,
  walked: 0,
};

export function projectList(state: ListState, { event }: Recorded<ListEvent>): ListState {
  switch (event.type) {
    case 'list.build':
      return { ...NO_LIST, nodes: event.nodes, memory: event.memory };
    case 'search.begin': {
      const { nodes, memory } = state;
      const { key, height } = event;
      const fresh = height ? { key, height, levels: 0, isComplete: false } : undefined;
      return { ...NO_LIST, nodes, memory, target: key, fresh };
    }
    case 'search.compare': {
      const { level, from, to, order } = event;
      return { ...state, steps: [...state.steps, { level, from, to, order }] };
    }
    case 'search.end':
      return { ...state, found: event.found, fresh: event.found ? undefined : state.fresh };
    case 'list.link':
      return { ...state, fresh: { ...state.fresh!, levels: event.level + 1 } };
    case 'list.grown': {
      const { nodes, memory } = event;
      return { ...state, nodes, memory, fresh: { ...state.fresh!, isComplete: true } };
    }
    case 'large.build':
      return { ...NO_LIST, nodes: state.nodes, memory: state.memory, large: event.search };
    case 'large.level':
      return { ...state, descended: state.descended + 1 };
    case 'large.walk':
      return { ...state, walked: event.compared };
    case 'large.end':
      return { ...state, found: true };
  }
}

/** Counts the key comparisons. Reading a link to the end of the list is not a comparison. */
export function comparisons({ steps, large, descended }: ListState): number {
  if (!large) return steps.filter(({ order }) => order !== 'end').length;
  return large.levels.slice(0, descended).reduce((sum, { compared }) => sum + compared, 0);
}

/** Counts the links that lead the search to a smaller key, or to its own key on level 0. */
export function linksFollowed({ steps }: ListState): number {
  return steps.filter(({ order, level }) => order === 'before' || (order === 'at' && level === 0))
    .length;
}

/** Counts the levels that hold a node. */
export const levelsOf = ({ nodes }: ListState): number =>
  Math.max(1, ...nodes.map(({ height }) => height));

/** Counts the comparisons that the same search makes on level 0 alone, as in a linked list. */
export function listComparisons({ nodes, target = '', large, fresh }: ListState): number {
  const keys = nodes.filter(({ key }) => key !== fresh?.key);
  return (
    large?.walked ??
    (keys.findIndex(({ key }) => compareNames(key, target) >= 0) + 1 || keys.length)
  );
}

/** Returns the flips that give a node its height. The highest possible tower needs no tails. */
export const flipsOf = (height: number): ('heads' | 'tails')[] =>
  Array.from({ length: Math.min(height, LEVELS - 1) }, (_, nth) =>
    nth < height - 1 ? 'heads' : 'tails',
  );

/** A link between two columns, which are identified by name. */
export interface Link {
  readonly level: number;
  readonly from: string;
  readonly to: string;
}

export const towersOf = ({ nodes }: ListState): Column[] =>
  nodes.map(({ key, height }) => ({ name: key, height }));

/** Returns the links that connect consecutive towers on each level. */
export function linksOf(towers: readonly Column[], levels: number): Link[] {
  return Array.from({ length: levels }, (_, level) => {
    const names = towers.filter(({ height }) => height > level).map(({ name }) => name);
    const ends = [HEAD, ...names, END];
    return ends.slice(1).map((to, i) => ({ level, from: ends[i] as string, to }));
  }).flat();
}
