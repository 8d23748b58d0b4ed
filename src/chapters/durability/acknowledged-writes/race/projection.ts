// The state of the race. A store appends, syncs and acknowledges its orders in one order, so counts
// are enough to tell where each order is.

import type { Recorded } from '../../../../kit/engine.ts';
import { MODES, type RaceEvent, START_TICKS, TRIP_TICKS } from './world.ts';

export interface LaneState {
  /** The time at which each client sends its next order, or null while its order is at the store. */
  readonly sendTicks: readonly (number | null)[];
  /** The clients whose orders are in the queue, oldest first. */
  readonly queue: readonly number[];
  /** The orders in the log. */
  readonly orders: readonly { readonly client: number; readonly appendedTicks: number }[];
  readonly acknowledged: number;
  readonly durable: number;
  /** The time at which the sync in progress began. */
  readonly syncTicks: number | null;
  /** The first order of the last completed sync, and the time of its completion. */
  readonly lastSync: { readonly first: number; readonly doneTicks: number };
  /** The number of acknowledged orders that recovery did not find, once it has run. */
  readonly lost: number | null;
}

export interface RaceState {
  readonly phase: 'ready' | 'racing' | 'off';
  readonly lanes: readonly LaneState[];
}

export const NO_RACE: RaceState = {
  phase: 'ready',
  lanes: MODES.map(() => ({
    sendTicks: START_TICKS,
    queue: [],
    orders: [],
    acknowledged: 0,
    durable: 0,
    syncTicks: null,
    lastSync: { first: 0, doneTicks: 0 },
    lost: null,
  })),
};

/** Returns the number of orders that are acknowledged, but not durable. */
export function atRisk({ acknowledged, durable }: LaneState): number {
  return Math.max(acknowledged - durable, 0);
}

export function projectRace(state: RaceState, entry: Recorded<RaceEvent>): RaceState {
  if (entry.event.type === 'race.start') return { ...state, phase: 'racing' };
  if (entry.event.type === 'power.cut') return { ...state, phase: 'off' };
  const lane = state.lanes[entry.node] as LaneState;
  return { ...state, lanes: state.lanes.with(entry.node, { ...lane, ...changeOf(lane, entry) }) };
}

function changeOf(lane: LaneState, { event, timeTicks }: Recorded<RaceEvent>): Partial<LaneState> {
  const { sendTicks, queue, orders } = lane;
  switch (event.type) {
    case 'client.arrive':
      return { sendTicks: sendTicks.with(event.client, null), queue: [...queue, event.client] };
    case 'wal.append':
      return {
        queue: queue.slice(1),
        orders: [...orders, { client: queue[0] as number, appendedTicks: timeTicks }],
      };
    case 'client.answer':
      return {
        sendTicks: sendTicks.with(event.client, timeTicks + TRIP_TICKS),
        acknowledged: lane.acknowledged + 1,
      };
    case 'file.sync':
      return { syncTicks: timeTicks };
    case 'file.durable':
      return {
        syncTicks: null,
        durable: orders.length,
        lastSync: { first: lane.durable, doneTicks: timeTicks },
      };
    case 'client.check':
      return { lost: event.lost };
    default:
      return {};
  }
}
