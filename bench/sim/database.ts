// Benchmarks the simulated distributed database: the cost of simulating it, and how it scales.
//
// Capacity is measured in virtual time, with 50 µs per server step, so it reflects how the work is
// distributed and does not depend on the host.

import { SimulatedCluster } from '../../engine/console/simulated-cluster.ts';
import { DATABASE_CODEC } from '../../engine/distributed/codec.ts';
import type { CoordinatorView } from '../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS } from '../../engine/env/program.ts';
import { FIRST_CLIENT } from '../../engine/sim/cluster-world.ts';
import { databaseNodes, databaseWorld } from '../../engine/sim/database/database-world.ts';
import type { ProgramCall } from '../../engine/sim/workload/programs.ts';
import type { World } from '../../engine/sim/world.ts';
import type { WorldEvent } from '../../engine/trace/events.ts';
import { type Traffic, trafficOf, type Watching } from './floor.ts';
import { leastOf, secondsOf } from './timing.ts';

const SECOND = 1000 * TICKS_PER_MS;
const ACCOUNTS = 60;
const PER_SECOND = 100;
const STEP_TICKS = 50;
const CLIENTS = 4;
const CALLS_EACH = 400;
const RANGES = 12;
const SETUP = { seed: 7, storage: 5, clients: 5 };

/**
 * Returns virtual seconds per CPU second under an open-loop load of transfers. It takes the best of
 * `rounds`, because the first rounds include JIT compilation.
 * @param makeWorld the factory of an earlier engine, for comparison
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

/** Returns transactions per virtual second with clients that always have requests in flight. */
export function capacity(storage: number, kind: 'reads' | 'commits'): number {
  let done = 0;
  const idle: number[] = [];
  let node = 0;
  const hear = (event: WorldEvent) => {
    if (event.type !== 'transaction.end' || event.outcome === 'conflict') return;
    done++;
    idle.push(node);
  };
  const stamp = (of: number) => {
    node = of;
  };
  const setup = { storage, clients: CLIENTS, coordinator: { balances: false } };
  const world = databaseWorld({ ...setup, seed: 7, trace: hear, stamp });
  world.run(SECOND);
  ask(world, FIRST_CLIENT, { run: 'open', accounts: ACCOUNTS, amount: 1000 });
  spread(world, storage);
  const { coordinators, storage: servers } = databaseNodes(setup);
  for (const server of [...coordinators, ...servers])
    world.act({ do: 'slow', node: server, stepTicks: STEP_TICKS });
  for (let i = 0; i < CLIENTS * CALLS_EACH; i++) idle.push(FIRST_CLIENT + (i % CLIENTS));
  let calls = 0;
  const runFor = (ticks: number) => {
    const endTicks = world.nowTicks + ticks;
    while (world.nowTicks < endTicks) {
      for (const client of idle.splice(0)) ask(world, client, callOf(kind, calls++));
      world.run(TICKS_PER_MS / 5);
    }
  };
  runFor(SECOND / 2);
  done = 0;
  runFor(SECOND);
  return done;
}

function callOf(kind: 'reads' | 'commits', i: number): ProgramCall {
  const account = (i * 7) % ACCOUNTS;
  const key = `account/${String(account).padStart(4, '0')}`;
  return kind === 'reads' ? { run: 'get', key } : { run: 'put', key, value: `${i}` };
}

/** Splits the accounts into ranges, and spreads the replicas evenly over the servers. */
function spread(world: World, storage: number): void {
  const width = ACCOUNTS / RANGES;
  const keyOf = (range: number) => `account/${String(range * width).padStart(4, '0')}`;
  const admin = (command: object) => {
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(SECOND / 4);
  };
  for (let range = 1; range < RANGES; range++) admin({ admin: 'split', at: keyOf(range) });
  const { coordinators, storage: nodes } = databaseNodes({ storage });
  for (let range = 0; range < RANGES; range++)
    for (let replica = 0; replica < 3; replica++) {
      const wanted = [0, 1, 2].map((i) => nodes[(range + i * (storage / 3)) % storage]);
      const { state } = (world.node(coordinators[0] as number).program as CoordinatorView).machine!;
      const has = state.map
        .at(new TextEncoder().encode(keyOf(range)))!
        .replicas.map(({ server }) => state.servers.get(server)!.node);
      const [from] = has.filter((node) => !wanted.includes(node));
      const [to] = wanted.filter((node) => !has.includes(node as number));
      if (from !== undefined && to !== undefined)
        admin({ admin: 'move', key: keyOf(range), from, to });
    }
}

/** Moves a replica during transfers. Returns the virtual duration and the commit rate. */
export async function moving(megabytes: number): Promise<{ seconds: number; commits: number }> {
  const coordinator = { balances: false };
  let committed = 0;
  const cluster = new SimulatedCluster({
    seed: 7,
    storage: 4,
    clients: 2,
    coordinator,
    trace(event) {
      if (event.type === 'transaction.end' && event.outcome === 'committed') committed++;
    },
  });
  const db = cluster.open('utf8');
  const value = 'x'.repeat(1000);
  for (let megabyte = 0; megabyte < megabytes; megabyte++) {
    const keys = Array.from({ length: 1000 }, (_, i) => `data/${megabyte * 1000 + i}`);
    await db.batch(keys.map((key) => ({ type: 'put', key, value })));
  }
  const { world } = cluster;
  ask(world, FIRST_CLIENT, { run: 'open', accounts: ACCOUNTS, amount: 1000 });
  world.run(SECOND);
  const state = () => (world.node(1).program as CoordinatorView).machine!.state;
  const nodes = () =>
    state().map.ranges[0]!.replicas.map(({ server }) => state().servers.get(server)!.node);
  const [from] = nodes();
  const to = [11, 12, 13, 14].find((node) => !nodes().includes(node));
  const command = { admin: 'move', key: 'data/', from, to };
  const beganTicks = world.nowTicks;
  const before = committed;
  world.act({ do: 'command', node: FIRST_CLIENT, command });
  for (let i = 0; i < 100_000 && (i < 100 || nodes().length > 3); i++) {
    ask(world, FIRST_CLIENT + 1, {
      run: 'transfer',
      from: i % ACCOUNTS,
      to: (i + 1) % ACCOUNTS,
      amount: 1,
    });
    world.run(SECOND / PER_SECOND);
  }
  const seconds = (world.nowTicks - beganTicks) / SECOND;
  return { seconds, commits: (committed - before) / seconds };
}

function ask(world: World, node: number, command: ProgramCall): void {
  world.act({ do: 'command', node, command });
}
