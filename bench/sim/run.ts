// Measures the simulator's speed, in seconds of virtual time per second of CPU time.
//
// Each measurement uses a new process. V8 makes its pretenuring decision once per allocation site,
// so a run that discards events would slow down a later run that keeps them.

import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Listener } from '../../scripts/sim/bench-cluster.ts';
import type { Floor } from '../../scripts/sim/floor.ts';
import { median } from '../compare.ts';
import type { Measurements } from './child.ts';

const CHILD = fileURLToPath(new URL('./child.ts', import.meta.url));
const ROOT = new URL('../../', import.meta.url);

/** The commit in which the distributed database first worked. */
const FIRST_COMMIT = '400e6adeb42d036c0ef03b4ac3d4c68e1d52b254';
const ARCHIVE_BYTES_MAX = 64 << 20;

/** All speeds are multiples of real time. */
export interface SimSpeeds {
  /** Five servers under light load. */
  readonly calm: readonly { load: string; silent: number; recorded: number }[];
  /** Five servers at 100 writes per second. */
  readonly busy: Record<Listener, number> & { floor: Floor };
  /** 100 transactions per second. `first` is absent in a checkout without Git history. */
  readonly database: { today: number; first?: number | undefined; floor: Floor };
}

/** @param folder a scratch directory for the engine at FIRST_COMMIT */
export function runSim(rounds: number, folder: string): SimSpeeds {
  process.stderr.write('sim ');
  const calm = (['idle', '10 writes a second'] as const).map((load) => ({
    load,
    silent: measure('cluster', load, 'silent'),
    recorded: measure('cluster', load, 'recorded'),
  }));
  const busy = { ...busySpeeds(rounds), floor: measure('clusterFloor') };
  const first = firstEngine(folder);
  const database = {
    today: measure('database', `${ROOT}engine`),
    first: first === undefined ? undefined : measure('database', first),
    floor: measure('databaseFloor'),
  };
  process.stderr.write('\n');
  return { calm, busy, database };
}

/** Measures the listeners in interleaved rounds, as measure.ts does for stores. */
function busySpeeds(rounds: number): Record<Listener, number> {
  const each = (speed: (listener: Listener) => number) => ({
    silent: speed('silent'),
    told: speed('told'),
    packed: speed('packed'),
    recorded: speed('recorded'),
  });
  const round = () => each((listener) => measure('cluster', '100 writes a second', listener));
  const all = Array.from({ length: rounds }, round);
  return each((listener) => median(all.map((speeds) => speeds[listener])));
}

/** Extracts the engine at FIRST_COMMIT from Git, so that both versions run on this machine. */
function firstEngine(folder: string): string | undefined {
  const args = ['archive', FIRST_COMMIT, 'engine', 'package.json'];
  const { status, stdout } = spawnSync('git', args, { cwd: ROOT, maxBuffer: ARCHIVE_BYTES_MAX });
  if (status !== 0) {
    process.stderr.write(`\ngit doesn't have ${FIRST_COMMIT}: the database's mark is left out `);
    return undefined;
  }
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: stdout });
  return `${pathToFileURL(folder)}/engine`;
}

function measure<K extends keyof Measurements>(
  name: K,
  ...args: Parameters<Measurements[K]>
): Awaited<ReturnType<Measurements[K]>> {
  const words = [...process.execArgv, CHILD, JSON.stringify([name, ...args])];
  const answer = execFileSync(process.execPath, words, { encoding: 'utf8' });
  process.stderr.write('.');
  return JSON.parse(answer);
}
