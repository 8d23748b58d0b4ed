// Loads the reader's store from this browser, or else the final solution, and runs it in a worker.

import { programText } from '../../kit/runner/program-text.ts';
import { solutionOf } from '../solutions.ts';
import { workshopSteps } from '../steps.ts';
import { furthestOf, Versions } from '../versions.ts';
import type { Job, WorkerMessage } from './worker.ts';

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

/** Runs the job in a worker. Returns a function that stops it. */
export function run(job: Job, onMessage: (update: WorkerMessage) => void): () => void {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  const end = () => worker.terminate();
  worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
    onMessage(data);
    if (data.kind === 'end' || data.kind === 'failed') end();
  };
  worker.onerror = () => onMessage({ kind: 'failed', message: 'The worker could not be started.' });
  worker.postMessage(job);
  return end;
}
