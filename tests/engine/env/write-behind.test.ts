import { runInNewContext } from 'node:vm';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FerrisError } from '../../../engine/base/errors.ts';
import { type Job, type QueuedFile, WriteBehind } from '../../../engine/env/idb/write-behind.ts';

const toError = (error: unknown) => new FerrisError('FERRIS_IO', String(error), {}, error);
const settled = () => vi.advanceTimersByTimeAsync(30);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function fileOf(id: number, size: number) {
  return {
    id,
    name: `f${id}`,
    size,
    unwrittenBytes: size,
    durableBytes: 0,
    plan: () => ({ remove: undefined, put: [] }),
    copy: () => new Uint8Array(0),
  } satisfies QueuedFile;
}

/** A queue whose transactions end when told to. */
function held() {
  const jobs: { job: Job; end: (error?: Error) => void }[] = [];
  const queue = new WriteBehind(
    (job) =>
      new Promise((resolve, reject) => {
        jobs.push({ job, end: (error) => (error === undefined ? resolve() : reject(error)) });
      }),
    toError,
  );
  return { queue, jobs };
}

test('syncs in one tick share a transaction, and syncs that arrive during it share the next', async () => {
  const { queue, jobs } = held();
  const [a, b] = [fileOf(1, 10), fileOf(2, 20)];
  queue.sync(a);
  queue.sync(b);
  await settled();
  expect(jobs).toHaveLength(1);
  a.size = 11;
  queue.append(a);
  queue.sync(a);
  queue.syncDirectory();
  await settled();
  expect([jobs.length, a.durableBytes, queue.directoryDurable]).toEqual([1, 0, false]);
  jobs[0]?.end();
  await settled();
  expect([jobs.length, a.durableBytes, b.durableBytes]).toEqual([2, 10, 20]);
  expect(jobs[1]?.job).toMatchObject({ strict: true, written: [a] });
  jobs[1]?.end();
  await settled();
  expect([a.durableBytes, queue.directoryDurable]).toEqual([11, true]);
});

test('unsynced data is written soon, without strict durability', async () => {
  const { queue, jobs } = held();
  const a = fileOf(1, 10);
  queue.create(a);
  queue.append(a);
  expect(jobs).toHaveLength(0);
  await settled();
  expect(jobs[0]?.job).toEqual({ created: [a], written: [a], deleted: [], strict: false });
});

test('a file created and deleted between two transactions is in neither', async () => {
  const { queue, jobs } = held();
  const [a, b] = [fileOf(1, 10), fileOf(2, 20)];
  queue.create(a);
  queue.append(a);
  queue.delete(a);
  queue.delete(b);
  await settled();
  expect(jobs[0]?.job).toEqual({ created: [], written: [], deleted: [2], strict: false });
});

test('a sync requested by a waiter of the previous sync is not lost', async () => {
  const queue = new WriteBehind(async () => {}, toError);
  const a = fileOf(1, 10);
  const rounds = 50;
  for (let round = 1; round <= rounds; round++) {
    const durable = new Promise<void>((resolve) => {
      queue.onProgress = resolve;
    });
    a.size = 10 * round;
    queue.sync(a);
    await durable;
    expect(a.durableBytes).toBe(10 * round);
  }
});

test('a failed transaction stops the queue, advances no watermark, and is reported once', async () => {
  const { queue, jobs } = held();
  const a = fileOf(1, 10);
  let told = 0;
  queue.onProgress = () => {
    told++;
  };
  queue.sync(a);
  await settled();
  queue.sync(a);
  jobs[0]?.end(new Error('no'));
  await settled();
  await queue.drain();
  expect([jobs.length, a.durableBytes, told]).toEqual([1, 0, 1]);
  expect(queue.failure).toMatchObject({ code: 'FERRIS_IO' });
});

test('drain waits for all data, including unsynced data', async () => {
  const written: Job[] = [];
  const queue = new WriteBehind(async (job) => {
    await settled();
    written.push(job);
  }, toError);
  queue.append(fileOf(1, 10));
  const drained = queue.drain();
  queue.append(fileOf(2, 10));
  await drained;
  expect(written.flatMap((job) => job.written)).toHaveLength(2);
});

test('an urgent write starts immediately, even while a transaction is in flight', async () => {
  const { queue, jobs } = held();
  const [a, b] = [fileOf(1, 10), fileOf(2, 20)];
  queue.append(a);
  queue.leave();
  expect(jobs).toHaveLength(1);
  queue.append(b);
  queue.sync(b);
  queue.leave();
  queue.leave();
  queue.append(a);
  queue.leave(); // a third transaction may not overlap
  expect(jobs.map(({ job }) => job.written)).toEqual([[a], [b]]);
  jobs[0]?.end();
  let isDrained = false;
  const drained = queue.drain().then(() => (isDrained = true));
  await settled();
  expect([isDrained, b.durableBytes]).toEqual([false, 0]);
  jobs[1]?.end();
  jobs[2]?.end();
  await drained;
  expect(b.durableBytes).toBe(20);
});

test('no job follows one that was interrupted while it was being issued', {
  tags: 'extended',
}, async () => {
  let jobs = 0;
  // A timeout of `vm` ends the script without running `catch` or `finally`, as Firefox does.
  const queue = new WriteBehind(async () => {
    for (jobs++; jobs === 1;);
  }, toError);
  queue.append(fileOf(1, 10));
  expect(() => runInNewContext('queue.leave()', { queue }, { timeout: 500 })).toThrow('timed out');
  queue.append(fileOf(2, 10));
  await queue.drain();
  expect([jobs, queue.failure?.message]).toEqual([1, expect.stringMatching('interrupted')]);
});
