// Turns samples into the two series of the live chart. Coordinates are fractions of the plot.

import { nice } from 'd3';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import type { Sample } from '../meter.ts';

const SECOND_TICKS = 1_000 * TICKS_PER_MS;
/** Throughput is a mean over this time, because a single sample holds too few commits. */
export const WINDOW_TICKS = 450 * TICKS_PER_MS;

/** Returns the number of samples in the window. */
export const windowOf = (sampleTicks: number): number => Math.round(WINDOW_TICKS / sampleTicks);

/**
 * Returns the committed transactions per second at each sample, over the window that ends there.
 * The ends of the window weigh least, so a commit that enters or leaves it causes no jump.
 */
export function throughputOf(samples: readonly Sample[], sampleTicks: number): number[] {
  const length = windowOf(sampleTicks);
  return samples.map((_, last) => {
    let [committed, weights] = [0, 0];
    for (let age = 0; age < length; age++) {
      const weight = Math.min(age + 1, length - age);
      committed += weight * (samples[last - age]?.committed ?? 0);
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

/** Returns a round number that is at least `needed`. */
export function axisMax(needed: number): number {
  return nice(0, needed, 3)[1];
}

/** Returns the upper limits of both axes, with room for a fault or a remedy to change the values. */
export function scalesOf(samples: readonly Sample[], sampleTicks: number) {
  const latencies = samples.flatMap(({ latencyTicks }) => latencyTicks ?? []).sort((a, b) => a - b);
  const medianTicks = latencies[latencies.length >> 1];
  return {
    rate: axisMax(Math.max(20, 1.2 * Math.max(...throughputOf(samples, sampleTicks)))),
    latencyMs: medianTicks ? axisMax((3 * medianTicks) / TICKS_PER_MS) : 1_000,
  };
}
