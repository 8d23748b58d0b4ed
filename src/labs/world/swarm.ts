// A scenario that replays a Raft swarm test from its seed.
//
//     #f=swarm-raft-5.…      [1, version, seed, actions]: the stage `plan`, or a shrunk history
//
// It runs the same world as `npm run sim -- --scenario raft-5 --from SEED --seeds 1`.

import {
  drawSwarm,
  nameSent,
  planSwarm,
  SWARM_SCENARIOS,
  type SwarmScenario,
  swarmWorld,
} from '../../kit/engine.ts';
import type { RaftScenario } from '../../systems/raft/scenario.ts';
import type { RaftWorld } from '../../systems/raft/world.ts';
import { labScenario } from './scenario.ts';
import { SWARM_TITLES, swarmId } from './swarm-names.ts';

/** The build finds the scenarios of the Code panel here. */
export const swarms: readonly RaftScenario[] = [...SWARM_SCENARIOS.values()].map(figureOf);

/** Returns the scenario for a swarm figure ID, or undefined if there is none. */
export function swarmOf(id: string): RaftScenario | undefined {
  return swarms.find((scenario) => scenario.id === id);
}

function figureOf(scenario: SwarmScenario): RaftScenario {
  const { name, purpose, servers, spares, clients } = scenario;
  return labScenario({
    id: swarmId(name),
    servers,
    spares,
    clients: clients + 1, // the extra client checks for progress at the end
    make: (options) =>
      swarmWorld(scenario, drawSwarm(options.seed, scenario), { ...options, describe: nameSent }),
    stages: { plan: (world) => follow(world, scenario) },
    script: [{ do: 'stage', stage: 'plan' }],
    opening: `${SWARM_TITLES.get(name)} (${name}): ${purpose}.`,
    prompt: `${SWARM_TITLES.get(name)}. The run has already happened: use Back or the slider to see its faults, or continue it.`,
    buttons: ['heal'],
  });
}

/** Performs each planned action at its time, until the network heals. */
function follow(world: RaftWorld, scenario: SwarmScenario): void {
  const { simulator } = world;
  const { actions, healTicks } = planSwarm(simulator.seed, scenario);
  for (const { atTicks, action } of actions) {
    if (world.isOver || simulator.violation) return;
    if (atTicks > simulator.nowTicks) world.run(atTicks - simulator.nowTicks);
    world.act(action);
  }
  if (healTicks > simulator.nowTicks) world.run(healTicks - simulator.nowTicks);
}
