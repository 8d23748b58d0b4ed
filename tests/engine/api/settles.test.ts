// Database promises always settle with the correct outcome: with delayed durability, on failing
// disks, under concurrent writes, and on close.

import { expect, test } from 'vitest';
import { Database } from '../../../engine/api/database.ts';
import { LocalBackend } from '../../../engine/api/local/local-backend.ts';
import { open } from '../../../engine/api/open.ts';
import { FerrisError, isFerrisError } from '../../../engine/base/errors.ts';
import { Random } from '../../../engine/base/random.ts';
import type { Volume } from '../../../engine/env/files.ts';
import { memoryFiles } from '../../../engine/env/files-memory.ts';
import { FaultyFiles, type FaultyOptions } from '../../../engine/env/simulated/files-faulty.ts';
import type { StoreOptions } from '../../../engine/lsm/options.ts';
import { Store } from '../../../engine/lsm/store.ts';
import type { EngineEvent } from '../../../engine/trace/events.ts';

const codeOf = async (promise: Promise<unknown>) => {
  const error = await promise.then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  return isFerrisError(error) ? error.code : error;
};
const pause = (ms = 20) => new Promise((resolve) => setTimeout(resolve, ms));

/** A database on a simulated disk, with a volume that closes as that of IndexedDB does. */
function onDisk(options: FaultyOptions = {}, storeOptions: Partial<StoreOptions> = {}) {
  const files = new FaultyFiles({ random: new Random(1), ...options });
  const volume: Volume = {
    kind: 'faulty',
    name: 'slow',
    files,
    upkeepDue: false,
    upkeep: async () => {},
    async close() {
      if (!files.isDead && files.failure === undefined) files.completeSync();
      files.shut();
      if (files.failure !== undefined) throw files.failure;
    },
  };
  const store = Store.open({ ...storeOptions, files });
  return { files, db: new Database(new LocalBackend(volume, store), 'utf8') };
}

/** Simulates an IndexedDB transaction that exceeds the quota. */
function failForGood(files: FaultyFiles): void {
  files.failure = new FerrisError('FERRIS_NO_SPACE', 'the quota is full');
  files.onDurable?.();
}

test('pending writes and flushes are rejected when the file system fails', async () => {
  const { files, db } = onDisk({ durability: 'manual' });
  const put = codeOf(db.put('a', '1'));
  await pause();
  const flush = codeOf(db.flush());
  await pause();
  failForGood(files);
  expect(await put).toBe('FERRIS_NO_SPACE');
  expect(await flush).toBe('FERRIS_NO_SPACE');
  expect(await codeOf(db.put('b', '2'))).toBe('FERRIS_NO_SPACE');
  expect(await codeOf(db.flush())).toBe('FERRIS_NO_SPACE');
  expect(await db.get('a')).toBe('1');
  expect(await codeOf(db.close())).toBe('FERRIS_NO_SPACE');
});

test('close makes pending writes durable and resolves them', async () => {
  const { db } = onDisk({ durability: 'manual' });
  const put = codeOf(db.put('a', '1'));
  const flush = codeOf(db.flush());
  await pause();
  await db.close();
  expect(await put).toBeUndefined();
  expect(await flush).toBe('FERRIS_CLOSED');
});

test('close does not acknowledge a write that was pending at a power failure', async () => {
  const { files, db } = onDisk({ durability: 'manual' });
  const put = codeOf(db.put('a', '1'));
  await pause();
  files.powerCut();
  await codeOf(db.close());
  expect(await put).toBe('FERRIS_IO');
});

test('a crash rejects pending writes and flushes', async () => {
  const { db } = onDisk({ durability: 'manual' });
  const put = codeOf(db.put('a', '1'));
  const flush = codeOf(db.flush());
  await pause();
  await db.crash();
  expect([await put, await flush]).toEqual(['FERRIS_CLOSED', 'FERRIS_CLOSED']);
});

test('files that became obsolete during a crash are not deleted afterward', async () => {
  const { files, db } = onDisk({ durability: 'manual' });
  const flush = codeOf(db.put('a', '1').then(() => db.flush()));
  await pause();
  for (let i = 0; i < 2; i++) {
    files.completeSync();
    await pause();
  }
  const before = files.calls.delete;
  await db.crash();
  await flush;
  expect(files.calls.delete).toBe(before);
});

test('a flush finishes despite continuous writes', async () => {
  for (const durability of ['at-once', 'manual'] as const) {
    const { files, db } = onDisk({ durability });
    let writing = true;
    const writer = (async () => {
      for (let i = 0; writing; i++) await db.put(`key ${i % 10}`, `${i}`, { sync: 'none' });
    })();
    const disk = setInterval(() => files.completeSync(), 1);
    await pause();
    await db.flush();
    writing = false;
    await writer;
    clearInterval(disk);
    expect((await db.stats()).tables).toBe(1);
    await db.close();
  }
});

test('close reports writes that a failed background sync lost', async () => {
  const { files, db } = onDisk();
  await db.put('a', '1', { sync: 'full' });
  await db.put('b', '2', { sync: 'normal' });
  files.failNext('sync', 'FERRIS_IO');
  await pause(150);
  expect(await codeOf(db.close())).toBe('FERRIS_IO');
});

test('a full disk rejects a write but accepts the next one that fits', async () => {
  const { files, db } = onDisk();
  await db.put('a', '1');
  files.failNext('append', 'FERRIS_NO_SPACE');
  const lost = codeOf(db.put('b', '2'));
  const lostWithIt = codeOf(db.put('c', '3'));
  expect([await lost, await lostWithIt]).toEqual(['FERRIS_NO_SPACE', 'FERRIS_NO_SPACE']);
  await db.put('d', '4');
  expect(await db.scan().all()).toEqual([
    ['a', '1'],
    ['d', '4'],
  ]);
  await db.close();
});

test('an invalid encoding leaves nothing open', async () => {
  const files = memoryFiles();
  expect(await codeOf(open({ files, encoding: 'latin1' as 'utf8' }))).toBe(
    'FERRIS_INVALID_ARGUMENT',
  );
  await (await open({ files })).close();
});

test('a page of large values is released, and the next page is correct', async () => {
  const { db } = onDisk();
  await db.put('a', 'x'.repeat(1 << 20));
  await db.put('b', '2');
  const entries = await db.scan().all();
  expect(entries.map(([key, value]) => [key, value.length])).toEqual([
    ['a', 1 << 20],
    ['b', 1],
  ]);
  expect(await db.scan({ gte: 'b' }).all()).toEqual([['b', '2']]);
  await db.close();
});

test('an empty synced write resolves after an unsynced write', async () => {
  for (const durability of ['at-once', 'manual'] as const) {
    const { files, db } = onDisk({ durability });
    const disk = setInterval(() => files.completeSync(), 1);
    const empty = {
      'an empty batch': () => db.batch([]),
      'a range without keys': () => db.deleteRange({ gte: 'b' }),
      'a range without room': () => db.deleteRange({ gt: 'b', lt: 'b' }),
    };
    for (const sync of ['none', 'normal'] as const)
      for (const [name, write] of Object.entries(empty)) {
        await db.put('a', '1', { sync });
        expect(await codeOf(write()), name).toBeUndefined();
        const { durableSequence, lastSequence } = await db.stats();
        expect(durableSequence, 'it has synced what was before it').toBe(lastSequence);
      }
    await db.close();
    clearInterval(disk);
  }
});

test('a compaction is rejected when the file system fails', async () => {
  const { files, db } = onDisk({ durability: 'manual' });
  const disk = setInterval(() => files.completeSync(), 1);
  await db.put('a', '1');
  await db.flush();
  clearInterval(disk);
  const compact = codeOf(db.compact());
  await pause();
  failForGood(files);
  expect(await compact).toBe('FERRIS_NO_SPACE');
  expect(await codeOf(db.compact())).toBe('FERRIS_NO_SPACE');
  expect(await codeOf(db.close())).toBe('FERRIS_NO_SPACE');
});

test('an import is rejected when the file system fails at its start or end', async () => {
  const { db: source } = onDisk();
  await source.put('a', '1');
  for (const syncs of [0, 1, 2]) {
    const { files, db } = onDisk({ durability: 'manual' });
    const imported = codeOf(db.import(source.export()));
    for (let i = 0; i < syncs; i++) {
      await pause(5);
      files.completeSync();
    }
    await pause(5);
    failForGood(files);
    expect(await imported, `after ${syncs} syncs`).toBe('FERRIS_NO_SPACE');
    expect(await codeOf(db.close())).toBe('FERRIS_NO_SPACE');
  }
  await source.close();
});

/** A database that was closed while a compaction was due. */
async function closedInDebt() {
  const files = memoryFiles();
  const options = { files, memtableBytes: 1 << 12, level0Tables: 2, sync: 'none' } as const;
  const db = await open({ ...options, compaction: 'none' });
  for (let i = 0; i < 40; i++) await db.put(`key ${i % 7} ${i}`, 'v'.repeat(1000));
  await db.flush();
  const { tables } = await db.stats();
  await db.setOptions({ compaction: 'leveled' });
  const last = db.put('last', '1');
  await db.close();
  await last;
  return { options, tables };
}

test('close abandons a compaction, and the next open restarts it', {
  tags: 'extended',
}, async () => {
  const { options, tables } = await closedInDebt();
  const again = await open(options);
  expect((await again.stats()).tables).toBe(tables);
  await expect.poll(async () => (await again.stats()).tables).toBeLessThan(tables);
  expect(await again.scan().all()).toHaveLength(41);
  await again.close();
});

test('reads right after open run before leftover background work', async () => {
  const { options } = await closedInDebt();
  const compactions: string[] = [];
  const trace = ({ type }: EngineEvent) => {
    if (type.startsWith('compaction.')) compactions.push(type);
  };
  const again = await open({ ...options, trace });
  for (let i = 0; i < 5; i++) {
    await pause(1);
    expect(await again.get('last', { encoding: 'utf8' })).toBe('1');
  }
  expect(compactions).toEqual([]);
  await again.close();
});

async function exportOfOneKey(): Promise<Uint8Array[]> {
  const { db } = onDisk();
  await db.put('a', '1');
  const chunks = await Array.fromAsync(db.export());
  await db.close();
  return chunks;
}

test('a read-only transaction and an empty batch settle after an import', async () => {
  const { db } = onDisk();
  await db.import(await exportOfOneKey());
  const { durableSequence, lastSequence } = await db.stats();
  expect(durableSequence).toBe(lastSequence);
  expect(await db.transact((tx) => tx.get('a'))).toBe('1');
  await db.batch([]);
  await db.close();
});

/** Runs an import until its entries are visible but its manifest edit is not yet durable. */
async function importUntilVisible(): Promise<
  ReturnType<typeof onDisk> & { code: Promise<unknown> }
> {
  const { files, db } = onDisk({ durability: 'manual' });
  const code = codeOf(db.import(await exportOfOneKey()));
  while (!(await db.has('a'))) {
    files.completeSync();
    await pause(1);
  }
  return { files, db, code };
}

test('an import counts as durable only when its manifest edit is', async () => {
  const { files, db, code } = await importUntilVisible();
  expect((await db.stats()).durableSequence).toBe(0);
  const read = db.transact((tx) => tx.get('a'));
  await pause(1);
  files.completeSync();
  expect([await code, await read]).toEqual([undefined, '1']);
  await db.close();
});

test('close does not reject an import that has taken effect', async () => {
  const { files, db, code } = await importUntilVisible();
  const closing = db.close();
  files.completeSync();
  await closing;
  expect(await code).toBeUndefined();
});

test('a crash rejects an import that is waiting for the disk', async () => {
  const { db, code } = await importUntilVisible();
  await db.crash();
  expect(await code).toBe('FERRIS_CLOSED');
});
