// The text of `status`, for views taken from a simulated cluster.

import { expect, test } from 'vitest';
import { Advice } from '../../cli/advice.ts';
import { formatStatus } from '../../cli/status.ts';
import { completeStatus } from '../../engine/api/cluster/cluster-status.ts';
import { databaseMetrics } from '../../engine/sim/database/database-world.ts';
import type { ClusterStatus } from '../../package/node.ts';
import { TestCluster } from '../engine/distributed/test-cluster.ts';

function statusOf(cluster: TestCluster): ClusterStatus {
  const status = { ...cluster.view, metrics: databaseMetrics(cluster.world) };
  return completeStatus(status, [], (node) => `db${node % 10}:4501`);
}

/** Returns the rows of the member table, with single spaces between the cells. */
function rowsOf(status: ClusterStatus): string[] {
  const lines = formatStatus(status).split('\n');
  return lines.filter((line) => /^\d+ +(db|-)/.test(line)).map((line) => line.replace(/ +/g, ' '));
}

/** Crashes a follower and storage server 13, and returns the follower's node ID. */
function crashTwoNodes(cluster: TestCluster): number {
  const follower = (cluster.leader % 3) + 1;
  for (const node of [follower, 13]) cluster.world.act({ do: 'crash', node });
  cluster.run(1_000);
  return follower;
}

test('every member is listed in order, whether or not it responds', () => {
  const cluster = new TestCluster();
  expect(formatStatus(statusOf(cluster))).toContain('1 total, 0 under-replicated, 0 unavailable');
  const follower = crashTwoNodes(cluster);
  const status = statusOf(cluster);
  const rows = rowsOf({ ...status, servers: status.servers.toReversed() });
  expect(rows.map((row) => Number.parseInt(row, 10))).toEqual([1, 2, 3, 11, 12, 13]);
  expect(rows).toContain(`${status.leader} db${status.leader}:4501 coordinator (leader) healthy 0`);
  expect(rows).toContain(`${follower} db${follower}:4501 coordinator (follower) unreachable -`);
  expect(rows).toContain('13 db3:4501 storage unreachable - 1 - -');
  expect(formatStatus(status)).toContain('1 total, 1 under-replicated, 0 unavailable');
});

test('back-pressure and a damaged store are shown', () => {
  const status = statusOf(new TestCluster());
  const storage = { 12: { ...status.metrics.storage[12]!, damaged: 1 } };
  const metrics = { ...status.metrics, storage };
  const text = formatStatus({ ...status, metrics, backPressure: true, tailBytes: 65.5 * 2 ** 20 });
  expect(text).toContain('rejected by back-pressure (log tail 65.5 MiB of 64 MiB)');
  expect(text).toMatch(/^12 +db2:4501 +storage +damaged/m);
});

test('a drain without a spare server says what it needs', () => {
  const cluster = new TestCluster();
  cluster.call({ admin: 'drain', node: 13, isWanted: true });
  const text = formatStatus(statusOf(cluster));
  expect(text).toMatch(/^13 +db3:4501 +storage \(draining\)/m);
  expect(text).toContain('Add 1 storage server to reach the replication factor.');
});

test('the commit path is shown with its servers, and explains the empty ones', () => {
  const cluster = new TestCluster({ storage: 6 });
  expect(formatStatus(statusOf(cluster))).toMatch(/^Commit path: +direct\n\n/m);
  cluster.call({ admin: 'path', path: 'log-servers' });
  cluster.run(500);
  const text = formatStatus(statusOf(cluster)).replace(/ +/g, ' ');
  expect(text).toContain(
    'path: log-servers\nCommit proxies: 14, 15, 16\nLog servers: 14, 15, 16\n',
  );
  expect(text).toContain("off the voters' servers (storage 11, 12, 13)");
  cluster.world.act({ do: 'crash', node: 16 });
  cluster.run(1_000);
  expect(formatStatus(statusOf(cluster))).not.toContain("off the voters' servers");
});

test('a log server is needed for as long as it holds batches', () => {
  const status = statusOf(new TestCluster({ storage: 6 }));
  const textWith = (fields: Partial<ClusterStatus['servers'][number]>) => {
    const servers = status.servers.map((one) => (one.node < 14 ? one : { ...one, ...fields }));
    return formatStatus({ ...status, servers, metrics: { ...status.metrics, storage: {} } });
  };
  const empty = { isDraining: true, replicas: 0 };
  expect(textWith(empty)).toMatch(/\(drained\).*remove 14/s);
  expect(textWith({ ...empty, holdsBatches: true })).not.toMatch(/\(drained\)|remove 14/);
  expect(textWith({ ...empty, holdsBatches: true })).toContain('Keep it running');
  expect(textWith({ state: 'silent', holdsBatches: true })).toContain('14, 15, 16 are down');
});

test('servers that have not reported to a new leader yet can take over from a drain', () => {
  const status = statusOf(new TestCluster({ storage: 4 }));
  const servers = status.servers.map((one) => ({ ...one, state: 'silent' as const, replicas: 1 }));
  expect(new Advice({ ...status, servers }, undefined).beforeDrain(14)).toEqual([]);
});
