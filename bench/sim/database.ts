// Measures the cost of simulating the distributed database.

import { DATABASE_CODEC } from '../../engine/distributed/codec.ts';
import { TICKS_PER_MS } from '../../engine/env/program.ts';
import { FIRST_CLIENT } from '../../engine/sim/cluster-world.ts';
import { databaseWorld } from '../../engine/sim/database/database-world.ts';
import type { ProgramCall } from '../../engine/sim/workload/programs.ts';
import type { World } from '../../engine/sim/world.ts';
import { type Traffic, trafficOf, type Watching } from './floor.ts';
import { leastOf, secondsOf } from './timing.ts';

const SECOND = 1000 * TICKS_PER_MS;
const ACCOUNTS = 60;
const PER_SECOND = 100;
const SETUP = { seed: 7, storage: 5, clients: 5 };

/**
 * Returns virtual seconds per CPU second under an open-loop load of transfers. It takes the best of
 * `rounds`, because the first rounds include JIT compilation.
 */
export function timesRealTime(rounds: number, seconds: number): number {
  const world = withAccounts(databaseWorld(SETUP));
  return seconds / leastOf(rounds, () => secondsOf(() => transfer(world, seconds)));
}

/** The traffic of the same load. */
export function databaseTraffic(): Traffic {
  const begin = (watching: Watching) => withAccounts(databaseWorld({ ...SETUP, ...watching }));
  return trafficOf(DATABASE_CODEC, begin, (world) => transfer(world, 1));
}

function withAccounts(world: World): World {
  world.run(SECOND);
  ask(world, FIRST_CLIENT, { run: 'open', accounts: ACCOUNTS, amount: 1000 });
  world.run(SECOND);
  return world;
}

function transfer(world: World, seconds: number): void {
  for (let i = 0; i < seconds * PER_SECOND; i++) {
    const from = (i * 7) % ACCOUNTS;
    const to = (i * 13 + 1) % ACCOUNTS;
    ask(world, FIRST_CLIENT + (i % SETUP.clients), { run: 'transfer', from, to, amount: 1 });
    world.run(SECOND / PER_SECOND);
  }
}

function ask(world: World, node: number, command: ProgramCall): void {
  world.act({ do: 'command', node, command });
}
