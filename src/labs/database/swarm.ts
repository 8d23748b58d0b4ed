// A scenario that replays a database swarm test, whose nodes, options and faults come from the
// seed.
//
// It runs the same world as `npm run sim -- --scenario database --from SEED --seeds 1`.

import { databaseWorld, drawDatabase } from '../../kit/engine.ts';
import type { DatabaseMachine } from '../../kit/worlds/database/machine.ts';
import { type DatabaseScenario, databaseScenario } from '../../kit/worlds/database/scenario.ts';
import { METRICS_TICKS } from './scenario.ts';

export const SWARM = 'swarm-database';

/** The most storage servers that a seed can generate. */
const STORAGE_MAX = 6;

export function databaseSwarm(): DatabaseScenario {
  return databaseScenario({
    id: SWARM,
    seed: 1,
    storage: STORAGE_MAX,
    clients: 3,
    metricsTicks: METRICS_TICKS,
    make: (options) => databaseWorld({ ...options, ...drawDatabase(options.seed).setup }),
    stages: { plan: follow },
    script: [{ do: 'stage', stage: 'plan' }],
    opening: ['This swarm run injects random faults into the database and checks every response.'],
    ticksPerMs: 400,
  });
}

/** Performs each planned action at its time, until the cluster has been healed. */
function follow(machine: DatabaseMachine): void {
  const { world } = machine;
  const { actions, healTicks } = drawDatabase(world.seed);
  for (const { atTicks, action } of actions) {
    if (machine.isOver) return;
    machine.run(atTicks - world.nowTicks);
    machine.act(action);
  }
  machine.run(healTicks - world.nowTicks);
}
