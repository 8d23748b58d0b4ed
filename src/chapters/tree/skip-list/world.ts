// The simulation behind the skip list figure: a real skip list with a few keys and chosen heights.
//
// It uses `SharedSkipList` from a single thread, because that list's nodes are plain towers of
// links, as in Pugh's design. The drawing therefore shows exactly the links in memory, and the
// comparisons come from the list's own search path.

import {
  compareBytes,
  KIND_PUT,
  NO_NODE,
  SEQUENCE_MAX,
  SharedSkipList,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { type LargeSearch, type LargeSize, searchLarge } from './large.ts';

/** The maximum height in the figure. The engine's lists have 12 levels. */
export const LEVELS = 4;
/** Every other letter, so that a new key fits between any two. */
export const KEYS: readonly string[] = [...'bdfhjlnprtvx'];
export const LETTERS: readonly string[] = [...'abcdefghijklmnopqrstuvwxyz'];
/** The maximum number of nodes. The longest keys still fit in memory. */
export const NODES_MAX = 28;
/** The names of the list's two ends. `nameOfKey` keeps the names of nodes distinct from them. */
export const HEAD = 'head';
export const END = 'end';

const MEMORY_BYTES = 4096;
/** The number of events that report the progress of a search in a large linked list. */
const WALK_EVENTS = 50;

export type ListAction =
  /** Builds a list of `KEYS` with the corresponding heights, or else an empty list. */
  | { readonly do: 'build'; readonly heights: readonly number[] }
  | { readonly do: 'search'; readonly key: string }
  | { readonly do: 'insert'; readonly key: string; readonly height: number }
  /** Searches a separate list of this many keys. */
  | { readonly do: 'search-large'; readonly keys: LargeSize };

/** The position of an examined node relative to the search key. */
export type Order = 'before' | 'at' | 'after' | 'end';

/** The search read the link of `from`, which points to `to`. */
export interface Comparison {
  readonly level: number;
  readonly from: string;
  readonly to: string;
  readonly order: Order;
}

export interface ListNode {
  readonly key: string;
  readonly height: number;
  /** The offset of the node's first word. A node's links precede its address. */
  readonly offsetBytes: number;
  readonly sizeBytes: number;
}

export type ListEvent =
  | {
      readonly type: 'list.build';
      readonly nodes: readonly ListNode[];
      readonly memory: Uint8Array;
    }
  /** `height` is set if the search is the first part of an insert. */
  | { readonly type: 'search.begin'; readonly key: string; readonly height: number | undefined }
  | ({ readonly type: 'search.compare' } & Comparison)
  | { readonly type: 'search.end'; readonly key: string; readonly found: boolean }
  /** The new node was linked between `from` and `to` on this level. */
  | {
      readonly type: 'list.link';
      readonly key: string;
      readonly level: number;
      readonly from: string;
      readonly to: string;
    }
  | {
      readonly type: 'list.grown';
      readonly node: ListNode;
      readonly nodes: readonly ListNode[];
      readonly memory: Uint8Array;
    }
  | { readonly type: 'large.build'; readonly search: LargeSearch }
  | { readonly type: 'large.level'; readonly level: number; readonly compared: number }
  /** The search of the linked list has compared this many keys so far. */
  | { readonly type: 'large.walk'; readonly compared: number }
  | { readonly type: 'large.end' };

/** Returns the name by which events refer to a key: the key itself, quoted if it could be misread. */
export function nameOfKey(key: string): string {
  return [HEAD, END, ''].includes(key) || /^“|\s/.test(key) ? `“${key}”` : key;
}

export const keyOfName = (name: string): string =>
  name.startsWith('“') ? name.slice(1, -1) : name;

/** Compares the bytes of two named keys, as the engine does. */
export function compareNames(a: string, b: string): number {
  return compareBytes(utf8(keyOfName(a)), utf8(keyOfName(b)));
}

/** Returns the name of a node's key, or of one of the list's ends. */
export function nameOf({ entries }: SharedSkipList, node: number): string {
  if (node === NO_NODE) return END;
  return node === entries.head ? HEAD : nameOfKey(text(entries.key(node)));
}

/** Runs the list's own search, and returns each link that it reads. */
export function comparisonsOf(list: SharedSkipList, key: string): Comparison[] {
  let from = HEAD;
  return list.pathTo(utf8(key), SEQUENCE_MAX).flatMap(({ level, entries }) =>
    entries.map((node) => {
      const comparison = { level, from, to: nameOf(list, node), order: orderOf(list, node, key) };
      if (comparison.order === 'before') from = comparison.to;
      return comparison;
    }),
  );
}

function orderOf({ entries }: SharedSkipList, node: number, key: string): Order {
  if (node === NO_NODE) return 'end';
  const order = compareBytes(entries.key(node), utf8(key));
  if (order === 0) return 'at';
  return order < 0 ? 'before' : 'after';
}

export class ListWorld {
  readonly #trace: (event: ListEvent) => void;
  #list: SharedSkipList;
  #heights: number[] = [];
  #sequence = 0;

  constructor({ trace }: Pick<Context<ListEvent>, 'trace'>) {
    this.#trace = trace;
    this.#list = this.#empty();
  }

  apply(action: ListAction): void {
    if (action.do === 'build') this.#build(action.heights);
    else if (action.do === 'search') this.#search(action.key);
    else if (action.do === 'insert') this.#insert(action.key, action.height);
    else this.#searchLarge(action.keys);
  }

  #searchLarge(keys: LargeSize): void {
    const search = searchLarge(keys);
    this.#trace({ type: 'large.build', search });
    for (const [row, { compared }] of search.levels.entries())
      this.#trace({ type: 'large.level', level: search.levels.length - 1 - row, compared });
    for (let part = 1; part <= WALK_EVENTS; part++)
      this.#trace({
        type: 'large.walk',
        compared: Math.ceil((search.walked * part) / WALK_EVENTS),
      });
    this.#trace({ type: 'large.end' });
  }

  #empty(): SharedSkipList {
    const heights = (nth: number) => this.#heights[nth] as number;
    return SharedSkipList.create(MEMORY_BYTES, { levels: LEVELS, heights, shared: false });
  }

  #build(heights: readonly number[]): void {
    this.#list = this.#empty();
    this.#heights = [...heights];
    for (const key of KEYS.slice(0, heights.length)) this.#put(key);
    this.#trace({ type: 'list.build', nodes: this.#nodes(), memory: this.#memory() });
  }

  #put(key: string): number {
    return this.#list.insert(utf8(key), ++this.#sequence, KIND_PUT, utf8(key.toUpperCase()));
  }

  /** Traces each step of the list's search path, and reports whether the key was found. */
  #search(key: string, height?: number): boolean {
    this.#trace({ type: 'search.begin', key: nameOfKey(key), height });
    const path = comparisonsOf(this.#list, key);
    for (const comparison of path) this.#trace({ type: 'search.compare', ...comparison });
    const found = path.at(-1)?.order === 'at';
    this.#trace({ type: 'search.end', key: nameOfKey(key), found });
    return found;
  }

  #insert(key: string, height: number): void {
    const full = this.#heights.length >= NODES_MAX;
    if (this.#search(key, full ? undefined : height) || full) return;
    this.#heights.push(height);
    const address = this.#put(key);
    for (let level = 0; level < height; level++) {
      const to = this.#name(this.#list.next(address, level));
      const from = this.#before(address, level);
      this.#trace({ type: 'list.link', key: nameOfKey(key), level, from, to });
    }
    const node = this.#nodeAt(address);
    const nodes = this.#nodes();
    this.#trace({ type: 'list.grown', node, nodes, memory: this.#memory() });
  }

  #before(address: number, level: number): string {
    const nodes = this.#list.levels()[level] ?? [];
    return this.#name(nodes[nodes.indexOf(address) - 1] ?? this.#list.entries.head);
  }

  #name(node: number): string {
    return nameOf(this.#list, node);
  }

  #nodes(): ListNode[] {
    return (this.#list.levels()[0] ?? []).map((address) => this.#nodeAt(address));
  }

  #nodeAt(address: number): ListNode {
    const { entries } = this.#list;
    const height = entries.height(address);
    const offsetBytes = 4 * entries.linkAt(address, height - 1);
    const value = entries.value(address);
    const endBytes = Math.ceil((value.byteOffset + value.length) / 4) * 4;
    return { key: this.#name(address), height, offsetBytes, sizeBytes: endBytes - offsetBytes };
  }

  #memory(): Uint8Array {
    return new Uint8Array(this.#list.buffer, 0, this.#list.usedBytes).slice();
  }
}
