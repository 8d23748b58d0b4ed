// A healthy majority stays available despite faults in the leader's disk and unsafe membership
// changes.

import { describe, expect, test } from 'vitest';
import type { DiskFault } from '../../../../engine/sim/actions.ts';
import { clusterWorld, FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import type { World } from '../../../../engine/sim/world.ts';
import type { ClientCall } from '../../../../engine/teaching/raft-kv/calls.ts';
import type { ReplicaView } from '../../../../engine/teaching/raft-kv/replica.ts';
import type { WorldEvent } from '../../../../engine/trace/events.ts';

const SECOND = 1_000_000;
type Return = Extract<WorldEvent, { type: 'client.return' }>;

/** Returns a cluster with an elected leader, and a client whose calls terminate. */
class Cluster {
  readonly world: World;
  readonly events: WorldEvent[] = [];
  readonly #ids: readonly number[];

  constructor(seed: number, servers: number, spares = 0) {
    this.#ids = Array.from({ length: servers + spares }, (_, i) => i + 1);
    const trace = (event: WorldEvent) => void this.events.push(event);
    this.world = clusterWorld({ seed, servers, spares, clientGiveUpTicks: 5 * SECOND, trace });
    this.world.run(2 * SECOND);
  }

  get leader(): number {
    const leads = (id: number) => this.replica(id)?.raft?.status().role === 'leader';
    return this.#ids.find(leads) ?? 0;
  }

  replica(id: number): ReplicaView | undefined {
    return this.world.node(id).program as ReplicaView | undefined;
  }

  ask(command: ClientCall): Return | undefined {
    const from = this.events.length;
    const answer = () =>
      this.events.slice(from).find((event): event is Return => event.type === 'client.return');
    this.world.act({ do: 'command', node: FIRST_CLIENT, command });
    for (let i = 0; i < 60 && answer() === undefined; i++) this.world.run(SECOND / 10);
    return answer();
  }

  put(value: string): string | undefined {
    return this.ask({ call: 'put', key: 'a', value })?.outcome;
  }
}

const HANGS: DiskFault = { fault: 'stuck' };
const SLOW: DiskFault = { fault: 'slow', syncTicks: 2 * SECOND };

describe('the disk of the leader', () => {
  test.each([
    ['hangs', 1, HANGS],
    ['hangs', 2, HANGS],
    ['hangs', 3, HANGS],
    ['takes two seconds for a sync', 1, SLOW],
  ] as const)('%s, seed %i: another one leads, and clients are served', (_, seed, fault) => {
    const cluster = new Cluster(seed, 3);
    const { leader } = cluster;
    cluster.world.act({ do: 'disk', node: leader, ...fault });
    expect(cluster.put('1'), 'the client asks again, and learns who leads').toBe('ok');
    expect(cluster.leader).not.toBe(leader);
    expect(cluster.ask({ call: 'get', key: 'a' })?.value).toBe('1');
    cluster.world.act({ do: 'disk', node: leader, fault: 'well' });
    cluster.world.run(3 * SECOND);
    expect(cluster.put('2')).toBe('ok');
    cluster.world.run(SECOND);
    const applied = [1, 2, 3].map((id) => cluster.replica(id)?.machine?.appliedIndex);
    expect(new Set(applied).size, `applied: ${applied}`).toBe(1);
  });
});

describe('a membership change without a majority is rejected, and writes continue', () => {
  test.each([
    ['one server, and another that does not run', 1, 1, [2], [1, 2]],
    ['a new server that does not run, while a member is down', 3, 1, [3, 4], [1, 2, 3, 4]],
    ['a member that is well goes, while another is down', 3, 0, [3], [1, 3]],
    ['a wrong number', 1, 0, [], [1, 7]],
  ] as const)('%s', (_, servers, spares, down, voters) => {
    const cluster = new Cluster(1, servers, spares);
    for (const node of down) cluster.world.act({ do: 'crash', node });
    cluster.world.run(SECOND);
    const answer = cluster.ask({ call: 'configure', voters });
    expect(answer?.outcome).toBe('failed');
    expect(answer?.value).toMatch(/^FERRIS_NO_QUORUM: .* respond, .*; start all of them/);
    expect(cluster.put('1')).toBe('ok');
  });

  test('a member that responds but whose disk hangs counts as unavailable', () => {
    const cluster = new Cluster(1, 3);
    const { leader, world } = cluster;
    const [hangs = 0] = [1, 2, 3].filter((id) => id !== leader);
    world.act({ do: 'disk', node: hangs, fault: 'stuck' });
    expect(cluster.put('1')).toBe('ok');
    world.run(SECOND);
    expect(cluster.ask({ call: 'configure', voters: [leader, hangs] })?.outcome).toBe('failed');
    expect(cluster.put('2')).toBe('ok');
  });

  test('the same change succeeds once the missing server is running', () => {
    const cluster = new Cluster(1, 1, 1);
    cluster.world.act({ do: 'crash', node: 2 });
    expect(cluster.ask({ call: 'configure', voters: [1, 2] })?.outcome).toBe('failed');
    cluster.world.act({ do: 'restart', node: 2 });
    expect(cluster.ask({ call: 'configure', voters: [1, 2] })?.outcome).toBe('ok');
    expect(cluster.put('1')).toBe('ok');
  });
});

test('a follower whose disk lost acknowledged entries is reported and stops', () => {
  const cluster = new Cluster(7, 3);
  const { leader, world } = cluster;
  const follower = [1, 2, 3].find((id) => id !== leader) as number;
  world.act({ do: 'disk', node: follower, fault: 'lie' });
  for (const value of ['1', '2', '3']) expect(cluster.put(value)).toBe('ok');
  world.run(SECOND);
  world.act({ do: 'crash', node: follower, survive: 'nothing' });
  world.act({ do: 'disk', node: follower, fault: 'well' });
  world.act({ do: 'restart', node: follower });
  world.run(SECOND);
  expect(cluster.events.find(({ type }) => type === 'raft.amnesia')).toMatchObject({
    peer: follower,
  });
  expect(world.node(follower).error).toMatchObject({ code: 'FERRIS_CORRUPTION' });
  expect(cluster.put('4'), 'the two others are a majority').toBe('ok');
});
