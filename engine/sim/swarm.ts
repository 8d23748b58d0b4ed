// Draws the plan of a Raft swarm run from its seed: options, actions and the liveness phase.
//
//     |------------ safety ------------|------- liveness -------|
//      clients read and write while     a majority is healed, and the rest may stay isolated or
//      the nemesis injects faults       down: a new write must be acknowledged, and another one
//                                       after the leader's disk hangs
//
// 1. A scenario and a seed determine the plan, so they are enough to reproduce a failure. The
//    plan's actions can be replayed like any other list of actions (decision 0012).
// 2. Options are randomized like faults (small windows, small snapshots, no pre-vote), to expose
//    bugs that the defaults hide.
// 3. In the liveness phase, a random majority (the core) is healthy and stays so. Raft needs
//    nothing more (paper, 2 and 5.6), so missing the deadline is a bug.
//
// The two phases and the healed core follow TigerBeetle's simulator.

import { Random } from '../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import type { WorldAction } from './actions.ts';
import { drawCalls } from './client-calls.ts';
import type { NetworkOptions } from './link.ts';
import { drawEpisodes, drawFaultPlans, type FaultPlan, type TimedAction } from './nemesis.ts';
import type { SwarmScenario } from './scenarios.ts';
import type { TimedRun } from './shrink.ts';
import type { World } from './world.ts';

/** The server and network options that vary between runs. */
export interface SwarmOptions {
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly inFlightMax: number;
  readonly appendBytesMax: number;
  readonly chunkBytes: number;
  readonly keptEntriesMax: number;
  readonly snapshotEntries: number;
  readonly forward: boolean;
  readonly reads: 'index' | 'log';
  readonly clientTimeoutMs: number;
  readonly network: NetworkOptions;
}

/** Everything that the seed determines, as plain JSON. */
export interface SwarmPlan {
  readonly seed: number;
  readonly options: SwarmOptions;
  readonly faults: readonly FaultPlan[];
  /** Sorted by time. The last actions heal the core. */
  readonly actions: readonly TimedAction[];
  /** The start of the liveness phase. */
  readonly healTicks: number;
  /** The deadline for the write to be acknowledged. */
  readonly endTicks: number;
  /** The servers that are healthy in the liveness phase. */
  readonly core: readonly NodeId[];
  /** Whether the leader's disk then hangs, followed by another write. */
  readonly diskHangs: boolean;
}

/** The servers of a scenario, spares included. */
export function serversOf({ servers, spares }: SwarmScenario): NodeId[] {
  return Array.from({ length: servers + spares }, (_, index) => index + 1);
}

/** The node ID of the first client. */
const CLIENT_FIRST: NodeId = 100;

/** The clients of a scenario. The last one runs the liveness check. */
export function clientsOf({ clients }: SwarmScenario): NodeId[] {
  return Array.from({ length: clients + 1 }, (_, index) => CLIENT_FIRST + index);
}

/** Draws a run. */
export function drawSwarm(seed: number, scenario: SwarmScenario): SwarmPlan {
  const random = new Random(seed);
  const options = drawOptions(random.fork('options'), scenario);
  const faults = drawFaultPlans(random.fork('faults'), scenario.faults);
  const healTicks = scenario.safetyMs * TICKS_PER_MS;
  const servers = serversOf(scenario);
  const core = drawCore(random.fork('core'), scenario);
  const expendable = servers.filter((node) => !core.includes(node));
  const targets = { servers, clients: clientsOf(scenario), expendable };
  const actions = [
    ...drawCalls(
      random.fork('calls'),
      scenario,
      { ...targets, clients: targets.clients.slice(0, -1) },
      healTicks,
    ),
    ...faults.flatMap((plan) =>
      drawEpisodes(random.fork(`episodes: ${plan.kind}`), plan, targets, healTicks),
    ),
  ].sort((a, b) => a.atTicks - b.atTicks);
  for (const action of heal(random.fork('heal'), targets.servers, targets.clients, core))
    actions.push({ atTicks: healTicks, action });
  const endTicks = healTicks + scenario.livenessMs * TICKS_PER_MS;
  // A pending membership change may need the server whose disk hangs.
  const diskHangs = random.fork('disk hangs').chance(1, 2) && !scenario.membership;
  return { seed, options, faults, actions, healTicks, endTicks, core, diskHangs };
}

function drawOptions(random: Random, scenario: SwarmScenario): SwarmOptions {
  // Lease reads depend on check-quorum.
  const checkQuorum = scenario.leases || random.chance(3, 4);
  return {
    checkQuorum,
    preVote: random.chance(3, 4),
    inFlightMax: random.pick([1, 2, 8]),
    appendBytesMax: random.pick([64, 500, 65_536]),
    chunkBytes: random.pick([40, 300, 16_384]),
    keptEntriesMax: random.pick([0, 3, 1000]),
    snapshotEntries: random.pick(scenario.snapshotEntries),
    forward: random.chance(1, 4),
    reads: random.chance(4, 5) ? 'index' : 'log',
    clientTimeoutMs: random.pick([50, 150, 500]),
    network: {},
  };
}

/** Draws a majority, or takes all servers if membership changes make the voters unpredictable. */
function drawCore(random: Random, scenario: SwarmScenario): NodeId[] {
  const servers = serversOf(scenario);
  if (scenario.membership) return servers;
  const majority = Math.floor(servers.length / 2) + 1;
  const size = random.between(majority, servers.length);
  while (servers.length > size) servers.splice(random.below(servers.length), 1);
  return servers;
}

/** Heals the core. The other servers are left as they are, isolated, or crashed. */
function heal(
  random: Random,
  servers: readonly NodeId[],
  clients: readonly NodeId[],
  core: readonly NodeId[],
): WorldAction[] {
  const others = servers.filter((node) => !core.includes(node));
  const actions: WorldAction[] = [{ do: 'heal' }];
  const fate = random.pick(['stay', 'cut off', 'down'] as const);
  if (fate === 'cut off' && others.length > 0)
    actions.push({ do: 'partition', groups: [[...core, ...clients], others] });
  if (fate === 'down') for (const node of others) actions.push({ do: 'crash', node });
  for (const node of core)
    actions.push(
      { do: 'disk', node, fault: 'well' },
      { do: 'clock', node, ratePpm: 0 },
      { do: 'slow', node, stepTicks: 0 },
      { do: 'resume', node },
      { do: 'restart', node },
    );
  return actions;
}

/** Applies the plan's actions, or those of `run`. Returns true if the run lasts to `healTicks`. */
export function followPlan(
  world: World,
  { actions, healTicks }: Pick<SwarmPlan, 'actions' | 'healTicks'>,
  run: TimedRun = { actions, endTicks: healTicks },
): boolean {
  for (const { atTicks, action } of run.actions) {
    if (world.violation !== undefined) break;
    world.run(atTicks - world.nowTicks);
    world.act(action);
  }
  world.run(Math.max(0, run.endTicks - world.nowTicks));
  return run.endTicks >= healTicks;
}

/** Converts timed actions to a sequence in which `run` actions represent the waits. */
export function historyOf(actions: readonly TimedAction[], endTicks: number): WorldAction[] {
  const history: WorldAction[] = [];
  let nowTicks = 0;
  const waitFor = (atTicks: number) => {
    if (atTicks > nowTicks) history.push({ do: 'run', ticks: atTicks - nowTicks });
    nowTicks = Math.max(nowTicks, atTicks);
  };
  for (const { atTicks, action } of actions) {
    waitFor(atTicks);
    history.push(action);
  }
  waitFor(endTicks);
  return history;
}
