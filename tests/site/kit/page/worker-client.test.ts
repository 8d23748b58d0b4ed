// Tests the worker client against a fake worker that the test controls.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WorkerClient } from '../../../../src/kit/page/worker-client.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

class FakeWorker {
  onmessage: ((event: object) => void) | null = null;
  onerror: ((event: object) => void) | null = null;
  readonly postMessage = vi.fn();
  readonly terminate = vi.fn();

  emit(data: unknown): void {
    this.onmessage?.({ data });
  }

  fail(message?: string): void {
    this.onerror?.({ message, preventDefault() {} });
  }
}

function connect() {
  const workers: FakeWorker[] = [];
  const progress: string[] = [];
  const client = new WorkerClient<{ double(value: number): number }, string>(
    () => workers[workers.push(new FakeWorker()) - 1] as unknown as Worker,
    (text) => progress.push(text),
  );
  return { client, workers, progress, latest: () => workers.at(-1) as FakeWorker };
}

test('calls wait for the worker to load, and each gets its own response', async () => {
  const { client, progress, latest } = connect();
  const [first, second] = [client.call('double', 1), client.call('double', 2)];
  expect(latest().postMessage).not.toHaveBeenCalled();
  latest().emit({ kind: 'ready' });
  expect(latest().postMessage.mock.calls.map(([{ request }]) => request)).toEqual([1, 2]);
  latest().emit(null);
  latest().emit({ kind: 'progress', progress: 'half' });
  latest().emit({ kind: 'response', id: 2, response: 4 });
  latest().emit({ kind: 'thrown', id: 1, message: 'no' });
  await expect(first).rejects.toMatchObject({ kind: 'thrown', message: 'no' });
  expect(await second).toBe(4);
  expect(progress).toEqual(['half']);
});

test('a time limit starts when the worker has loaded, and terminates it', async () => {
  const { client, latest } = connect();
  const call = client.call('double', 1, 100);
  vi.advanceTimersByTime(5_000);
  latest().emit({ kind: 'ready' });
  vi.advanceTimersByTime(99);
  expect(latest().terminate).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  await expect(call).rejects.toMatchObject({ kind: 'timeout' });
  expect(latest().terminate).toHaveBeenCalledOnce();
});

test('stopping rejects the pending call, and the next call starts a new worker', async () => {
  const { client, workers, progress, latest } = connect();
  const call = client.call('double', 1);
  client.stop('Canceled.');
  latest().emit({ kind: 'progress', progress: 'late' });
  await expect(call).rejects.toMatchObject({ kind: 'stopped', message: 'Canceled.' });
  expect(progress).toEqual([]);
  void client.call('double', 2);
  expect(workers).toHaveLength(2);
});

test('a worker that fails to load, or never loads, fails its calls', async () => {
  const { client, latest } = connect();
  for (const fail of [() => latest().fail(), () => vi.runAllTimers()]) {
    const call = client.call('double', 1);
    fail();
    await expect(call).rejects.toMatchObject({ kind: 'failed' });
    expect(latest().terminate).toHaveBeenCalledOnce();
  }
});
