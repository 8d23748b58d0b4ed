// Tests the limits that the manual documents. The large ones are in limits.long.test.ts.

import { expect, test } from 'vitest';
import { expectEnforced, isLarge, LIMITS, PAGES } from './limits.ts';

test('every documented limit has a probe, and every probe has a limit', () => {
  expect(LIMITS.filter(({ probes }) => probes.length === 0)).toEqual([]);
  const used = LIMITS.flatMap(({ probes }) => probes);
  const all = Object.values(PAGES).flatMap((page) => Object.values(page).flat());
  expect(all.filter((probe) => !used.includes(probe))).toEqual([]);
});

for (const limit of LIMITS.filter((limit) => !isLarge(limit)))
  test(limit.title, { tags: 'extended' }, () => expectEnforced(limit));
