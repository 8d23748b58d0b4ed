// Turns samples into the two series of the live chart. Coordinates are fractions of the plot.

import { TICKS_PER_MS } from '../../engine.ts';
import type { Sample } from '../../worlds/database/meter.ts';

/** An action of the reader, as the chart and the scrubber mark it. */
export interface Mark {
  readonly atTicks: number;
  readonly name: string;
}

const SECOND_TICKS = 1_000 * TICKS_PER_MS;
/** Samples that never exceed this many commits are coarse, and need more smoothing. */
const COMMITS_MIN = 4;

/**
 * Returns the committed transactions per second at each sample, as a weighted mean with its
 * neighbors on both sides, so that a dip lines up with its cause.
 */
export function throughputOf(samples: readonly Sample[], sampleTicks: number): number[] {
  const reach = samples.some(({ committed }) => committed > COMMITS_MIN) ? 3 : 6;
  return samples.map((_, middle) => {
    let [committed, weights] = [0, 0];
    for (let distance = 1 - reach; distance < reach; distance++) {
      const sample = samples[middle + distance];
      const weight = sample === undefined ? 0 : reach - Math.abs(distance);
      committed += weight * (sample?.committed ?? 0);
      weights += weight;
    }
    return (committed / weights) * (SECOND_TICKS / sampleTicks);
  });
}

/** Returns the position of a time on an axis that spans the samples. */
export function positionOf(
  atTicks: number,
  samples: readonly Sample[],
  sampleTicks: number,
): number {
  const endTicks = samples.at(-1)?.atTicks ?? atTicks;
  return 1 - (endTicks - atTicks) / (Math.max(samples.length - 1, 1) * sampleTicks);
}

/** Returns a round upper limit for an axis, with some room above the largest value. */
export function axisMax(values: readonly number[]): number {
  const needed = Math.max(1, ...values) * 1.1;
  const power = 10 ** Math.floor(Math.log10(needed));
  return power * ([1, 1.5, 2, 3, 5].find((step) => step * power >= needed) ?? 10);
}
