// Timers stand still while a machine sleeps, but values expire by the wall clock.

import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryFiles, open } from '../../../package/node.ts';

test('a watch notices within seconds that its value expired during a sleep', async () => {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  onTestFinished(async () => {
    vi.useRealTimers();
    await db.close();
  });
  await db.put('lease', 'held', { ttlMs: 3_600_000 });
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  const changed = vi.fn();
  db.watch('lease').then(changed, () => {});
  await vi.advanceTimersByTimeAsync(1_000);
  expect(changed).not.toHaveBeenCalled();
  vi.setSystemTime(Date.now() + 7_200_000);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(changed).toHaveBeenCalled();
});
