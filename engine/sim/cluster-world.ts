// A simulated Raft cluster: servers of the replicated key-value store and their clients, configured
// for the site, the console and the examples.
//
//     const world = clusterWorld({ seed: 7, servers: 5 });
//     world.act({ do: 'command', node: FIRST_CLIENT, command: { call: 'put', key: 'a', value: '1' } });
//     world.run(1000 * TICKS_PER_MS);
//
// Latencies are stretched to make them visible: a message takes 6 to 14 ms, a sync 2 to 5 ms, and
// an election timeout 150 to 300 ms. The ratios still meet Raft's timing requirement, broadcast
// time << election timeout (paper, 5.6).

import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { client } from '../teaching/raft-kv/client.ts';
import { nameSent } from '../teaching/raft-kv/name-message.ts';
import { type ReplicaOptions, replica } from '../teaching/raft-kv/replica.ts';
import type { NetworkOptions } from './link.ts';
import type { NodeOptions } from './machine.ts';
import { World, type WorldOptions } from './world.ts';

/** The numbers of servers and clients, and overrides of the default options. */
export interface ClusterSetup {
  /** The founding servers, numbered from 1. Default 5. */
  readonly servers?: number;
  /** Idle servers that can be added later, numbered after the founders. Default 0. */
  readonly spares?: number;
  /** Numbered from `FIRST_CLIENT`. Default 1. */
  readonly clients?: number;
  readonly raft?: Partial<ReplicaOptions['raft']>;
  /** Gives each server its own founding configuration, to demonstrate a misconfigured cluster. */
  readonly foundersOf?: (server: NodeId) => Founders;
  readonly replica?: Partial<Omit<ReplicaOptions, 'raft'>>;
  readonly network?: NetworkOptions;
  readonly disk?: WorldOptions['disk'] | undefined;
  /** Default 250 ms. */
  readonly clientTimeoutTicks?: number;
  /** Default 1,500 ms. */
  readonly clientGiveUpTicks?: number;
}

/** A founding configuration, which is joint if `outgoing` is not empty. */
export interface Founders {
  readonly voters: readonly NodeId[];
  readonly outgoing?: readonly NodeId[];
}

/** The node ID of the first client. Servers have lower IDs. */
export const FIRST_CLIENT: NodeId = 100;

export const STRETCHED_NETWORK: NetworkOptions = {
  latency: [[1, 6 * TICKS_PER_MS, 14 * TICKS_PER_MS]],
};
export const STRETCHED_DISK = { latency: [[1, 2 * TICKS_PER_MS, 5 * TICKS_PER_MS]] } as const;
const RAFT = {
  electionTicksMin: 150 * TICKS_PER_MS,
  electionTicksMax: 300 * TICKS_PER_MS,
  heartbeatTicks: 50 * TICKS_PER_MS,
};

/** Returns the node IDs of the servers, including spares. */
export function serversOf({ servers = 5, spares = 0 }: ClusterSetup): NodeId[] {
  return Array.from({ length: servers + spares }, (_, i) => i + 1);
}

export function clientsOf({ clients = 1 }: ClusterSetup): NodeId[] {
  return Array.from({ length: clients }, (_, i) => FIRST_CLIENT + i);
}

/** Creates the simulation. @throws FERRIS_INVALID_ARGUMENT */
export function clusterWorld(
  setup: ClusterSetup & Omit<WorldOptions, 'nodes' | 'describe' | 'network' | 'disk'>,
): World {
  return new World({
    ...setup,
    nodes: nodesOf(setup),
    network: { ...STRETCHED_NETWORK, ...setup.network },
    disk: { ...STRETCHED_DISK, ...setup.disk },
    describe: nameSent,
  });
}

function nodesOf(setup: ClusterSetup): NodeOptions[] {
  const all = serversOf(setup);
  const founders = all.slice(0, setup.servers ?? 5);
  const server = ({ voters, outgoing = [] }: Founders) => {
    const configuration = { voters, outgoing, learners: [], learnersNext: [], autoLeave: false };
    return replica({ ...setup.replica, raft: { ...RAFT, configuration, ...setup.raft } });
  };
  const founder = server({ voters: founders });
  const spare = server({ voters: [] });
  const programOf = (id: NodeId) => {
    if (setup.foundersOf) return server(setup.foundersOf(id));
    return founders.includes(id) ? founder : spare;
  };
  const clientProgram = client({
    servers: all,
    timeoutTicks: setup.clientTimeoutTicks ?? 250 * TICKS_PER_MS,
    giveUpTicks: setup.clientGiveUpTicks ?? 1500 * TICKS_PER_MS,
  });
  return [
    ...all.map((id) => ({ id, program: programOf(id) })),
    ...clientsOf(setup).map((id) => ({ id, program: clientProgram })),
  ];
}
