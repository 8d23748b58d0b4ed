// Enumerates the interleavings that a reader can produce in the figures on races.

import type { RaceId } from '../../../../src/chapters/transactions/races/programs.ts';
import {
  RaceRun,
  type RaceView,
  type StatementEvent,
} from '../../../../src/chapters/transactions/races/run.ts';

/** Returns the events and the final state of every complete run that starts with `order`. */
export function everyRun(
  race: RaceId,
  repair: string,
  order: readonly number[] = [],
): { events: StatementEvent[]; view: RaceView }[] {
  const run = new RaceRun(race, repair);
  const events = order.flatMap((client) => run.step(client));
  const runnable = [0, 1].filter((client) => run.canStep(client));
  if (runnable.length === 0) return [{ events, view: run.view }];
  return runnable.flatMap((client) => everyRun(race, repair, [...order, client]));
}
