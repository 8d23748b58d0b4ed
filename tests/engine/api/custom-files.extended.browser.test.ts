// An application's wrapper is used or reported wherever `open` substitutes another backend.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  type FilesSource,
  idbFiles,
  memoryFiles,
  open,
  opfsFiles,
  repair,
  restore,
} from '../../../engine/index.ts';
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

function inOwnWorker(key: string, isDenied = false): Promise<unknown> {
  const worker = new Worker(new URL('./own-worker.ts', import.meta.url), { type: 'module' });
  worker.postMessage({ name, key, isDenied });
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
  }).finally(() => worker.terminate());
}

test.each<[string, (files: FilesSource) => Promise<unknown>]>([
  ['open', async (files) => (await open({ files })).close()],
  ['a shared open', async (files) => (await open({ files, shared: true })).close()],
  ['restore', async (files) => restore((await open({ files: memoryFiles() })).backup(), files)],
  ['repair', repair],
])('%s on a page reports a wrapper around OPFS', async (_, call) => {
  await call({ ...opfsFiles(`${name} copy`) });
  expect(console.warn).not.toHaveBeenCalled();
  await expect(call(scrambled(opfsFiles(name)))).rejects.toThrow('your own worker');
  await call(withOwnMount(opfsFiles(name)));
  expect(console.warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('your own worker'));
});

test('repair on a page leaves the files of a wrapper intact', async () => {
  await inOwnWorker('a');
  await expect(repair(withOwnMount(scrambled(opfsFiles(name))))).rejects.toThrow('changed nothing');
  expect(await inOwnWorker('b')).toEqual({ kind: 'opfs', keys: ['a', 'b'] });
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

test('a fallback reports a mount that it skips', async () => {
  vi.stubGlobal('indexedDB', undefined);
  await using db = await open({ files: withOwnMount(idbFiles(name)) });
  expect(db.kind).toBe('memory');
  expect(console.warn).toHaveBeenCalledWith(expect.stringContaining('use wrapFiles'));
});
