// A report reads four prices from the engine, with and without a snapshot. One batch raises all of
// the prices when the report has read `readCount` of them.

import { MemoryFiles, Store, text, utf8 } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { toBatch } from '../../../systems/store/world.ts';

export const ITEMS = ['bag', 'hat', 'mug', 'toy'];
export const OLD_PRICES = [45, 25, 12, 18];
export const NEW_PRICES = OLD_PRICES.map((price) => 2 * price);

function report(readCount: number, hasSnapshot: boolean): number[] {
  const store = Store.open({ files: new MemoryFiles(), seed: 1 });
  const setPrices = (prices: readonly number[]) =>
    store.write(toBatch(ITEMS.map((item, index) => [item, String(prices[index])])));
  setPrices(OLD_PRICES);
  const snapshot = hasSnapshot ? store.snapshot() : undefined;
  const read = (item: string) => Number(text(store.get(utf8(item), snapshot)!));
  const first = ITEMS.slice(0, readCount).map(read);
  setPrices(NEW_PRICES);
  return [...first, ...ITEMS.slice(readCount).map(read)];
}

export const RUNS = recorded('what-if/mvcc', () =>
  [0, 1, 2, 3, 4].map((readCount) => ({
    readCount,
    newest: report(readCount, false),
    snapshot: report(readCount, true),
  })),
);
