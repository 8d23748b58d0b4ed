// Checks that the planner chooses good plans for generated queries on skewed data (best-plan.ts).
// `node bench/sql/plan-report.ts` prints the worst plans.

import { expect, test } from 'vitest';
import { sampleSize } from '../../../support/tiers.ts';
import { goodPercent, Sample } from './best-plan.ts';

const SAMPLES = [
  { name: 'ordinary', seedCount: sampleSize(3, 30, 'SQL_PLAN_SEEDS') },
  { name: 'hard', seedCount: sampleSize(2, 12, 'SQL_PLAN_SEEDS') },
];

test.for(SAMPLES)(
  'most $name queries read at most five times the keys of the best plan',
  { tags: 'extended' },
  ({ name, seedCount }) => {
    const seeds = Array.from({ length: seedCount }, (_, index) => index + 1);
    const all = seeds.flatMap((seed) => new Sample(seed, name === 'hard').measure());
    expect.soft(goodPercent(all, 'analyzed'), 'after ANALYZE').toBeGreaterThanOrEqual(98);
    expect.soft(goodPercent(all, 'unanalyzed'), 'without ANALYZE').toBeGreaterThanOrEqual(90);
  },
);
