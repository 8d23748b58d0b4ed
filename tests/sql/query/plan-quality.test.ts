// Checks that the planner chooses good plans for generated queries on skewed data (best-plan.ts).
// `node tests/sql/query/plan-report.ts` prints the worst plans.

import { expect, test } from 'vitest';
import { sampleSize } from '../../suite.ts';
import { goodPercent, Sample } from './best-plan.ts';

const SEEDS = sampleSize(3, 30, 'SQL_PLAN_SEEDS');

test('most plans read at most five times the keys of the best plan', { tags: 'extended' }, () => {
  const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1);
  const all = seeds.flatMap((seed) => new Sample(seed).measure());
  expect.soft(goodPercent(all, 'analyzed'), 'after ANALYZE').toBeGreaterThanOrEqual(98);
  expect.soft(goodPercent(all, 'unanalyzed'), 'without ANALYZE').toBeGreaterThanOrEqual(90);
});
