// The simulator: how many seconds of virtual time pass in one of the processor.
//
// Each measurement is a new process. V8 decides once whether the objects that a line makes will live
// long, so a run that drops its events would slow down the next one that keeps them.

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

/** All speeds are times real time. */
export interface SimSpeeds {
  /** Five servers with little to do. */
  readonly calm: readonly { load: string; silent: number; recorded: number }[];
  /** Five servers with 100 writes a second. */
  readonly busy: Record<Listener, number> & { floor: Floor };
  /** 100 transactions a second. `first` is absent in a checkout without its history. */
  readonly database: { today: number; first?: number | undefined; floor: Floor };
}

/** @param folder where the engine of the first commit may be put */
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

/** The listeners take turns, as the stores do in measure.ts. */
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

/** Takes it out of the history: a speed that was noted then would be another machine's. */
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
