// Produces instructive preset states on the real servers. It only injects faults and requests and
// never sets state directly, so the servers determine the outcome.
//
//     split vote       the leader crashes; two servers time out together, and each reaches half
//                      of the others
//     stale leader     the leader and one follower are partitioned and continue unaware, while
//                      the others elect a new leader
//     divergent logs   the same, and both leaders receive a write
//
// Links to the Raft lab can name any of these, although its buttons have their own presets.

import type { RaftRole, WorldAction } from '../../kit/engine.ts';
import { TICKS_PER_MS } from '../../kit/engine.ts';
import type { PresetState } from './actions.ts';

/** The cluster operations needed to produce a preset state. */
export interface RaftControls {
  readonly servers: readonly number[];
  readonly clients: readonly number[];
  /** Returns the live servers that claim leadership, highest term first. */
  leaders(): readonly number[];
  /** Returns a server's role, or undefined while it is down. */
  roleOf(node: number): RaftRole | undefined;
  act(action: WorldAction): void;
  call(client: number, call: 'put' | 'get', key: string, value?: string): void;
  /** Runs until `done` returns true, for at most `ticks`. */
  run(ticks: number, done?: () => boolean): void;
}

const ELECTION_TICKS = 1000 * TICKS_PER_MS;

export function producePreset(cluster: RaftControls, state: PresetState): void {
  const leader = settle(cluster);
  if (leader === undefined) return;
  if (state === 'split vote') splitVote(cluster, leader);
  else partitionLeader(cluster, leader, state === 'divergent logs');
}

/** Partitions the leader and one follower from the others, which then elect a new leader. */
function partitionLeader(cluster: RaftControls, leader: number, writes: boolean): void {
  const behind = cluster.servers.filter((id) => id !== leader).slice(0, 1);
  const others = cluster.servers.filter((id) => id !== leader && !behind.includes(id));
  cluster.act({ do: 'partition', groups: [[leader, ...behind], others] });
  if (writes) write(cluster, leader, 'old');
  cluster.run(ELECTION_TICKS, () => cluster.leaders().some((id) => others.includes(id)));
  const [newest] = cluster.leaders();
  if (!writes || newest === undefined || newest === leader) return;
  write(cluster, newest, 'new');
}

/** Heals the network, restarts crashed servers, and waits for a single leader. */
export function settle(cluster: RaftControls): number | undefined {
  cluster.act({ do: 'heal' });
  for (const node of cluster.servers) {
    cluster.act({ do: 'resume', node });
    cluster.act({ do: 'restart', node });
  }
  cluster.run(ELECTION_TICKS, () => cluster.leaders().length === 1);
  cluster.run(60 * TICKS_PER_MS);
  return cluster.leaders()[0];
}

/** Writes through this particular leader, by cutting the client off from the other servers. */
function write(cluster: RaftControls, leader: number, value: string): void {
  const [client] = cluster.clients;
  if (client === undefined) return;
  const others = cluster.servers.filter((id) => id !== leader);
  for (const to of others) cluster.act({ do: 'sever', from: client, to });
  cluster.call(client, 'put', 'x', value);
  cluster.run(400 * TICKS_PER_MS);
  for (const to of others) cluster.act({ do: 'mend', from: client, to });
}

/** Makes two servers time out together, each able to reach only half of the others. */
function splitVote(cluster: RaftControls, leader: number): void {
  cluster.act({ do: 'crash', node: leader });
  const all = cluster.servers.filter((id) => id !== leader);
  const isCandidate = (id: number) => /candidate/.test(cluster.roleOf(id) ?? '');
  cluster.run(ELECTION_TICKS, () => all.some(isCandidate));
  const one = all.find(isCandidate);
  const other = all.find((id) => id !== one);
  if (one === undefined || other === undefined) return;
  cluster.act({ do: 'clock', node: other, jumpTicks: ELECTION_TICKS });
  const runs = (id: number) => cluster.roleOf(id) === 'candidate';
  cluster.run(ROUND_TICKS, () => runs(one) || runs(other));
  const voters = all.filter((id) => id !== one && id !== other);
  const half = Math.ceil(voters.length / 2);
  const cuts: Cuts = [
    [one, [other, ...voters.slice(half)]],
    [other, [one, ...voters.slice(0, half)]],
  ];
  change(cluster, cuts, 'sever');
  cluster.run(ROUND_TICKS, () => runs(one) && runs(other));
  cluster.run(ROUND_TICKS);
  change(cluster, cuts, 'mend');
}

/** Longer than one round of vote requests, including syncs. */
const ROUND_TICKS = 40 * TICKS_PER_MS;

/** One-way links to cut, as a sender and the nodes that it cannot reach. */
type Cuts = readonly (readonly [from: number, to: readonly number[]])[];

function change(cluster: RaftControls, cuts: Cuts, verb: 'sever' | 'mend'): void {
  for (const [from, all] of cuts) for (const to of all) cluster.act({ do: verb, from, to });
}
