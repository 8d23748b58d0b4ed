// Runs the simulator off the main thread, so that no statement can freeze the page.

import { FerrisError } from '../../../kit/engine.ts';
import { progressPoster, serveCalls } from '../../../kit/page/worker-calls.ts';
import type { LabAction } from '../actions.ts';
import { type Progress, STOPPED_TEXT } from '../events.ts';
import type { FileContents } from '../files.ts';
import { Stopped } from './database-file.ts';
import { withoutCode } from './outcome.ts';
import { type Simulation, Simulator } from './simulator.ts';

interface Request {
  readonly actions: readonly LabAction[];
  /** The number of actions whose events the page already has. */
  readonly knownCount: number;
  readonly files: ReadonlyMap<number, FileContents>;
}

const opened = new Map<number, FileContents>();
const simulator = new Simulator(opened, progressPoster<Progress>());

const calls = {
  async run({ actions, knownCount, files }: Request): Promise<Simulation> {
    for (const [checksum, contents] of files) opened.set(checksum, contents);
    const simulation = await simulator.run(actions);
    return { ...simulation, events: simulation.events.slice(knownCount) };
  },
  stop: () => simulator.stop(),
};
export type Calls = typeof calls;

serveCalls(calls, (error) => {
  if (error instanceof Stopped) return STOPPED_TEXT;
  // The error of a statement becomes an event, so a `FerrisError` that arrives here is a file's.
  return error instanceof FerrisError
    ? `The file was not opened: ${withoutCode(error)}.`
    : `The simulation failed: ${(error as Error).message}.`;
});
