// A worker that has closed its database serves the next one, if that is opened soon enough.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { endIdleWorker } from '../../../../engine/api/worker/worker-client.ts';
import type { Database } from '../../../../engine/index.ts';
import { Disk } from '../env/opfs-disk.ts';
import { InProcessWorker, openOnOpfs } from './backends.ts';

beforeEach(() => {
  endIdleWorker();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(InProcessWorker.prototype, 'postMessage');
  vi.spyOn(InProcessWorker.prototype, 'terminate');
});
afterEach(() => {
  endIdleWorker();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

function workers(): { started: number; ended: number } {
  const { postMessage, terminate } = vi.mocked(InProcessWorker.prototype);
  return { started: new Set(postMessage.mock.contexts).size, ended: terminate.mock.calls.length };
}

function openNew(): Promise<Database<'utf8'>> {
  return openOnOpfs('worker', new Disk(), { encoding: 'utf8' });
}

test('the next database reuses the worker, and the closed one cannot reach it', async () => {
  const first = await openNew();
  await first.put('a', '1');
  await first.close();
  await using second = await openNew();
  await expect(first.put('b', '2')).rejects.toThrow('FERRIS_CLOSED');
  await first.crash();
  vi.advanceTimersByTime(60_000);
  expect(await second.scan().all()).toEqual([]);
  expect(workers()).toEqual({ started: 1, ended: 0 });
});

test('only one worker waits, and only for a second', async () => {
  for (const db of [await openNew(), await openNew()]) await db.close();
  expect(workers()).toEqual({ started: 2, ended: 1 });
  vi.advanceTimersByTime(1000);
  expect(workers()).toEqual({ started: 2, ended: 2 });
});

test('a worker is ended once its stores have used much memory in total', async () => {
  for (let i = 0; i < 20; i++) await (await openNew()).close();
  expect(workers().ended).toBe(1);
});

test('the worker of a crashed database is not reused', async () => {
  await (await openNew()).crash();
  expect(workers()).toEqual({ started: 1, ended: 1 });
});
