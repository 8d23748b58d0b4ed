// Tests the benchmark's Zipfian generator and latency measurement.

import { expect, test } from 'vitest';
import { Stopwatch } from '../../bench/latency.ts';
import { generateUpdates } from '../../bench/writes.ts';
import { Random } from '../../engine/base/random.ts';
import { zipfian } from '../../src/labs/workbench/zipf.ts';

test('zipfian: the most popular key has the expected frequency, and every key is drawn', () => {
  const count = 1000;
  const draws = 200_000;
  const next = zipfian(count, new Random(7));
  const drawn = new Map<number, number>();
  for (let i = 0; i < draws; i++) {
    const record = next();
    drawn.set(record, (drawn.get(record) ?? 0) + 1);
  }
  let zeta = 0;
  for (let rank = 1; rank <= count; rank++) zeta += 1 / rank ** 0.99;
  const times = [...drawn.values()].sort((a, b) => b - a);
  expect(times[0]! / draws).toBeCloseTo(1 / zeta, 2);
  expect(times[1]! / draws).toBeCloseTo(0.5 ** 0.99 / zeta, 2);
  expect([...drawn.keys()].every((record) => record >= 0 && record < count)).toBe(true);
});

test('an update draws its share of writes', () => {
  const drawn = generateUpdates(10_000, 500, 'zipfian', 0.5, 1);
  const puts = drawn.reduce((sum, operation) => sum + (operation & 1), 0);
  expect(puts / drawn.length).toBeCloseTo(0.5, 1);
  expect(Math.max(...drawn) >>> 1).toBeLessThan(500);
});

test('a stopwatch reports typical and tail latency, and when time is up', () => {
  const watch = new Stopwatch(1e9);
  for (let i = 0; i < 3000; i++) watch.lap();
  const { p50Us, p99Us, maxUs } = watch.latencies;
  expect(p50Us).toBeLessThanOrEqual(p99Us);
  expect(p99Us).toBeLessThanOrEqual(maxUs);
  expect(watch.ms).toBeGreaterThanOrEqual(0);
  expect(new Stopwatch(-1).lap()).toBe(true);
});
