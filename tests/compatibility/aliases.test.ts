// Renamed options, fields and types still work under their released names.

import { expect, expectTypeOf, test } from 'vitest';
import { connect } from '../../engine/api/cluster/connect.ts';
import { DatabaseClient } from '../../engine/distributed/client/database-client.ts';
import {
  type ClientView,
  type CoordinatorView,
  type Copy,
  FIRST_CLIENT,
  joinCluster,
  memoryFiles,
  open,
  Random,
  type Replica,
  SimulatedCluster,
  type StorageView,
  type StoredCopy,
  type StoredReplica,
} from '../../engine/index.ts';
import { TestCluster } from '../engine/distributed/test-cluster.ts';

const UNREACHABLE = {
  id: 100,
  coordinators: [1],
  network: { send() {}, listen() {}, close() {} },
  encoding: 'utf8',
} as const;

// The test's own limit is below the default timeout, so it fails if the option is ignored.
test.each([{ patienceMs: 10 }, { timeoutMs: 10, patienceMs: 1e9 }])(
  'timeout %o',
  async (timeout) => {
    await using db = await joinCluster({ ...UNREACHABLE, ...timeout });
    const { code } = await db.get('a').catch((error) => error);
    expect(code).toBe('FERRIS_NO_QUORUM');
  },
  9_900,
);

test.each([0, -1, Number.NaN, '10' as never])('timeoutMs rejects %o', async (timeoutMs) => {
  await expect(joinCluster({ ...UNREACHABLE, timeoutMs })).rejects.toThrow('timeoutMs must be');
  await expect(connect([], { timeoutMs })).rejects.toThrow('timeoutMs must be');
});

test('patienceTicks', () => {
  const options = { coordinators: [1], patienceTicks: 7 };
  expect(new DatabaseClient(options, new Random(1), { send() {} }).totalTimeoutTicks).toBe(7);
});

test('copies and desk', () => {
  const cluster = new TestCluster({ coordinator: { copies: 2 } });
  expect(cluster.view.replicationFactor).toBe(2);
  const from = cluster.view.ranges[0]!.copies[0]!.node!;
  const to = cluster.view.servers.find(({ replicas }) => replicas === 0)!.node;
  cluster.call({ admin: 'split', at: 'm' });
  cluster.call({ admin: 'move', key: 'm', from, to });
  cluster.run(200);
  for (const range of cluster.state.map.ranges) expect(range.copies).toBe(range.replicas);

  const storage = cluster.world.node(to).program as StorageView;
  expect(storage.copies).toHaveLength(1);
  const leader = cluster.world.node(cluster.leader).program as CoordinatorView;
  expect(leader.desk).toBe(leader.handler);
  expectTypeOf<Copy>().toEqualTypeOf<Replica>();
  expectTypeOf<StoredCopy>().toEqualTypeOf<StoredReplica>();
});

test('places', () => {
  const cluster = new TestCluster();
  cluster.call({ run: 'get', key: 'a' });
  const { locations } = cluster.world.node(FIRST_CLIENT).program as ClientView;
  expect(locations[0]?.places).toHaveLength(3);
  expect(locations[0]?.places).toBe(locations[0]?.replicas);
});

test('sound, vouchedLoss and heldMoments', async () => {
  const cluster = new SimulatedCluster({ seed: 1 });
  await using distributed = cluster.open('utf8');
  await using embedded = await open({ files: memoryFiles(), encoding: 'utf8' });
  for (const db of [distributed, embedded]) {
    await db.put('a', '1');
    expect(await db.verify()).toMatchObject({ valid: true, sound: true });
    expect(db.report).toMatchObject({ lostDurableData: false, vouchedLoss: false });
  }
  await distributed.snapshot();
  expect([cluster.openSnapshots, cluster.heldMoments]).toEqual([1, 1]);
});
