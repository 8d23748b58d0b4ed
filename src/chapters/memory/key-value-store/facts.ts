// Numbers and cue actions for the key-value store page, computed by running the hash table.

import { HashTable, utf8 } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { grouped } from '../../../kit/text/format.ts';
import { hashTable } from './scenario.ts';

/** Four puts, of the values that the figure opens with, fill the table. The fifth resizes it. */
export const FULL = [
  { do: 'put', key: 'ann', value: '5' } as const,
  ...hashTable.script.slice(1, 4),
];
export const FIFTH_PUT = hashTable.script[4];

const users = (count: number) => Array.from({ length: count }, (_, i) => utf8(`user-${i}`));

/** Puts all `keys` into a new table, and then gets each of them. */
function costsOf(keys: readonly Uint8Array[]) {
  const counts = { probes: 0, longest: 0, moves: 0, movesMax: 0 };
  const table = new HashTable({
    trace(event) {
      if (event.type === 'hash.probe') counts.probes++;
      if (event.type === 'hash.grow') counts.movesMax = event.entries;
      if (event.type === 'hash.move') counts.moves++;
      if (event.type === 'hash.visit') counts.longest = Math.max(counts.longest, event.entries);
    },
  });
  for (const key of keys) table.put(key, key);
  counts.probes = 0;
  for (const { key } of table.entries()) table.get(key);
  return {
    entries: grouped(keys.length),
    buckets: grouped(table.bucketCount),
    probes: (counts.probes / keys.length).toFixed(2),
    longest: counts.longest,
    movesPerPut: (counts.moves / keys.length).toFixed(2),
    movesMax: grouped(counts.movesMax),
  };
}

/** The cost of lookups and resizing, with one row per table size. */
export const COSTS = recorded('key-value-store/costs', () =>
  [10, 1_000, 100_000].map(users).map(costsOf),
);

/** The cost of a hash-flooding attack: 1,000 keys chosen to collide in one bucket. */
export const FLOOD = recorded('key-value-store/flood', () => {
  const probe = new HashTable({ buckets: 1024 });
  const keys: Uint8Array[] = [];
  for (let i = 0; keys.length < 1000; i++) {
    const key = utf8(`user-${i}`);
    if (probe.bucketOf(key) === 0) keys.push(key);
  }
  return costsOf(keys);
});
