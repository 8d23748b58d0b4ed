// Converts the checker's order into the values of a single copy over time.

import type { Operation } from '../../../../engine/index.ts';
import type { HistoryBar } from '../../../marks/client-history.ts';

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
  const points = bars
    .flatMap(({ id, point }) => (point ? [{ id, ...point }] : []))
    .sort((a, b) => a.number - b.number);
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
