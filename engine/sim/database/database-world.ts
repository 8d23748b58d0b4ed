// A simulation of the distributed database, with coordinators, storage servers and clients.
//
//     const world = databaseWorld({ seed: 7, storage: 5 });
//     world.run(2_000 * TICKS_PER_MS);
//     world.act({ do: 'command', node: FIRST_CLIENT, command: { run: 'put', key: 'a', value: '1' } });
//
//     1, 2, 3        coordinators: a Raft group
//     11, 12, ...    storage servers
//     100, 101, ...  clients

import type { DatabaseClientOptions } from '../../distributed/client/database-client.ts';
import {
  type CoordinatorOptions,
  type CoordinatorView,
  coordinator,
  coordinatorMetrics,
} from '../../distributed/coordinator/coordinator.ts';
import {
  type DatabaseMetrics,
  metricsByPart,
  type NodeMetrics,
} from '../../distributed/metrics.ts';
import { nameDatabaseMessage } from '../../distributed/name-message.ts';
import { storageServer } from '../../distributed/storage/storage-server.ts';
import type { StorageOptions, StorageView } from '../../distributed/storage/view.ts';
import { type NodeId, type Program, TICKS_PER_MS } from '../../env/program.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import type { NetworkOptions } from '../link.ts';
import { type ClientView, databaseClient, type SqlLayer } from '../workload/client-program.ts';
import { World, type WorldOptions } from '../world.ts';
import { withStoredWrites } from './stored-writes.ts';

export interface DatabaseSetup {
  /** Default 3. */
  readonly coordinators?: number;
  /** How many servers found the cluster. The other coordinators are not voters yet. Default: all. */
  readonly founders?: number;
  /** Default 3. */
  readonly storage?: number;
  /** Default 1. */
  readonly clients?: number;
  readonly coordinator?: Partial<Omit<CoordinatorOptions, 'raft'>> & {
    readonly raft?: Partial<CoordinatorOptions['raft']>;
  };
  readonly server?: Partial<StorageOptions>;
  readonly client?: Partial<DatabaseClientOptions>;
  /** Lets the clients run SQL. `sqlWorld` sets it, so pages without SQL do not load the layer. */
  readonly sql?: SqlLayer;
  readonly network?: NetworkOptions;
  readonly disk?: WorldOptions['disk'] | undefined;
  /**
   * Wraps each node's program, for example in the identity checks of a real server. A wrapper
   * exposes the program as `inner`.
   */
  readonly wrap?: (program: Program, node: NodeId) => Program;
}

export const FIRST_STORAGE: NodeId = 11;

const NETWORK: NetworkOptions = { latency: [[1, 400, 1_200]] };
const DISK = { latency: [[1, 500, 1_500]] } as const;
const RAFT = {
  electionTicksMin: 150 * TICKS_PER_MS,
  electionTicksMax: 300 * TICKS_PER_MS,
  heartbeatTicks: 50 * TICKS_PER_MS,
};

const numbered = (count: number, first: NodeId) =>
  Array.from({ length: count }, (_, i) => first + i);

/** Returns the node IDs of each role. */
export function databaseNodes({ coordinators = 3, storage = 3, clients = 1 }: DatabaseSetup) {
  return {
    coordinators: numbered(coordinators, 1),
    storage: numbered(storage, FIRST_STORAGE),
    clients: numbered(clients, FIRST_CLIENT),
  };
}

/** A node's program without the wrapper of `DatabaseSetup.wrap`; undefined while the node is down. */
export function programOf<View>(world: World, node: NodeId): View | undefined {
  const { program } = world.node(node);
  return (program !== undefined && 'inner' in program ? program.inner : program) as
    | View
    | undefined;
}

/** Collects the metrics of every running node. */
export function databaseMetrics(world: World): DatabaseMetrics {
  const metricsOf = (node: NodeId): NodeMetrics => {
    const program = programOf(world, node);
    if (program === undefined) return {};
    if (node < FIRST_STORAGE) return coordinatorMetrics(program as CoordinatorView);
    return (program as StorageView | ClientView).metrics;
  };
  return metricsByPart(world.nodes.map((node) => [node, metricsOf(node)]));
}

/** Creates the simulation. @throws FERRIS_INVALID_ARGUMENT */
export function databaseWorld(
  setup: DatabaseSetup & Omit<WorldOptions, 'nodes' | 'network' | 'disk'>,
): World {
  const { coordinator: options, server, client, wrap = (program) => program } = setup;
  const ids = databaseNodes(setup);
  const configuration = {
    voters: ids.coordinators.slice(0, setup.founders),
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  };
  const coordinatorProgram = coordinator({
    ...(setup.founders && { founders: setup.founders }),
    ...options,
    raft: { ...RAFT, configuration, ...options?.raft },
  });
  const storageProgram = storageServer({ coordinators: ids.coordinators, ...server });
  const clientProgram = databaseClient({ coordinators: ids.coordinators, ...client }, setup.sql);
  return new World({
    describe: nameDatabaseMessage,
    ...setup,
    ...(setup.trace && { trace: withStoredWrites(setup.trace) }),
    nodes: [
      ...ids.coordinators.map((id) => ({ id, program: wrap(coordinatorProgram, id) })),
      ...ids.storage.map((id) => ({ id, program: wrap(storageProgram, id) })),
      ...ids.clients.map((id) => ({ id, program: wrap(clientProgram, id) })),
    ],
    network: { ...NETWORK, ...setup.network },
    disk: { ...DISK, ...setup.disk },
  });
}
