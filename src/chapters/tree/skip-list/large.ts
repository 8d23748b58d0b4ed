// One search in a skip list that is too large to draw node by node, summarized per level.

import { KIND_PUT, NO_NODE, SEQUENCE_MAX, SharedSkipList } from '../../../kit/engine.ts';
import { isWatched } from '../../../tools/code/watch.ts';

export const LARGE_SIZES = [1000, 100_000] as const;
export type LargeSize = (typeof LARGE_SIZES)[number];

export interface LargeLevel {
  readonly nodes: number;
  /** The keys of the level's nodes, if there are few enough to draw. */
  readonly keys: readonly number[] | undefined;
  /** The keys at which the search enters and leaves the level. The head is 0. */
  readonly from: number;
  readonly to: number;
  readonly compared: number;
  /** The keys at which the search stops on its way from `from` to `to`. */
  readonly stops: readonly number[];
}

/** The list holds the keys from 1 to `keys`. */
export interface LargeSearch {
  readonly keys: LargeSize;
  readonly target: number;
  /** The top level comes first. */
  readonly levels: readonly LargeLevel[];
  /** The comparisons of a search that uses only level 0, as in a linked list. */
  readonly walked: number;
}

const NODE_BYTES = 48;
const DRAWN_NODES_MAX = 80;
const NO_VALUE = new Uint8Array(0);

/** Every press replays the history, and the largest list is too slow to build each time. */
const searches = new Map<LargeSize, LargeSearch>();

/** Searches for the key three quarters of the way through a list with the engine's own heights. */
export function searchLarge(keys: LargeSize): LargeSearch {
  const search = (isWatched() ? undefined : searches.get(keys)) ?? measure(keys, (keys * 3) / 4);
  searches.set(keys, search);
  return search;
}

function measure(keys: LargeSize, target: number): LargeSearch {
  const list = SharedSkipList.create(keys * NODE_BYTES, { shared: false });
  // Descending order is the fastest, and does not affect the heights. A key is its own sequence.
  for (let key = keys; key > 0; key--) list.insert(bytesOf(key), key, KIND_PUT, NO_VALUE);
  const keyOf = (node: number) => list.entries.sequence(node);
  const all = list.levels();
  const path = list.pathTo(bytesOf(target), SEQUENCE_MAX).slice(-all.length);
  let reached = 0;
  const levels = path.map(({ level, entries }): LargeLevel => {
    const nodes = all[level] ?? [];
    const compared = entries.filter((node) => node !== NO_NODE).map(keyOf);
    const from = reached;
    const stops = compared.filter((key) => key < target);
    reached = stops.at(-1) ?? from;
    const drawn = nodes.length <= DRAWN_NODES_MAX ? nodes.map(keyOf) : undefined;
    return {
      nodes: nodes.length,
      keys: drawn,
      from,
      to: reached,
      compared: compared.length,
      stops,
    };
  });
  const walked = (all[0] ?? []).findIndex((node) => keyOf(node) >= target) + 1;
  return { keys, target, levels, walked };
}

const bytesOf = (key: number) => Uint8Array.of(key >> 16, key >> 8, key);
