// The `database-changes` scenario: a follower archives the change log while the cluster suffers the
// faults of `database-batches`, and afterward its archives are restored (change-checker.ts).
//
// The seed chooses the first commit path, and an operator keeps changing it. The follower crashes,
// and servers are drained so that the log's own range moves.

import { Random } from '../../base/random.ts';
import { COMMIT_PATHS } from '../../distributed/records.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { WorldAction } from '../actions.ts';
import type { TimedAction } from '../nemesis.ts';
import type { SwarmVerdict } from '../run-swarm.ts';
import { Follower } from '../workload/follower.ts';
import type { World } from '../world.ts';
import { drawBatches } from './batch-plan.ts';
import { ChangeChecker } from './change-checker.ts';
import type { DatabasePlan } from './database-plan.ts';
import type { Harness } from './database-swarm.ts';
import { databaseNodes, databaseWorld } from './database-world.ts';

/** The follower replaces the second of the three clients, whose requests go to the third. */
const FOLLOWER: NodeId = 101;
const OPERATOR: NodeId = 102;
const POLL_TICKS = 100 * TICKS_PER_MS;

const UNLIMITED = { bytesMax: 2 ** 40, ageMsMax: 2 ** 40 };
const LIMITS = [
  UNLIMITED,
  UNLIMITED,
  { ...UNLIMITED, bytesMax: 1500 },
  { ...UNLIMITED, ageMsMax: 400 },
];

export function changesRun(seed: number): { plan: DatabasePlan; harness: Harness } {
  const base = drawBatches(seed);
  const random = new Random(seed).fork('changes');
  const actions = [...base.actions.map(withoutFollower), ...drawFaults(random, base)];
  actions.sort((a, b) => a.atTicks - b.atTicks);
  const coordinator = { ...base.setup.coordinator, commitPath: random.pick(COMMIT_PATHS) };
  const plan = { ...base, actions, setup: { ...base.setup, coordinator } };
  return { plan, harness: harnessOf(plan) };
}

function withoutFollower({ atTicks, action }: TimedAction): TimedAction {
  const isRequest = action.do === 'command' && action.node === FOLLOWER;
  return { atTicks, action: isRequest ? { ...action, node: OPERATOR } : action };
}

function drawFaults(random: Random, { setup, healTicks }: DatabasePlan): TimedAction[] {
  const { storage } = databaseNodes(setup);
  const request = (command: unknown, node = OPERATOR): WorldAction => ({
    do: 'command',
    node,
    command,
  });
  return Array.from({ length: random.between(6, 20) }).flatMap(() => {
    const node = random.pick(storage);
    const episode = random.pick<WorldAction[]>([
      [
        { do: 'crash', node: FOLLOWER },
        { do: 'restart', node: FOLLOWER },
      ],
      [request({ cutAtCall: random.between(1, 12) }, FOLLOWER)],
      // Only an unbounded range delete reaches this key.
      [request({ run: 'put expiring', key: 'zebra', ttlMs: 60_000 })],
      [request({ admin: 'path', path: random.pick(COMMIT_PATHS) })],
      [true, false].map((isWanted) => request({ admin: 'drain', node, isWanted })),
    ]);
    const startTicks = random.below(healTicks);
    const endTicks = Math.min(healTicks, startTicks + random.below(6 * POLL_TICKS));
    return episode.map((action, i) => ({ atTicks: i === 0 ? startTicks : endTicks, action }));
  });
}

function harnessOf(plan: DatabasePlan): Harness {
  return (setup) => {
    const random = new Random(plan.seed).fork('follower');
    const checker = new ChangeChecker();
    const retention = random.pick(LIMITS);
    const follower = new Follower({
      client: { coordinators: databaseNodes(setup).coordinators, ...setup.client },
      retention,
      mayExpire: retention !== UNLIMITED,
      pauseMs: random.pick([1, 30, 200]),
      random,
      checker,
    });
    const world = databaseWorld({
      ...setup,
      wrap: (program, node) => (node === FOLLOWER ? follower.program : program),
      trace(event) {
        checker.see(event);
        setup.trace?.(event);
      },
    });
    const check = (): SwarmVerdict | undefined => {
      if (!catchUp(world, checker, plan.endTicks))
        return { kind: 'no progress', message: 'the follower did not catch up' };
      for (const [i, disk] of follower.disks.entries()) checker.checkRestores(disk, i, random);
      return violationOf(checker);
    };
    return { world, check, monitor: () => violationOf(checker) };
  };
}

/** Returns false if the archive still lacks a write of the faulty phase at the deadline. */
function catchUp(world: World, checker: ChangeChecker, deadlineTicks: number): boolean {
  const { committed } = checker;
  world.act({ do: 'restart', node: FOLLOWER });
  while (checker.archived < committed && world.violation === undefined) {
    if (world.nowTicks >= deadlineTicks) return false;
    world.run(POLL_TICKS);
  }
  return true;
}

function violationOf({ problem: message }: ChangeChecker): SwarmVerdict | undefined {
  if (message === undefined) return undefined;
  const violation = { invariant: 'answers are right', message, entries: [] } as const;
  return { kind: 'violation', message, violation };
}
