// The common plan of the operations scenarios (operations-scenarios.ts).
//
//     |--- bootstrap ---|------- faults -------|------ check ------|---- liveness ----|
//      no faults, unless the scenario's own,    transient faults    as in every run of
//      `startMs` is set  plus the nemesis's     have ended;         database-swarm.ts
//                                               permanent ones stay
//
// The size limits are a few kilobytes instead of many megabytes, so that every run can reach them.

import type { Random } from '../../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { TRANSFER_LEADERSHIP } from '../../replication/leadership-transfer.ts';
import type { WorldAction } from '../actions.ts';
import { drawEpisodes, drawFaultPlans, FAULT_KINDS, type TimedAction } from '../nemesis.ts';
import { type DatabasePlan, drawCalls, drawWatches } from './database-plan.ts';
import type { Monitor } from './database-swarm.ts';
import { type DatabaseSetup, databaseNodes } from './database-world.ts';
import { type Deployment, nodesOf, SERVERS } from './deployment.ts';

/** The part of a plan that is specific to one scenario. */
export interface OperationsFaults {
  readonly actions: readonly TimedAction[];
  /** A server that only the scenario's own actions may stop or start. */
  readonly victim?: NodeId;
  /** A server that the cluster must do without in the liveness phase. */
  readonly lost?: NodeId | undefined;
  /** When the nemesis starts. Default `FAULTS_START_MS`, after the cluster has bootstrapped. */
  readonly startMs?: number;
  readonly disk?: DatabaseSetup['disk'];
}

export interface Scenario extends OperationsFaults {
  /** Changes the common plan, for example its network or its limits. */
  adjust?(plan: DatabasePlan): DatabasePlan;
  check(cluster: Deployment): void;
  monitor?(cluster: Deployment): Monitor;
  /** Returns true if the faults have legitimately kept the cluster from bootstrapping. */
  isBootstrapBlocked?(cluster: Deployment): boolean;
}

export type Scenarios = readonly (readonly [name: string, draw: (random: Random) => Scenario])[];

export const TAIL_BYTES_MAX = 8_192;
export const LOG_BYTES_MAX = 4_096;

export const FAULTS_START_MS = 1_200;
export const FAULTS_END_MS = 3_000;
const LIVENESS_MS = 30_000;

/** Without a spare server, only the corruption scenario may damage durable data. */
const TRANSIENT_FAULTS = FAULT_KINDS.filter((kind) => kind !== 'rot');

/** Schedules actions at a time given in milliseconds. */
export function at(ms: number, actions: readonly WorldAction[]): TimedAction[] {
  return actions.map((action) => ({ atTicks: ms * TICKS_PER_MS, action }));
}

export function onServer(server: NodeId, verb: 'crash' | 'restart' | 'resume'): WorldAction[] {
  return nodesOf(server).map((node) => ({ do: verb, node }));
}

export function onDisks(
  server: NodeId,
  fault: 'copy' | 'empty' | 'older' | 'foreign',
): WorldAction[] {
  return nodesOf(server).map((node) => ({ do: 'disk', node, fault }));
}

export function drawFaultTimeMs(random: Random): number {
  return random.between(FAULTS_START_MS, FAULTS_END_MS - 1);
}

/** Sends the transfer command to every coordinator, `count` times. Followers ignore it. */
export function drawTransfers(random: Random, count: number): TimedAction[] {
  const command = TRANSFER_LEADERSHIP;
  const actions = SERVERS.map((node): WorldAction => ({ do: 'command', node, command }));
  return Array.from({ length: count }, () => at(drawFaultTimeMs(random), actions)).flat();
}

export function drawOperations(seed: number, random: Random, own: OperationsFaults): DatabasePlan {
  const setup = { ...drawSetup(random.fork('setup')), disk: own.disk };
  const clients = databaseNodes(setup).clients.slice(0, -1);
  const servers = SERVERS.filter((server) => server !== own.victim).flatMap(nodesOf);
  const startTicks = (own.startMs ?? FAULTS_START_MS) * TICKS_PER_MS;
  const healTicks = FAULTS_END_MS * TICKS_PER_MS;
  const faults = drawFaultPlans(random.fork('faults'), TRANSIENT_FAULTS);
  const targets = { servers, clients, expendable: [] };
  const episodes = faults
    .flatMap((plan) => drawEpisodes(random.fork(plan.kind), plan, targets, healTicks - startTicks))
    .map(({ atTicks, action }) => ({ atTicks: startTicks + atTicks, action }));
  const actions = [
    ...drawCalls(random.fork('calls'), clients, healTicks),
    ...drawWatches(random.fork('watches'), clients, healTicks),
    ...drawTransfers(random.fork('transfers'), random.below(3)),
    ...drawDisconnects(random.fork('disconnects'), [...servers, ...clients]),
    ...own.actions,
    ...episodes,
    ...at(FAULTS_END_MS, [{ do: 'heal' }, ...servers.flatMap(recoveryActions)]),
  ].sort((a, b) => a.atTicks - b.atTicks);
  const lost = own.lost === undefined ? [] : nodesOf(own.lost);
  const endTicks = healTicks + LIVENESS_MS * TICKS_PER_MS;
  return { seed, setup, faults, actions, lost, healTicks, endTicks };
}

/** Connections close at random, whether or not the peer has failed. */
function drawDisconnects(random: Random, nodes: readonly NodeId[]): TimedAction[] {
  return Array.from({ length: random.pick([0, 10, 100]) }, () => {
    const node = random.pick(nodes);
    const peer = random.pick(SERVERS.flatMap(nodesOf).filter((other) => other !== node));
    return at(drawFaultTimeMs(random), [{ do: 'disconnect', node, peer }]);
  }).flat();
}

function recoveryActions(node: NodeId): WorldAction[] {
  return [
    { do: 'disk', node, fault: 'well' },
    { do: 'resume', node },
    { do: 'restart', node },
  ];
}

function drawSetup(random: Random): DatabaseSetup {
  const windowTicks = 500 * TICKS_PER_MS;
  return {
    clients: 3,
    client: { totalTimeoutTicks: 4_000 * TICKS_PER_MS },
    coordinator: {
      windowTicks,
      tailBytesMax: TAIL_BYTES_MAX,
      logBytesMax: LOG_BYTES_MAX,
      dutyTicks: random.pick([20, 100]) * TICKS_PER_MS,
      silentTicks: random.pick([300, 1_000]) * TICKS_PER_MS,
      rangeBytesMax: random.pick([2_000, 1 << 20]),
      raft: {
        keptBytesMax: random.pick([1_000, LOG_BYTES_MAX]),
        chunkBytes: random.pick([1_024, 1 << 20]),
      },
    },
    server: {
      windowTicks,
      syncTicks: random.pick([5, 50]) * TICKS_PER_MS,
      store: { memtableBytes: random.pick([2_048, 8_192]) },
    },
  };
}
