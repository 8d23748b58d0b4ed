// Checks the number of crash points that the recovery chapter quotes against the crash test.

import { expect, test } from 'vitest';
import { CRASH_POINTS } from '../../../src/chapters/durability/recovery/facts.ts';
import { sampleSizes } from '../../../src/site/status/tests.ts';

test('the recovery chapter quotes the sample size of the extended crash test', () => {
  const size = sampleSizes().find(({ variable }) => variable === 'CRASH_POINTS');
  expect(CRASH_POINTS).toBe(size?.extendedCount?.toLocaleString('en-US'));
});
