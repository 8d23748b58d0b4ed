// Storage server failures in a cluster that has no spare server.

import { expect, test } from 'vitest';
import { utf8 } from '../../../engine/base/bytes.ts';
import { evictions } from '../../../engine/distributed/coordinator/eviction.ts';
import { CoordinatorState } from '../../../engine/distributed/coordinator/state.ts';
import { isBackPressure } from '../../../engine/distributed/messages.ts';
import { TestCluster } from './test-cluster.ts';

const coordinator = { tailBytesMax: 20_000 };
const VALUE = 'x'.repeat(3_000);

function write(cluster: TestCluster, count: number): void {
  for (let i = 0; i < count; i++)
    expect(cluster.call({ run: 'put', key: `k${i}`, value: VALUE }).outcome).toBe('committed');
}

test.each([
  ['a crash', { do: 'crash', node: 13 }],
  ['a full disk', { do: 'disk', node: 13, fault: 'full' }],
  ['a stuck disk', { do: 'disk', node: 13, fault: 'stuck' }],
] as const)('writes continue after %s, and the third replica is restored later', (_, fault) => {
  const cluster = new TestCluster({ coordinator });
  cluster.call({ admin: 'split', at: 'k2' });
  cluster.world.act(fault);
  write(cluster, 30);
  expect(cluster.events('coordinator.evict')[0]).toMatchObject({ node: 13, ranges: 2 });
  expect(cluster.view.underReplicatedRanges).toBe(2);

  if (fault.do === 'crash') cluster.world.act({ do: 'restart', node: 13 });
  else cluster.world.act({ do: 'disk', node: 13, fault: 'well' });
  cluster.until(() => cluster.view.underReplicatedRanges === 0);
  for (const node of [11, 12]) cluster.world.act({ do: 'crash', node });
  for (const key of ['k0', 'k29']) expect(cluster.call({ run: 'get', key }).value).toBe(VALUE);
});

test('a server that missed few writes catches up from the tail', () => {
  const cluster = new TestCluster({ coordinator });
  const { ranges } = cluster.view;
  cluster.world.act({ do: 'crash', node: 13 });
  write(cluster, 2);
  cluster.run(2_000);
  expect(cluster.view.underReplicatedRanges).toBe(1);
  cluster.world.act({ do: 'restart', node: 13 });
  cluster.until(() => cluster.view.tailBytes === 0);
  expect(cluster.view.ranges).toEqual(ranges);
});

test.each([2, 3])('with one live replica of %i, commits wait and reads continue', (storage) => {
  const cluster = new TestCluster({ storage, coordinator: { ...coordinator, founders: storage } });
  cluster.call({ run: 'open', accounts: 2, amount: 10 });
  for (const node of [12, 13].slice(0, storage - 1)) cluster.world.act({ do: 'crash', node });
  write(cluster, 7);
  expect(cluster.call({ run: 'get', key: 'k6' }).value).toBe(VALUE);
  const { tailBytes } = cluster.view;
  cluster.send({ run: 'transfer', from: 0, to: 1, amount: 1 });
  cluster.run(2_000);
  expect(cluster.view).toMatchObject({ backPressure: true, tailBytes });
  expect(cluster.messages('refused').some(isBackPressure)).toBe(true);
  expect(cluster.events('coordinator.evict')).toEqual([]);
  cluster.world.act({ do: 'restart', node: 12 });
  write(cluster, 10);
});

test('a new leader assigns no replicas to an evicted server that is still down', () => {
  const cluster = new TestCluster({ coordinator });
  cluster.world.act({ do: 'crash', node: 13 });
  write(cluster, 10);
  cluster.world.act({ do: 'crash', node: cluster.leader });
  cluster.run(3_000);
  expect(cluster.events('coordinator.apply').filter((e) => e.record === 'join')).toEqual([]);
});

test('one round evicts a server from hundreds of ranges', () => {
  const state = new CoordinatorState();
  for (const node of [1, 2, 3]) state.apply({ type: 'enlist', node, nonce: 0 }, node, 0);
  state.apply({ type: 'found', servers: [1, 2, 3] }, 4, 0);
  for (let i = 100; i < 600; i++)
    state.apply({ type: 'split', at: utf8(`${i}`), basedOn: state.version }, state.version + 1, 0);
  const report = { atTicks: 100, applied: 0, durable: 0, stalledTicks: 0, loads: [] };
  const reports = new Map([1, 2].map((server) => [server, report]));
  const seen = { nowTicks: 100, sinceTicks: 0, reports, state };
  for (const record of evictions(seen, { ...coordinator, silentTicks: 10 }))
    state.apply(record, state.version + 1, 0);
  expect(state.map.ranges).toHaveLength(501);
  expect(state.map.countsOn(3, state.version)).toBe(false);
});
