// Tests the timers and clocks that the reader's code sees.

import { expect, test } from 'vitest';
import { VirtualTime } from '../../../../src/tools/runner/virtual-time.ts';

const HOUR_MS = 3_600_000;

function setUp() {
  const time = new VirtualTime();
  const sleep = (ms: number) =>
    new Promise<void>((resolve) => time.globals.setTimeout(() => resolve(), ms));
  return { time, sleep, ...time.globals };
}

test('timeouts fire in order without waiting, and the clocks advance', async () => {
  const { time, sleep, setTimeout, clearTimeout, Date: VirtualDate, performance } = setUp();
  const fired: unknown[] = [];
  const startMs = performance.now();
  await time.skipDelays(() => {
    for (const hours of [2, 1, 4]) setTimeout((n) => fired.push(n), hours * HOUR_MS, hours);
    clearTimeout(setTimeout(() => fired.push('canceled'), HOUR_MS));
    return sleep(3 * HOUR_MS);
  });
  expect(fired).toEqual([1, 2]);
  const elapsedMs = [
    performance.now() - startMs,
    VirtualDate.now() - Date.now(),
    new VirtualDate().getTime() - Date.now(),
  ];
  for (const ms of elapsedMs) expect(ms / HOUR_MS).toBeCloseTo(3, 1);
  expect(new VirtualDate(5)).toEqual(new Date(5));
});

test('the clock does not jump while a call is in flight, but its timeouts still fire', async () => {
  const { time, sleep } = setUp();
  const first = await time.skipDelays(() =>
    Promise.race([
      sleep(HOUR_MS).then(() => 'timeout'),
      time.waitFor(sleep(20)).then(() => 'response'),
    ]),
  );
  expect(first).toBe('response');
});

test('outside a test case, timeouts take real time', async () => {
  const { sleep, setTimeout, clearTimeout } = setUp();
  let hasFired = false;
  const id = setTimeout(() => {
    hasFired = true;
  }, HOUR_MS);
  await sleep(20);
  clearTimeout(id);
  expect(hasFired).toBe(false);
});
