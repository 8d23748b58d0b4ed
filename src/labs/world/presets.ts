// The lab's presets. Each repairs the cluster, and then only injects faults and requests. It stops in
// the state that it names, so that the reader sees how Raft resolves it. The presets select basic
// Raft, because pre-vote prevents most split votes, and check-quorum soon deposes a stale leader.

import { FIRST_CLIENT, majority } from '../../kit/engine.ts';
import { ms } from '../../kit/text/time.ts';
import { settle } from '../../systems/raft/presets.ts';
import type { RaftWorld } from '../../systems/raft/world.ts';

const WAIT_TICKS = ms(1500);

export const PRESETS = {
  'Split vote'(world) {
    const leader = repair(world);
    if (leader === undefined) return;
    world.act({ do: 'crash', node: leader });
    const others = world.servers.filter((id) => id !== leader);
    const half = others.splice(0, others.length / 2);
    world.act({ do: 'partition', groups: [[leader, ...half], others] });
    for (const [first] of [half, others]) if (first) world.timeOut(first);
    world.act({ do: 'heal' });
  },
  'Stale leader': (world) => void replaceLeader(world),
  'Divergent logs'(world) {
    const leader = replaceLeader(world, 'old');
    if (leader === undefined) return;
    const index = (world.logOf(leader)?.lastIndex ?? 0) + 1;
    world.call(FIRST_CLIENT, 'put', 'x', 'new', leader);
    world.run(WAIT_TICKS, () => world.commitIndexOf(leader) === index && world.isSettled);
  },
} satisfies Record<string, (world: RaftWorld) => void>;

/** Returns the leader. */
function repair(world: RaftWorld): number | undefined {
  world.setBasic(true);
  settle(world);
  world.run(WAIT_TICKS, () => world.isSettled);
  return world.leaders()[0];
}

/** Leaves the leader with a minority and optionally a write, and returns its successor. */
function replaceLeader(world: RaftWorld, value?: string): number | undefined {
  const leader = repair(world);
  const { servers } = world;
  const others = servers.filter((id) => id !== leader).slice(-majority(servers.length));
  if (leader === undefined || others.length < majority(servers.length)) return undefined;
  world.act({ do: 'partition', groups: [servers.filter((id) => !others.includes(id)), others] });
  if (value) world.call(FIRST_CLIENT, 'put', 'x', value, leader);
  world.run(WAIT_TICKS, () => world.leaders()[0] !== leader && world.isSettled);
  return world.leaders()[0];
}
