// Draws the plan of a database swarm run (database-swarm.ts) from its seed: the nodes and their
// options, the requests of clients and an operator, and the fault schedule.

import { Random } from '../../base/random.ts';
import type { AdminCall } from '../../distributed/client/admin.ts';
import { PRODUCTION_STORAGE } from '../../distributed/storage/tuning.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import {
  drawEpisodes,
  drawFaultPlans,
  FAULT_KINDS,
  type FaultPlan,
  type TimedAction,
} from '../nemesis.ts';
import { withReactions } from '../reactions.ts';
import type { BackupCall } from '../workload/backup-client.ts';
import type { ProgramCall } from '../workload/programs.ts';
import type { WatchCall } from '../workload/watch-client.ts';
import { type DatabaseSetup, databaseNodes, databaseWorld } from './database-world.ts';

/** Everything that the seed determines. */
export interface DatabasePlan {
  readonly seed: number;
  readonly setup: DatabaseSetup;
  readonly faults: readonly FaultPlan[];
  readonly actions: readonly TimedAction[];
  /** Nodes that never return. The final checks expect the cluster to work without them. */
  readonly lost?: readonly NodeId[];
  readonly healTicks: number;
  readonly endTicks: number;
}

const SAFETY_TICKS = 2_500 * TICKS_PER_MS;
const LIVENESS_TICKS = 30_000 * TICKS_PER_MS;
export const ACCOUNTS = 6;
export const AMOUNT = 100;
export const REPLICATION_FACTOR = 3;
const ONE_SERVER = { coordinators: 1, founders: 1, storage: 1 };

export function drawDatabase(seed: number): DatabasePlan {
  return drawPlan(seed, false);
}

/** Draws a plan for a cluster of one server, which must survive every fault but a damaged disk. */
export function drawSingleServer(seed: number): DatabasePlan {
  return drawPlan(seed, true);
}

function drawPlan(seed: number, isOnlyServer: boolean): DatabasePlan {
  const random = new Random(seed);
  // Forking advances the parent, so later additions use their own stream to keep old seeds stable.
  const since = new Random(seed).fork('since');
  const setup = { ...drawSetup(random.fork('setup')), ...(isOnlyServer && ONE_SERVER) };
  const { coordinators, storage, clients } = databaseNodes(setup);
  const faults = drawFaultPlans(random.fork('faults'), FAULT_KINDS);
  const healTicks = SAFETY_TICKS;
  const servers = [...coordinators, ...storage];
  const last = storage.at(-1) as NodeId;
  const replacement = isOnlyServer
    ? []
    : drawReplacement(since.fork('replacement'), last, healTicks);
  // A server with a damaged disk needs a spare to replace it. The database is only required to
  // survive one undetected disk loss, so at most one storage server's disk is damaged or replaced.
  const spare = storage.length > REPLICATION_FACTOR && replacement.length === 0 ? [last] : [];
  const expendable = isOnlyServer ? [] : [...spare, coordinators.at(-1) as NodeId];
  const targets = { servers, clients, expendable };
  const actions = [
    ...drawCalls(random.fork('calls'), clients, healTicks),
    ...drawAdmin(random.fork('admin'), storage, clients[0] as NodeId, healTicks),
    ...drawWatches(since.fork('watches'), clients, healTicks),
    ...drawBackups(since.fork('backups'), clients, healTicks),
    ...replacement,
    ...faults.flatMap((plan) =>
      drawEpisodes(random.fork(`episodes: ${plan.kind}`), plan, targets, healTicks),
    ),
  ].sort((a, b) => a.atTicks - b.atTicks);
  const heal: TimedAction[] = [{ atTicks: healTicks, action: { do: 'heal' } }];
  for (const node of servers)
    for (const action of [
      { do: 'disk', node, fault: 'well' },
      { do: 'slow', node, stepTicks: 0 },
      { do: 'clock', node, ratePpm: 0 },
      { do: 'resume', node },
      { do: 'crash', node },
      { do: 'restart', node },
    ] as const)
      if (action.do !== 'crash' || random.chance(1, 2)) heal.push({ atTicks: healTicks, action });
  const endTicks = healTicks + LIVENESS_TICKS;
  // Short holds expire while a client or a server is paused.
  const holdTicks = since.fork('holds').pick([400, 2_000, 120_000]) * TICKS_PER_MS;
  const server = { ...setup.server, holdTicks, isOnlyServer };
  return {
    seed,
    setup: { ...setup, server },
    faults,
    actions: [...actions, ...heal],
    healTicks,
    endTicks,
  };
}

/**
 * Adds the settings of the TCP driver that do not suit every run. Clients rely on at-most-once
 * delivery unless the plan duplicates messages. Only a quarter of the seeds use the real store
 * sizes, because a short run never fills a memtable of that size.
 * @param keepsSizes set this if the scenario depends on its small store, for example to damage a table
 */
export function withTcpSettings(plan: DatabasePlan, keepsSizes = false): DatabasePlan {
  const { seed, setup, actions } = plan;
  const duplicates = actions.some(
    ({ action }) => action.do === 'network' && action.options.duplicatePpm,
  );
  const hasRealSizes = !keepsSizes && new Random(seed).fork('store sizes').chance(1, 4);
  const client = { ...setup.client, deliversAtMostOnce: !duplicates };
  const server = { ...setup.server, ...(hasRealSizes && PRODUCTION_STORAGE) };
  return { ...plan, setup: { ...setup, client, server } };
}

/** Returns the plan of the seed, with reactive faults added. */
export function planReactiveDatabase(seed: number, plan = drawDatabase(seed)): DatabasePlan {
  const { coordinators, storage } = databaseNodes(plan.setup);
  return withReactions(plan, [...coordinators, ...storage], (listening) =>
    databaseWorld({ ...plan.setup, seed, ...listening }),
  );
}

function drawSetup(random: Random): DatabaseSetup {
  const windowTicks = 500 * TICKS_PER_MS;
  const sessionMs = random.pick([2_000, 600_000]);
  return {
    client: { sessionMs, totalTimeoutTicks: random.pick([500, 2_000]) * TICKS_PER_MS },
    coordinators: 3,
    storage: random.between(REPLICATION_FACTOR, REPLICATION_FACTOR + 3),
    clients: 3,
    coordinator: {
      snapshotEntries: random.pick([0, 20, 100]),
      snapshotBytesMin: 1,
      windowTicks,
      sessionMs,
      dutyTicks: random.pick([20, 100]) * TICKS_PER_MS,
      replicationFactor: REPLICATION_FACTOR,
      silentTicks: random.pick([300, 1_000]) * TICKS_PER_MS,
      rangeBytesMax: random.pick([500, 2_000, 1 << 20]),
      rangePerSecondMax: random.pick([5, 30, 1_000]),
    },
    server: {
      windowTicks,
      syncTicks: random.pick([5, 50]) * TICKS_PER_MS,
      store: { memtableBytes: random.pick([2_048, 1 << 16]) },
    },
  };
}

export function drawCalls(
  random: Random,
  clients: readonly NodeId[],
  endTicks: number,
): TimedAction[] {
  const actions: TimedAction[] = [];
  const pauseTicksMax = random.pick([60, 150, 400]) * TICKS_PER_MS;
  const [first] = clients;
  const open: ProgramCall = { run: 'open', accounts: ACCOUNTS, amount: AMOUNT };
  actions.push({ atTicks: 0, action: { do: 'command', node: first as NodeId, command: open } });
  for (const node of clients) {
    const own = random.fork(`client ${node}`);
    for (let atTicks = own.between(1, pauseTicksMax); atTicks < endTicks;) {
      actions.push({ atTicks, action: { do: 'command', node, command: drawCall(own) } });
      atTicks += own.between(1, pauseTicksMax);
    }
  }
  return actions;
}

/** Draws arbitrary operator requests, which the log must validate. */
function drawAdmin(
  random: Random,
  storage: readonly NodeId[],
  node: NodeId,
  endTicks: number,
): TimedAction[] {
  const actions: TimedAction[] = [];
  const pauseTicksMax = random.pick([100, 400, 2_000]) * TICKS_PER_MS;
  if (random.chance(1, 3)) return actions;
  for (let atTicks = random.between(1, pauseTicksMax); atTicks < endTicks;) {
    const key = random.pick(['account/0002', 'account/0004', 'list/1', 'ring/2', 'scratch/10']);
    const from = random.pick(storage);
    const to = random.pick(storage);
    const command: AdminCall = random.pick<AdminCall>([
      { admin: 'split', at: key },
      { admin: 'move', key, from, to },
      { admin: 'move', key, from, to },
      { admin: 'leave', key, from },
      { admin: 'drain', node: from, isWanted: random.chance(1, 2) },
    ]);
    actions.push({ atTicks, action: { do: 'command', node, command } });
    atTicks += random.between(1, pauseTicksMax);
  }
  return actions;
}

export function drawWatches(
  random: Random,
  clients: readonly NodeId[],
  endTicks: number,
): TimedAction[] {
  return Array.from({ length: random.below(12) }, () => {
    const watched = random.pick(['k0', 'k1', 'account/0001', 'ring/2', 'scratch/']);
    const isOne = !watched.endsWith('/');
    const watch = isOne ? watched : `${watched}${String(random.below(24)).padStart(2, '0')}`;
    const command: WatchCall = { watch };
    const node = random.pick(clients);
    return { atTicks: random.below(endTicks), action: { do: 'command', node, command } };
  });
}

/** Draws backups that are slow enough to outlast the read window several times over. */
function drawBackups(random: Random, clients: readonly NodeId[], endTicks: number): TimedAction[] {
  if (random.chance(1, 2)) return [];
  return Array.from({ length: random.between(1, 4) }, () => {
    const pageEntries = random.between(1, 6);
    const pauseMs = random.pick([20, 100, 300]);
    const command: BackupCall = { backup: 'slow', pageEntries, pauseMs };
    const node = random.pick(clients);
    return { atTicks: random.below(endTicks), action: { do: 'command', node, command } };
  });
}

/** Crashes a server, and restarts it with an empty disk or with an older copy of its disk. */
function drawReplacement(random: Random, node: NodeId, endTicks: number): TimedAction[] {
  if (random.chance(1, 2)) return [];
  const copyTicks = random.below(endTicks);
  const crashTicks = random.between(copyTicks, endTicks);
  const fault = random.pick(['empty', 'older'] as const);
  return [
    { atTicks: copyTicks, action: { do: 'disk', node, fault: 'copy' } },
    { atTicks: crashTicks, action: { do: 'crash', node } },
    { atTicks: crashTicks, action: { do: 'disk', node, fault } },
    { atTicks: random.between(crashTicks, endTicks), action: { do: 'restart', node } },
  ];
}

export function drawCall(random: Random): ProgramCall {
  const drawn = random.below(20);
  const from = random.below(ACCOUNTS);
  const to = random.below(ACCOUNTS);
  if (drawn < 7) return { run: 'transfer', from, to, amount: random.between(1, 30) };
  if (drawn < 9) return { run: 'sum', accounts: ACCOUNTS };
  if (drawn < 11) return { run: 'swap', keys: [random.below(4), random.below(4)] };
  if (drawn < 13) return { run: 'append', list: random.below(2) };
  if (drawn < 15)
    return { run: random.pick(['leave', 'return']), doctor: random.below(2), doctors: 2 };
  if (drawn < 16) return { run: 'get', key: `k${random.below(3)}` };
  if (drawn < 17) return { run: 'put', key: `k${random.below(3)}`, value: `${random.u32()}` };
  return { run: 'scratch', seed: random.u32() };
}
