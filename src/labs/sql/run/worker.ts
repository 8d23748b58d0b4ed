// Runs the simulator off the main thread, so that no statement can freeze the page.

import { progressPoster, serveCalls } from '../../../kit/play/worker-calls.ts';
import type { LabAction } from '../actions.ts';
import type { CsvFiles } from './cluster.ts';
import { Simulator } from './simulator.ts';

const files = new Map<number, string>();
const simulator = new Simulator(files, progressPoster<string>());

const calls = {
  run(request: { readonly actions: readonly LabAction[]; readonly files: CsvFiles }) {
    for (const [checksum, text] of request.files) files.set(checksum, text);
    return simulator.run(request.actions);
  },
};
export type Calls = typeof calls;

serveCalls(calls, (error) => `The simulation failed: ${(error as Error).message}.`);
