// Runs the simulator off the main thread, so that no statement can freeze the page.

import type { LabAction } from '../actions.ts';
import type { LabEvent } from '../events.ts';
import type { CsvFiles } from './cluster.ts';
import { Simulator } from './simulator.ts';

export interface WorkerRequest {
  readonly actions: readonly LabAction[];
  readonly files: CsvFiles;
}

export type WorkerResponse =
  | { readonly progress: string }
  | { readonly events: LabEvent[][] }
  | { readonly error: string };

const respond = (response: WorkerResponse): void => postMessage(response);
const files = new Map<number, string>();
const simulator = new Simulator(files, (progress) => respond({ progress }));

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  for (const [checksum, text] of data.files) files.set(checksum, text);
  try {
    respond({ events: simulator.run(data.actions) });
  } catch (error) {
    respond({ error: (error as Error).message });
  }
});
