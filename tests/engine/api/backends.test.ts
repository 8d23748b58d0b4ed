// Fixed cases that must hold on the local, worker and cluster backends; stress/ has the random ones.
// The last group of tests lists the intended differences, which the "Run a cluster" page documents.
// The limit on ageMsMax is tested in long-reads.test.ts.

import { describe, expect, test } from 'vitest';
import { type Database, memoryFiles, withVersionstamp } from '../../../engine/index.ts';
import { ISOLATIONS } from '../../../engine/txn/transaction-state.ts';
import { BACKENDS, type BackendName, openEmpty, opener, outcomeOf } from './backends.ts';
import { INVALID_CALLS } from './invalid-calls.ts';

const WITHOUT_MERGE_FUNCTION: typeof INVALID_CALLS = [(target) => target.merge('a', 'own', 'v')];

describe.each(BACKENDS)('%s', (backend) => {
  test('an invalid call has the same code and no effect, inside or outside a transaction', {
    tags: 'extended',
  }, async () => {
    const db = await opener(backend, 'bytes')();
    await db.put('z', 'kept');
    for (const call of [...INVALID_CALLS, ...WITHOUT_MERGE_FUNCTION]) {
      const code = await outcomeOf(() => call(db));
      expect(code, String(call)).toMatch(/^FERRIS_(INVALID_ARGUMENT|TOO_LARGE)$/);
      await db.transact(async (tx) => {
        expect(await outcomeOf(() => call(tx)), String(call)).toBe(code);
        tx.deleteRange({ prefix: 'm' });
      });
      expect(await db.scan({ encoding: 'utf8' }).all(), String(call)).toEqual([['z', 'kept']]);
    }
  });

  test('an invalid batch, an oversized transaction and a released snapshot are rejected', async () => {
    const db = await openEmpty(backend);
    const put = { type: 'put', key: 'a', value: '1' } as const;
    await expect(db.batch([put, { type: 'insert' } as never])).rejects.toThrow('INVALID_ARGUMENT');
    await expect(db.batch([put], { sync: 'always' as never })).rejects.toThrow('INVALID_ARGUMENT');
    const large = db.transact((tx) => tx.put('a', 'x'.repeat(60)), { bytesMax: 60 });
    await expect(large).rejects.toThrow('FERRIS_TOO_LARGE');
    const snapshot = await db.snapshot();
    expect(await snapshot.has('a')).toBe(false);
    await snapshot.release();
    await expect(snapshot.get('a')).rejects.toThrow('FERRIS_CLOSED');
  });

  test('versionstamps sort in commit order', async () => {
    const db = await openEmpty(backend);
    for (const isolation of ISOLATIONS)
      await db.transact((tx) => tx.put(withVersionstamp('log/'), isolation), { isolation });
    const entries = await db.scan({ keyEncoding: 'bytes' }).all();
    expect(entries.map(([, value]) => value)).toEqual(ISOLATIONS);
  });

  test('an expiry resolves a watch', async () => {
    const db = await openEmpty(backend);
    await db.put('a', 'expiring', { ttlMs: 2 });
    const watch = db.watch('a', { seen: 'expiring' });
    while (await db.has('a')) await db.delete('absent'); // a commit advances a cluster's clock
    await expect(watch).resolves.toBeUndefined();
  });

  test('a scan of several pages includes the writes of its transaction', async () => {
    const db = await openEmpty(backend);
    const keys = Array.from({ length: 1500 }, (_, i) => `k${1000 + i}`);
    await db.batch(keys.map((key) => ({ type: 'put', key, value: 'v'.repeat(60) })));
    const [forward, backward] = await db.transact(async (tx) => {
      tx.deleteRange({ gte: 'k1990', lt: 'k2010' });
      tx.put('k2400x', 'new');
      return [
        await tx.scan().all(),
        await Array.fromAsync(tx.scan({ reverse: true, limit: 1200 })),
      ];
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
    const chunks = await Array.fromAsync(db.export());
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
      () => Array.fromAsync(db.export()),
      () => Array.fromAsync(db.backup()),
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
    test.each(BACKENDS)(`${name}: %s`, { tags: 'extended' }, async (backend) => {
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
      const chunks = await Array.fromAsync(db.export());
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
