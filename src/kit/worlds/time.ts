// Virtual time in milliseconds.

import { TICKS_PER_MS } from '../engine.ts';

/** Converts milliseconds to ticks. */
export function ms(count: number): number {
  return count * TICKS_PER_MS;
}

/** Returns a duration in ticks as text: "2.5 ms", "140 ms". */
export function msText(ticks: number): string {
  const count = ticks / TICKS_PER_MS;
  return `${Number(count.toFixed(count < 10 ? 1 : 0))} ms`;
}
