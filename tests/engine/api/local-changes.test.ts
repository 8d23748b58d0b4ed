// The change log calls of an embedded backend: syncs, waiting, closing and limited storage.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Backend } from '../../../engine/api/backend.ts';
import { type LocalOptions, openLocal } from '../../../engine/api/local/open-local.ts';
import { Session } from '../../../engine/api/shared/session.ts';
import type { FilesSource } from '../../../engine/env/files.ts';
import { opfsFiles } from '../../../engine/env/opfs/files-opfs.ts';
import { faultyFiles } from '../../../engine/env/simulated/faulty-source.ts';
import type { ChangeLogStatus, Position } from '../../../engine/lsm/change-log.ts';
import { nodeFiles } from '../../../engine/node.ts';
import { Disk } from '../env/opfs-disk.ts';
import { batchOf, keysOf, numbered, UNLIMITED } from '../lsm/changes/helpers.ts';
import { nextTick } from './backends.ts';

const FOREVER_MS = 1e9;

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

async function openRetaining(files: FilesSource, options: LocalOptions = {}) {
  const backend = await openLocal(files, options);
  onTestFinished(() => backend.close());
  await backend.admin.retainChanges(UNLIMITED);
  const { oldest } = (await backend.admin.changeLog()) as ChangeLogStatus;
  return { backend, admin: backend.admin, start: oldest };
}

function put(backend: Backend, key: string): Promise<void> {
  return backend.write(batchOf([key]).bytes, undefined);
}

async function keysAfter({ admin }: Backend, start: Position): Promise<string[]> {
  const keys: string[] = [];
  for (let after = start, more = true; more;) {
    const page = await admin.readChanges(after, 0);
    keys.push(...page.commits.flatMap(keysOf));
    after = page.commits.at(-1)?.position ?? after;
    more = page.more;
  }
  return keys;
}

test.each(['none', 'normal'] as const)(
  'with sync %s, consumers make progress and share a sync',
  async (sync) => {
    const { backend, admin, start } = await openRetaining(faultyFiles(), { sync });
    const first = [1, 2, 3].map(() => admin.readChanges(start, FOREVER_MS));
    await nextTick();
    await put(backend, 'first');
    for (const page of await Promise.all(first)) expect(page.commits).toHaveLength(1);
    expect((await admin.stats()).logSyncs).toBe(1);

    const keys = numbered('k', 20);
    const reads: Promise<unknown>[] = [];
    for (const key of keys) {
      const before = (await first[0])?.commits[0]?.position as Position;
      await put(backend, key);
      reads.push(admin.readChanges(before, 0));
    }
    await Promise.all(reads);
    expect(await keysAfter(backend, start)).toEqual(['first', ...keys]);
    expect((await admin.stats()).logSyncs).toBeLessThan(keys.length / 2);
  },
);

test('snapshots and backups have exact positions while writes continue on a slow disk', async () => {
  const files = faultyFiles('slow', { durability: 'manual' });
  const syncs = setInterval(() => files.disk.completeSync(), 1);
  onTestFinished(() => clearInterval(syncs));
  const { backend, admin, start } = await openRetaining(files, { sync: 'none' });
  let isWriting = true;
  const writing = (async () => {
    for (let i = 0; isWriting; i++) await put(backend, `k${i}`).then(nextTick);
  })();
  await admin.readChanges(start, FOREVER_MS);
  const { sequence } = backend;
  expect(await backend.positionOf(backend.snapshotNow())).toMatchObject({ version: sequence });
  const backup = await admin.openBackup();
  const { levels } = await admin.stats();
  isWriting = false;
  await writing;
  const copied = levels.reduce((sum, { entries }) => sum + entries, 0);
  expect(copied).toBeLessThan(backend.sequence);
  expect((await keysAfter(backend, backup.position as Position))[0]).toBe(`k${copied}`);
});

test('a waiting read ends with an import, its timeout, retention, its session or the store', async () => {
  const { backend, admin, start } = await openRetaining(faultyFiles());
  expect(await admin.readChanges(start, 1)).toEqual({ commits: [], more: false });
  const imported = admin.readChanges(start, FOREVER_MS);
  const id = await admin.beginImport();
  await admin.addToImport(id, batchOf(['a']).bytes);
  await admin.endImport(id);
  expect((await imported).commits.flatMap(keysOf)).toEqual(['a']);

  const session = new Session({ backend, lastWatchId: 0 });
  for (const [reader, end, code] of [
    [session, () => session.close(), 'FERRIS_CLOSED'],
    [backend, () => admin.retainChanges(undefined), 'FERRIS_NOT_FOUND'],
    [backend, () => backend.close(), 'FERRIS_CLOSED'],
  ] as const) {
    await admin.retainChanges(UNLIMITED);
    const { newest } = (await admin.changeLog()) as ChangeLogStatus;
    const waiting = expect(reader.admin.readChanges(newest, FOREVER_MS)).rejects.toThrow(code);
    await nextTick();
    await end();
    await waiting;
  }
});

test('an idle store deletes its old logs, also after it is reopened', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
  const files = faultyFiles();
  const { backend, admin } = await openRetaining(files);
  await admin.retainChanges({ ...UNLIMITED, ageMsMax: 60_000 });
  await put(backend, 'a');
  await admin.flush();
  await backend.close();
  const reopened = await openLocal(files, {});
  const logs = (): string[] => files.disk.list().filter((name) => name.endsWith('.wal'));
  vi.advanceTimersByTime(59_000);
  expect(logs()).toHaveLength(2);
  vi.advanceTimersByTime(2000);
  expect(logs()).toHaveLength(1);
  await reopened.close();
  expect(vi.getTimerCount()).toBe(0);
});

test('a read-only open reads the change log, and cannot change its retention', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const { backend, admin, start } = await openRetaining(nodeFiles(directory));
  await put(backend, 'flushed');
  await admin.flush();
  await put(backend, 'logged');
  await backend.close();
  const reader = await openLocal(nodeFiles(directory, { readOnly: true }), {});
  expect(await keysAfter(reader, start)).toEqual(['flushed', 'logged']);
  expect(await reader.positionOf(reader.snapshotNow())).toMatchObject({ version: 2 });
  await expect(reader.admin.retainChanges(undefined)).rejects.toThrow('FERRIS_READ_ONLY');
  await reader.close();
});

test("at the browser's limit on open files, old commits are discarded and writes continue", {
  tags: 'extended',
}, async () => {
  const disk = new Disk();
  disk.handlesMax = 50;
  const inside = (found: unknown) => ({ getDirectoryHandle: async () => found });
  const getDirectory = async () => inside(inside(disk.directory));
  vi.stubGlobal('navigator', { storage: { getDirectory } });
  const { backend, admin, start } = await openRetaining(opfsFiles('limited'));
  const keys = numbered('k', 70);
  for (const key of keys) {
    await put(backend, key);
    await admin.compact(undefined, undefined);
  }
  await expect(admin.readChanges(start, 0)).rejects.toThrow('FERRIS_POSITION_EXPIRED');
  const { oldest } = (await admin.changeLog()) as ChangeLogStatus;
  expect((await keysAfter(backend, oldest)).slice(-10)).toEqual(keys.slice(-10));
});
