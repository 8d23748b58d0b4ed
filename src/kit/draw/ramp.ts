// The progress through a part of a motion. Creating a d3 scale for it on every frame is too slow.

/** Returns the fraction of a span that lies before a position, from 0 to 1. */
export function ramp(position: number, [from = 0, to = 1]: readonly number[]): number {
  return Math.min(Math.max((position - from) / (to - from), 0), 1);
}

/**
 * Returns the value at `progress` between two others. d3's `interpolateNumber` varies in the last
 * digit even between equal values, so a still object would be styled again in every frame.
 */
export function mix(from: number, to: number, progress: number): number {
  return from + (to - from) * progress;
}
