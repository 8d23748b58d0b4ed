// Scales that map values to positions on a chart, with round numbers for the axis ticks.

import { range, scaleLinear, scaleLog } from 'd3';

/** The approximate number of steps between the ticks of a linear scale. */
const STEPS = 3;

/** Maps a value to its position on the scale, from 0 to 1. */
export type Scale = (value: number) => number;

/** The kind of scale. Use `log` for values that span several orders of magnitude. */
export type Counting = 'linear' | 'log';

export interface ValueScale {
  readonly place: Scale;
  readonly ticks: readonly number[];
}

/** Returns a scale that covers all values. A linear scale starts at 0, and ends at 1 if empty. */
export function scaleOf(values: readonly number[], counting: Counting = 'linear'): ValueScale {
  return counting === 'log' ? logarithmic(values.filter((value) => value > 0)) : linear(values);
}

/** Returns the labeled ticks of a y-axis, in the form that ChartFrame takes. */
export function axisTicks(scale: ValueScale, format: (tick: number) => string) {
  return scale.ticks.map((tick) => ({
    percent: 100 - scale.place(tick) * 100,
    text: format(tick),
  }));
}

function linear(values: readonly number[]): ValueScale {
  const scale = scaleLinear([0, Math.max(...values, 0) || 1], [0, 1])
    .nice(STEPS)
    .clamp(true);
  return { place: scale, ticks: scale.ticks(STEPS) };
}

function logarithmic(values: readonly number[]): ValueScale {
  const low = Math.min(...values, 1);
  const high = Math.max(...values, 0);
  const scale = scaleLog([low, high > low ? high : 10 * low], [0, 1])
    .nice()
    .clamp(true);
  const [first = 0, last = 0] = scale.domain().map((end) => Math.round(Math.log10(end)));
  return { place: scale, ticks: range(first, last + 1).map((power) => 10 ** power) };
}
