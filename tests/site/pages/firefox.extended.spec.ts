// The site in Firefox. Skipped, with a notice, on machines that have none.

import { expect, test } from '@playwright/test';
import type { Browser, Page } from 'puppeteer-core';
import { linkOf } from '../../../scripts/sim/story.ts';
import { type LiveMoment, openLiveLink, SWARM_ID } from '../../../src/labs/live/run/live-link.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { replaySetup } from '../../../src/labs/live/run/replays.ts';
import { faultsOfCues, SAMPLE_WITH_CUES } from '../../support/browser/cues.ts';
import { firefoxPath, launchFirefox, noFirefox } from '../../support/browser/firefox.ts';
import { testTheSite } from '../../support/browser/other-browsers.ts';

test.describe.configure({ mode: 'serial' });
test.skip(!firefoxPath, noFirefox);

let browser: Browser;
let page: Page;

test.beforeAll(async () => {
  browser = await launchFirefox();
});
test.afterAll(() => browser?.close());
test.beforeEach(async () => {
  page = await browser.newPage();
});
test.afterEach(() => page.close());

test('Firefox: the home page loads without an error', async ({ baseURL }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(baseURL!, { waitUntil: 'load' });
  expect(await page.title()).toContain('FerrisDB');
  expect(await page.$$eval('h1', (headings) => headings.length)).toBe(1);
  expect(errors).toEqual([]);
});

testTheSite('Firefox', () => page);

for (const path of SAMPLE_WITH_CUES)
  test(`Firefox: ${path}: every cue shows its result`, { tag: '@long' }, async ({ baseURL }) => {
    for (const width of [1280, 500]) {
      await page.setViewport({ width, height: 700 });
      await page.goto(`${baseURL}${path}`, { waitUntil: 'load' });
      expect(await page.evaluate(faultsOfCues), `${width} px`).toEqual([]);
    }
  });

test('Firefox: a swarm run of the database ends at the same event as in Node', async ({
  baseURL,
}) => {
  const { hash } = new URL(linkOf({ scenario: 'database', seed: 4 }));
  const setup = replaySetup(SWARM_ID, 4);
  const { history, atTicks } = openLiveLink(hash, setup) as LiveMoment;
  const expected = new LiveRun(setup, history);
  expected.advanceTo(atTicks);
  await page.goto(`${baseURL}lab/database/${hash}`, { waitUntil: 'load' });
  await page.waitForSelector('[data-live][data-state="ready"]');
  const lastEvent = `JSON.stringify(document.querySelector('[data-live]').ferrisFigure.source.run.entries.at(-1))`;
  expect(await page.evaluate(lastEvent)).toBe(JSON.stringify(expected.entries.at(-1)));
});

test('Firefox: the console keeps a database in OPFS over a reload', async ({ baseURL }) => {
  await page.goto(baseURL!, { waitUntil: 'load' });
  const kind = await page.evaluate(async () => {
    const { ferrisdb } = window as unknown as { ferrisdb: ConsoleCalls };
    await ferrisdb.put('crab', 'orange');
    const { kind } = await ferrisdb.open();
    await ferrisdb.close();
    return kind;
  });
  expect(kind).toBe('opfs');
  await page.reload({ waitUntil: 'load' });
  const value = await page.evaluate(() => {
    const { ferrisdb } = window as unknown as { ferrisdb: ConsoleCalls };
    return ferrisdb.get('crab');
  });
  expect(value).toBe('orange');
});

interface ConsoleCalls {
  open(): Promise<{ kind: string }>;
  close(): Promise<void>;
  put(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<string | undefined>;
}
