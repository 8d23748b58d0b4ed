// The liveness check of a Raft swarm run, which starts when the faults have ended.
//
//     faults end ── a write ──> acknowledged ──> applied by every healthy member
//                                                  └── leader's disk hangs ── a write ──> acknowledged
//
// 1. A healthy majority must acknowledge a write, and every healthy member must catch up.
// 2. In some runs the leader's disk then hangs permanently, provided that the other healthy servers
//    form a majority. They must acknowledge another write.

import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { majority } from '../raft/configuration.ts';
import type { RaftStatus } from '../raft/raft.ts';
import type { ReplicaView } from '../teaching/raft-kv/replica.ts';
import type { SwarmPlan } from './swarm.ts';
import type { World } from './world.ts';

/** The polling interval. */
const POLL_TICKS = 20 * TICKS_PER_MS;

/** The client that sends the test writes, and the number that have been acknowledged. */
export interface Probe {
  readonly node: NodeId;
  readonly acknowledged: number;
}

/** Runs the check. Returns a description of the failure, if any. */
export function checkLiveness(world: World, probe: Probe, plan: SwarmPlan): string | undefined {
  const { core, healTicks, endTicks } = plan;
  const stuck = checkWrite(world, probe, endTicks, core);
  if (stuck !== undefined || !plan.diskHangs) return stuck && `${stuck} after the faults ended`;
  const node = leaderToSpare(world, core);
  if (node === undefined) return undefined;
  world.act({ do: 'disk', node, fault: 'stuck' });
  const again = checkWrite(world, probe, world.nowTicks + endTicks - healTicks, []);
  return again && `${again} after the disk of leader ${node} hung`;
}

/** Sends a write, which must be acknowledged and applied by `followers` before `endTicks`. */
function checkWrite(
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
    world.run(POLL_TICKS);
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

/** Returns the followers that are in the leader's configuration and have not applied `target`. */
function laggards(world: World, followers: readonly NodeId[], target: number): NodeId[] {
  const leader = leaderOf(world);
  if (leader === undefined) return [...followers];
  const { voters, learners } = leader.configuration;
  const members = followers.filter((node) => voters.includes(node) || learners.includes(node));
  return members.filter((node) => appliedIndex(world, node) < target);
}

/** Returns the leader if the healthy servers form a majority without it. */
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

/** Returns the status of the leader with the highest term. */
function leaderOf(world: World): RaftStatus | undefined {
  return world.nodes
    .map((node) => (world.node(node).program as Partial<ReplicaView> | undefined)?.raft?.status())
    .filter((status) => status?.role === 'leader')
    .sort((a, b) => b!.term - a!.term)[0];
}
