// After the faults: does the cluster serve again?
//
//     all is well ── a write ──> acknowledged ──> applied wherever it must be
//                                                   └── the leader's disk hangs ── a write ──> acknowledged
//
// 1. A majority that is well must serve, and every server that is well must catch up with it: one
//    that never does is no progress either.
// 2. In some runs the disk of the leader then stops answering, for good, if the others are a
//    majority without it. They must serve all the same.

import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { majority } from '../raft/quorum.ts';
import type { RaftStatus } from '../raft/raft.ts';
import type { ReplicaView } from '../teaching/raft-kv/replica.ts';
import type { SwarmPlan } from './swarm.ts';
import type { World } from './world.ts';

/** Between two looks at a healed cluster. */
const LOOK_TICKS = 20 * TICKS_PER_MS;

/** The client that asks for progress, and how often it was answered. */
export interface Probe {
  readonly node: NodeId;
  readonly acknowledged: number;
}

/** Says what is missing, or undefined. */
export function seeProgress(world: World, probe: Probe, plan: SwarmPlan): string | undefined {
  const { core, healTicks, endTicks } = plan;
  const stuck = seeWrite(world, probe, endTicks, core);
  if (stuck !== undefined || !plan.diskHangs) return stuck && `${stuck} after all was well`;
  const node = leaderToSpare(world, core);
  if (node === undefined) return undefined;
  world.act({ do: 'disk', node, fault: 'stuck' });
  const again = seeWrite(world, probe, world.nowTicks + endTicks - healTicks, []);
  return again && `${again} after the disk of ${node} hung, which led`;
}

/** A write, acknowledged by `endTicks`, and applied by all of `followers` that take part. */
function seeWrite(
  world: World,
  probe: Probe,
  endTicks: number,
  followers: readonly NodeId[],
): string | undefined {
  const before = probe.acknowledged;
  const ms = (endTicks - world.nowTicks) / TICKS_PER_MS;
  const command = { call: 'put', key: 'progress', value: `${before}` };
  world.act({ do: 'command', node: probe.node, command });
  let target: number | undefined;
  while (world.violation === undefined && world.nowTicks < endTicks) {
    world.run(LOOK_TICKS);
    if (probe.acknowledged === before) continue;
    target ??= Math.max(0, ...followers.map((node) => appliedIndex(world, node)));
    if (laggards(world, followers, target).length === 0) return undefined;
  }
  if (target === undefined) return `a write was not acknowledged ${ms} ms`;
  return `servers ${laggards(world, followers, target).join(', ')} had not applied entry ${target} ${ms} ms`;
}

function appliedIndex(world: World, node: NodeId): number {
  return (world.node(node).program as ReplicaView | undefined)?.machine?.appliedIndex ?? 0;
}

/** Those that take part and are behind. Whoever leads knows who takes part. */
function laggards(world: World, followers: readonly NodeId[], target: number): NodeId[] {
  const leader = leaderOf(world);
  if (leader === undefined) return [...followers];
  const { voters, learners } = leader.configuration;
  const members = followers.filter((node) => voters.includes(node) || learners.includes(node));
  return members.filter((node) => appliedIndex(world, node) < target);
}

/** The leader, if those who are well are a majority without it. */
function leaderToSpare(world: World, core: readonly NodeId[]): NodeId | undefined {
  const leader = leaderOf(world);
  if (leader === undefined) return undefined;
  const { voters, outgoing } = leader.configuration;
  const isSpared = (half: readonly NodeId[]) =>
    half.filter((node) => core.includes(node) && node !== leader.id).length >=
    majority(half.length);
  return [voters, outgoing].every((half) => half.length === 0 || isSpared(half))
    ? leader.id
    : undefined;
}

/** Who leads the newest term. */
function leaderOf(world: World): RaftStatus | undefined {
  return world.nodes
    .map((node) => (world.node(node).program as Partial<ReplicaView> | undefined)?.raft?.status())
    .filter((status) => status?.role === 'leader')
    .sort((a, b) => b!.term - a!.term)[0];
}
