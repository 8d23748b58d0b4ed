// Measures the throughput of a simulated cluster whose servers pay for their work (processor.ts).
//
//     const test = new LoadTest({ servers: 12, workload: 'puts' });
//     test.setInFlight(500);
//     test.measure(100);              warms up
//     test.measure(200).perSecond
//
// Every server runs a storage server, and the first three also run a coordinator on the same
// processor. The ranges are placed in advance, one on each group of three servers that may hold
// ranges, so the controller's balancing is not measured. Clients have unlimited CPU time.

import { assert } from '../../base/assert.ts';
import { utf8 } from '../../base/bytes.ts';
import type { AdminCall } from '../../distributed/client/admin.ts';
import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import type { CoordinatorState } from '../../distributed/coordinator/state.ts';
import { PRODUCTION_STORAGE } from '../../distributed/storage/tuning.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import { type Cost, type Prices, Processor, SERVER_PRICES } from '../processor.ts';
import { LOAD_KEYS, loadClient, loadKey, type Workload } from '../workload/load-client.ts';
import type { World } from '../world.ts';
import {
  type DatabaseSetup,
  databaseNodes,
  databaseWorld,
  FIRST_STORAGE,
  programOf,
} from './database-world.ts';

export interface LoadTestOptions {
  /** A multiple of three. */
  readonly servers: number;
  readonly workload: Workload;
  /** Default 100. */
  readonly valueBytes?: number;
  /** Default 64. */
  readonly clients?: number;
  readonly seed?: number;
  readonly prices?: Prices;
  readonly coordinator?: DatabaseSetup['coordinator'];
}

export interface ServerLoad {
  readonly role: 'leader' | 'follower' | 'storage';
  /** The fraction of the time for which the processor was busy, in total and by kind of work. */
  readonly busy: number;
  readonly busyWith: Partial<Record<Cost, number>>;
}

export interface LoadResult {
  /** Commits per second, or the rate at which the replicas applied them if that is lower. */
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly servers: readonly ServerLoad[];
}

const REPLICAS = 3;
const STARTUP_TICKS = 1_000 * TICKS_PER_MS;
const ADMIN_TICKS = 50 * TICKS_PER_MS;
const ADMIN_ATTEMPTS_MAX = 1_000;

export class LoadTest {
  readonly world: World;
  readonly #nodes: ReturnType<typeof databaseNodes>;
  readonly #processors: readonly Processor[];
  readonly #prices: Prices;
  #latenciesTicks: number[] = [];
  #keysWritten = 0;

  constructor(options: LoadTestOptions) {
    const { servers, clients = 64, seed = 1, prices = SERVER_PRICES } = options;
    const setup = { storage: servers, clients: clients + 1 };
    this.#nodes = databaseNodes(setup);
    const { coordinators, storage } = this.#nodes;
    this.#prices = prices;
    this.#processors = storage.map(
      (node, i) => new Processor([...coordinators.slice(i, i + 1), node], prices),
    );
    const onCommit = (latencyTicks: number, keys: number): void => {
      this.#latenciesTicks.push(latencyTicks);
      this.#keysWritten += keys;
    };
    const user = loadClient({ ...options, coordinators, onCommit });
    this.world = databaseWorld({
      ...setup,
      seed,
      processors: this.#processors,
      coordinator: { balances: false, ...options.coordinator },
      server: PRODUCTION_STORAGE,
      wrap: (program, node) => (node > FIRST_CLIENT ? user : program),
    });
    this.world.run(STARTUP_TICKS);
    const leader = coordinators.find((node) => this.#roleOf(node) === 'leader') as NodeId;
    const { raft, handler } = programOf<CoordinatorView>(this.world, leader) ?? {};
    const proxies = (raft && handler?.view(raft)?.commitProxies) ?? [];
    const areVotersReserved = proxies.length > 0 && !proxies.includes(FIRST_STORAGE);
    this.#placeRanges(storage.slice(areVotersReserved ? coordinators.length : 0));
  }

  /** Sets the number of concurrent transactions, which the clients share equally. */
  setInFlight(count: number): void {
    const users = this.#nodes.clients.slice(1);
    for (const [i, node] of users.entries())
      this.world.act({ do: 'command', node, command: Math.ceil((count - i) / users.length) });
  }

  /** Runs for `ms` of virtual time. */
  measure(ms: number): LoadResult {
    const ticks = ms * TICKS_PER_MS;
    const before = this.#processors.map(({ spentTicks }) => ({ ...spentTicks }));
    this.#latenciesTicks = [];
    this.#keysWritten = 0;
    this.world.run(ticks);
    const servers = this.#processors.map(({ nodes, spentTicks }, i): ServerLoad => {
      const shares = Object.entries(spentTicks).map(
        ([cost, spent]) => [cost, (spent - (before[i]?.[cost as Cost] ?? 0)) / ticks] as const,
      );
      const busy = shares.reduce((sum, [, share]) => sum + share, 0);
      return { role: this.#roleOf(nodes[0] as NodeId), busy, busyWith: Object.fromEntries(shares) };
    });
    const writing = servers.reduce((sum, { busyWith }) => sum + (busyWith.write ?? 0), 0);
    const keysApplied = (writing * ticks) / this.#prices.write / REPLICAS;
    const applied = Math.min(1, keysApplied / Math.max(1, this.#keysWritten));
    const sorted = this.#latenciesTicks.sort((a, b) => a - b);
    const quantileMs = (quantile: number): number =>
      (sorted[Math.floor(sorted.length * quantile)] ?? ticks) / TICKS_PER_MS;
    const perSecond = Math.round((sorted.length * applied * 1000) / ms);
    return { perSecond, medianMs: quantileMs(0.5), p99Ms: quantileMs(0.99), servers };
  }

  #roleOf(node: NodeId): ServerLoad['role'] {
    if (!this.#nodes.coordinators.includes(node)) return 'storage';
    const isLeader = programOf<CoordinatorView>(this.world, node)?.raft?.role === 'leader';
    return isLeader ? 'leader' : 'follower';
  }

  #placeRanges(nodes: readonly NodeId[]): void {
    const groups = Math.floor(nodes.length / REPLICAS);
    for (let attempt = 0; ; attempt++) {
      assert(attempt < ADMIN_ATTEMPTS_MAX, 'the ranges must reach their servers');
      const { state } = programOf<CoordinatorView>(this.world, 1)?.machine ?? {};
      const calls = Array.from({ length: groups }, (_, group) => {
        const key = loadKey((group * LOAD_KEYS) / groups);
        if (state?.map.ranges.length !== groups)
          return group === 0 ? [] : [{ admin: 'split', at: key }];
        return nextMove(state, key, nodes.slice(group * REPLICAS, (group + 1) * REPLICAS));
      }).flat();
      if (calls.length === 0 && state?.map.concerned.size && isSettled(state)) return;
      for (const command of calls) this.world.act({ do: 'command', node: FIRST_CLIENT, command });
      this.world.run(ADMIN_TICKS);
    }
  }
}

function isSettled({ map }: CoordinatorState): boolean {
  return map.ranges.every(({ replicas }) => replicas.length === REPLICAS);
}

/** Returns the move, if any, that brings the range of `key` closer to the wanted nodes. */
function nextMove(state: CoordinatorState, key: string, wanted: readonly NodeId[]): AdminCall[] {
  const { replicas = [] } = state.map.at(utf8(key)) ?? {};
  const nodes = replicas.map(({ server }) => state.servers.get(server)?.node ?? 0);
  const from = nodes.find((node) => !wanted.includes(node));
  const to = wanted.find((node) => !nodes.includes(node));
  return from && to && nodes.length === REPLICAS ? [{ admin: 'move', key, from, to }] : [];
}
