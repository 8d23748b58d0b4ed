// Tests that the Benchmarks page shows the recorded run and can run a small benchmark.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import type { Results } from '../../../bench/results.ts';
import { suiteKey } from '../../../src/labs/benchmarks/results.ts';
import { chartGroups, times } from '../../../src/labs/benchmarks/views.ts';
import { overflowPx } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

const PATH = 'lab/benchmarks/';
const RECORDED = new URL('../../../bench/results/recorded.json', import.meta.url);
const recorded = JSON.parse(readFileSync(RECORDED, 'utf8')) as Results;

async function open(page: Page): Promise<Locator> {
  await page.goto(PATH);
  const run = page.locator('[data-try-run]');
  await run.scrollIntoViewIfNeeded();
  await expect(run).toHaveAttribute('data-state', 'ready');
  return run;
}

/** No databases of a run are left in the origin private file system or in IndexedDB. */
const leftovers = (page: Page) =>
  page.evaluate(async () => {
    const origin = await navigator.storage.getDirectory();
    const names: string[] = [];
    for await (const name of origin.keys()) {
      const directory = await origin.getDirectoryHandle(name);
      for await (const inner of directory.keys()) names.push(inner);
    }
    const databases = await indexedDB.databases();
    return [...names, ...databases.map(({ name }) => name ?? '')];
  });

test('the page shows the numbers of the recorded run', async ({ watched: page }) => {
  await page.goto(PATH);
  const text = (await page.locator('main').textContent()) ?? '';
  for (const suite of recorded.suites) expect(text).toContain(recorded.runs[suiteKey(suite)]?.date);
  for (const [name, version] of Object.entries(recorded.versions)) {
    expect(text).toContain(name);
    expect(text).toContain(version);
  }
  await expect(page.locator('[data-long-run]')).toHaveCount(recorded.long.length);
  for (const { workloads } of recorded.suites)
    for (const { name } of workloads) expect(text).toContain(name);
});

test('the chart fits the first screen, and a row leads to its details', async ({ page }) => {
  await page.goto(PATH);
  const chart = page.locator('[data-ratios]');
  for (const [width, height] of [
    [1440, 790],
    [1280, 650],
    [390, 700],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(chart).toBeInViewport({ ratio: 1 });
  }
  for (const { anchor, ratio, peer } of chartGroups(recorded).flatMap(({ rows }) => rows)) {
    const row = chart.locator(`a[href="#${anchor}"]`);
    await expect(row).toContainText(`${times(ratio)} ${peer}`);
    await expect(page.locator(`#${anchor}`)).toContainText(`${times(ratio)} (`);
  }
  await chart.getByRole('link').last().click();
  await expect(page.locator('table:target')).toBeInViewport({ ratio: 0.5 });
});

test('nothing on the page is wider than the screen', { tag: '@phone' }, async ({ page }) => {
  await page.goto(PATH);
  for (const summary of await page.locator('main details > summary').all()) await summary.click();
  expect(await overflowPx(page)).toBe(0);
});

test('the button runs a small benchmark, by keyboard alone, and cleans up', {
  tag: '@long',
}, async ({ watched: page }) => {
  const run = await open(page);
  await run.getByRole('button', { name: 'Run it here' }).focus();
  await page.keyboard.press('Enter');
  await expect(run.getByRole('progressbar')).toBeVisible();
  await expect(run.getByRole('status')).toContainText('Every result was verified', {
    timeout: 90_000,
  });
  const rows = run.locator('tbody tr');
  await expect(rows).toHaveCount(9);
  for (const row of await rows.all())
    await expect(row).toContainText(/^\s*[a-z0-9-]+\s*[\d,]+\s*[\d,]+\s*[\d.]+×\s*[\d.]+×\s*$/);
  expect(await leftovers(page)).toEqual([]);
});

test('a run can be stopped, leaves nothing behind, and another one can begin', async ({ page }) => {
  const run = await open(page);
  await run.getByRole('button', { name: 'Run it here' }).click();
  await expect(run.locator('.progress')).toContainText('round');
  await run.getByRole('button', { name: 'Stop' }).click();
  await expect(run.getByRole('status')).toContainText('Stopped');
  expect(await leftovers(page)).toEqual([]);
  await run.getByRole('button', { name: 'Run it here' }).click();
  await expect(run.locator('.progress')).toContainText('round');
  await run.getByRole('button', { name: 'Stop' }).click();
  await expect(run.getByRole('status')).toContainText('Stopped');
});
