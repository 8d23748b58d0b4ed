// The time limit on browser calls. tests/engine/api/page-lifecycle/unresponsive.long.test.ts applies it in a browser.

import { expect, test, vi } from 'vitest';
import { limitWait } from '../../../engine/env/watchdog.ts';
import { takeWebLock } from '../../../engine/env/web-lock.ts';

vi.hoisted(() => vi.useFakeTimers());

test('a call fails after 30 ticks, whatever the clock says, and its late result is released', async () => {
  const [failed, discard] = [vi.fn(), vi.fn()];
  limitWait('OPFS', new Promise((resolve) => setTimeout(resolve, 40_000, 'handle')), discard).catch(
    failed,
  );
  vi.setSystemTime(Date.now() + 3_600_000);
  vi.spyOn(performance, 'now').mockReturnValue(3_600_000);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(failed).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1000);
  expect(failed).toHaveBeenCalledWith(expect.objectContaining({ code: 'FERRIS_IO' }));
  await vi.runAllTimersAsync();
  expect(discard).toHaveBeenCalledWith('handle');
});

test('calls share one timer, which stops when none is pending', async () => {
  for (let i = 0; i < 10; i++) expect(await limitWait('OPFS', Promise.resolve(i))).toBe(i);
  expect(vi.getTimerCount()).toBe(1);
  await vi.advanceTimersByTimeAsync(1000);
  expect(vi.getTimerCount()).toBe(0);
});

test('a free lock that the browser is slow to grant is not reported as held', async () => {
  const request = async (_name: string, { signal }: LockOptions, hold: (lock: object) => void) => {
    await new Promise((resolve) => setTimeout(resolve, 5000));
    signal?.throwIfAborted();
    return hold({});
  };
  vi.stubGlobal('navigator', { locks: { request } });
  const [release] = await Promise.all([takeWebLock('opfs', 'app'), vi.runAllTimersAsync()]);
  expect(release).toBeTypeOf('function');
});
