// `getSync`, `scanSync` and `transactSync`, and the ownership of the bytes that reads return.

import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  memoryFiles,
  open,
  type SyncTransaction,
  type Transaction,
  withVersionstamp,
} from '../../../engine/index.ts';
import { Disk } from '../env/opfs-disk.ts';
import { nextTick, openEmpty, openOnOpfs, outcomeOf } from './backends.ts';

const SMALL = { memtableBytes: 1 << 12, tableBytes: 1 << 13, levelBytes: 1 << 15 };
const BORROW = { encoding: 'bytes', borrow: true } as const;

async function openText(options = {}) {
  const db = await open({ files: memoryFiles(), encoding: 'utf8', ...options });
  onTestFinished(() => db.close());
  return db;
}

test('synchronous calls agree with asynchronous ones on random transactions', {
  tags: 'extended',
}, async () => {
  const key = fc.constantFrom('', 'a', 'ab', 'b', 'c', 'é', 'z'.repeat(70));
  const range = fc.record({ gte: key, lt: key }, { requiredKeys: ['gte'] });
  const step = fc.record({ kind: fc.nat(4), key, range, reverse: fc.boolean(), limit: fc.nat(8) });
  const [left, right] = [await openText(SMALL), await openText(SMALL)];
  for (const steps of await fc.sample(fc.array(step), { numRuns: 80, seed: 1 })) {
    const write = (
      tx: SyncTransaction<'utf8'>,
      { kind, key, range, limit }: (typeof steps)[number],
    ) => {
      if (kind === 0) tx.delete(key);
      else if (kind === 1) tx.deleteRange(range);
      else if (kind === 2) tx.xor(key, 'A');
      else tx.put(key, 'v'.repeat(20 * limit));
    };
    const expected: unknown[] = [];
    await left.transact(async (tx) => {
      for (const each of steps) {
        const { range, reverse, limit } = each;
        expected.push(await tx.get(each.key), await tx.scan({ ...range, reverse, limit }).all());
        write(tx, each);
      }
    });
    const actual: unknown[] = [];
    right.transactSync((tx) => {
      for (const each of steps) {
        const { range, reverse, limit } = each;
        actual.push(tx.getSync(each.key), [...tx.scanSync({ ...range, reverse, limit })]);
        write(tx, each);
      }
    });
    expect(actual).toEqual(expected);
    expect([...right.scanSync()]).toEqual(await left.scan().all());
  }
  expect(await right.stats()).toMatchObject({ pinnedRunSets: 0, snapshots: 0 });
});

test.each(['worker', 'cluster'] as const)('a %s names the call to use instead', async (backend) => {
  const db = await openEmpty(backend);
  expect(() => db.scanSync()).toThrow(/FERRIS_UNSUPPORTED.*scan\(\)/);
  expect(() => db.transactSync(() => {})).toThrow(/FERRIS_UNSUPPORTED.*transact\(\)/);
  await expect(db.transact((tx) => tx.getSync('a'))).rejects.toThrow(/FERRIS_UNSUPPORTED/);
});

describe('scanSync', () => {
  test('keeps its snapshot through writes and compactions, and releases it on exit', async () => {
    const db = await openText();
    for (const key of 'abc') await db.put(key, 'old');
    const values = [];
    for (const [key, value] of db.scanSync()) {
      values.push(value);
      db.transactSync((tx) => tx.deleteRange({ gte: '' }));
      await db.compact();
      if (key === 'b') break;
    }
    expect(values).toEqual(['old', 'old']);
    expect((await db.stats()).pinnedRunSets).toBe(0);
  });

  test('fails once the database is closed or its signal is aborted', async () => {
    const db = await openText();
    for (const key of 'ab') await db.put(key, '');
    const signal = AbortSignal.abort(new Error('enough'));
    expect(() => [...db.scanSync({ signal })]).toThrow('enough');
    const scan = db.scanSync();
    scan.next();
    await db.close();
    expect(() => scan.next()).toThrow('FERRIS_CLOSED');
  });
});

describe('returned bytes', () => {
  test('have their own buffer by default', async () => {
    const db = await openText({ encoding: 'bytes' });
    await db.put('k'.repeat(100), 'v'.repeat(100));
    const inTransaction = db.transactSync((tx) => [...tx.scanSync()]);
    const all: Uint8Array[] = [
      ...db.scanSync(),
      ...(await db.scan().all()),
      ...inTransaction,
    ].flat() as never;
    expect(all.map((bytes) => bytes.buffer.byteLength)).toEqual(Array(6).fill(100));
    expect(new Set(all.map((bytes) => bytes.buffer)).size).toBe(6);
  });

  test('are reused when borrowed, except by scans that overlap', async () => {
    const db = await openText();
    for (const key of 'ab') await db.put(key, key);
    expect(db.getSync('a', BORROW)).toBe(db.getSync('b', BORROW));
    const pairs = [];
    for (const [outer] of db.scanSync(BORROW))
      for (const [inner] of db.scanSync(BORROW))
        pairs.push(String.fromCharCode(...outer, ...inner));
    expect(pairs).toEqual(['aa', 'ab', 'ba', 'bb']);
  });

  test('cannot damage the store when borrowed and then modified or transferred', async () => {
    const db = await openText();
    for (const size of [100, 0, 3, 200]) await db.put(`key ${size}`, 'v'.repeat(size));
    const before = await db.scan().all();
    const damage = (bytes: Uint8Array) =>
      structuredClone(bytes.fill(0), { transfer: [bytes.buffer] });
    for (let round = 0; round < 2; round++) {
      for (const entry of db.scanSync(BORROW)) entry.forEach(damage);
      damage(db.getSync('key 100', BORROW)!);
      await db.flush();
    }
    expect(await db.scan().all()).toEqual(before);
  });

  test('stay distinct if a merge function reuses its result', async () => {
    const result = new Uint8Array(1);
    const db = await openText({ merge: (key: Uint8Array) => result.fill(key[0]!) });
    for (const key of 'ab') await db.merge(key, 'own', '');
    expect((await db.scan().all()).join(' ')).toBe('a,a b,b');
  });
});

describe('transactSync', () => {
  test('follows pending writes, is durable on return, and wakes watches', async () => {
    const db = await openText();
    const watch = db.watch('b', { seen: undefined });
    const pending = db.put('a', '1');
    const onCommit = vi.fn();
    db.transactSync((tx) => {
      tx.put('b', tx.getSync('a')!);
      tx.put('stamp', withVersionstamp(''));
      tx.onCommit(onCommit);
    });
    expect(await db.stats()).toMatchObject({ lastSequence: 3, durableSequence: 3 });
    await Promise.all([watch, pending]);
    expect(db.getSync('b')).toBe('1');
    expect(onCommit.mock.calls).toEqual([[{ versionstamp: db.getSync('stamp', BORROW) }]]);
  });

  test('loses no update among asynchronous transactions that read synchronously', async () => {
    const db = await openText();
    const increment = async (i: number) => {
      await db.transact(async (tx) => {
        const seen = i % 2 ? tx.getSync('n') : [...tx.scanSync()][0]?.[1];
        await nextTick();
        tx.put('n', `${seen ?? ''}x`);
      });
      db.transactSync((tx) => tx.put('n', `${tx.getSync('n')}x`));
    };
    await Promise.all([0, 1, 2, 3].map(increment));
    expect(db.getSync('n')).toHaveLength(8);
  });

  test('writes nothing and holds nothing after misuse', async () => {
    const [db, other] = [await openText({ shared: true }), await openText()];
    await db.put('old', '');
    const misuses: ((tx: Transaction) => unknown)[] = [
      (tx) => tx.get('a'),
      (tx) => tx.scan(),
      (tx) => void (async () => tx.get('a'))().catch(() => {}),
      async (tx) => tx.put(await 'late', ''),
      () => db.transactSync(() => {}),
      () => other.transactSync(() => db.transactSync(() => {})),
    ];
    for (const misuse of misuses) {
      const run = () =>
        db.transactSync((tx) => {
          tx.put('a', '1');
          tx.scanSync().next();
          return misuse(tx as never);
        });
      expect(run).toThrow('FERRIS_INVALID_ARGUMENT');
    }
    expect(() => db.transactSync((tx) => tx).put('a', '')).toThrow('FERRIS_CLOSED');
    expect(await db.stats()).toMatchObject({ lastSequence: 1, pinnedRunSets: 0 });
  });

  test('is aborted by a write that bypasses tx, except in onCommit', async () => {
    const db = await openText();
    let written: Promise<unknown> | undefined;
    const bypass = () =>
      db.transactSync((tx) => {
        tx.put('a', '1');
        written = outcomeOf(() => db.put('b', '1'));
      });
    expect(bypass).toThrow('write through tx');
    expect(await written).toBe('FERRIS_INVALID_ARGUMENT');
    db.transactSync((tx) => tx.onCommit(() => void db.put('c', '1')));
    await expect.poll(() => db.scan().all()).toEqual([['c', '1']]);
  });

  test('rejects an unknown sync mode instead of committing in the default mode', async () => {
    const db = await openText({ sync: 'none' });
    const write = () => db.transactSync((tx) => tx.put('a', '1'), { sync: true as never });
    expect(await outcomeOf(write)).toBe('FERRIS_INVALID_ARGUMENT');
    expect(db.getSync('a')).toBeUndefined();
  });

  test('keeps level 0 bounded in a loop that never yields', { tags: 'extended' }, async () => {
    const db = await openText({ ...SMALL, sync: 'none', stopTables: 12 });
    for (let i = 0; i < 2000; i++)
      db.transactSync((tx) => tx.put(`key ${(i * 37) % 500}`, 'v'.repeat(100)));
    const { flushes, readAmplification } = await db.properties();
    expect(flushes).toBeGreaterThan(40);
    expect(readAmplification).toBeLessThan(16);
  });

  test('continues after a flush when such a loop has used up the spare OPFS files', async () => {
    const db = await openOnOpfs('local', new Disk(), { ...SMALL, sync: 'none' });
    let count = 0;
    const fill = () => {
      for (; ; count++) db.transactSync((tx) => tx.put(`key ${count}`, 'v'.repeat(100)));
    };
    for (let round = 0; round < 3; round++) {
      const before = count;
      expect(await outcomeOf(fill)).toBe('FERRIS_NO_SPACE');
      expect(count).toBeGreaterThan(before);
      await db.flush();
    }
    expect([...db.scanSync()]).toHaveLength(count);
    await db.close();
  });
});
