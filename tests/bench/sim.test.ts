// Tests the simulator benchmark: its workloads and their baseline cost.

import { expect, test } from 'vitest';
import { clusterTraffic, costOf, LOADS } from '../../bench/sim/cluster.ts';
import { databaseTraffic } from '../../bench/sim/database.ts';

test('the requested writes complete, with or without a listener', { tags: 'extended' }, () => {
  const load = { ...LOADS['100 writes a second'], seconds: 3 };
  for (const listener of ['silent', 'told', 'recorded'] as const)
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
