// Turns samples into the two series of the live chart. Coordinates are fractions of the plot.

import { TICKS_PER_MS } from '../../../../engine/index.ts';
import { SAMPLES_MAX } from '../run/live-run.ts';
import type { Sample } from '../run/meter.ts';

const SECOND_TICKS = 1_000 * TICKS_PER_MS;
/** Single samples hold too few commits to plot, so each point is a weighted mean of this many. */
const WEIGHTS = [1, 2, 3, 4, 3, 2, 1];

/** Returns the committed transactions per second at each sample. */
export function throughputOf(samples: readonly Sample[], sampleTicks: number): number[] {
  return samples.map((_, end) => {
    const recent = samples.slice(Math.max(0, end + 1 - WEIGHTS.length), end + 1).reverse();
    let [committed, weights] = [0, 0];
    for (const [age, sample] of recent.entries()) {
      committed += sample.committed * (WEIGHTS[age] ?? 0);
      weights += WEIGHTS[age] ?? 0;
    }
    return (committed / weights) * (SECOND_TICKS / sampleTicks);
  });
}

/** Returns the position of a time on an axis that holds a full window and ends with the samples. */
export function positionOf(
  atTicks: number,
  samples: readonly Sample[],
  sampleTicks: number,
): number {
  const endTicks = samples.at(-1)?.atTicks ?? atTicks;
  return 1 - (endTicks - atTicks) / ((SAMPLES_MAX - 1) * sampleTicks);
}

/** Returns a round upper limit for an axis, with some room above the largest value. */
export function axisMax(values: readonly number[]): number {
  const needed = Math.max(1, ...values) * 1.1;
  const power = 10 ** Math.floor(Math.log10(needed));
  return power * ([1, 1.5, 2, 3, 5].find((step) => step * power >= needed) ?? 10);
}
