// Runs the same calls on the local, worker and cluster backends and compares the results, error
// codes and final contents. The last group of tests lists the intended differences, which the
// "Run a cluster" page documents for users.
//
// Four differences depend on timing, so the random steps avoid them instead of asserting them:
//
// 1. A cluster may commit concurrent writes in any order. The other backends use call order.
// 2. Versionstamps increase on every backend, but their values differ.
// 3. A cluster assigns a read version when the first read arrives, not when it is issued.
// 4. An idle cluster expires a value up to about a second late.
//
// The limit on ageMsMax is tested in long-reads.test.ts.

import { describe, expect, test } from 'vitest';
import { type Database, memoryFiles, Random } from '../../../engine/index.ts';
import { sampleSize } from '../../support/tiers.ts';
import { BACKENDS, type BackendName, collect, openEmpty, opener, outcomeOf } from './backends.ts';
import { INVALID_CALLS, STEPS } from './differential-steps.ts';

const SEEDS = Array.from({ length: sampleSize(3, 100) }, (_, i) => i + 1);
const STEP_COUNT = 100;
/** Transactions have the most combinations, so they are drawn more often. */
const STEP_NAMES = [...Object.keys(STEPS), 'batch', ...Array<string>(6).fill('transaction')];

test.each(SEEDS)(
  'seed %i: all backends return the same results',
  { tags: 'extended' },
  async (seed) => {
    const databases: Database[] = [];
    for (const backend of BACKENDS) databases.push(await opener(backend, 'bytes', seed)());
    const random = new Random(seed);
    for (let i = 0; i < STEP_COUNT; i++) {
      const name = random.pick(STEP_NAMES);
      const stepSeed = random.u32();
      const [local, worker, cluster] = await Promise.all(
        databases.map(async (db) => ({
          outcome: await outcomeOf(() => STEPS[name]!(db, new Random(stepSeed))),
          contents: await db.scan().all(),
        })),
      );
      expect(worker, `step ${i} (${name}) on the worker`).toEqual(local);
      expect(cluster, `step ${i} (${name}) on the cluster`).toEqual(local);
    }
  },
);

describe.each(BACKENDS)('%s', (backend) => {
  test('an invalid call has the same code and no effect, inside or outside a transaction', async () => {
    const db = await opener(backend, 'bytes')();
    await db.put('z', 'kept');
    for (const call of INVALID_CALLS) {
      const code = await outcomeOf(() => call(db));
      expect(code, String(call)).toMatch(/^FERRIS_(INVALID_ARGUMENT|TOO_LARGE)$/);
      await db.transact(async (tx) => {
        expect(await outcomeOf(() => call(tx)), String(call)).toBe(code);
        tx.deleteRange({ prefix: 'm' });
      });
      expect(await db.scan({ encoding: 'utf8' }).all(), String(call)).toEqual([['z', 'kept']]);
    }
  });

  test('a scan of several pages includes the writes of its transaction', async () => {
    const db = await openEmpty(backend);
    const keys = Array.from({ length: 1500 }, (_, i) => `k${1000 + i}`);
    await db.batch(keys.map((key) => ({ type: 'put', key, value: 'v'.repeat(60) })));
    const [forward, backward] = await db.transact(async (tx) => {
      tx.deleteRange({ gte: 'k1990', lt: 'k2010' });
      tx.put('k2400x', 'new');
      return [await tx.scan().all(), await collect(tx.scan({ reverse: true, limit: 1200 }))];
    });
    const stored = await db.scan().all();
    expect(stored).toHaveLength(1481);
    expect(forward).toEqual(stored);
    expect(backward).toEqual(stored.reverse().slice(0, 1200));
  });

  test('close waits for reads and writes in flight, and rejects watches', async () => {
    const open = opener(backend, 'utf8');
    const db = await open();
    await db.put('a', '1');
    const watch = outcomeOf(() => db.watch('a', { seen: '1' }));
    const reads = Promise.all([db.get('a'), db.scan({ prefix: 'a' }).all()]);
    let acknowledged = 0;
    for (let i = 0; i < 100; i++) void db.add('n').then(() => acknowledged++);
    void db.close();
    const late = outcomeOf(() => db.add('n'));
    await db.close();
    expect(await (await open()).getNumber('n')).toBe(100n);
    expect(acknowledged).toBe(100);
    expect(await reads).toEqual(['1', [['a', '1']]]);
    expect([await watch, await late]).toEqual(['FERRIS_CLOSED', 'FERRIS_CLOSED']);
  });

  test('close aborts a transaction whose function is still running', async () => {
    const open = opener(backend, 'utf8');
    const db = await open();
    const transaction = db.transact(async (tx) => {
      await tx.get('a');
      tx.put('a', '1');
      await db.close();
    });
    await expect(transaction).rejects.toThrow('FERRIS_CLOSED: this database is closed');
    expect(await (await open()).has('a')).toBe(false);
  });

  test('calls after close fail with FERRIS_CLOSED', async () => {
    const db = await openEmpty(backend);
    const snapshot = await db.snapshot();
    const chunks = await collect(db.export());
    await db.close();
    const calls: (() => unknown)[] = [
      () => db.put('a', '1'),
      () => db.batch([]),
      () => db.get('a'),
      () => db.scan().all(),
      () => db.watch('a', { seen: undefined }),
      () => db.snapshot(),
      () => snapshot.get('a'),
      () => db.transact((tx) => tx.get('a')),
      () => db.transact((tx) => tx.put('a', '1')),
      () => db.import(chunks),
      () => collect(db.export()),
      () => collect(db.backup()),
    ];
    for (const call of calls) expect(await outcomeOf(call), String(call)).toBe('FERRIS_CLOSED');
    await snapshot.release();
  });
});

describe('intended differences', () => {
  function differs(
    name: string,
    expected: Record<BackendName, unknown>,
    call: (db: Database<'utf8'>) => Promise<unknown>,
  ): void {
    test.each(BACKENDS)(`${name}: %s`, async (backend) => {
      const db = await openEmpty(backend);
      expect((await outcomeOf(() => call(db))) ?? 'ok').toEqual(expected[backend]);
    });
  }

  const notOnCluster = { local: 'ok', worker: 'ok', cluster: 'FERRIS_UNSUPPORTED' };
  for (const name of ['flush', 'compact', 'stats', 'properties', 'crash'] as const)
    differs(name, notOnCluster, async (db) => void (await db[name]()));
  differs('setOptions', notOnCluster, async (db) => void (await db.setOptions({})));
  differs(
    'verify',
    { local: true, worker: true, cluster: true },
    async (db) => (await db.verify()).valid,
  );

  differs(
    'checkpoint',
    { local: 'ok', worker: 'FERRIS_UNSUPPORTED', cluster: 'FERRIS_UNSUPPORTED' },
    async (db) => void (await db.checkpoint(memoryFiles())),
  );

  differs('a batch over 16 MiB', { local: 'ok', worker: 'ok', cluster: 'FERRIS_TOO_LARGE' }, (db) =>
    db.batch(['a', 'b'].map((key) => ({ type: 'put', key, value: new Uint8Array(8 << 20) }))),
  );

  differs(
    'a failed import leaves entries behind',
    { local: false, worker: false, cluster: true },
    async (db) => {
      await db.put('a', '1');
      const chunks = await collect(db.export());
      await db.delete('a');
      await expect(db.import(chunks.slice(0, -1))).rejects.toThrow('FERRIS_CORRUPTION');
      return db.has('a');
    },
  );

  differs(
    'an unbounded range delete past the last key conflicts with a read',
    { local: 'ok', worker: 'ok', cluster: 'FERRIS_CONFLICT' },
    (db) =>
      db.transact(
        async (tx) => {
          await tx.get('z');
          await db.deleteRange({ gte: 'm' });
          tx.put('a', '1');
        },
        { triesMax: 1 },
      ),
  );

  differs(
    'a read-only transaction returns after close',
    { local: 'FERRIS_CLOSED', worker: 'FERRIS_CLOSED', cluster: 'ok' },
    (db) =>
      db.transact(async (tx) => {
        await tx.get('a');
        await db.close();
      }),
  );
});
