// Holds, which pin a version on storage servers for a client: what a hold sees, and when it ends.

import { expect, test } from 'vitest';
import { Random, SimulatedCluster, TICKS_PER_MS } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import {
  type DatabaseSetup,
  databaseMetrics,
  FIRST_STORAGE,
} from '../../../engine/sim/database/database-world.ts';

/** Flushes and compactions come every few writes. */
const SMALL = { memtableBytes: 1 << 11, tableBytes: 1 << 12 };

/** A few hundred of them are more than a page. */
const VALUE = 'v'.repeat(1_000);

function start({ server, ...setup }: DatabaseSetup = {}) {
  const cluster = new SimulatedCluster({
    seed: 9,
    storage: 3,
    ...setup,
    server: { store: SMALL, ...server },
  });
  const run = (ms: number) => cluster.act({ do: 'run', ticks: ms * TICKS_PER_MS });
  const metrics = () => Object.values(databaseMetrics(cluster.world).storage);
  const held = () => metrics().map(({ versionsHeld }) => versionsHeld);
  return { cluster, db: cluster.open('utf8'), run, metrics, held };
}

test('a hold preserves its version through compactions and expiry', {
  tags: 'extended',
}, async () => {
  const { db, run, metrics } = start();
  await db.put('short', 'alive', { ttlMs: 8_000 });
  await db.add('count', 3);
  for (let i = 0; i < 20; i++) await db.put(`key ${i}`, 'old');
  const snapshot = await db.snapshot();
  const before = await snapshot.scan().all();
  expect(before).toHaveLength(22);
  for (let i = 0; i < 400; i++) {
    await db.put(`key ${i % 20}`, `${i}`.repeat(50));
    await db.add('count');
    if (i % 50 === 0) run(2_000);
  }
  await db.deleteRange({ gte: 'key 5' });
  run(10_000);
  expect(await db.get('short')).toBeUndefined();
  expect(await snapshot.scan().all()).toEqual(before);
  const { versionsHeld, versionHeldSeconds } = metrics()[0]!;
  expect(versionsHeld).toBe(1);
  expect(versionHeldSeconds).toBeGreaterThan(25);
});

test('the hold of a dead client lapses, and a live client renews its hold', async () => {
  const { cluster, db, run, held } = start({ server: { holdTicks: 10_000 * TICKS_PER_MS } });
  await db.put('a', '1');
  await db.snapshot();
  await db.snapshot();
  run(60_000);
  expect(held()).toEqual([2, 2, 2]);
  cluster.act({ do: 'crash', node: FIRST_CLIENT });
  run(5_000);
  expect(held()).toEqual([2, 2, 2]);
  run(10_000);
  expect(held()).toEqual([0, 0, 0]);
});

test('a full disk releases holds, and the database continues', { tags: 'extended' }, async () => {
  const { db, run, held, metrics } = start({
    disk: { capacityBytes: 14 << 20 },
    server: { store: {} },
    client: { totalTimeoutTicks: 5_000 * TICKS_PER_MS },
  });
  const random = new Random(1);
  const overwrite = async () => {
    for (let i = 0; i < 300; i++) await db.put(`key ${i}`, random.bytes(10_000));
    run(3_000);
  };
  await overwrite();
  const snapshot = await db.snapshot();
  for (let i = 0; i < 4; i++) await overwrite();
  expect(held()).toEqual([0, 0, 0]);
  await expect(snapshot.get('key 1')).rejects.toMatchObject({ code: 'FERRIS_TOO_OLD' });
  for (const { storedBytes } of metrics()) expect(storedBytes).toBeLessThan(9 << 20);
});

test('abandoning a loop, stream or database releases its hold immediately', {
  tags: 'extended',
}, async () => {
  const { db, run, held } = start();
  await db.batch(
    Array.from({ length: 3_000 }, (_, i) => ({ type: 'put', key: `${i}`, value: VALUE })),
  );
  for await (const _ of db.scan()) {
    run(4_000);
    expect(held()).toEqual([1, 1, 1]);
    break;
  }
  const reader = db.export().getReader();
  await reader.read();
  run(100);
  expect(held()).toEqual([1, 1, 1]);
  await reader.cancel();
  run(100);
  expect(held()).toEqual([0, 0, 0]);
  await db.snapshot();
  expect(held()).toEqual([1, 1, 1]);
  await db.close();
  run(100);
  expect(held()).toEqual([0, 0, 0]);
});

test('a hold that is not read for a day is released', async () => {
  const { db, run, held } = start({
    client: { heldIdleTicks: 20_000 * TICKS_PER_MS },
    server: { holdTicks: 10_000 * TICKS_PER_MS },
  });
  await db.put('a', '1');
  const [read, forgotten] = [await db.snapshot(), await db.snapshot()];
  for (let i = 0; i < 6; i++) {
    run(10_000);
    expect(await read.get('a')).toBe('1');
  }
  expect(held()).toEqual([1, 1, 1]);
  await expect(forgotten.get('a')).rejects.toMatchObject({ code: 'FERRIS_TOO_OLD' });
});

test('a server keeps up to 1,000 holds and rejects further ones', {
  tags: 'extended',
}, async () => {
  const { db, held } = start({ client: { totalTimeoutTicks: 1_000 * TICKS_PER_MS } });
  const snapshots = await Promise.all(Array.from({ length: 1_000 }, () => db.snapshot()));
  expect(held()).toEqual([1_000, 1_000, 1_000]);
  await expect(db.snapshot()).rejects.toMatchObject({ code: 'FERRIS_NO_QUORUM' });
  await snapshots[0]?.release();
  await (await db.snapshot()).release();
});

test('a request that is repeated after the release takes no new hold', {
  tags: 'extended',
}, async () => {
  const { cluster, db, run, held } = start();
  await db.batch(
    Array.from({ length: 3_000 }, (_, i) => ({ type: 'put', key: `${i}`, value: VALUE })),
  );
  const path = { from: FIRST_CLIENT, to: FIRST_STORAGE };
  cluster.act({ do: 'sever', ...path });
  // The client learns of the failure here, so the loop starts before its hold is retried.
  await (await db.snapshot()).release();
  for await (const _ of db.scan()) {
    expect(held()).toEqual([0, 1, 1]);
    cluster.act({ do: 'mend', ...path });
    break;
  }
  run(1_000);
  expect(held()).toEqual([0, 0, 0]);
});
