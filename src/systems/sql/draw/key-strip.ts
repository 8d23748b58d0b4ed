// The positions of key ranges in a list of keys, in which key `i` occupies `i` to `i + 1`.

import type { KeyRange, ShownKey } from '../events.ts';

/** The keys from `first` up to, but not including, `end`. If they are equal, a gap between keys. */
export interface Stretch {
  readonly first: number;
  readonly end: number;
}

/** Returns the parts of the strip that the ranges cover, with adjacent parts merged. */
export function stretchesOf(keys: readonly ShownKey[], ranges: readonly KeyRange[]): Stretch[] {
  const all = ranges
    .map(({ start, end }) => ({ first: positionOf(keys, start), end: positionOf(keys, end) }))
    .sort((a, b) => a.first - b.first);
  const merged: Stretch[] = [];
  for (const stretch of all) {
    const last = merged.at(-1);
    if (last === undefined || last.end < stretch.first) merged.push(stretch);
    else merged[merged.length - 1] = { first: last.first, end: Math.max(last.end, stretch.end) };
  }
  return merged;
}

export function covers(stretches: readonly Stretch[], position: number): boolean {
  return stretches.some(({ first, end }) => first <= position && position < end);
}

/** Returns the number of keys that sort before `hex`. */
function positionOf(keys: readonly ShownKey[], hex: string): number {
  let [low, high] = [0, keys.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((keys[middle] as ShownKey).hex < hex) low = middle + 1;
    else high = middle;
  }
  return low;
}
