// The numbers that the chapter quotes, taken from a run of its figure.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { msText } from '../../../kit/worlds/time.ts';
import { METHOD_NAMES, type MethodName } from './methods.ts';
import { elapsedTicks, tripCount } from './projection.ts';
import { load, roundTrips } from './scenario.ts';

export interface Cost {
  readonly method: MethodName;
  readonly queries: number;
  readonly rows: number;
  readonly trips: number;
  readonly time: string;
}

/** Returns what it costs each method to load the page. */
function costs(): Cost[] {
  const { state, error } = resultOfRun(roundTrips, METHOD_NAMES.map(load));
  if (error !== undefined) throw new Error(error.message);
  return METHOD_NAMES.map((method) => {
    const traffic = state.traffic[method];
    return {
      method,
      queries: traffic.queryCount,
      rows: traffic.keyCount,
      trips: tripCount(traffic),
      time: msText(elapsedTicks(traffic)),
    };
  });
}

export const COSTS = recorded('joins/costs', costs);
