// A storage server frees the space of dead data even if no further writes arrive.

import { expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { TestCluster } from './test-cluster.ts';

const KEYS = 60;
const VALUE_BYTES = 2_000;
const DATA_BYTES = KEYS * VALUE_BYTES;
const windowTicks = 1_000 * TICKS_PER_MS;
const server = { windowTicks, store: { memtableBytes: 8_192, tableBytes: 8_192 } };

function write(cluster: TestCluster, keyOf: (index: number) => string): void {
  for (let i = 0; i < KEYS; i++)
    cluster.call({ run: 'put', key: keyOf(i), value: 'x'.repeat(VALUE_BYTES) });
}

function expectFreed(cluster: TestCluster, node: number): void {
  const usedBytes = () => cluster.world.node(node).disk.usedBytes;
  cluster.until(() => usedBytes() < DATA_BYTES / 4);
  expect(cluster.events('node.fail')).toEqual([]);
}

test('a replica that has moved away is removed from the disk', () => {
  const cluster = new TestCluster({ storage: 4, server, coordinator: { windowTicks } });
  const node = cluster.view.ranges[0]!.copies[0]!.node!;
  write(cluster, (i) => `k${i}`);
  expect(cluster.world.node(node).disk.usedBytes).toBeGreaterThan(DATA_BYTES);
  cluster.call({ admin: 'drain', node, isWanted: true });
  expectFreed(cluster, node);
});

test('overwritten values are removed after the version window', () => {
  const cluster = new TestCluster({ server, coordinator: { windowTicks } });
  write(cluster, () => 'k');
  expect(cluster.world.node(11).disk.usedBytes).toBeGreaterThan(DATA_BYTES);
  expectFreed(cluster, 11);
});

test('an idle server reports the size of data that does not fill a memtable', () => {
  const cluster = new TestCluster({ server: { windowTicks } });
  write(cluster, (i) => `k${i}`);
  cluster.until(() => cluster.view.servers.every(({ bytes }) => bytes > DATA_BYTES));
});
