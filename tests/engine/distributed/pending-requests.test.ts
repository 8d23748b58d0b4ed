// Requests that a leader holds: resent commits, and pulls across a change of leader.

import { expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { TestCluster } from './test-cluster.ts';

const PUT = { run: 'put', key: 'a', value: '1' };

function loggedCommits(cluster: TestCluster): number {
  const commits = cluster.events('coordinator.apply').filter((e) => e.record === 'commit');
  return new Set(commits.map(({ version }) => version)).size;
}

function slowDisks(cluster: TestCluster, nodes: readonly number[], ms: number): void {
  for (const node of nodes)
    cluster.world.act({ do: 'disk', node, fault: 'slow', syncTicks: ms * TICKS_PER_MS });
}

test('a commit that is resent while in flight is logged once', () => {
  const cluster = new TestCluster({ client: { timeoutTicks: 15 * TICKS_PER_MS } });
  cluster.call(PUT);
  const sent = cluster.messages('propose').length;
  slowDisks(cluster, [1, 2, 3], 80);
  cluster.call(PUT);
  cluster.run(500);
  expect(cluster.messages('propose').length).toBeGreaterThan(sent + 1);
  expect(loggedCommits(cluster)).toBe(2);
});

test.each([
  ['is large', 10_000, 1 << 20],
  ['filled the tail', 1_000, 900],
])(
  'a commit that %s is not logged again after a lost response',
  { tags: 'extended' },
  (_, bytes, tailBytesMax) => {
    const cluster = new TestCluster({ coordinator: { tailBytesMax } });
    cluster.call(PUT);
    for (const node of [12, 13]) cluster.world.act({ do: 'crash', node });
    cluster.world.act({ do: 'sever', from: cluster.leader, to: FIRST_CLIENT });
    cluster.send({ ...PUT, value: 'x'.repeat(bytes) });
    cluster.run(100);
    cluster.world.act({ do: 'heal' });
    cluster.run(1_000);
    const outcomes = cluster.events('transaction.end').map(({ outcome }) => outcome);
    expect(outcomes).toEqual(['committed', 'committed']);
    expect(loggedCommits(cluster)).toBe(2);
  },
);

test('storage servers follow a leadership transfer without waiting for a timeout', () => {
  const cluster = new TestCluster();
  cluster.call(PUT);
  const { leader, world } = cluster;
  const startTicks = world.nowTicks;
  world.act({ do: 'command', node: leader, command: { type: 'transfer leadership' } });
  cluster.call({ ...PUT, value: '2' });
  expect(cluster.call({ run: 'get', key: 'a' }).value).toBe('2');
  expect(cluster.leader).not.toBe(leader);
  expect(world.nowTicks - startTicks).toBeLessThan(100 * TICKS_PER_MS);
});

test('a new leader never moves a storage server back to an older version', () => {
  const cluster = new TestCluster();
  cluster.call(PUT);
  const { leader, world } = cluster;
  const followers = [1, 2, 3].filter((node) => node !== leader);
  slowDisks(cluster, [11, 12, 13], 5_000);
  cluster.send(PUT);
  // The storage servers learn of the commit before the followers do.
  while (loggedCommits(cluster) < 2) world.run(50);
  for (const to of followers) world.act({ do: 'sever', from: leader, to });
  const hasSuccessor = () =>
    cluster.events('raft.role').filter(({ role }) => role === 'leader').length > 1;
  while (!hasSuccessor()) world.run(300);
  slowDisks(cluster, followers, 2_000);
  cluster.run(1_500);
  expect(cluster.messages('versions').filter(({ after, upTo }) => upTo < after)).toEqual([]);
});
