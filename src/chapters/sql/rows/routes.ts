// The routes of an INSERT's keys. They follow the gaps between the lists, where they cover no text.

import { bare } from '../../../systems/sql/events.ts';
import { keysOf, type RowsState } from './projection.ts';
import { INDEXED_COLUMNS, type RowsEvent, type StoredKey } from './world.ts';

export interface Route {
  readonly label: string;
  /** The `data-part` names of its places. `gap-1-2` is in the right gap, beside the third line. */
  readonly stops: readonly string[];
}

/** Returns the routes of the keys that an event moves, given the state after it. */
export function routesOf(type: RowsEvent['type'] | undefined, state: RowsState): Route[] {
  const lineOf = (key: StoredKey): number => keysOf(state, key.column).indexOf(key);
  return state.added.flatMap((key, nth, [row]) => {
    const label = key.column ? key.values.map(bare).join(', ') : `row ${key.values[0]}`;
    const side = key.column ? INDEXED_COLUMNS.indexOf(key.column) : 0;
    const gap = (line: number | 'top'): string => `gap-${side}-${line}`;
    const [own, beside, below] = [`key-${nth}`, gap(lineOf(key)), gap(keysOf(state).length)];
    if (type === 'file.append')
      return { label, stops: [own, ...(key.column ? [beside, below] : []), `logged-${nth}`] };
    if (type !== 'shop.key' || key !== state.added.at(-1)) return [];
    const source = key.column ? ['key-0', gap(lineOf(row!))] : ['insert', gap('top')];
    return { label, stops: [...new Set([...source, beside, own])] };
  });
}
