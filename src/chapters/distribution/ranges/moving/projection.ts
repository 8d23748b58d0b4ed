// The state of the rebalancing figures: the range map, and the load on each range in each second.

import type { Recorded } from '../../../../kit/engine.ts';
import { rangeAt } from '../../../../systems/database/key-range.ts';
import { STORAGE } from '../../../../systems/database/small-cluster.ts';
import { callOf, type LoadName, PER_SECOND } from './load.ts';
import type { BusyRange, MovingEvent } from './world.ts';

export interface MovingState {
  readonly load: LoadName;
  readonly seconds: readonly (readonly BusyRange[])[];
  /** The range map, which changes before the next second's report. */
  readonly ranges: readonly Pick<BusyRange, 'start' | 'end' | 'node'>[];
  /** The workload's requests so far, not counting those during a split or a move. */
  readonly sentCount: number;
  readonly ordersMax: number;
  readonly splits: number;
  readonly moves: number;
}

/** Returns each storage server's requests in the last second. */
export function requestRates({ seconds }: Pick<MovingState, 'seconds'>): readonly number[] {
  const ranges = seconds.at(-1) ?? [];
  return STORAGE.map((node) =>
    ranges.reduce((sum, range) => sum + (range.node === node ? (range.perSecond ?? 0) : 0), 0),
  );
}

/** Returns the latest second for which the load of every range is known. */
export function lastReport({ seconds }: MovingState): readonly BusyRange[] {
  return seconds.findLast(isComplete) ?? [];
}

/** Returns the keys of recent orders. */
export function recentOrders({ load, sentCount, ordersMax }: MovingState): string[] {
  if (sentCount === 0 || !load.endsWith('orders')) return [];
  return Array.from({ length: ordersMax }, (_, age) => callOf(load, sentCount - 1 - age).key);
}

export const isComplete = (ranges: readonly BusyRange[]): boolean =>
  ranges.every(({ perSecond }) => perSecond !== undefined);

export function project(state: MovingState, { event }: Recorded<MovingEvent>): MovingState {
  switch (event.type) {
    case 'load.begin':
      return { ...state, load: event.load, sentCount: 0 };
    case 'load.second': {
      const { ranges } = event;
      const sentCount = state.sentCount + PER_SECOND;
      return { ...state, ranges, sentCount, seconds: [...state.seconds, ranges] };
    }
    case 'range.split': {
      const { key } = event;
      const ranges = state.ranges.flatMap((range) =>
        rangeAt([range], key) && range.start !== key
          ? [
              { ...range, end: key },
              { ...range, start: key },
            ]
          : [range],
      );
      return { ...state, ranges, splits: state.splits + 1 };
    }
    case 'range.move': {
      const ranges = state.ranges.map((range) =>
        rangeAt([range], event.key) ? { ...range, node: event.to } : range,
      );
      return { ...state, ranges, moves: state.moves + 1 };
    }
  }
}
