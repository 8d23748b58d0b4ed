// The places of a lane's writes. The queue winds back from its exit. The page cache and the log fill
// row by row, and the log has a frame around the writes of each sync.

import {
  clientAt,
  LOG_X,
  type Point,
  type Tile,
  TRAVEL_TICKS,
  tripFrom,
} from '../../../systems/store/draw/sync-lane.ts';
import { type LaneState, NOT_YET, sizeOf, waitingCount } from './projection.ts';

export const CACHE_X = 34;
/** The widths, in percent, that the tiles fill in the log, and in the queue or the page cache. */
const LOG_WIDTH = 33.6;
const BOX_WIDTH = 25.2;

/** The part of a sync that lies in one row of the log. */
type Frame = { readonly part: string | undefined; readonly at: Point; length: number };

/** Returns a grid on which the queue or the page cache can hold all of the writes. */
export function gridOf(writes: number) {
  const rows = 2 * Math.max(Math.ceil(Math.sqrt(writes / 6)), 2);
  const size = [LOG_WIDTH / (2 * rows), 100 / rows] as const;
  const cell = (left: number, columns: number, nth: number): Point => [
    left + (nth % columns) * size[0],
    Math.min(Math.floor(nth / columns), rows - 1) * size[1],
  ];
  const boxColumns = Math.round(BOX_WIDTH / size[0]);
  return {
    writes,
    rows,
    size,
    inLog: (nth: number) => cell(LOG_X, 2 * rows, nth),
    // A group starts at half height, which leaves room for a label of two lines.
    inCache: (nth: number) =>
      cell(CACHE_X + 1.4, boxColumns, (nth + (boxColumns * rows) / 2) % (boxColumns * rows)),
    inQueue: (nth: number): Point => [
      CACHE_X - 1.4 - (Math.floor(nth / rows) + 1) * size[0],
      (Math.floor(nth / rows) % 2 ? rows - 1 - (nth % rows) : nth % rows) * size[1],
    ],
  };
}
type Grid = ReturnType<typeof gridOf>;

/** Lays out the completed syncs. If there is room, a sync starts a new row to stay whole. */
export function logOf(lane: LaneState, grid: Grid): { tiles: Tile[]; frames: Frame[] } {
  const columns = 2 * grid.rows;
  const tiles: Tile[] = [];
  const frames: Frame[] = [];
  let cell = 0;
  for (const [sync, { hasWrites, group, doneTicks }] of lane.syncs.entries()) {
    if (doneTicks === NOT_YET) break;
    const length = hasWrites ? sizeOf(lane, group) : 1;
    const part = hasWrites ? ['first-sync', 'second-sync'][sync] : 'empty-sync';
    const free = columns - (cell % columns);
    const spare = columns * grid.rows - cell - (grid.writes - tiles.length);
    if (free < length && length <= columns && free <= spare) cell += free;
    for (let place = 0; place < length; place++, cell++) {
      const [from, to] = [grid.inCache(place), grid.inLog(cell)];
      if (place === 0 || cell % columns === 0) frames.push({ part, at: to, length: 0 });
      (frames.at(-1) as Frame).length++;
      if (hasWrites)
        tiles.push({ nth: tiles.length, record: 'durable', from, to, span: tripFrom(doneTicks) });
    }
  }
  return { tiles, frames };
}

/** Lays out the writes after the `durable` ones. `final`, the last state, has those on their way. */
export function pendingOf(lane: LaneState, final: LaneState, durable: number, grid: Grid): Tile[] {
  const head = lane.clients.length - waitingCount(lane);
  const last = lane.clients[head - 1];
  const [commitTicks, taken] = last ? [last.appendedTicks, sizeOf(lane, last.group)] : [0, 0];
  const record = lane.check ? 'lost' : 'volatile';
  return final.clients.slice(durable).map(({ arrivedTicks }, place): Tile => {
    const nth = durable + place;
    if (nth < head || arrivedTicks < commitTicks) {
      const to = nth < head ? grid.inCache(place) : grid.inQueue(nth - head);
      const from = grid.inQueue(Math.max(nth - head + taken, 0));
      return { nth, record, from, to, span: tripFrom(commitTicks) };
    }
    // A write heads for the place that it will have when it arrives.
    const ahead = final.clients.findIndex(
      ({ appendedTicks }) => appendedTicks === NOT_YET || appendedTicks >= arrivedTicks,
    );
    const to = grid.inQueue(nth - Math.max(ahead, head));
    return { nth, record, from: clientAt(nth), to, span: tripFrom(arrivedTicks - TRAVEL_TICKS) };
  });
}
