// The places of a lane's orders. A box fills column by column, in the order of the log.

import {
  clientAt,
  LOG_X,
  type Point,
  type Tile,
  tripFrom,
} from '../../../../systems/store/draw/sync-lane.ts';
import type { LaneState } from './projection.ts';
import { TRIP_TICKS } from './world.ts';

const ROWS = 3;
export const SIZE = [2.85, 100 / ROWS] as const;
export const CACHE_X = 19;

function slot(left: number, nth: number): Point {
  return [left + Math.floor(nth / ROWS) * SIZE[0], (nth % ROWS) * SIZE[1]];
}

/** Returns the place at which a client's order waits for the store. */
function doorOf(client: number): Point {
  return [CACHE_X - SIZE[0], clientAt(client)[1]];
}

/** After a power cut, an order that was neither durable nor acknowledged is not drawn. */
export function tilesOf(lane: LaneState, isOff: boolean): Tile[] {
  const { orders, durable, acknowledged, lastSync } = lane;
  const appended = orders.map(({ client, appendedTicks }, nth): Tile => {
    if (nth < durable) {
      const to = slot(LOG_X, nth);
      const from = nth < lastSync.first ? to : slot(CACHE_X + 1, nth - lastSync.first);
      return { nth, record: 'durable', from, to, span: tripFrom(lastSync.doneTicks) };
    }
    const [from, to] = [doorOf(client), slot(CACHE_X + 1, nth - durable)];
    return { nth, record: isOff ? 'lost' : 'volatile', from, to, span: tripFrom(appendedTicks) };
  });
  if (isOff) return appended.slice(0, Math.max(acknowledged, durable));
  const sent = lane.sendTicks.map((sendTicks, client): Tile => {
    const startTicks = sendTicks ?? -TRIP_TICKS;
    const span = [startTicks, startTicks + TRIP_TICKS];
    const nth = orders.length + client;
    return { nth, record: 'volatile', from: clientAt(client), to: doorOf(client), span };
  });
  const isOutside = (client: number) =>
    lane.sendTicks[client] !== null || lane.queue.includes(client);
  return [...appended, ...sent.filter((_, client) => isOutside(client))];
}
