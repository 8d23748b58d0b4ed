// Repeated shared opens in one process.

import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type OpenOptions, open } from '../../../../engine/api/open.ts';
import { memoryFiles } from '../../../../engine/env/files-memory.ts';
import { nodeFiles } from '../../../../engine/env/node/files-node.ts';
import { faultyFiles } from '../../../../engine/env/simulated/faulty-source.ts';
import { Scan } from '../../../../engine/lsm/scan.ts';
import { checkOut } from '../../../compatibility/checkout.ts';

type Options = Pick<
  OpenOptions,
  'files' | 'sync' | 'merge' | 'memtableBytes' | 'clock' | 'compactionFilter'
>;

async function openShared(options: Options) {
  const db = await open({ ...options, shared: true, encoding: 'utf8' });
  onTestFinished(() => db.close());
  return db;
}

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-shared-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

test('opens of one directory share a store, which closes with the last of them', async () => {
  const directory = temporaryDirectory();
  const [first, second] = await Promise.all([
    openShared({ files: nodeFiles(directory) }),
    openShared({ files: nodeFiles(relative('.', directory)) }),
  ]);
  await first.put('a', '1');
  await first.close();
  await first.close();
  await expect(first.get('a')).rejects.toThrow('FERRIS_CLOSED');
  expect(second.getSync('a')).toBe('1');
  await expect(open({ files: nodeFiles(directory) })).rejects.toThrow('FERRIS_LOCKED');
  await second.close();
  await (await open({ files: nodeFiles(directory) })).close();
});

test('an open waits for a close that is in progress', async () => {
  const files = nodeFiles(temporaryDirectory());
  const first = await openShared({ files });
  void first.put('a', '1');
  void first.close();
  const second = await openShared({ files });
  await first.close();
  expect(await second.get('a')).toBe('1');
});

test('closing releases only the snapshots, scans and watches of that opener', async () => {
  const first = await openShared({ files: memoryFiles('release') });
  const second = await openShared({ files: memoryFiles('release') });
  for (const key of ['a', 'b', 'c']) await first.put(key, 'x'.repeat(100_000));
  await first.snapshot();
  await first.scan()[Symbol.asyncIterator]().next();
  const snapshot = await second.snapshot();
  const ended = expect(first.watch('d', { seen: undefined })).rejects.toThrow('FERRIS_CLOSED');
  const changed = second.watch('d', { seen: undefined });
  await first.close();
  await ended;
  expect((await second.stats()).snapshots).toBe(1);
  await second.put('d', '1');
  await changed;
  expect(await snapshot.has('d')).toBe(false);
});

test('each opener has its own sync mode, and closing makes its writes durable', async () => {
  const files = faultyFiles('sync');
  const relaxed = await openShared({ files, sync: 'none' });
  const strict = await openShared({ files });
  const unsynced = async () => {
    const { lastSequence, durableSequence } = await strict.stats();
    return lastSequence - durableSequence;
  };
  await strict.put('a', '1');
  expect(await unsynced()).toBe(0);
  await relaxed.put('b', '2');
  expect(await unsynced()).toBe(1);
  await relaxed.close();
  expect(await unsynced()).toBe(0);
});

test('synchronous calls use the snapshots and the sync mode of their opener', async () => {
  const files = memoryFiles('direct');
  const strict = await openShared({ files });
  const relaxed = await openShared({ files, sync: 'none' });
  await strict.snapshot();
  strict.transactSync((tx) => tx.put('a', '1'));
  const snapshot = await relaxed.snapshot();
  relaxed.transactSync((tx) => tx.put('a', `${tx.getSync('a')}2`));
  expect([...strict.scanSync()]).toEqual([['a', '12']]);
  expect([...snapshot.scanSync()]).toEqual([['a', '1']]);
  expect(await snapshot.scan().all()).toEqual([['a', '1']]);
  expect(() => strict.transactSync(() => relaxed.transactSync(() => {}))).toThrow('FERRIS_');
  expect(await strict.stats()).toMatchObject({ lastSequence: 2, durableSequence: 1 });
  await relaxed.close();
  expect(await strict.stats()).toMatchObject({ durableSequence: 2 });
  expect(() => relaxed.transactSync((tx) => tx.put('a', '3'))).toThrow('FERRIS_CLOSED');
});

test('closing an opener ends its unfinished scans, although the store stays open', async () => {
  const files = memoryFiles('scans');
  const [first, second] = [await openShared({ files }), await openShared({ files })];
  for (const key of ['a', 'b', 'c']) await second.put(key, 'x'.repeat(100_000));
  const scans = [first.scanSync()[Symbol.iterator](), first.scan()[Symbol.asyncIterator]()];
  for (const scan of scans) await scan.next();
  using closes = vi.spyOn(Scan.prototype, 'close');
  await first.close();
  expect(closes).toHaveBeenCalledTimes(2);
  for (const scan of scans) await expect(async () => scan.next()).rejects.toThrow('FERRIS_CLOSED');
});

test('a crash closes every opener, and the next open recovers', async () => {
  const files = memoryFiles('crash');
  const [first, second] = [await openShared({ files }), await openShared({ files })];
  await first.put('a', '1');
  await first.crash();
  await expect(second.get('a')).rejects.toThrow('FERRIS_CLOSED');
  const third = await openShared({ files });
  await second.close();
  expect(await third.get('a')).toBe('1');
});

test('a later opener with invalid or incompatible options is rejected', async () => {
  const files = memoryFiles('options');
  const first = await openShared({ files });
  await expect(openShared({ files, memtableBytes: -1 })).rejects.toThrow('memtableBytes');
  await expect(openShared({ files, merge: () => new Uint8Array() })).rejects.toThrow('same merge');
  await expect(openShared({ files, clock: { nowMs: () => 0 } })).rejects.toThrow('same clock');
  const filtering = openShared({ files, compactionFilter: () => 'remove' });
  await expect(filtering).rejects.toThrow('same compactionFilter');
  await first.close();
  await (await open({ files })).close();
});

test('a second instance of the package shares the store and recognizes its errors', {
  tags: 'extended',
}, async () => {
  const copy = temporaryDirectory();
  cpSync('engine', join(copy, 'engine'), { recursive: true });
  symlinkSync(join(process.cwd(), 'node_modules'), join(copy, 'node_modules'), 'junction');
  const load = createRequire(join(copy, 'engine/'));
  const reloaded = load('./api/open.ts') as { open: typeof open };
  const { isFerrisError } = load('./base/errors.ts');
  const first = await openShared({ files: memoryFiles('reload') });
  const second = await reloaded.open({ files: memoryFiles('reload'), shared: true });
  const watches = [first, second].map((db) => db.watch('a', { seen: undefined }));
  await second.put('a', '1');
  await Promise.all(watches);
  const error = await second.setOptions({ memtableBytes: -1 }).catch((thrown) => thrown);
  expect(isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')).toBe(true);
  await second.close();
});

test('a store of version 0.7.0 is not shared', { tags: 'extended' }, async (context) => {
  const load = createRequire(join(checkOut('0165111b', context), 'engine/'));
  const openReleased: typeof open = load('./api/open.ts').open;
  for (const [openFirst, openSecond] of [
    [open, openReleased],
    [openReleased, open],
  ] as const) {
    const options = { files: nodeFiles(temporaryDirectory()), shared: true };
    await using _first = await openFirst(options);
    await expect(openSecond(options)).rejects.toThrow('reload all tabs');
  }
});
