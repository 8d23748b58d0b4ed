// The cells that travel during one event of the stale statistics figure, and the interim counts.

import { ramp } from '../../../kit/draw/ramp.ts';
import type { StaleState } from './scenario.ts';
import { INDEXES, type IndexName, type StaleEvent } from './world.ts';

export type CellKind = 'estimated' | 'actual';
type Route = readonly [kind: CellKind | 'read', from: string, to: string];

/** Returns the positions of up to 30 cells that can travel, including the first and the last. */
export function sampleOf(count: number): number[] {
  const length = Math.min(count, 30);
  return Array.from({ length }, (_, nth) => Math.round((nth * (count - 1)) / (length - 1 || 1)));
}

export function routesOf(event: StaleEvent, before: StaleState, now: StaleState): Route[] {
  const cells = (kind: CellKind, index: IndexName, first: number, end = Infinity) =>
    sampleOf(now[kind][index]).flatMap((at) =>
      first <= at && at < end ? `${kind}-${index}-${at}` : [],
    );
  if (event.type === 'orders.read') {
    const { index, entries } = now.scan!;
    const read = cells('actual', index, entries - event.keys, entries);
    const route = (cell: string): Route => ['read', cell, 'table'];
    return read.map(event.entries > 0 ? route : () => ['read', 'table', now.phase]);
  }
  const isPlan = event.type === 'orders.plan';
  const kind = event.type === 'orders.insert' ? 'actual' : 'estimated';
  const sent = INDEXES.flatMap((index) => cells(kind, index, isPlan ? 0 : before[kind][index]));
  return sent.map((cell) => (isPlan ? [kind, cell, 'planner'] : [kind, 'table', cell]));
}

/** Returns the state to draw during an event. The planner's choice is held at the end. */
export function partway(before: StaleState, now: StaleState, progress: number): StaleState {
  const count = (from = 0, to = 0) => from + Math.floor((to - from) * ramp(progress, [0.35, 0.8]));
  const counts = (kind: CellKind) => ({
    ...now[kind],
    by_status: count(before[kind].by_status, now[kind].by_status),
  });
  const { phase, scan } = now;
  if (!scan) return { ...now, estimated: counts('estimated'), actual: counts('actual') };
  if (scan.entries === 0) return { ...now, scan: progress < 0.8 ? undefined : scan };
  const costs = { ...now.costs, [phase]: count(before.costs[phase], now.costs[phase]) };
  return { ...now, costs, scan: { ...scan, entries: count(before.scan?.entries, scan.entries) } };
}
