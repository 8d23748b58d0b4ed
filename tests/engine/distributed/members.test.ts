// The leader's list of members, and the requests that change it.

import { expect, test } from 'vitest';
import { text } from '../../../engine/base/bytes.ts';
import { TestCluster } from './test-cluster.ts';

/** Returns the leader's reason for rejecting a command; empty if the command succeeds. */
function rejection(cluster: TestCluster, command: object): string {
  cluster.call(command);
  return text(cluster.messages('decided').at(-1)!.decision.key);
}

const storageNodes = ({ view }: TestCluster) => view.servers.map(({ node }) => node).sort();

test.each([
  [24, 'node 24 does not exist'],
  [4, 'node 4 is not running'],
  [11, 'node 11 is a storage server'],
])('coordinate rejects node %i', (node, reason) => {
  const cluster = new TestCluster({ coordinator: { isKnownNode: (id) => id < 20 } });
  expect(rejection(cluster, { admin: 'coordinate', nodes: [2, 3, node] })).toContain(reason);
  expect(cluster.view.coordinators.map((member) => member.node)).toEqual([1, 2, 3]);
});

test('a voter that is down is listed with its lag', () => {
  const cluster = new TestCluster();
  const node = (cluster.leader % 3) + 1;
  cluster.world.act({ do: 'crash', node });
  const before = cluster.state.version;
  cluster.call({ run: 'put', key: 'a', value: '1' });
  cluster.run(1_000);
  expect(cluster.view.coordinators.filter(({ health }) => health !== 'healthy')).toEqual([
    { node, role: 'follower', health: 'unreachable', lag: cluster.state.version - before },
  ]);
});

test('a new voter is not reported as down while it persists its first reply', () => {
  const cluster = new TestCluster({ coordinators: 4, founders: 3 });
  const health = () => cluster.view.coordinators.find(({ node }) => node === 4)?.health;
  cluster.world.act({ do: 'disk', node: 4, fault: 'stuck' });
  expect(rejection(cluster, { admin: 'coordinate', nodes: [1, 2, 3, 4] })).toBe('');
  expect(health()).toBe('healthy');
  cluster.world.act({ do: 'crash', node: 4 });
  cluster.run(1_000);
  expect(health()).toBe('unreachable');
});

test('a server that registers again with an empty disk is listed once', () => {
  const cluster = new TestCluster();
  cluster.world.act({ do: 'crash', node: 13 });
  cluster.world.act({ do: 'disk', node: 13, fault: 'empty' });
  cluster.world.act({ do: 'restart', node: 13 });
  cluster.run(2_000);
  expect(cluster.state.servers.size).toBe(4);
  expect(storageNodes(cluster)).toEqual([11, 12, 13]);
  expect(cluster.view.underReplicatedRanges).toBe(0);
});

test('a server can be removed once it is drained and stopped, and gets no data if it restarts', () => {
  const cluster = new TestCluster();
  const remove = { admin: 'remove', node: 13 };
  expect(rejection(cluster, remove)).toContain('has not been drained');
  cluster.call({ admin: 'drain', node: 13, isWanted: true });
  expect(rejection(cluster, remove)).toContain('still holds replicas');
  cluster.world.act({ do: 'crash', node: 13 });
  cluster.run(1_000);
  expect(rejection(cluster, remove)).toBe('');
  cluster.world.act({ do: 'restart', node: cluster.leader });
  cluster.run(2_000);
  expect(storageNodes(cluster)).toEqual([11, 12]);

  cluster.world.act({ do: 'restart', node: 13 });
  cluster.run(1_000);
  const restarted = cluster.view.servers.find(({ node }) => node === 13);
  expect(restarted).toMatchObject({ state: 'drains', replicas: 0 });
  expect(rejection(cluster, remove)).toContain('still running');
});
