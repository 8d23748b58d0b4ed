// Loads the reader's store from this browser, or else the final solution, and runs it in a worker.

import { WorkerClient } from '../../kit/page/worker-client.ts';
import { programText } from '../../tools/runner/program-text.ts';
import { solutionOf } from '../solutions.ts';
import { workshopSteps } from '../steps.ts';
import { furthestOf, Versions } from '../versions.ts';
import type { Measured } from './race.ts';
import type { Calls } from './worker.ts';

export interface OwnProgram {
  readonly text: string;
  /** A description of where the code came from. */
  readonly from: string;
}

export async function ownProgram(): Promise<OwnProgram> {
  const own = furthestOf(await new Versions().all());
  const steps = workshopSteps.length;
  const written = programText(own?.code ?? solutionOf(steps), 'open');
  if ('message' in written) throw new Error(written.message);
  const from = own ? `your store from step ${own.step}` : `the solution to step ${steps}`;
  return { text: written.text, from };
}

export function programWorker(onMeasured?: (measured: Measured) => void) {
  return new WorkerClient<Calls, Measured>(
    () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
    onMeasured,
  );
}
