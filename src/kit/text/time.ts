// Virtual time in milliseconds.

import { TICKS_PER_MS } from '../engine.ts';

/** Converts milliseconds to ticks. */
export function ms(count: number): number {
  return count * TICKS_PER_MS;
}

/** At this rate, a message that takes 10 ms is on screen for a second. */
const SLOW_TICKS_PER_PLAYED_MS = TICKS_PER_MS / 100;
const SLOW_MS_MAX = 5000;

/** Returns the `motionMs` of a step in which the reader should follow single messages. */
export function slowMotionMs(from: { timeTicks: number }, to: { timeTicks: number }): number {
  return Math.min((to.timeTicks - from.timeTicks) / SLOW_TICKS_PER_PLAYED_MS, SLOW_MS_MAX);
}

/** Returns a duration in ticks as text: "2.5 ms", "140 ms". */
export function msText(ticks: number): string {
  const count = ticks / TICKS_PER_MS;
  return `${Number(count.toFixed(count < 10 ? 1 : 0))} ms`;
}
