// An application's wrapper is used or refused wherever `open` substitutes another backend.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TabBackend } from '../../../engine/api/shared/tab-backend.ts';
import {
  type FilesSource,
  idbFiles,
  memoryFiles,
  open,
  opfsFiles,
  repair,
  restore,
} from '../../../engine/index.ts';
import { openStore } from '../../support/open-store.ts';
import { scrambled, withOwnMount } from '../../support/wrappers.ts';

let name: string;
beforeEach(() => {
  name = crypto.randomUUID();
  vi.spyOn(console, 'warn').mockImplementation(() => {});
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

function inOwnWorker(key: string, isDenied = false, hasOwnMount = false): Promise<unknown> {
  const worker = new Worker(new URL('./own-worker.ts', import.meta.url), { type: 'module' });
  worker.postMessage({ name, key, isDenied, hasOwnMount });
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
  }).finally(() => worker.terminate());
}

test.each<[string, (files: FilesSource) => Promise<unknown>]>([
  ['open', async (files) => (await open({ files })).close()],
  ['a shared open', async (files) => (await open({ files, shared: true })).close()],
  ['restore', async (files) => restore((await open({ files: memoryFiles() })).backup(), files)],
  ['repair', repair],
])('%s on a page refuses a wrapper around OPFS', async (_, call) => {
  await call({ ...opfsFiles(`${name} copy`) });
  expect(console.warn).not.toHaveBeenCalled();
  await expect(call(scrambled(opfsFiles(name)))).rejects.toThrow('your own worker');
  await expect(call(withOwnMount(opfsFiles(name)))).rejects.toThrow('your own worker');
});

test.each([false, true])('a page refuses a clock for OPFS (shared: %s)', async (shared) => {
  const opening = open({ files: opfsFiles(name), shared, clock: { nowMs: () => 0 } });
  await expect(opening).rejects.toThrow('cannot send the `clock` function');
});

test('a page without the wrapper neither opens nor repairs OPFS, unless it is forced', async () => {
  await inOwnWorker('a');
  await expect(open({ files: opfsFiles(name) })).rejects.toThrow('wrong encryption key');
  await expect(repair(opfsFiles(name))).rejects.toThrow('changed nothing');
  expect(await repair(opfsFiles(name), { force: true })).toMatchObject({ entries: 0 });
  await (await open({ files: opfsFiles(name) })).close();
});

test('IndexedDB refuses the wrong key, although its syncs are delayed', async () => {
  const first = await open({ files: scrambled(idbFiles(name)) });
  await first.put('a', '1', { sync: 'none' });
  await first.close();
  await expect(open({ files: scrambled(idbFiles(name), 7) })).rejects.toThrow('encryption key');
  await using db = await open({ files: scrambled(idbFiles(name)) });
  expect(await db.has('a')).toBe(true);
});

test('a worker without OPFS falls back, and keeps its wrapper', async () => {
  expect(await inOwnWorker('a', true)).toEqual({ kind: 'idb', keys: ['a'] });
  await using db = await open({ files: scrambled(idbFiles(name)) });
  expect(await db.has('a')).toBe(true);
});

test('a worker without OPFS writes nothing without its own mount', async () => {
  const outcome = await inOwnWorker('a', true, true);
  expect(outcome).toMatch(/FERRIS_READ_ONLY.*cannot use your own mount/);
  await using db = await open({ files: idbFiles(name) });
  expect(await db.scan().all()).toEqual([]);
});

test('tabs share a database only if their wrappers store the same bytes', async () => {
  const openTab = (files: FilesSource) => TabBackend.open({ files }, openStore);
  const owner = await openTab(scrambled(idbFiles(name)));
  await expect(openTab(idbFiles(name))).rejects.toThrow('another wrapper or key');
  await expect(openTab(scrambled(idbFiles(name), 7))).rejects.toThrow('another wrapper or key');
  const client = await openTab(scrambled(idbFiles(name)));
  expect(client.backend.facts.runsIn).toBe('another tab');
  await Promise.all([client.backend.close(), owner.backend.close()]);
});
