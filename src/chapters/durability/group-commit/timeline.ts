// Positions of clients and syncs on the time axis, in a window that follows the current time.

import { type ClientState, type GroupState, NOT_YET, type SyncState } from './projection.ts';

/** The number of client lanes. With more concurrent clients, lanes are shared round-robin. */
export const LANES_MAX = 10;
/** The position of the current time in a scrolling window, as a fraction of its width. */
const NOW_AT = 0.8;
const WINDOW_TICKS_MIN = 160;
const SYNCS_IN_WINDOW = 6;

export interface TimeWindow {
  readonly fromTicks: number;
  readonly toTicks: number;
}

/** A horizontal extent, in fractions of the window from 0 to 1. */
export interface Bar {
  readonly from: number;
  readonly to: number;
}

export interface ClientBar {
  readonly client: ClientState;
  readonly lane: number;
  /** The time that the write spent in the queue. */
  readonly queued: Bar;
  /** The time from the log append to the acknowledgment. */
  readonly written: Bar | undefined;
}

export interface SyncBar extends Bar {
  readonly sync: SyncState;
  readonly index: number;
  readonly members: number;
}

export function windowOf({ rules, nowTicks }: GroupState): TimeWindow {
  const length = Math.max(WINDOW_TICKS_MIN, (rules?.syncTicks ?? 0) * SYNCS_IN_WINDOW);
  const fromTicks = Math.max(0, Math.round(nowTicks - length * NOW_AT));
  return { fromTicks, toTicks: fromTicks + length };
}

export function placeOf({ fromTicks, toTicks }: TimeWindow, ticks: number): number {
  return Math.min(Math.max((ticks - fromTicks) / (toTicks - fromTicks), 0), 1);
}

/** The fraction of the axis reserved for the last label. */
const LABEL_SHARE = 0.03;

/** Returns up to about eight round times in the window, for the axis labels. */
export function ticksOf({ fromTicks, toTicks }: TimeWindow): number[] {
  const rough = (toTicks - fromTicks) / 8;
  const step = [10, 20, 50, 100, 200, 500].find((candidate) => candidate >= rough) ?? 1000;
  const first = Math.ceil(fromTicks / step) * step;
  const lastTicks = toTicks - (toTicks - fromTicks) * LABEL_SHARE;
  const count = Math.floor((lastTicks - first) / step) + 1;
  return Array.from({ length: Math.max(count, 0) }, (_, index) => first + index * step);
}

/** Reports whether the waiting clients ever outnumber the lanes. */
export function isCrowded({ clients }: GroupState): boolean {
  const freeFrom: number[] = [];
  return clients.some((client) => takeLane(freeFrom, client) >= LANES_MAX);
}

/** Returns the bars of the clients in the window. A client keeps its lane as the window moves. */
export function clientBars(state: GroupState, window: TimeWindow, crowded: boolean): ClientBar[] {
  const freeFrom: number[] = [];
  return state.clients.flatMap((client) => {
    const lane = crowded ? (client.id - 1) % LANES_MAX : takeLane(freeFrom, client);
    const endTicks = orNow(client.answeredTicks, state);
    if (endTicks < window.fromTicks) return [];
    const bar = (from: number, to: number) => ({
      from: placeOf(window, from),
      to: placeOf(window, to),
    });
    const queued = bar(client.arrivedTicks, orNow(client.writtenTicks, state));
    const isWritten = client.writtenTicks !== NOT_YET;
    const written = isWritten ? bar(client.writtenTicks, endTicks) : undefined;
    return [{ client, lane, queued, written }];
  });
}

/** Assigns the first lane that is free when the client arrives. */
function takeLane(freeFrom: number[], { arrivedTicks, answeredTicks }: ClientState): number {
  const free = freeFrom.findIndex((ticks) => ticks <= arrivedTicks);
  const lane = free < 0 ? freeFrom.length : free;
  freeFrom[lane] = answeredTicks === NOT_YET ? Number.POSITIVE_INFINITY : answeredTicks;
  return lane;
}

export function syncBars(state: GroupState, window: TimeWindow): SyncBar[] {
  return state.syncs.flatMap((sync, index) => {
    const endTicks = orNow(sync.doneTicks, state);
    if (sync.beganTicks === NOT_YET || endTicks < window.fromTicks) return [];
    const from = placeOf(window, sync.beganTicks);
    const members = state.clients.filter(({ group }) => group === sync.group).length;
    return [{ sync, index, members, from, to: placeOf(window, endTicks) }];
  });
}

function orNow(ticks: number, { nowTicks }: GroupState): number {
  return ticks === NOT_YET ? nowTicks : ticks;
}
