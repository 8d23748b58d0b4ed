// Swarm scenarios for the failures that operators meet: they last, and there is no spare server.
//
//     database-bootstrap    servers crash, start late or lose their disks during bootstrap
//     database-outage       one server of three dies, and the other two must continue indefinitely
//     database-disks        a server restarts on a wiped, copied or foreign disk
//     database-corruption   bits flip in the files of one storage server
//     database-clocks       wall clocks step in both directions, and servers sleep
//     database-transfers    leadership is transferred repeatedly
//
// Each scenario adds its faults to the common plan (operations-plan.ts), and then runs its own
// checks (operations-checks.ts) in addition to the invariants of every database run.

import { Random } from '../../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { DiskImage } from '../../env/simulated/disk-image.ts';
import type { WorldAction } from '../actions.ts';
import type { TimedAction } from '../nemesis.ts';
import type { SwarmVerdict } from '../run-swarm.ts';
import { COMMIT_SCENARIOS } from './commit-scenarios.ts';
import type { DatabasePlan } from './database-plan.ts';
import type { Harness } from './database-swarm.ts';
import { Deployment, nodesOf, SERVERS, sleepActions } from './deployment.ts';
import { FILE_SCENARIOS } from './file-scenarios.ts';
import { MEMBERSHIP_SCENARIOS } from './membership-scenarios.ts';
import {
  checkAdmitted,
  checkCorruptionHeals,
  checkExpiry,
  checkGracefulStop,
  checkReadLatency,
  checkRejected,
  checkSustainedWrites,
  checkWipedCoordinator,
  isBootstrapBlocked,
  monitorSecondBootstrap,
  runChecks,
} from './operations-checks.ts';
import {
  at,
  drawFaultTimeMs,
  drawOperations,
  drawTransfers,
  FAULTS_END_MS,
  FAULTS_START_MS,
  onDisks,
  onServer,
  type Scenario,
  type Scenarios,
} from './operations-plan.ts';
import { READ_SCENARIOS } from './read-scenarios.ts';

const HOUR_MS = 3_600_000;
/** Roughly when an undisturbed cluster has exchanged promises, started, and made its range map. */
const FOUNDING_SPANS_MS = [10, 150, 1_000];

const SCENARIOS = new Map<string, Scenarios[number][1]>([
  ['database-bootstrap', bootstrap],
  ['database-outage', outage],
  ['database-disks', disks],
  ['database-corruption', corruption],
  ['database-clocks', clocks],
  ['database-transfers', transfers],
  ...MEMBERSHIP_SCENARIOS,
  ...FILE_SCENARIOS,
  ...READ_SCENARIOS,
  ...COMMIT_SCENARIOS,
]);

export const OPERATIONS_NAMES: readonly string[] = [...SCENARIOS.keys()];

/** The arguments of `runDatabase` for one seed. @param name one of `OPERATIONS_NAMES` */
export function operationsRun(
  name: string,
  seed: number,
): { readonly plan: DatabasePlan; readonly harness: Harness } {
  const random = new Random(seed).fork(name);
  const scenario = SCENARIOS.get(name)!(random.fork('scenario'));
  const plan = drawOperations(seed, random, scenario);
  return {
    plan: scenario.adjust?.(plan) ?? plan,
    harness(options) {
      const cluster = new Deployment(options);
      const check = (): SwarmVerdict | undefined =>
        scenario.isBootstrapBlocked?.(cluster)
          ? { kind: 'ok' }
          : runChecks(cluster, scenario.check);
      return { world: cluster.world, check, monitor: scenario.monitor?.(cluster) };
    },
  };
}

function bootstrap(random: Random): Scenario {
  return random.chance(1, 2) ? disturbedFounding(random) : wipeDuringFounding(random);
}

/** No disk is lost during bootstrap, so every server must be admitted. Then one is wiped. */
function disturbedFounding(random: Random): Scenario {
  const wiped = random.pick(SERVERS);
  return {
    startMs: 0,
    actions: SERVERS.flatMap((server) => drawLateStart(random, server)),
    lost: wiped,
    check(cluster) {
      checkAdmitted(cluster, SERVERS);
      checkWipedCoordinator(cluster, wiped);
    },
  };
}

/** The wiped server is admitted or rejected, depending on how far its first disk had got. */
function wipeDuringFounding(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  const others = SERVERS.filter((server) => server !== victim);
  const stopMs = random.below(random.pick(FOUNDING_SPANS_MS));
  return {
    victim,
    lost: victim,
    startMs: 0,
    actions: [
      ...others.flatMap((server) => drawLateStart(random, server)),
      ...at(stopMs, [...onServer(victim, 'crash'), ...onDisks(victim, 'empty')]),
      ...at(stopMs + random.below(500), onServer(victim, 'restart')),
    ],
    isBootstrapBlocked,
    monitor: (cluster) => monitorSecondBootstrap(cluster, others),
    check: (cluster) => checkAdmitted(cluster, others),
  };
}

function drawLateStart(random: Random, server: NodeId): TimedAction[] {
  if (random.chance(1, 2)) return [];
  const stopMs = random.pick([0, random.below(random.pick(FOUNDING_SPANS_MS))]);
  return [
    ...at(stopMs, onServer(server, 'crash')),
    ...at(stopMs + random.below(500), onServer(server, 'restart')),
  ];
}

function outage(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  const isPermanent = random.chance(1, 2);
  return {
    victim,
    lost: isPermanent ? victim : undefined,
    actions: at(drawFaultTimeMs(random), onServer(victim, 'crash')),
    check(cluster) {
      checkReadLatency(cluster);
      checkSustainedWrites(cluster);
      // The liveness phase then requires three replicas of every range again.
      if (!isPermanent) cluster.start(victim);
    },
  };
}

function disks(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  const fault = random.pick(['empty', 'older', 'foreign'] as const);
  const foreignSeed = random.u32();
  // A copy is detectable only if the original has restarted since, and the roster records that.
  const startMs = FAULTS_START_MS + (fault === 'older' ? 800 : 0);
  const stopMs = random.between(startMs, FAULTS_END_MS - 1);
  const copy = [
    ...onDisks(victim, 'copy'),
    ...onServer(victim, 'crash'),
    ...onServer(victim, 'restart'),
  ];
  return {
    victim,
    lost: victim,
    startMs,
    disk: { foreign: (node) => foreignDisk(foreignSeed, node) },
    actions: [
      ...at(FAULTS_START_MS, fault === 'older' ? copy : []),
      ...at(stopMs, [...onServer(victim, 'crash'), ...onDisks(victim, fault)]),
      ...at(random.between(stopMs, FAULTS_END_MS), onServer(victim, 'restart')),
    ],
    check: (cluster) => checkRejected(cluster, victim),
  };
}

/** A node's disk from another cluster with the same node IDs. */
function foreignDisk(seed: number, node: NodeId): DiskImage {
  const other = new Deployment({ seed });
  other.request({ run: 'put', key: 'k0', value: 'foreign' });
  other.wait(200);
  return other.world.node(node).disk.durableCopy();
}

function corruption(random: Random): Scenario {
  const server = random.pick(SERVERS);
  const [, node] = nodesOf(server);
  const drawFlip = (): TimedAction[] => {
    const flip: WorldAction = {
      do: 'disk',
      node,
      fault: 'decay',
      place: random.below(1 << 30),
      spares: 'identity',
    };
    const restart: WorldAction[] = [
      { do: 'crash', node },
      { do: 'restart', node },
    ];
    return at(drawFaultTimeMs(random), random.chance(1, 2) ? [flip, ...restart] : [flip]);
  };
  const restarts = random.chance(1, 2);
  return {
    actions: Array.from({ length: random.between(1, 4) }, drawFlip).flat(),
    check: (cluster) => checkCorruptionHeals(cluster, server, restarts),
  };
}

function clocks(random: Random): Scenario {
  const drawStep = (): TimedAction[] => {
    const wallStepTicks = random.pick([-1, 1]) * random.pick([300, 5_000, HOUR_MS]) * TICKS_PER_MS;
    const nodes = nodesOf(random.pick(SERVERS));
    return at(
      drawFaultTimeMs(random),
      nodes.map((node) => ({ do: 'clock', node, wallStepTicks })),
    );
  };
  const sleeper = random.pick(SERVERS);
  const sleepMs = drawFaultTimeMs(random);
  const wakeMs = random.between(sleepMs, FAULTS_END_MS);
  const sleepTicks = (wakeMs - sleepMs) * TICKS_PER_MS;
  const disturb = random.pick<(cluster: Deployment) => void>([
    (cluster) => cluster.sleep(HOUR_MS),
    (cluster) => cluster.setWallClocks(48 * HOUR_MS),
    (cluster) => cluster.setWallClocks(0),
  ]);
  // The clocks start a day ahead of the simulator's time, so that they have room to step back.
  const epochMs = 24 * HOUR_MS;
  const wallStepTicks = epochMs * TICKS_PER_MS;
  return {
    actions: [
      ...at(
        0,
        SERVERS.flatMap(nodesOf).map((node) => ({ do: 'clock', node, wallStepTicks })),
      ),
      ...Array.from({ length: random.between(1, 5) }, drawStep).flat(),
      ...at(
        sleepMs,
        nodesOf(sleeper).flatMap((node) => sleepActions(node, sleepTicks)),
      ),
      ...at(wakeMs, onServer(sleeper, 'resume')),
    ],
    check(cluster) {
      cluster.setWallClocks(epochMs);
      disturb(cluster);
      checkExpiry(cluster);
    },
  };
}

function transfers(random: Random): Scenario {
  return { actions: drawTransfers(random, random.between(3, 20)), check: checkGracefulStop };
}
