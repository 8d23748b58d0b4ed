// Builds the servers and clients of a Raft swarm run from its plan, and rehearses reactive faults.

import { TICKS_PER_MS } from '../env/program.ts';
import type { Configuration } from '../raft/message.ts';
import { client } from '../teaching/raft-kv/client.ts';
import { MAP_MACHINE } from '../teaching/raft-kv/map-machine.ts';
import { type ReplicaOptions, replica } from '../teaching/raft-kv/replica.ts';
import { storeMachine } from '../teaching/raft-kv/store-machine.ts';
import type { NodeOptions } from './machine.ts';
import { withReactions } from './reactions.ts';
import type { SwarmScenario } from './scenarios.ts';
import { clientsOf, drawSwarm, type SwarmPlan, serversOf } from './swarm.ts';
import { World, type WorldOptions } from './world.ts';

/** Long enough for a few round trips on a slow network, but short enough for many elections. */
const ELECTION_MS = { min: 150, max: 300 };
const HEARTBEAT_MS = 50;

/** Small enough that the store flushes and compacts within a run. */
const SMALL_STORE = { memtableBytes: 4096 };

const EMPTY_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: true,
};

/** Creates the simulation for a plan, with `listening` as its observer. */
export function swarmWorld(
  scenario: SwarmScenario,
  plan: SwarmPlan,
  listening: Pick<WorldOptions, 'trace' | 'stamp' | 'describe' | 'onStep'>,
): World {
  const servers = serversOf(scenario);
  const founders = { ...EMPTY_CONFIGURATION, voters: servers.slice(0, scenario.servers) };
  const nodes: NodeOptions[] = servers.map((id) => ({
    id,
    program: replica(
      replicaOptions(scenario, plan, id <= scenario.servers ? founders : EMPTY_CONFIGURATION),
    ),
  }));
  const ids = clientsOf(scenario);
  for (const id of ids)
    nodes.push({
      id,
      program: client({
        servers,
        timeoutTicks: plan.options.clientTimeoutMs * TICKS_PER_MS,
        giveUpTicks: (id === ids.at(-1) ? scenario.livenessMs : 2_000) * TICKS_PER_MS,
      }),
    });
  const { network } = plan.options;
  const disk = { reserves: scenario.reserves };
  return new World({ seed: plan.seed, nodes, network, disk, ...listening });
}

/** Returns the plan of `drawSwarm`, with reactive faults added if the scenario has them. */
export function planSwarm(seed: number, scenario: SwarmScenario): SwarmPlan {
  const plan = drawSwarm(seed, scenario);
  if (scenario.reactive !== true) return plan;
  return withReactions(plan, serversOf(scenario), (listening) =>
    swarmWorld(scenario, plan, listening),
  );
}

function replicaOptions(
  { leases, machine }: SwarmScenario,
  { options }: SwarmPlan,
  configuration: Configuration,
): ReplicaOptions {
  const { preVote, checkQuorum, inFlightMax, appendBytesMax, chunkBytes, keptEntriesMax } = options;
  return {
    raft: {
      configuration,
      electionTicksMin: ELECTION_MS.min * TICKS_PER_MS,
      electionTicksMax: ELECTION_MS.max * TICKS_PER_MS,
      heartbeatTicks: HEARTBEAT_MS * TICKS_PER_MS,
      leaseReads: leases,
      preVote,
      checkQuorum,
      inFlightMax,
      appendBytesMax,
      chunkBytes,
      keptEntriesMax,
    },
    machine: machine === 'store' ? storeMachine(SMALL_STORE) : MAP_MACHINE,
    snapshotEntries: options.snapshotEntries,
    forward: options.forward,
    reads: options.reads,
  };
}
