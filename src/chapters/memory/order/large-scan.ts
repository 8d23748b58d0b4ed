// The figure's range scan on structures that are too large to draw key by key. Both structures get
// the figure's names and many more keys outside the range, so the result stays the same.

import {
  HashTable,
  KIND_PUT,
  Memtable,
  pathOf,
  SEQUENCE_MAX,
  scanHashed,
  scanSorted,
  text,
  utf8,
} from '../../../kit/engine.ts';
import { isWatched } from '../../../tools/code/watch.ts';
import { isInRange, NAMES, RANGE, SEED, type Side } from './keys.ts';

export const SIZES = [1_000, 10_000] as const;
export type Size = (typeof SIZES)[number];

/** The outcome of a scan. A position is the index of a key in its structure's iteration order. */
export interface LargeScan {
  readonly size: Size;
  /** The positions of the keys in the range. */
  readonly matches: Readonly<Record<Side, readonly number[]>>;
  /** The number of entries that the scan of the hash table checked. */
  readonly checkedInHash: number;
  /** The positions of the entries that the scan of the sorted list checked, in that order. */
  readonly checkedInSorted: readonly number[];
}

/** Every press replays the whole history, so each size is measured only once. */
const measured = new Map<Size, LargeScan>();

export function largeScan(size: Size): LargeScan {
  const scan = (isWatched() ? undefined : measured.get(size)) ?? measure(size);
  measured.set(size, scan);
  return scan;
}

function measure(size: Size): LargeScan {
  const hash = new HashTable();
  const sorted = new Memtable({ number: 1, seed: SEED, capacityBytes: 1 << 20 });
  const others = NAMES.filter((name) => !isInRange(name, RANGE));
  for (let i = 0; i < size; i++) {
    const key = utf8(NAMES[i] ?? `${others[i % others.length]}${i}`);
    hash.put(key, key);
    sorted.insert(i + 1, KIND_PUT, key, key);
  }
  const bounds = { start: utf8(RANGE.from), end: utf8(RANGE.to) };
  const inHash: string[] = [];
  scanHashed(hash, { ...bounds, visit: (key) => inHash.push(text(key)) });
  const checked = pathOf(sorted, bounds.start, SEQUENCE_MAX).map((key) => text(key));
  scanSorted(sorted, { ...bounds, visit: (key) => checked.push(text(key)) });
  const inOrder = inHash.toSorted();
  const found = NAMES.filter((name) => isInRange(name, RANGE));
  const positions = (keys: Iterable<string>, all: string[]) =>
    Array.from(keys, (key) => all.indexOf(key));
  return {
    size,
    matches: { hash: positions(found, inHash), sorted: positions(found, inOrder) },
    checkedInHash: inHash.length,
    checkedInSorted: positions(new Set(checked), inOrder),
  };
}
