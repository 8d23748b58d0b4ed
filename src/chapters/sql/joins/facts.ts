// The numbers that the chapter quotes, taken from a run of its figure.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { METHOD_NAMES, METHODS } from './methods.ts';
import { elapsedMs, listOrders, roundTrips } from './scenario.ts';

export interface Cost {
  readonly method: string;
  readonly queries: number;
  readonly rows: number;
  readonly trips: number;
  readonly ms: number;
}

/** Returns what it costs each method to list this many orders. */
function costsOf(orders: number): Cost[] {
  const { state, error } = resultOfRun(roundTrips, [listOrders(orders)]);
  if (error !== undefined) throw new Error(error.message);
  return METHOD_NAMES.map((name) => {
    const { trips, keyCount } = state.traffic[name];
    return {
      method: METHODS[name].label,
      queries: trips.at(-1)?.query ?? 0,
      rows: keyCount,
      trips: trips.length,
      ms: elapsedMs(trips),
    };
  });
}

export const COSTS_OF_100 = recorded('joins/costs', () => costsOf(100));
