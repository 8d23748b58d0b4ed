// Numbers for the order page, computed by running both structures.

import { HashTable, KIND_PUT, Memtable, pathOf, SEQUENCE_MAX, utf8 } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { grouped } from '../../../kit/text/format.ts';

/** Measures the cost of a get in both structures, with `count` keys. */
function costsOf(count: number) {
  const keys = Array.from({ length: count }, (_, i) => utf8(`user-${shuffled(i, count)}`));
  let probes = 0;
  const table = new HashTable({
    trace: ({ type }) => {
      if (type === 'hash.probe') probes++;
    },
  });
  const memtable = new Memtable({ number: 1, capacityBytes: 1 << 20 });
  for (const [i, key] of keys.entries()) {
    table.put(key, key);
    memtable.insert(i + 1, KIND_PUT, key, key);
  }
  const sample = keys.filter((_, i) => i % Math.max(1, count / 1000) === 0);
  probes = 0;
  for (const key of sample) table.get(key);
  const compared = sample.flatMap((key) => pathOf(memtable, key, SEQUENCE_MAX)).length;
  return {
    keys: grouped(count),
    probes: (probes / sample.length).toFixed(1),
    compared: (compared / sample.length).toFixed(1),
  };
}

/** Permutes the integers below `count`. The prime 7919 is coprime to every count used here. */
function shuffled(i: number, count: number): number {
  return (i * 7919) % count;
}

export const GET_COSTS = recorded('order/prices', () => [10, 1_000, 100_000].map(costsOf));
