// The machine specifications and package versions recorded with a run. Nothing recorded here
// identifies the machine or its owner.

import { readFileSync } from 'node:fs';
import { cpus, loadavg, totalmem } from 'node:os';
import type { Run } from '../src/labs/benchmarks/results.ts';

export function machineFacts(): Pick<Run, 'date' | 'machine'> {
  return {
    date: new Date().toISOString().slice(0, 10),
    machine: {
      system: `${process.platform} ${process.arch}`,
      processor: cpus()[0]?.model.trim() ?? '',
      cores: cpus().length,
      memoryGiB: Math.round(totalmem() / 2 ** 30),
      loadAverage: Math.round((loadavg()[0] as number) * 10) / 10,
    },
  };
}

/** Versions of the peers, as package.json pins them. */
export function peerVersions(): Record<string, string> {
  const file = new URL('./package.json', import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')).dependencies;
}
