// Swarm runs of every scenario, with the seeds that follow those of swarm.test.ts.

import { test } from 'vitest';
import { OPERATIONS_NAMES } from '../../../../engine/sim/database/operations-scenarios.ts';
import { SWARM_SCENARIOS } from '../../../../engine/sim/scenarios.ts';
import { SCALED, SWARM_NAMES } from '../../../../engine/sim/swarms.ts';
import { reportOf } from '../../../../scripts/sim/report.ts';
import { inShard } from '../../../support/shard.ts';
import { expectPassed, seedsFrom } from './seeds.ts';

/** Allows for a slow, busy machine. A seed normally takes less than a second. */
const TIMEOUT_MS_PER_SEED = 10_000;

function seedCountOf(scenario: string): number {
  if (SWARM_SCENARIOS.has(scenario)) return 100;
  return OPERATIONS_NAMES.includes(scenario.replace(SCALED, '')) ? 20 : 50;
}

for (const scenario of inShard(SWARM_NAMES)) {
  const seeds = seedsFrom(3, seedCountOf(scenario));
  test(`${scenario}: every seed passes`, { timeout: seeds.length * TIMEOUT_MS_PER_SEED }, () => {
    expectPassed(seeds.map((seed) => reportOf(scenario, seed)));
  });
}
