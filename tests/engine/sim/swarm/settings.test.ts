// The simulator runs the settings of real servers; see docs/simulation.md.

import { expect, test } from 'vitest';
import { PRODUCTION_STORAGE } from '../../../../engine/distributed/storage/tuning.ts';
import { SimulatedCluster, TICKS_PER_MS } from '../../../../engine/index.ts';
import { drawDatabase, withTcpSettings } from '../../../../engine/sim/database/database-plan.ts';

test('a default cluster keeps the watermark that detects log loss', () => {
  const { world } = new SimulatedCluster({ seed: 1 });
  world.run(500 * TICKS_PER_MS);
  expect(world.node(1).disk.list()).toContain('watermark-1');
});

test('the seeds combine both delivery guarantees with both store sizes', () => {
  const combinations = new Set<string>();
  for (let seed = 1; seed <= 30; seed++) {
    const { client, server } = withTcpSettings(drawDatabase(seed)).setup;
    combinations.add(`${client?.deliversAtMostOnce} ${server?.store === PRODUCTION_STORAGE.store}`);
  }
  expect(combinations.size).toBe(4);
});
