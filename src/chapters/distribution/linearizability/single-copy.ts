// Converts the checker's order into the values of a single copy over time.

import type { HistoryBar } from '../../../kit/draw/client-history.ts';
import type { Operation } from '../../../kit/engine.ts';

/** A stand-in verdict for drawing a history that hasn't been checked. */
export const NOT_CHECKED = { verdict: 'unknown', keys: [], steps: 0 } as const;

export interface SingleCopy {
  /** The linearization points, in order. Empty unless the history is linearizable. */
  readonly points: readonly { readonly id: number; readonly ticks: number }[];
  readonly values: readonly { value: string; fromTicks: number; toTicks: number }[];
}

export function copyOf(
  bars: readonly HistoryBar[],
  operations: readonly Operation[],
  endTicks: number,
): SingleCopy {
  if (bars.some(({ mark }) => mark !== 'none')) return { points: [], values: [] };
  const placed = bars
    .flatMap(({ id, point, fromTicks, toTicks = endTicks }) =>
      point ? [{ id, fromTicks, toTicks, ...point }] : [],
    )
    .sort((a, b) => a.number - b.number);
  const points = placed.map((one) => ({ id: one.id, ticks: spread(one, placed) }));
  const writes = points.flatMap(({ id, ticks }) => {
    const call = operations.find((one) => one.id === id)?.call;
    return call?.kind === 'put' ? [{ value: `${call.key} = ${call.value}`, fromTicks: ticks }] : [];
  });
  const values = writes.map((one, at) => ({
    ...one,
    toTicks: writes[at + 1]?.fromTicks ?? endTicks,
  }));
  return { points, values };
}

interface Placed {
  readonly ticks: number;
  readonly fromTicks: number;
  readonly toTicks: number;
}

/** Separates points at the same instant, keeping them in order and inside their bars. */
function spread(point: Placed, all: readonly Placed[]): number {
  const { ticks } = point;
  const tied = all.filter((one) => one.ticks === ticks);
  if (tied.length === 1) return ticks;
  const room = all.map((one) =>
    one.ticks === ticks
      ? Math.min(ticks - one.fromTicks, one.toTicks - ticks)
      : Math.abs(one.ticks - ticks) / 2,
  );
  return ticks + 0.9 * Math.min(...room) * ((2 * tied.indexOf(point)) / (tied.length - 1) - 1);
}
