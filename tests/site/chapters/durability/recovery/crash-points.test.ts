// Checks the number of crash points that the recovery chapter quotes against the crash test.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CRASH_POINTS } from '../../../../../src/chapters/durability/recovery/facts.ts';

test('the recovery chapter quotes the sample size of the extended crash test', () => {
  const crashTest = readFileSync('tests/engine/lsm/crash/store.test.ts', 'utf8');
  expect(crashTest).toContain(`, ${CRASH_POINTS.replaceAll(',', '_')}, 'CRASH_POINTS')`);
});
