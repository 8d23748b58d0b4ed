// `verify` on a cluster. The swarm scenario `database-verify` checks it under concurrent changes.

import { expect, test } from 'vitest';
import type { ClusterVerifyReport } from '../../../engine/api/cluster/cluster-admin.ts';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { userKey } from '../../../engine/distributed/storage/keys.ts';
import type { StorageView } from '../../../engine/distributed/storage/view.ts';
import { SimulatedCluster, TICKS_PER_MS } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import type { Store } from '../../../engine/lsm/store.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseMetrics, programOf } from '../../../engine/sim/database/database-world.ts';

const stored = (key: string): Uint8Array => userKey(utf8(key));

/** Starts a cluster with the keys a and b in one range, and m and x in another. */
async function start() {
  const cluster = new SimulatedCluster({ seed: 1, coordinator: { balances: false } });
  const db = cluster.open('utf8');
  const run = (ms: number): void => cluster.act({ do: 'run', ticks: ms * TICKS_PER_MS });
  for (const key of ['a', 'b', 'm', 'x']) await db.put(key, '1');
  cluster.act({ do: 'command', node: FIRST_CLIENT, command: { admin: 'split', at: 'm' } });
  run(100);
  return {
    cluster,
    db,
    run,
    verify: () => db.verify() as Promise<ClusterVerifyReport>,
    /** Changes one replica behind its server's back. The next commit makes the change visible. */
    async tamper(node: number, fill: (batch: Batch) => void): Promise<void> {
      const batch = new Batch();
      fill(batch);
      (programOf<StorageView>(cluster.world, node)!.store as Store).write(batch, 'none');
      await db.put('a', '1');
    },
  };
}

test('equal replicas are valid, and no version stays held', async () => {
  const { cluster, run, verify } = await start();
  const report = await verify();
  expect(report).toMatchObject({ valid: true, problems: [], files: [], entries: 4, bytes: 8 });
  expect(report.ranges.map(({ groups }) => groups)).toEqual([[[11, 12, 13]], [[11, 12, 13]]]);
  run(100);
  const servers = Object.values(databaseMetrics(cluster.world).storage);
  expect(servers.map(({ versionsHeld }) => versionsHeld)).toEqual([0, 0, 0]);
});

test.each<[string, string, (batch: Batch) => void]>([
  ['another value', 'x', (batch) => batch.put(stored('x'), utf8('2'))],
  ['a missing key', 'm', (batch) => batch.delete(stored('m'))],
  ['an extra last key', 'z', (batch) => batch.put(stored('z'), utf8(''))],
  ['an expiry time', 'x', (batch) => batch.putExpiring(stored('x'), utf8('1'), 1e9)],
])('a replica with %s is named', async (_name, key, fill) => {
  const { tamper, verify } = await start();
  await tamper(11, fill);
  const { valid, problems, ranges } = await verify();
  expect(valid).toBe(false);
  expect(ranges).toMatchObject([
    { differingKeys: 0 },
    { differingKeys: 1, firstDifferingKey: utf8(key), groups: [[12, 13], [11]] },
  ]);
  expect(problems).toEqual([
    {
      file: 'range from "m" to the end',
      code: 'FERRIS_CORRUPTION',
      message: expect.stringMatching(
        `on storage server 11 differs from that on storage servers 12 and 13 .* key "${key}"; stop that server`,
      ),
    },
  ]);
});

test('without a majority no server is blamed, and writing the keys repairs them', async () => {
  const { db, tamper, verify } = await start();
  await tamper(11, (batch) => batch.put(stored('x'), utf8('2')));
  await tamper(12, (batch) => batch.delete(stored('m')));
  const { problems } = await verify();
  expect(problems).toHaveLength(1);
  expect(problems[0]?.message).toMatch(/in 2 keys, starting with "m", and no majority agrees/);
  await db.put('x', '3');
  await db.delete('m');
  expect((await verify()).valid).toBe(true);
});

test('a replica that is down is reported, and the others are still compared', async () => {
  const { cluster, tamper, verify } = await start();
  await tamper(11, (batch) => batch.delete(stored('x')));
  cluster.act({ do: 'crash', node: 13 });
  const { valid, problems, ranges } = await verify();
  const skipped = [{ node: 13, reason: 'no response' }];
  expect(valid).toBe(false);
  expect(ranges).toMatchObject([
    { groups: [[11, 12]], skipped },
    { groups: [[11], [12]], skipped },
  ]);
  expect(problems.map(({ code }) => code)).toEqual([
    'FERRIS_NO_QUORUM',
    'FERRIS_CORRUPTION',
    'FERRIS_NO_QUORUM',
  ]);
  expect(problems[0]?.message).toMatch(/^storage server 13 was not compared/);
});

test('replicas whose pages end at different keys are compared beyond the version window', {
  tags: 'extended',
}, async () => {
  const { cluster, db, run, tamper, verify } = await start();
  for (let i = 10; i < 30; i++) await db.put(`n${i}`, 'v'.repeat(60_000));
  await db.put('o', 'expires during the comparison', { ttlMs: 3_000 });
  await tamper(12, (batch) => batch.delete(stored('n12')));
  cluster.act({ do: 'network', options: { bandwidthBytesPerMs: 125 } });
  const verifying = verify();
  for (let i = 0; i < 8; i++) {
    await db.put('x', `${i}`);
    run(1_000);
  }
  const [, range] = (await verifying).ranges;
  expect(range).toMatchObject({ entries: 23, differingKeys: 1, groups: [[11, 13], [12]] });
  expect(range?.skipped).toEqual([]);
  expect(text(range!.firstDifferingKey!)).toBe('n12');
});

test('a server that restarts during the comparison is not reported as different', {
  tags: 'extended',
}, async () => {
  const { cluster, db, run, verify } = await start();
  for (let i = 10; i < 30; i++) await db.put(`c${i}`, 'v'.repeat(60_000));
  cluster.act({ do: 'network', options: { bandwidthBytesPerMs: 1_250 } });
  const verifying = verify();
  await db.put('a', '2');
  await db.put('b', '2');
  run(300);
  cluster.act({ do: 'crash', node: 12 });
  cluster.act({ do: 'restart', node: 12 });
  expect((await verifying).ranges).toMatchObject([
    { differingKeys: 0, groups: [[11, 13]], skipped: [{ node: 12, reason: 'version lost' }] },
    { differingKeys: 0, groups: [[11, 12, 13]], skipped: [] },
  ]);
});
