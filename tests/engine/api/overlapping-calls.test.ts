// Cases in which an embedded database's features meet, reduced from what the stress test covers.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { TaskQueue } from '../../../engine/api/scheduling.ts';
import { concatBytes } from '../../../engine/base/bytes.ts';
import { type Database, memoryFiles, open, opfsFiles, restore } from '../../../engine/index.ts';
import { Disk } from '../env/opfs-disk.ts';
import { nextTick, openOnOpfs, outcomeOf } from './backends.ts';
import { Machine, SMALL } from './machine.ts';

const numbered = (count: number) => Array.from({ length: count }, (_, n) => `k${100 + n}`);
const putsOf = (keys: string[], value: string) =>
  keys.map((key) => ({ type: 'put' as const, key, value }));

async function exportOf(keys: string[], value = 'imported'): Promise<Uint8Array[]> {
  await using source = await open({ files: memoryFiles() });
  await source.batch(putsOf(keys, value));
  return await Array.fromAsync(source.export());
}

/** Writes each key as its own table. */
async function flushEach(
  db: Database<'utf8'>,
  keys: Iterable<string>,
  value = 'old',
): Promise<void> {
  for (const key of keys) {
    await db.put(key, value);
    await db.flush();
  }
}

function holds({ disk }: Machine, text: string): boolean {
  return disk.namesNow.some((name) => Buffer.from(disk.bytesOf(name)).includes(text));
}

function captureWarnings() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return () => warn.mock.calls.join();
}

describe.each(['at-once', 'manual'] as const)('compact, with syncs %s', (durability) => {
  test('removes the expired values of every range, even from a lone table', async () => {
    const machine = new Machine({ durability });
    await using db = await machine.open({ compaction: 'none' });
    for (const key of 'abc') {
      await db.put(key, `secret ${key}`, { ttlMs: 1 });
      await db.flush();
    }
    machine.nowMs = 1;
    const remains = (prefix: string) =>
      db.compact({ prefix }).then(() => holds(machine, `secret ${prefix}`));
    expect(await Promise.all([...'abc'].map(remains))).toEqual([false, false, false]);
  });

  test('fails only for the range that is corrupt', async () => {
    captureWarnings();
    const machine = new Machine({ durability });
    await using db = await machine.open({ compaction: 'none' });
    await flushEach(db, 'aabb');
    machine.disk.rot(machine.disk.list().find((name) => name.endsWith('.sst'))!, 70, 0);
    const calls = [...'ab'].map((prefix) => outcomeOf(() => db.compact({ prefix })));
    expect(await Promise.all(calls)).toEqual(['FERRIS_CORRUPTION', undefined]);
    expect(await db.stats()).toMatchObject({ compactions: 1 });
  });

  test('does not resolve if close abandons its work', { tags: 'extended' }, async () => {
    for (let ticks = 0; ticks < 16; ticks++) {
      const machine = new Machine({ durability });
      const db = await machine.open({ compaction: 'none', tableBytes: 256, blockBytes: 128 });
      await flushEach(db, 'a', 'secret');
      await flushEach(db, 'abc', 'x'.repeat(300));
      const outcome = outcomeOf(() => db.compact().then(() => holds(machine, 'secret')));
      for (let tick = 0; tick < ticks; tick++) await nextTick();
      await db.close();
      expect(await outcome).toBeOneOf([false, 'FERRIS_CLOSED']);
    }
  });

  test('finishes while every write fills a memtable', { tags: 'extended' }, async () => {
    await using db = await new Machine({ durability }).open({
      compaction: 'none',
      memtableBytes: 256,
      sync: 'none',
    });
    await flushEach(db, 'aa');
    const onCompacted = vi.fn();
    void outcomeOf(() => db.compact().then(onCompacted));
    for (let writes = 0; writes < 100; writes++)
      await db.transact((tx) => tx.put('b', 'x'.repeat(300)));
    expect(onCompacted).toHaveBeenCalled();
  });

  test('lets stopped writes continue between its calls', async () => {
    await using db = await new Machine({ durability }).open({ compaction: 'none' });
    await flushEach(db, 'aazzz');
    let compacted = 0;
    const calls = numbered(20).map(() => db.compact({ prefix: 'a' }).then(() => compacted++));
    await calls[0];
    await db.setOptions({
      compaction: 'leveled',
      level0Tables: 2,
      slowdownTables: 2,
      stopTables: 2,
    });
    await db.put('b', '1');
    expect(compacted).toBeLessThan(10);
    await Promise.all(calls);
  });
});

test('an unexpected error in background work is reported', async () => {
  const warnings = captureWarnings();
  const compactionFilter = () => {
    throw new TypeError('a bug in the filter');
  };
  await using db = await new Machine().open({ compactionFilter });
  await flushEach(db, 'aaaaa');
  expect(warnings()).toContain('TypeError: a bug in the filter');
});

test('a transaction conflicts with an import below a merged table', async () => {
  await using db = await new Machine().open();
  await flushEach(db, 'abcdwxyz');
  const chunks = await exportOf(['m']);
  const transaction = db.transact(
    async (tx) => {
      await tx.get('m');
      await db.import(chunks);
      await flushEach(db, ['z1', 'z2', 'z3']);
      await db.import(await exportOf(['0'])); // a new table makes the housekeeper look for small ones
      await expect.poll(() => db.stats(), { interval: 1 }).toMatchObject({ compactions: 1 });
      tx.put('m', 'default');
    },
    { triesMax: 1, ageMsMax: 100_000 },
  );
  await expect(transaction).rejects.toThrow('FERRIS_CONFLICT');
});

test('an import follows the writes that were called before it', async () => {
  await using db = await new Machine().open();
  const chunks = await exportOf(['a']);
  await nextTick();
  await Promise.all([db.delete('a'), db.import(chunks)]);
  expect(await db.get('a')).toBe('imported');
});

test('overlapping calls of retainChanges apply in order', async () => {
  await using db = await new Machine().open();
  await Promise.all([db.retainChanges({ bytesMax: 70_000 }), db.retainChanges({ ageMsMax: 5000 })]);
  expect((await db.changeLog())?.retention).toEqual({ bytesMax: 70_000, ageMsMax: 5000 });
  await Promise.all([db.retainChanges(), db.retainChanges(false)]);
  expect(await db.changeLog()).toBeUndefined();
});

test('a checkpoint can be repeated after the copy has compacted its tables', async () => {
  await using db = await new Machine().open({ compaction: 'none' });
  const files = memoryFiles();
  for (const value of 'xyz') {
    await flushEach(db, 'aaaa', value);
    await db.checkpoint(files);
    await using copy = await open({ files, encoding: 'utf8' });
    await copy.compact();
    expect(await copy.get('a')).toBe(value);
  }
});

test("a loop of transactSync with sync 'normal' syncs every second", async () => {
  await using db = await new Machine().open({ sync: 'normal' });
  const now = vi.spyOn(performance, 'now');
  for (let ms = 0; ms < 5000; ms += 50) {
    now.mockReturnValue(ms);
    db.transactSync((tx) => tx.put('a', '1'));
  }
  now.mockRestore();
  expect(await db.stats()).toMatchObject({ logSyncs: 5 });
});

test("concurrent transactions with sync 'normal' sync only when that is due", async () => {
  await using db = await new Machine().open({ sync: 'normal', syncEveryBytes: 4096 });
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const syncsAfter = async (...calls: [size: number, sync?: 'full'][]) => {
    const put = ([size, sync]: (typeof calls)[number]) =>
      db.transact((tx) => tx.put('a', 'x'.repeat(size)), { sync });
    await Promise.all(calls.map(put));
    return (await db.stats()).logSyncs;
  };
  expect(await syncsAfter([1], [1])).toBe(0);
  expect(await syncsAfter([3000], [3000])).toBe(1);
  expect(await syncsAfter([1, 'full'], [1])).toBe(2);
  expect(await syncsAfter([1], [1])).toBe(2);
  await expect.poll(async () => (await db.stats()).logSyncs).toBe(3);
});

test('a task that queues another task finishes first', async () => {
  const queue = new TaskQueue();
  const order: string[] = [];
  let inner: Promise<unknown> | undefined;
  await queue.run(async () => {
    inner = queue.run(async () => order.push('inner'));
    await nextTick();
    order.push('outer');
  });
  await inner;
  expect(order).toEqual(['outer', 'inner']);
});

test('a task that throws synchronously rejects, and later tasks run', async () => {
  const queue = new TaskQueue();
  const failing = queue.run(() => {
    throw new Error('failed');
  });
  await expect(failing).rejects.toThrow('failed');
  expect(await queue.run(async () => 'next')).toBe('next');
  expect(queue.isEmpty).toBe(true);
});

describe('on OPFS, calls wait for the pool of files', () => {
  const KEYS = numbered(24);
  const LARGE = 'x'.repeat(SMALL.tableBytes);
  const slowDisk = () => Object.assign(new Disk(), { openingMs: 1 });

  test.each<[string, (db: Database<'utf8'>) => Promise<unknown>]>([
    [
      'transactions',
      (db) => Promise.all(KEYS.map((key) => db.transact((tx) => tx.put(key, LARGE)))),
    ],
    [
      'imports',
      async (db) => {
        const exports = await Promise.all(KEYS.map((key) => exportOf([key])));
        await Promise.all(exports.map((chunks) => db.import(chunks)));
      },
    ],
    [
      'a compaction of large values',
      async (db) => {
        await flushEach(db, KEYS, LARGE);
        await db.compact();
        expect((await db.stats()).levels[0]?.tables).toBe(0);
      },
    ],
  ])('%s', async (_, write) => {
    await using db = await openOnOpfs('local', slowDisk(), { ...SMALL, encoding: 'utf8' });
    await write(db);
    expect(await db.scan().all()).toHaveLength(KEYS.length);
  });

  test('a restore from a single chunk', async () => {
    await using db = await new Machine().open({ compaction: 'none' });
    await flushEach(db, KEYS);
    const backup = concatBytes(...(await Array.fromAsync(db.backup())));
    const parentOf = (child: unknown) => ({ getDirectoryHandle: async () => child });
    const root = parentOf(parentOf(slowDisk().directory));
    vi.stubGlobal('navigator', { storage: { getDirectory: async () => root } });
    onTestFinished(() => void vi.unstubAllGlobals());
    expect(await restore([backup], opfsFiles('copy'))).toMatchObject({ files: KEYS.length + 2 });
  });
});

test('overlapping checkpoints to one destination run in turn', async () => {
  const files = memoryFiles();
  await using db = await open({ files: memoryFiles() });
  const slow = { ...files, mount: () => files.mount().finally(nextTick) };
  await Promise.all([...'abc'].flatMap((value) => [db.put('key', value), db.checkpoint(slow)]));
  await using copy = await open({ files, encoding: 'utf8' });
  expect(await copy.get('key')).toBe('c');
});

test('a write settles if the next part of its group rotates the log and then fails', async () => {
  const machine = new Machine();
  await using db = await machine.open({ memtableBytes: 256 });
  await db.put('first', '');
  machine.disk.limit(machine.disk.usedBytes + 2000);
  const outcomes: unknown[] = [];
  for (const [index, size] of [300, 5000].entries()) {
    const commit = db.transact(async (tx) => {
      await tx.get('first');
      tx.put(`k${index}`, 'x'.repeat(size));
    });
    void outcomeOf(() => commit.then(() => 'committed')).then((outcome) => {
      outcomes[index] = outcome;
    });
  }
  await expect.poll(() => outcomes).toEqual(['committed', 'FERRIS_NO_SPACE']);
});
