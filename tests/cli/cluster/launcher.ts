// Runs `ferrisdb cluster` as a process.

import { spawn } from 'node:child_process';
import { expect, onTestFinished } from 'vitest';
import { planCluster } from '../../../cli/local-cluster-plan.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { compiled } from '../../support/compiled.ts';
import { scratch } from '../ferrisdb.ts';

export const POLL = { timeout: 50_000 };

/** Returns the first of three consecutive ports that are free. */
export async function freeFirstPort(): Promise<number> {
  const candidates = (await freePorts(20)).filter((port) => port <= 65_533);
  const [first] = await planCluster(scratch(), candidates);
  return Number(first!.address.split(':')[1]);
}

export async function launch(...words: string[]) {
  const child = spawn(process.execPath, [compiled('cli/main.ts'), 'cluster', ...words]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (text) => (output[name] += text));
  await expect.poll(() => output.stdout, POLL).toContain('Ctrl+C');
  const pids = [...output.stdout.matchAll(/^[abc] +(\d+) /gm)].map(([, pid]) => Number(pid));
  return { child, output, pids };
}
