// Runs each node in a separate process, connected over TCP.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { compiled } from '../../../support/compiled.ts';
import { freePorts } from './free-ports.ts';
import type { Told } from './scribe.ts';
import type { Nodes } from './suite.ts';

const IDS = [1, 2, 3];

export async function inProcesses(directory: string): Promise<Nodes> {
  const program = compiled('tests/engine/conformance/drivers/process.ts');
  const told = new Map<number, Told[]>(IDS.map((id) => [id, []]));
  const processes = new Map<number, ChildProcess>();
  const addresses = (await freePorts(IDS.length)).map((port) => `127.0.0.1:${port}`).join();
  const start = (id: number) => {
    const words = [program, `${id}`, join(directory, `${id}`), addresses];
    const child = spawn(process.execPath, words, { stdio: ['pipe', 'pipe', 'inherit'] });
    child.stdin.on('error', () => {}); // it was killed
    createInterface({ input: child.stdout }).on('line', (line) =>
      told.get(id)?.push(JSON.parse(line)),
    );
    processes.set(id, child);
  };
  const kill = async (id: number) => {
    const child = processes.get(id);
    processes.delete(id);
    if (child?.exitCode !== null || !child.kill('SIGKILL')) return;
    await once(child, 'exit');
  };
  for (const id of IDS) start(id);
  return {
    told: (id) => told.get(id) as Told[],
    command: (id, order) => processes.get(id)?.stdin?.write(`${JSON.stringify(order)}\n`),
    kill,
    async restart(id) {
      await kill(id);
      start(id);
    },
    pass: () => new Promise((resolve) => setTimeout(resolve, 1)),
    close: async () => void (await Promise.all(IDS.map(kill))),
  };
}
