// Converts latency histogram buckets to bars at powers of two microseconds.

import type { Bucket } from '../../kit/engine.ts';
import { shortTime } from './sizes.ts';

export interface LatencyBar {
  readonly label: string;
  /** Relative to the tallest bar, from 0 to 1. */
  readonly height: number;
  readonly share: number;
}

/** Exponents of the first and last bar: from 16 us (or the clock's resolution) to over 0.5 s. */
const FIRST = 4;
const LAST = 20;

/** Each bar's upper bound is twice the previous one. The first and last bars include outliers. */
export function latencyBars(buckets: readonly Bucket[], clockStepUs = 0): LatencyBar[] {
  const first = Math.min(Math.max(FIRST, powerOf(clockStepUs)), LAST - 1);
  const counts = new Array<number>(LAST - first + 1).fill(0);
  for (const { lowest, count } of buckets) {
    const index = Math.min(Math.max(powerOf(lowest) - first, 0), counts.length - 1);
    counts[index] = (counts[index] as number) + count;
  }
  const total = counts.reduce((sum, count) => sum + count, 0);
  const most = Math.max(1, ...counts);
  return counts.map((count, index) => ({
    label: labelOf(first + index, index === counts.length - 1),
    height: count / most,
    share: total === 0 ? 0 : count / total,
  }));
}

/** Returns the exponent of the smallest power of two above `us`. */
const powerOf = (us: number) => Math.ceil(Math.log2(us + 1));

function labelOf(power: number, isLast: boolean): string {
  return isLast ? `over ${shortTime(2 ** (power - 1))}` : `under ${shortTime(2 ** power)}`;
}
