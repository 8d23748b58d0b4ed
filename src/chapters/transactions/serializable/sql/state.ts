// The state of the conflict figures: what each transaction has read and written, and how it ended.

import type { Recorded } from '../../../../kit/engine.ts';
import {
  idOf,
  type ReadEvent,
  type ShownKey,
  type ShownWrite,
} from '../../../../systems/sql/events.ts';
import { ordersText } from '../../../../systems/sql/shop.ts';
import type { Race, RaceEvent, Who } from './world.ts';

export interface Side {
  readonly reads: readonly ReadEvent[];
  readonly writes: readonly ShownWrite[];
  readonly outcome: 'open' | 'committed' | 'aborted';
}

export interface RaceState extends Readonly<Record<Who, Side>> {
  readonly race: Race;
  /** The keys of the table and of the index, including those that either transaction adds. */
  readonly rows: readonly ShownKey[];
  readonly entries: readonly ShownKey[];
}

const UNSTARTED: Side = { reads: [], writes: [], outcome: 'open' };

export function initialState(race: Race): RaceState {
  return { race, rows: [], entries: [], Ann: UNSTARTED, Bob: UNSTARTED };
}

export function projectRace(state: RaceState, { event }: Recorded<RaceEvent>): RaceState {
  if (event.type === 'race.begin')
    return { ...initialState(event.race), rows: event.rows, entries: event.entries };
  const who = event.who as Who;
  const side = state[who];
  switch (event.type) {
    case 'sql.read':
      return { ...state, [who]: { ...side, reads: [...side.reads, event] } };
    case 'sql.write':
      return {
        ...state,
        rows: withKeys(state.rows, writesTo('table', event.writes)),
        entries: withKeys(state.entries, writesTo('index', event.writes)),
        [who]: { ...side, writes: [...side.writes, ...event.writes] },
      };
    case 'race.commit':
      return { ...state, [who]: { ...side, outcome: event.conflict ? 'aborted' : 'committed' } };
  }
}

function writesTo(kind: 'table' | 'index', writes: readonly ShownWrite[]): ShownWrite[] {
  return writes.filter(({ source }) => source.kind === kind);
}

/** Returns Bob's writes that lie in a range that Ann read. */
export function overlaps({ Ann, Bob }: RaceState): ShownWrite[] {
  const ranges = Ann.reads.flatMap((read) => read.ranges);
  return Bob.writes.filter(({ key }) =>
    ranges.some(({ start, end }) => start <= key.hex && key.hex < end),
  );
}

/** Names the orders that the writes change, as in "orders 2, 5 and 9". */
export function writtenOrders(writes: readonly ShownWrite[]): string {
  return ordersText([...new Set(writes.map(({ key }) => idOf(key)))].sort((a, b) => a - b));
}

function withKeys(keys: readonly ShownKey[], writes: readonly ShownWrite[]): ShownKey[] {
  const all = new Map([...keys, ...writes.map(({ key }) => key)].map((key) => [key.hex, key]));
  return [...all.values()].sort((a, b) => (a.hex < b.hex ? -1 : 1));
}
