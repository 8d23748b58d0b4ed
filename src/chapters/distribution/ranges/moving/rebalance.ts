// The view model of the rebalancing figures: the load on each key, and the buttons that split and
// move ranges.

import type { ActionButton } from '../../../../kit/play/scenario.ts';
import { letterOf } from '../../../../kit/text/nodes.ts';
import { rangeAt } from '../../../../systems/database/key-range.ts';
import { STORAGE } from '../../../../systems/database/small-cluster.ts';
import { type LoadName, loadOf, ORDER_KEYS, PER_SECOND, PRODUCT_KEYS } from './load.ts';
import { lastReport, type MovingState, recentOrders, requestRates } from './projection.ts';
import type { BusyRange, MovingAction } from './world.ts';

/** Returns the number of requests that one second of the workload sends to each product key. */
export function keyRates(load: LoadName): number[] {
  const { next } = loadOf(load);
  const keys = Array.from({ length: PER_SECOND }, () => {
    const { call } = next();
    return 'key' in call ? call.key : '';
  });
  return PRODUCT_KEYS.map((product) => keys.filter((key) => key.startsWith(product)).length);
}

function keysIn(range: Pick<BusyRange, 'start' | 'end'>): string[] {
  return PRODUCT_KEYS.filter((key) => rangeAt([range], key));
}

/** Returns a row for each product in a range. Orders share one row, with the range's own load. */
export function rowsOf(state: MovingState, range: MovingState['ranges'][number]) {
  const reported = lastReport(state).find(({ start }) => start === range.start)?.perSecond ?? 0;
  if (state.load === 'hashed orders') return [{ name: `${nameOf(range)}…`, perSecond: reported }];
  const rates = keyRates(state.load);
  // Idle products share a row, to leave room for the latest orders.
  const names = recentOrders(state).length > 0 ? [nameOf(range)].filter(Boolean) : keysIn(range);
  const rows = names.map((name) => ({
    name,
    perSecond: rates[PRODUCT_KEYS.indexOf(name)] ?? 0,
  }));
  const firstOrder = ORDER_KEYS.find((key) => rangeAt([range], key));
  if (firstOrder === undefined || (state.load !== 'orders' && rows.length > 0)) return rows;
  return [...rows, { name: `${firstOrder}…`, perSecond: reported }];
}

/** Returns the recent orders that are in a range, in key order. Only a hashed key has a prefix. */
export function ordersIn(state: MovingState, range: MovingState['ranges'][number]) {
  return recentOrders(state)
    .filter((key) => rangeAt([range], key))
    .sort()
    .map((key) => {
      const prefix = PRODUCT_KEYS.find((product) => key.startsWith(product)) ?? '';
      return { key, prefix, name: key.slice(prefix.length).trim() };
    });
}

/** Names a range by its product keys: `ant–dab`. */
function nameOf(range: Pick<BusyRange, 'start' | 'end'>): string {
  const keys = keysIn(range);
  return keys.length > 1 ? `${keys[0]}–${keys.at(-1)}` : keys.join('');
}

type Choice = ActionButton<MovingAction> & { readonly label: string };

/** Returns a split and a move that each work toward relieving the busiest server. */
export function choicesIn(state: MovingState): Choice[] {
  const rates = requestRates({ seconds: [lastReport(state)] });
  const [most, least] = [Math.max(...rates), Math.min(...rates)];
  const busiest = STORAGE[rates.indexOf(most)];
  const ranges = lastReport(state).filter((range) => keysIn(range).length > 0);
  const own = ranges.filter(({ node }) => node === busiest);
  const idlest = STORAGE[rates.indexOf(least)] as number;
  return [splitOf(own), { ...moveOf(own, idlest, most - least), isSuggested: true }];
}

/** Returns the buttons that act on the range of the selected key. */
export function buttonsAt({ ranges }: MovingState, key: string): ActionButton<MovingAction>[] {
  const range = rangeAt(ranges, key);
  const isStart = range?.start === key || key === PRODUCT_KEYS[0];
  const unavailable = isStart ? 'A range already starts at this key.' : undefined;
  const moves = STORAGE.filter((node) => node !== range?.node).map((to) => ({
    action: { do: 'move', key, to } as const,
    label: `Move to ${letterOf(to)}`,
  }));
  return [{ action: { do: 'split', key }, unavailable }, ...moves];
}

/** Splits the busiest range at the key that its server suggests. */
function splitOf(ranges: readonly BusyRange[]): Choice {
  const key = ranges
    .toSorted((a, b) => (b.perSecond ?? 0) - (a.perSecond ?? 0))
    .find((range) => keysIn(range).indexOf(range.middle ?? '') > 0)?.middle;
  if (key !== undefined) return { action: { do: 'split', key }, label: `Split before ${key}` };
  const unavailable = 'The busiest server has no range whose load can be divided.';
  return { action: { do: 'wait' }, label: 'Split a range', unavailable };
}

/** Moves the range that best evens out two servers, whose loads differ by `gap`. */
function moveOf(ranges: readonly BusyRange[], to: number, gap: number): Choice {
  const errorOf = ({ perSecond = 0 }: BusyRange) => Math.abs(perSecond - gap / 2);
  const [range] = ranges.toSorted((a, b) => errorOf(a) - errorOf(b));
  if (range === undefined || errorOf(range) >= gap / 2) {
    const unavailable = 'No move would lower the highest load.';
    return { action: { do: 'wait' }, label: 'Move a range', unavailable };
  }
  const key = keysIn(range)[0] as string;
  return { action: { do: 'move', key, to }, label: `Move ${nameOf(range)} to ${letterOf(to)}` };
}
