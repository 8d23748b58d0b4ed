// Clears a site's data while a database is open. The browsers use profiles on disk, because
// Chromium's private contexts, in which the browser tests run, report errors that a profile does not.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Browser, launch, type Page } from 'puppeteer-core';
import { build, type Rolldown } from 'vite';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { testLaunchOptions } from '../../../../scripts/chromium.mjs';
import { firefoxPath, launchFirefox } from '../../../support/browser/firefox.ts';
import type {} from './page.ts';
import type { Scenario } from './scenario.ts';

const PAGE = '<!doctype html><script type="module" src="/page.js"></script>';
const DEVTOOLS_TYPES: Record<string, string> = {
  '/devtools': 'all',
  '/devtools-files': 'file_systems',
};

let output: Rolldown.RolldownOutput['output'];
let browser: Browser;

beforeAll(async () => {
  const input = `${import.meta.dirname}/page.ts`;
  ({ output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: { write: false, rolldownOptions: { input, output: { entryFileNames: 'page.js' } } },
  })) as Rolldown.RolldownOutput);
});

/** Serves a new origin until the test ends, and returns a function that opens a tab in it. */
async function newSite(): Promise<() => Promise<Page>> {
  const tabs: Page[] = [];
  const server = createServer(async ({ url = '' }, response) => {
    const storageTypes = DEVTOOLS_TYPES[url];
    if (storageTypes !== undefined) {
      const session = await tabs[0]!.createCDPSession();
      await session.send('Storage.clearDataForOrigin', { origin, storageTypes });
    }
    if (url === '/header') response.setHeader('clear-site-data', '"storage"');
    const file = output.find(({ fileName }) => `/${fileName}` === url);
    response.setHeader('content-type', file === undefined ? 'text/html' : 'text/javascript');
    response.end(file === undefined ? PAGE : file.type === 'chunk' ? file.code : file.source);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  onTestFinished(async () => {
    for (const tab of tabs) await tab.close();
    server.close();
  });
  return async () => {
    const tab = await browser.newPage();
    tabs.push(tab);
    await tab.goto(origin);
    return tab;
  };
}

const defects = new WeakMap<Browser, boolean>();

/** Reports whether a handle from before a clearing makes this browser delete the new files. */
async function deletesNewFiles(): Promise<boolean> {
  if (!defects.has(browser)) {
    const tab = await (await newSite())();
    defects.set(browser, await tab.evaluate(() => cleared.deletesNewFiles()));
  }
  return defects.get(browser)!;
}

async function expectRemoval(given: Scenario): Promise<void> {
  const scenario = { ...given, restartsWorker: await deletesNewFiles() };
  const tab = await (await newSite())();
  const later = scenario.first === 'close' ? expect.stringContaining('FERRIS_CLOSED') : 'removed';
  const [outcomes, reopened] = await tab.evaluate((scenario) => cleared.run(scenario), scenario);
  expect(outcomes).toEqual({
    first: 'removed',
    get: later,
    watch: scenario.first === 'close' ? expect.stringMatching(/removed|FERRIS_CLOSED/) : 'removed',
    close: 'removed',
    locks: [],
  });
  expect(reopened).toEqual(['again']);
}

const IN_EVERY_BROWSER: Scenario[] = [
  { clear: '/header', first: 'put' },
  { clear: '/header', first: 'read' },
  { clear: '/header', first: 'import' },
  { clear: '/header', first: 'put', isBusy: true, sync: 'none', isInWorker: true },
];

describe('Chromium', () => {
  beforeAll(async () => {
    browser = await launch(await testLaunchOptions());
  });
  afterAll(() => browser.close());

  test.each<Scenario>([
    ...IN_EVERY_BROWSER,
    { clear: '/header', first: 'put', sync: 'normal', isInWorker: true },
    { clear: '/header', first: 'put', sync: 'none' },
    { clear: '/header', first: 'transact' },
    { clear: '/header', first: 'flush' },
    { clear: '/header', first: 'close' },
    { clear: '/header', first: 'put', isBusy: true },
    { clear: '/header', first: 'read', kind: 'idb' },
    { clear: '/devtools', first: 'put' },
    { clear: '/devtools', first: 'put', isBusy: true, sync: 'normal' },
    { clear: '/devtools-files', first: 'put' },
    { clear: '/devtools-files', first: 'close', isInWorker: true },
  ])('reports the removal: %j', expectRemoval);

  // Clearing gives later tabs a separate set of Web Locks, so the first tab cannot exclude them.
  test('a database that a new tab has created is not mistaken for the deleted one', async () => {
    const newTab = await newSite();
    const mustWait = await deletesNewFiles();
    const old = await newTab();
    await old.evaluate(() => cleared.open().then(() => fetch('/devtools')));
    // A browser with the defect keeps the new database only if the old tab notices the removal first.
    if (mustWait) await old.evaluate(() => cleared.watch());
    const fresh = await newTab();
    await fresh.evaluate(() => cleared.open().then(() => cleared.put('fresh')));
    expect(await old.evaluate(() => cleared.put('old'))).toBe('removed');
    expect(await old.evaluate(() => cleared.close())).toBe('removed');
    expect(await old.evaluate(() => cleared.put('old'))).toContain('FERRIS_CLOSED');
    await expect(old.evaluate(() => cleared.open())).rejects.toThrow('FERRIS_LOCKED');
    expect(await fresh.evaluate(() => cleared.close())).toBe('ok');
    expect(await old.evaluate(() => cleared.open().then(() => cleared.keys()))).toEqual(['fresh']);
  });

  test.each([{ shared: false }, { shared: true }])(
    'a new database survives the end of an idle tab that had the deleted one open: %j',
    async ({ shared }) => {
      const newTab = await newSite();
      const old = await newTab();
      await old.evaluate((shared) => cleared.open('opfs', shared), shared);
      const watch = old.evaluate(() => Promise.all([cleared.watch(), fetch('/devtools')]));
      expect((await watch)[0]).toBe('removed');
      const fresh = await newTab();
      await fresh.evaluate((shared) => cleared.open('opfs', shared), shared);
      expect(await fresh.evaluate(() => cleared.put('before'))).toBe('ok');
      expect(await old.evaluate(() => cleared.put('old'))).toBe('removed');
      await old.reload();
      await expect.poll(() => old.workers()).toEqual([]);
      expect(await fresh.evaluate(() => cleared.put('after'))).toBe('ok');
      expect(await fresh.evaluate(() => cleared.close())).toBe('ok');
      const keys = await fresh.evaluate(() => cleared.open().then(() => cleared.keys()));
      expect(keys).toEqual(['after', 'before']);
    },
  );

  test('a tab that reopens IndexedDB after the clearing is fenced off by a new tab', async () => {
    const newTab = await newSite();
    const old = await newTab();
    await old.evaluate(() => cleared.open('idb').then(() => fetch('/header')));
    await expect.poll(() => old.evaluate(() => cleared.put('old'))).toBe('removed');
    await old.evaluate(() => cleared.close().then(() => cleared.open('idb')));
    const fresh = await newTab();
    expect(await old.evaluate(() => cleared.put('before'))).toBe('ok');
    await fresh.evaluate(() => cleared.open('idb'));
    for (let i = 0; i < 8; i++) await fresh.evaluate(() => cleared.put('fresh'));
    expect(await old.evaluate(() => cleared.put('after'))).toMatch(/FERRIS_IO.*another tab/);
    await fresh.evaluate(() => cleared.close().then(() => cleared.open('idb')));
    expect(await fresh.evaluate(() => cleared.keys())).toEqual(['before', 'fresh']);
  });

  test('a reloaded tab can open a database whose deleted files were never closed', async () => {
    const tab = await (await newSite())();
    await tab.evaluate(() => cleared.open().then(() => fetch('/devtools-files')));
    await tab.reload();
    expect(await tab.evaluate(() => cleared.open().then(() => cleared.put('new')))).toBe('ok');
  });
});

describe.skipIf(firefoxPath === undefined)('Firefox', () => {
  beforeAll(async () => {
    browser = await launchFirefox();
  });
  afterAll(() => browser.close());

  test.each(IN_EVERY_BROWSER)('reports the removal: %j', expectRemoval);
});
