// A database is found wherever an earlier visit stored it, although the available backends change.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openLocal } from '../../../engine/api/local/open-local.ts';
import {
  Database,
  type FilesSource,
  idbFiles,
  open,
  opfsFiles,
  repair,
  restore,
} from '../../../engine/index.ts';

let name: string;
beforeEach(() => {
  name = crypto.randomUUID();
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function breakWorker(): void {
  vi.stubGlobal('Worker', () => {
    throw new Error('the download failed');
  });
}

/** Opens a database, writes `key` if one is given, and closes it. Returns what it found. */
async function visit(files: FilesSource, key?: string, options = {}) {
  await using db = await open({ files, encoding: 'utf8', ...options });
  if (key !== undefined) await db.put(key, '');
  const keys = (await db.scan().all()).map(([key]) => key);
  return { kind: db.kind, keys, notice: db.notice };
}

async function visitWithoutWorker(key?: string): Promise<void> {
  breakWorker();
  expect((await visit(opfsFiles(name), key)).kind).toBe('idb');
  vi.unstubAllGlobals();
}

/** Writes to IndexedDB without recording a role, as version 0.1.0 did. */
async function writeAsReleased(key: string): Promise<void> {
  await using db = new Database(await openLocal(idbFiles(name), {}), 'utf8');
  await db.put(key, '');
}

test.each([false, true])('data in the fallback is found later (shared: %s)', async (shared) => {
  await visitWithoutWorker('first');
  expect(await visit(opfsFiles(name), 'second', { shared })).toEqual({
    kind: 'idb',
    keys: ['first', 'second'],
    notice: expect.stringMatching(/stored in IndexedDB/),
  });
});

test('a fallback without data is forgotten once it is closed', async () => {
  breakWorker();
  const db = await open({ files: opfsFiles(name) });
  vi.unstubAllGlobals();
  await expect(visit(opfsFiles(name))).rejects.toThrow('FERRIS_LOCKED');
  await db.close();
  expect(await visit(opfsFiles(name))).toEqual({ kind: 'opfs', keys: [], notice: undefined });
});

test('a fallback of version 0.1.0 is found behind an empty database in OPFS', async () => {
  await visit(opfsFiles(name));
  await writeAsReleased('old');
  expect(await visit(opfsFiles(name))).toMatchObject({ kind: 'idb', keys: ['old'] });
});

test('data in both places is reported until it has been merged', async () => {
  await visit(opfsFiles(name), 'in OPFS');
  await writeAsReleased('in IndexedDB');
  await visit(idbFiles(name));
  const options = { files: opfsFiles(name), shared: true, fallback: false };
  const [db, second] = [await open(options), await open(options)];
  expect([db.kind, second.notice]).toEqual(['opfs', expect.stringMatching(/other data.*idbFiles/)]);
  const other = await open({ files: idbFiles(name) });
  await db.import(other.export());
  await other.close();
  await idbFiles(name).destroy();
  await Promise.all([db.close(), second.close()]);
  const keys = ['in IndexedDB', 'in OPFS'];
  expect(await visit(opfsFiles(name))).toEqual({ kind: 'opfs', keys, notice: undefined });
});

test('a backup moves a fallback to OPFS', async () => {
  await visitWithoutWorker('moved');
  const db = await open({ files: opfsFiles(name) });
  await restore(db.backup(), opfsFiles(name));
  await db.close();
  await idbFiles(name).destroy();
  expect(await visit(opfsFiles(name))).toEqual({
    kind: 'opfs',
    keys: ['moved'],
    notice: undefined,
  });
});

test('repair and destroy apply to the fallback', async () => {
  await visitWithoutWorker('private');
  expect((await repair(opfsFiles(name))).files).not.toEqual([]);
  expect(await visit(opfsFiles(name))).toMatchObject({ kind: 'idb', keys: ['private'] });
  await opfsFiles(name).destroy();
  expect((await visit(idbFiles(name))).keys).toEqual([]);
});

test('a database that was opened with idbFiles stays separate', async () => {
  await writeAsReleased('own');
  await opfsFiles(name).destroy();
  await using own = await open({ files: idbFiles(name) });
  expect(await visit(opfsFiles(name), 'a')).toEqual({
    kind: 'opfs',
    keys: ['a'],
    notice: undefined,
  });
  await opfsFiles(name).destroy();
  expect(await own.has('own')).toBe(true);
});

test('opening OPFS creates nothing in IndexedDB', async () => {
  await visit(opfsFiles(name), 'a');
  expect(JSON.stringify(await indexedDB.databases())).not.toContain(name);
});

test('a bundle without import.meta.url falls back, and says why', async () => {
  vi.stubGlobal(
    'URL',
    class extends URL {
      constructor(address: string, base?: string) {
        super(address, address.includes('worker') ? undefined : base);
      }
    },
  );
  const { kind, notice } = await visit(opfsFiles(name));
  expect(kind).toBe('idb');
  expect(notice).toContain('ES module');
});
