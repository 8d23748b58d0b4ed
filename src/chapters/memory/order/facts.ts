// Numbers and link targets for the order page, computed by running both structures.

import { HashTable, KIND_PUT, Memtable, pathOf, SEQUENCE_MAX, utf8 } from '../../../kit/engine.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { RANGE } from './keys.ts';
import { order } from './scenario.ts';
import type { OrderAction } from './world.ts';

const whole = resultOfRun(order, order.script);
const { hash, sorted } = whole.state.efforts;
const events = whole.entries.map(({ event }) => event);
/** The events of the script's last call, which is the range scan. */
const scan = events.slice(events.findLastIndex(({ type }) => type === 'client.call'));

/** The cursor at the end of the script, where both structures have returned their results. */
export const END = whole.entries.length;
/** The cost of the figure's range scan in each structure. */
export const COST = {
  buckets: hash.buckets.size,
  lookedInHash: hash.checked.size,
  compared: scan.filter(({ type }) => type === 'sorted.compare').length,
  looked: scan.filter((event) => event.type === 'client.look' && event.side === 'sorted').length,
  found: sorted.answer?.length ?? 0,
};
/** The script followed by a reverse scan of the same range. */
export const BACK: readonly OrderAction[] = [...order.script, { do: 'back', ...RANGE }];

/** Measures the cost of a get and of a ten-key scan in both structures, with `count` keys. */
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
    table.put(key, EMPTY);
    memtable.insert(i + 1, KIND_PUT, key, EMPTY);
  }
  const sample = keys.filter((_, i) => i % Math.max(1, count / 1000) === 0);
  probes = 0;
  for (const key of sample) table.get(key);
  const compared = sample.map((key) => pathOf(memtable, key, SEQUENCE_MAX).length);
  return {
    keys: grouped(count),
    probes: (probes / sample.length).toFixed(1),
    compared: mean(compared),
    rangeHash: grouped([...table.entries()].length),
    rangeSorted: mean(sample.map((key) => scanCost(memtable, key)).filter((each) => each > 0)),
  };
}

const EMPTY = new Uint8Array(0);

/** Permutes the integers below `count`. The prime 7919 is coprime to every count used here. */
function shuffled(i: number, count: number): number {
  return (i * 7919) % count;
}

/** Counts the comparisons and entries of a ten-key scan from `first`, or 0 if fewer remain. */
function scanCost(memtable: Memtable, first: Uint8Array): number {
  const cursor = memtable.cursor();
  let looked = 0;
  for (cursor.seek(first, SEQUENCE_MAX); cursor.valid && looked < 10; cursor.next()) looked++;
  return looked < 10 ? 0 : pathOf(memtable, first, SEQUENCE_MAX).length + looked;
}

function mean(all: readonly number[]): string {
  return (all.reduce((sum, each) => sum + each, 0) / all.length).toFixed(1);
}

export const PRICES = recorded('order/prices', () => [10, 1_000, 100_000].map(costsOf));

/** The additional comparisons for each hundredfold increase in the number of keys. */
export const MORE_COMPARED = [1, 2].map((i) =>
  (Number(PRICES[i]?.compared) - Number(PRICES[i - 1]?.compared)).toFixed(0),
);
