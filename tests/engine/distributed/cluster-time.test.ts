// Expiry after an outage, and when the coordinators' wall clocks step. A sleep is a forward step.

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../../engine/console/simulated-cluster.ts';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import type { CommitPath } from '../../../engine/distributed/records.ts';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { oneIn } from '../../support/tiers.ts';

const HOUR_MS = 3_600_000;
const OUTAGE_MS = 10_000;
const COORDINATORS = [1, 2, 3];

async function start(commitPath?: CommitPath) {
  const changes: string[] = [];
  const cluster = new SimulatedCluster({
    seed: 3,
    coordinator: { windowTicks: 1_000 * TICKS_PER_MS, commitPath },
    trace: (event) => event.type === 'coordinator.clock' && changes.push(event.change),
  });
  const db = cluster.open('utf8');
  await db.put('first', '1');
  const run = (ms: number) => cluster.act({ do: 'run', ticks: ms * TICKS_PER_MS });
  const step = (ms: number) => {
    for (const node of COORDINATORS)
      cluster.act({ do: 'clock', node, wallStepTicks: ms * TICKS_PER_MS });
    run(300);
  };
  return { cluster, db, run, step, changes };
}

test('sleep counts toward a TTL, and a later restart does not count it again', {
  tags: 'extended',
}, async () => {
  const { cluster, db, step, changes } = await start();
  await db.put('before', '1', { ttlMs: HOUR_MS / 2 });
  step(HOUR_MS);
  expect(await db.get('before')).toBeUndefined();
  await db.put('after', '1', { ttlMs: HOUR_MS / 2 });
  for (const node of COORDINATORS) cluster.act({ do: 'restart', node });
  await db.put('other', '1');
  expect(await db.get('after')).toBe('1');
  expect(changes).toEqual(['jumped forward']);
});

test('a forward step does not expire a session that is in use', async () => {
  const { db, run, step } = await start();
  step(HOUR_MS);
  run(2_000);
  await expect(db.put('a', '1')).resolves.toBeUndefined();
});

test.each(['no failure', 'a failover', 'a restart'])(
  'values expire after a backward step and %s',
  async (failure) => {
    const { cluster, db, run, step, changes } = await start();
    step(HOUR_MS);
    await db.put('a', '1', { ttlMs: 3_000 });
    step(-HOUR_MS);
    for (const node of COORDINATORS) {
      const { raft } = cluster.world.node(node).program as CoordinatorView;
      if (failure === 'a restart') cluster.act({ do: 'restart', node });
      if (failure === 'a failover' && raft?.role === 'leader') cluster.act({ do: 'crash', node });
    }
    expect(await db.get('a')).toBe('1');
    run(3_300);
    expect(await db.get('a')).toBeUndefined();
    expect(changes).toContain('behind');
  },
);

test('correcting a backward step expires nothing early', async () => {
  const { db, step } = await start();
  step(-HOUR_MS);
  await db.put('a', '1', { ttlMs: 5_000 });
  step(HOUR_MS);
  expect(await db.get('a')).toBe('1');
});

type Started = Awaited<ReturnType<typeof start>>;

/** Ways in which ten seconds pass while the log's time stands still. */
const OUTAGES: Record<string, (started: Started) => void> = {
  downtime({ cluster, run }) {
    for (const node of COORDINATORS) cluster.act({ do: 'crash', node });
    run(OUTAGE_MS);
    for (const node of COORDINATORS) cluster.act({ do: 'restart', node });
  },
  'a long election'({ cluster, run }) {
    cluster.act({ do: 'partition', groups: COORDINATORS.map((node) => [node]) });
    run(OUTAGE_MS);
    cluster.act({ do: 'heal' });
  },
  sleep({ cluster }) {
    for (const node of COORDINATORS)
      cluster.act({ do: 'clock', node, wallStepTicks: OUTAGE_MS * TICKS_PER_MS });
  },
};

/** Each returns whether it saw the key "a". */
const READS: Record<string, (db: Started['db']) => Promise<boolean>> = {
  get: (db) => db.has('a'),
  scan: async (db) => (await db.scan({ prefix: 'a' }).all()).length > 0,
  async snapshot(db) {
    await using snapshot = await db.snapshot();
    return await snapshot.has('a');
  },
  'a read after an add': (db) =>
    db.transact(async (tx) => {
      tx.add('a', 1);
      return (await tx.getNumber('a')) !== 1n;
    }),
};

const AFTER_OUTAGES = (['direct', 'proxies', 'log-servers'] as const).flatMap((path) =>
  Object.keys(OUTAGES).flatMap((outage) =>
    Object.keys(READS).map((read) => ({ read, outage, path })),
  ),
);

test.each(oneIn(13, AFTER_OUTAGES))(
  '$read misses a value that expired during $outage, on the path $path',
  async ({ read, outage, path }) => {
    const started = await start(path);
    await started.db.put('a', '1', { ttlMs: 2_000 });
    OUTAGES[outage]!(started);
    expect(await READS[read]!(started.db)).toBe(false);
  },
);

test('reads continue although the log always lags behind the clock', async () => {
  const { cluster, db, run } = await start();
  await db.put('a', '1', { ttlMs: HOUR_MS });
  for (const node of COORDINATORS) {
    const { raft } = cluster.world.node(node).program as CoordinatorView;
    if (raft?.role !== 'leader')
      cluster.act({ do: 'disk', node, fault: 'slow', syncTicks: 1_500 * TICKS_PER_MS });
  }
  run(2_000);
  expect(await db.get('a')).toBe('1');
});

test('reads continue while the log cannot commit, and wait again once it can', async () => {
  const started = await start();
  const { cluster, db, run } = started;
  await db.put('lease', '1', { ttlMs: HOUR_MS });
  for (const node of COORDINATORS)
    cluster.act({ do: 'disk', node, fault: 'slow', syncTicks: 20_000 * TICKS_PER_MS });
  run(2_000);
  expect(await db.get('first')).toBe('1');
  const sinceTicks = cluster.world.nowTicks;
  expect(await db.get('lease')).toBe('1');
  expect(cluster.world.nowTicks - sinceTicks).toBeLessThan(100 * TICKS_PER_MS);

  for (const node of COORDINATORS) cluster.act({ do: 'disk', node, fault: 'slow', syncTicks: 1 });
  run(20_000);
  await db.put('a', '1', { ttlMs: 2_000 });
  OUTAGES.sleep!(started);
  expect(await db.has('a')).toBe(false);
});
