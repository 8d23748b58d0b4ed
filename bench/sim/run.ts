// Measures the simulator's speed, in seconds of virtual time per second of CPU time.
//
// Each measurement uses a new process. V8 makes its pretenuring decision once per allocation site,
// so a run that discards events would slow down a later run that keeps them.

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { median } from '../../src/labs/benchmarks/compare.ts';
import type { Measurements } from './child.ts';
import type { Listener } from './cluster.ts';
import type { Floor } from './floor.ts';

const CHILD = fileURLToPath(new URL('./child.ts', import.meta.url));

/** All speeds are multiples of real time. */
export interface SimSpeeds {
  /** Five servers under light load. */
  readonly calm: readonly { load: string; silent: number; recorded: number }[];
  /** Five servers at 100 writes per second. */
  readonly busy: Record<Listener, number> & { floor: Floor };
  /** The distributed database at 100 transactions per second. */
  readonly database: { today: number; floor: Floor };
}

export function runSim(rounds: number): SimSpeeds {
  process.stderr.write('sim ');
  const calm = (['idle', '10 writes a second'] as const).map((load) => ({
    load,
    silent: measure('cluster', load, 'silent'),
    recorded: measure('cluster', load, 'recorded'),
  }));
  const busy = { ...busySpeeds(rounds), floor: measure('clusterFloor') };
  const database = { today: measure('database'), floor: measure('databaseFloor') };
  process.stderr.write('\n');
  return { calm, busy, database };
}

/** Measures the listeners in interleaved rounds, as measure.ts does for stores. */
function busySpeeds(rounds: number): Record<Listener, number> {
  const each = (speed: (listener: Listener) => number) => ({
    silent: speed('silent'),
    told: speed('told'),
    recorded: speed('recorded'),
  });
  const round = () => each((listener) => measure('cluster', '100 writes a second', listener));
  const all = Array.from({ length: rounds }, round);
  return each((listener) => median(all.map((speeds) => speeds[listener])));
}

function measure<K extends keyof Measurements>(
  name: K,
  ...args: Parameters<Measurements[K]>
): Awaited<ReturnType<Measurements[K]>> {
  const argv = [...process.execArgv, CHILD, JSON.stringify([name, ...args])];
  const output = execFileSync(process.execPath, argv, { encoding: 'utf8' });
  process.stderr.write('.');
  return JSON.parse(output);
}
