// Tests the simulator benchmark: its workloads, their baseline cost, and its targets.

import { expect, test } from 'vitest';
import { judgeSim } from '../../../bench/sim/marks.ts';
import type { SimSpeeds } from '../../../bench/sim/run.ts';
import { markTable, speedTable } from '../../../bench/sim/tables.ts';
import { clusterTraffic, costOf, LOADS } from '../../../scripts/sim/bench-cluster.ts';
import { databaseTraffic } from '../../../scripts/sim/bench-database.ts';

const floor = {
  steps: { count: 2000, timesRealTime: 4000 },
  messages: { count: 1500, timesRealTime: 2000 },
  records: { count: 500, timesRealTime: 1000 },
};

function speeds(silent: number, recorded: number, first?: number): SimSpeeds {
  const busy = { silent, told: silent / 1.2, packed: silent / 1.5, recorded, floor };
  return { calm: [], busy, database: { today: 100, first, floor } };
}

test('a result equal to the target meets it', () => {
  const { marks } = judgeSim(speeds(800, 640, 10));
  expect(marks.map(({ passed }) => passed)).toEqual([true, true, true]);
});

test('a missed target is shown next to its limit', () => {
  const { rows } = markTable(judgeSim(speeds(300, 150, 40)));
  expect(rows.map((row) => row.slice(1))).toEqual([
    ['at least 800 times real time', '300 (limit: 1,000)', 'not reached'],
    ['at most 25 % more time', '100 (limit: 20)', 'not reached'],
    ['at least 10 times its first speed', '2.5 (limit: 25)', 'not reached'],
  ]);
});

test('without the first commit nothing is compared with it', () => {
  const result = judgeSim(speeds(300, 150));
  expect(result.marks).toHaveLength(2);
  expect(speedTable(result).rows).toHaveLength(2);
});

test('the requested writes complete, with or without a listener', () => {
  const load = { ...LOADS['100 writes a second'], seconds: 3 };
  for (const listener of ['silent', 'told', 'packed', 'recorded'] as const)
    expect(costOf(load, listener).writes).toBeGreaterThan(95);
});

test.each([clusterTraffic, databaseTraffic])(
  'a floor covers one second of the workload: %#',
  (watch) => {
    const { codec, steps, messages, records } = watch();
    expect(messages.every((bytes) => codec.peek(bytes) !== undefined)).toBe(true);
    // Each message that arrives is a step, and most steps are that.
    expect(messages.length).toBeLessThan(steps);
    expect(messages.length).toBeGreaterThan(steps / 2);
    // A hundred writes, in five logs or more; the empty records that vouch for them are fewer.
    expect(records.length).toBeGreaterThan(500);
    expect(records.length).toBeLessThan(1200);
  },
);
