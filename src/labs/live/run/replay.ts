// Advances a run in short slices, so that the page stays responsive during a long replay.

import { nextTask } from '../../../kit/play/idle.ts';
import type { LiveRun } from './live-run.ts';

const SLICE_MS = 12;
const STEP_TICKS = 10_000;

/** @param onslice receives the fraction done after each slice, and returns false to cancel */
export async function replay(
  run: LiveRun,
  toTicks: number,
  onslice: (fraction: number) => boolean = () => true,
): Promise<void> {
  const fromTicks = run.nowTicks;
  const isDone = (): boolean => run.nowTicks >= toTicks || run.isHalted;
  do {
    const pauseMs = performance.now() + SLICE_MS;
    do run.advanceTo(Math.min(toTicks, run.nowTicks + STEP_TICKS));
    while (!isDone() && performance.now() < pauseMs);
    if (isDone()) return;
    await nextTask();
  } while (onslice((run.nowTicks - fromTicks) / (toTicks - fromTicks)));
}
