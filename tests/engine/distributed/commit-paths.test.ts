// Six simulated servers with commit proxies and log servers, and their failures.

import { expect, test } from 'vitest';
import { text } from '../../../engine/base/bytes.ts';
import { COMMIT_PATHS } from '../../../engine/distributed/records.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import type { DatabaseSetup } from '../../../engine/sim/database/database-world.ts';
import { TestCluster } from './test-cluster.ts';

const TEAM = [14, 15, 16];
const put = (cluster: TestCluster, value: string) => cluster.call({ run: 'put', key: 'k', value });
const get = (cluster: TestCluster) => cluster.call({ run: 'get', key: 'k' }).value;
const replicasOf = (cluster: TestCluster) =>
  cluster.view.ranges[0]!.copies.map(({ node }) => node).sort();
const proxyOf = (cluster: TestCluster) => cluster.messages('use proxy').at(-1)!.node;

/** Lets the client receive an offer, and returns the form in which its next commit is logged. */
function route(cluster: TestCluster): string {
  cluster.run(600);
  put(cluster, 'first');
  cluster.run(50);
  put(cluster, 'second');
  const { record, stored } = cluster.events('coordinator.apply').findLast(({ writes }) => writes)!;
  return stored ? 'keys only' : record;
}

function scaled(setup: DatabaseSetup = {}): TestCluster {
  const cluster = new TestCluster({ storage: 6, ...setup });
  expect(cluster.call({ admin: 'path', path: 'log-servers' }).outcome).toBe('done');
  cluster.run(1_500);
  expect(route(cluster)).toBe('keys only');
  return cluster;
}

test('values and ranges stay away from the voters', () => {
  const cluster = scaled();
  put(cluster, 'a long value');
  expect(get(cluster)).toContain('a long value');
  expect(replicasOf(cluster)).toEqual(TEAM);
  const holders = cluster.world.nodes.filter((node) => {
    const { disk } = cluster.world.node(node);
    return disk.namesNow.some((name) => text(disk.bytesOf(name)).includes('a long value'));
  });
  expect(holders).toEqual(TEAM);
});

test('a connected client follows every change of the path', () => {
  const cluster = scaled();
  const routes = COMMIT_PATHS.map((path) => {
    cluster.call({ admin: 'path', path });
    return route(cluster);
  });
  expect(routes).toEqual(['commit', 'commit', 'batch', 'keys only']);
});

test('nothing is logged until every server has responded, or for the default path', () => {
  const cluster = new TestCluster({ storage: 4 });
  cluster.world.act({ do: 'crash', node: 14 });
  expect(cluster.call({ admin: 'path', path: 'proxies' }).outcome).toBe('no effect');
  expect(cluster.call({ admin: 'path', path: 'direct' }).outcome).toBe('done');
  expect(cluster.state.commitPath).toBeUndefined();
});

test.each(TEAM)('commits continue without server %i, and return to log servers', (node) => {
  const cluster = scaled();
  cluster.world.act({ do: 'crash', node });
  expect(put(cluster, 'after').outcome).toBe('committed');
  expect(get(cluster)).toContain('after');
  cluster.run(1_000);
  expect(route(cluster)).toBe('keys only');
});

test('a proxy that the client cannot reach delays only one commit', () => {
  const cluster = scaled();
  cluster.world.act({ do: 'sever', from: 100, to: proxyOf(cluster) });
  put(cluster, 'delayed');
  for (let i = 0; i < 10; i++) {
    cluster.run(500);
    const startMs = cluster.world.nowMs;
    put(cluster, 'direct');
    expect(cluster.world.nowMs - startMs).toBeLessThan(50);
  }
});

test.each(TEAM)('an acknowledged commit survives on the disk of server %i alone', (survivor) => {
  const cluster = scaled();
  const { world } = cluster;
  const ended = cluster.events('transaction.end').length;
  cluster.run(500);
  cluster.send({ run: 'put', key: 'k', value: 'last' });
  while (cluster.events('transaction.end').length === ended) world.step();
  for (const node of TEAM) {
    world.act({ do: 'crash', node, survive: 'nothing' });
    if (node !== survivor) world.act({ do: 'disk', node, fault: 'empty' });
    world.act({ do: 'restart', node });
  }
  expect(get(cluster)).toContain('last');
});

test('a storage server that reaches no log server says so, and continues when it can', () => {
  const cluster = scaled({ storage: 9, coordinator: { silentTicks: 3_000_000 } });
  const { logServers } = cluster.events('proxy.store').at(-1)!;
  const node = cluster.view.commitProxies!.find((one) => !logServers.includes(one))!;
  cluster.call({ admin: 'move', key: 'k', from: replicasOf(cluster)[0], to: node });
  cluster.run(1_000);
  cluster.world.act({ do: 'partition', groups: [[node], logServers] });
  put(cluster, 'unreachable');
  cluster.until(() => cluster.events('storage.blocked').length > 0);
  expect(cluster.events('storage.blocked')).toMatchObject([{ logServers }]);
  cluster.world.act({ do: 'heal' });
  cluster.until(() => cluster.view.tailBytes === 0);
  expect(replicasOf(cluster)).toContain(node);
});

test('values on log servers cause back-pressure, which is a definite failure', () => {
  const coordinator = { tailBytesMax: 10_000, silentTicks: 60_000_000 };
  const server = { syncTicks: 60_000_000 };
  const client = { deliversAtMostOnce: true, totalTimeoutTicks: 1_000_000 };
  const cluster = scaled({ storage: 3, coordinator, server, client });
  expect(put(cluster, 'v'.repeat(20_000)).outcome).toBe('committed');
  expect(cluster.view.backPressure).toBe(true);
  expect(put(cluster, 'refused').outcome).toBe('failed');
});

test('log servers delete the files that every replica has persisted', { tags: 'extended' }, () => {
  const cluster = scaled();
  for (let i = 0; i < 80; i++) put(cluster, 'v'.repeat(60_000));
  cluster.run(1_000);
  for (const node of TEAM)
    expect(cluster.world.node(node).disk.namesNow.filter((name) => name.endsWith('.val'))).toEqual([
      '000002.val',
    ]);
});

test.each([true, false])('groupsAppends: %s', (groupsAppends) => {
  const network = { latency: [[1, 500, 500]] } as const;
  const cluster = new TestCluster({ network, coordinator: groupsAppends ? {} : { groupsAppends } });
  put(cluster, 'finds the leader');
  const appends = () =>
    cluster.events('net.send').filter(({ from, to }) => from < 10 && to < 10).length;
  const before = appends();
  for (let i = 0; i < 20; i++) cluster.send({ run: 'put', key: `${i}`, value: 'v' });
  cluster.run(30);
  expect(cluster.events('transaction.end')).toHaveLength(21);
  expect(appends() - before < 20).toBe(groupsAppends);
});

test('a drained log server deletes its last file', () => {
  const cluster = scaled({ storage: 7 });
  const [node] = cluster.events('proxy.store').at(-1)!.logServers;
  cluster.call({ admin: 'drain', node, isWanted: true });
  cluster.run(2_000);
  expect(cluster.world.node(node!).disk.namesNow.join()).not.toContain('.val');
});

// `restore --advance-version` depends on this.
test('each empty commit gets its own version', () => {
  const cluster = scaled();
  const body = { readVersion: 0, stamps: [], openEnded: [], reads: '', touched: '' };
  const writes = new Batch().bytes.toHex();
  const { version } = cluster.state;
  for (let id = 1; id <= 300; id++) cluster.send({ id, ask: 'commit', ...body, writes });
  cluster.until(() => cluster.events('database.answer').length === 300);
  expect(cluster.state.version - version).toBeGreaterThanOrEqual(300);
});
