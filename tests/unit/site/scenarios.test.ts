// The checks that every scenario of a chapter must pass, without a test of its own.

import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkCuts, checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { scenarios } from '../../../src/site/scenarios.ts';

test('each scenario has an ID of its own, which a share link can hold', () => {
  const ids = [...new Set(scenarios.map(({ scenario }) => scenario))].map(({ id }) => id);
  expect(ids.length).toBeGreaterThan(50);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  expect(ids.filter((id) => !/^[a-z0-9-]{1,64}$/.test(id))).toEqual([]);
});

test('each scenario is in the directory of a page', () => {
  const pages = scenarios.map(({ page }) => page).filter((page) => page !== 'start/home');
  expect(pages.filter((page) => !existsSync(`content/docs/${page}.mdx`))).toEqual([]);
});

for (const { page, scenario } of scenarios) {
  test(`${page}: ${scenario.id} is deterministic, rewinds, and describes its events`, () => {
    checkRewind(scenario);
  });
  if (scenario.cutPower)
    test(`${page}: ${scenario.id} survives a power cut at every event`, {
      tags: 'extended',
    }, () => {
      checkCuts(scenario);
    });
}
