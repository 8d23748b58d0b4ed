// Tables by key: which of a level's tables a key or a range concerns.
//
// Level 0 is looked through one by one. A deeper level is sorted, so a binary search
// finds where to begin; see manifest/version.ts for why two of its tables may touch.

import { compareBytes, sharedPrefixBytes } from '../base/bytes.ts';
import { countBelow, longHeadAt } from './table/key-prefixes.ts';

/** What a table covers: both ends included. */
export interface KeyBounds {
  readonly smallestKey: Uint8Array;
  readonly largestKey: Uint8Array;
}

/** True when the two have a key in common, or touch. */
export function overlaps(a: KeyBounds, b: KeyBounds): boolean {
  return (
    compareBytes(a.smallestKey, b.largestKey) <= 0 && compareBytes(b.smallestKey, a.largestKey) <= 0
  );
}

/** The bounds of all `tables` together. Give at least one. */
export function boundsOf(tables: readonly KeyBounds[]): KeyBounds {
  let { smallestKey, largestKey } = tables[0] as KeyBounds;
  for (const table of tables) {
    if (compareBytes(table.smallestKey, smallestKey) < 0) smallestKey = table.smallestKey;
    if (compareBytes(table.largestKey, largestKey) > 0) largestKey = table.largestKey;
  }
  return { smallestKey, largestKey };
}

/** Index of the first table of a sorted level whose largest key is at or after `key`. */
export function firstAtOrAfter(level: readonly KeyBounds[], key: Uint8Array): number {
  let low = 0;
  let high = level.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareBytes((level[middle] as KeyBounds).largestKey, key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Tables that follow each other, for lookups: most keys are placed by their heads (table/key-prefixes.ts). */
export class SortedTables<T extends KeyBounds> {
  readonly #tables: readonly T[];
  /** What all their keys begin with. */
  readonly #prefix: Uint8Array;
  /** Of each table's smallest and largest key: a key with an odd number below it is in a table. */
  readonly #heads: Float64Array;

  /** Give at least one. */
  constructor(tables: readonly T[]) {
    const ends = tables.flatMap(({ smallestKey, largestKey }) => [smallestKey, largestKey]);
    const first = ends[0] as Uint8Array;
    const alikeBytes = sharedPrefixBytes(first, ends.at(-1) as Uint8Array);
    this.#tables = tables;
    this.#prefix = first.subarray(0, alikeBytes);
    this.#heads = Float64Array.from(ends, (key) => longHeadAt(key, alikeBytes, key.length));
  }

  /** Calls `ask` for each table that covers `key`, two if they touch there, until it says true. */
  ask(key: Uint8Array, ask: (table: T) => boolean): boolean {
    const tables = this.#tables;
    const alikeBytes = this.#prefix.length;
    if (sharedPrefixBytes(this.#prefix, key) < alikeBytes) return false;
    const head = longHeadAt(key, alikeBytes, key.length);
    const below = countBelow(this.#heads, head);
    if (this.#heads[below] !== head) return below % 2 === 1 && ask(tables[below >>> 1] as T);
    for (let i = firstAtOrAfter(tables, key); i < tables.length; i++) {
      const table = tables[i] as T;
      if (compareBytes(table.smallestKey, key, alikeBytes) > 0) return false;
      if (ask(table)) return true;
    }
    return false;
  }
}
