// A shared database in real tabs that are closed, reloaded, crashed and frozen.

import type { Page } from 'playwright';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Outcomes } from './bank.ts';
import {
  FAULTS,
  openBank,
  openTabs,
  pause,
  type Site,
  startBrowser,
  type TestBrowser,
} from './tabs.ts';

let browser: TestBrowser;
let site: Site;

beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());
beforeEach(async () => {
  site = await browser.newSite();
});
afterEach(() => site.close());

/** Waits until a tab has made a few more transfers. */
async function progress(tab: Page): Promise<void> {
  const count = () => tab.evaluate(() => bank.outcomes.acknowledged.length);
  const before = await count();
  await expect.poll(count).toBeGreaterThan(before + 5);
}

/** Stops the tabs, and checks their outcomes and those of dead tabs against the database. */
async function audit(tabs: Page[], ofDeadTabs: Outcomes[]): Promise<void> {
  const stopped = await Promise.all(tabs.map((tab) => tab.evaluate(() => bank.stop())));
  const outcomes = [...ofDeadTabs, ...stopped];
  expect(outcomes.flatMap(({ problems }) => problems)).toEqual([]);
  const applied = await tabs[0]!.evaluate(() => bank.applied());
  const acknowledged = outcomes.flatMap((one) => one.acknowledged);
  expect(acknowledged.filter((id) => !(id in applied))).toEqual([]);
  expect(new Set(Object.values(applied))).toEqual(new Set([1]));
  const accounts = await tabs[0]!.evaluate(() => bank.db.scan({ prefix: 'account/' }).all());
  for (const tab of tabs)
    await expect.poll(() => tab.evaluate(() => bank.accounts)).toEqual(accounts);
  expect(await tabs[0]!.evaluate(async () => (await bank.db.verify()).problems)).toEqual([]);
}

describe.each(['opfs', 'idb'] as const)('on %s', (storage) => {
  test('unsynced transfers survive owners that crash, close, reload and freeze', async () => {
    const tabs = await openTabs(site, 5, storage, { sync: 'none' });
    const [crashed, closed, reloaded, frozen, last] = tabs;
    for (const [i, tab] of tabs.entries()) await tab.evaluate((name) => bank.start(name), `${i}`);
    const ofDeadTabs: Outcomes[] = [];
    const faults = [
      [crashed, FAULTS.crash],
      [closed, FAULTS.close],
      [reloaded, FAULTS.reload],
    ] as const;
    for (const [owner, fault] of faults) {
      await progress(last);
      expect(await owner.evaluate(() => bank.db.runsIn)).not.toBe('another tab');
      ofDeadTabs.push(await owner.evaluate(() => bank.outcomes));
      await fault(owner);
    }
    await progress(last);
    const thaw = await FAULTS.freeze(frozen);
    await expect.poll(() => last.evaluate(() => bank.db.runsIn)).not.toBe('another tab');
    await progress(last);
    await thaw();
    await progress(frozen);
    expect(await openBank(reloaded, storage)).toBe('another tab');
    await audit([frozen, last], ofDeadTabs);
  });

  test('closing the database hands it over without an unknown outcome', async () => {
    const [owner, ...clients] = await openTabs(site, 3, storage);
    for (const [i, tab] of clients.entries())
      await tab.evaluate((name) => bank.start(name), `${i}`);
    await progress(clients[1]);
    await owner.evaluate(() => bank.db.close());
    await progress(clients[1]);
    await audit(clients, []);
    for (const tab of clients) expect(await tab.evaluate(() => bank.outcomes.unknown)).toEqual([]);
  });

  test('an opener that does not share locks out one that does, and the reverse', async () => {
    const [first, second] = await Promise.all([site.newTab(), site.newTab()]);
    await openBank(first, storage, { shared: false });
    expect(await openBank(second, storage)).toMatch(/^FERRIS_LOCKED: .*is not shared there/);
    await first.evaluate(() => bank.db.close());
    expect(await openBank(second, storage)).toMatch(/^(a worker|this thread)$/);
    expect(await openBank(first, storage, { shared: false })).toMatch(/LOCKED.*shared: true/);
  });
});

test('an owner that stops without notice causes errors until it continues', async () => {
  const [owner, client] = await openTabs(site, 2, 'opfs');
  const resume = await pause(owner);
  const codes = await client.evaluate(() =>
    Promise.all(
      [bank.db.get('a'), bank.db.add('a', 1)].map((call) => call.catch((error) => error.code)),
    ),
  );
  expect(codes).toEqual(['FERRIS_LOCKED', 'FERRIS_UNKNOWN_OUTCOME']);
  await resume();
  await client.evaluate(() => bank.db.put('b', 'written'));
  expect(await owner.evaluate(() => bank.db.get('b'))).toBe('written');
});

test('a client that missed a response at a breakpoint catches up', async () => {
  const [owner, client] = await openTabs(site, 2, 'opfs');
  await client.evaluate(async () => {
    bank.db.subscribe({}, (entries) => Object.assign(bank, { accounts: entries }));
    await bank.db.get('a');
  });
  const resume = await pause(client);
  await owner.evaluate(() => bank.db.put('a', '1'));
  await resume();
  await expect.poll(() => client.evaluate(() => bank.accounts)).toEqual([['a', '1']]);
});

test('a page in the back/forward cache hands over, and rejoins when it is shown', async () => {
  const [owner, client] = await openTabs(site, 2, 'opfs');
  // Whether a page is cached is up to the browser, so the test sends the events itself.
  const send = (type: string) =>
    owner.evaluate(
      (type) => dispatchEvent(new PageTransitionEvent(type, { persisted: true })),
      type,
    );
  await send('pagehide');
  await expect.poll(() => client.evaluate(() => bank.db.runsIn)).toBe('a worker');
  await client.evaluate(() => bank.db.put('a', 'while cached'));
  await send('pageshow');
  expect(await owner.evaluate(() => bank.db.get('a'))).toBe('while cached');
});

test('the snapshots of a dead client are released', async () => {
  const [owner, client] = await openTabs(site, 2, 'opfs');
  const snapshots = () => owner.evaluate(async () => (await bank.db.stats()).snapshots);
  await client.evaluate(async () => void (await bank.db.snapshot()));
  expect(await snapshots()).toBe(1);
  await FAULTS.crash(client);
  await expect.poll(snapshots).toBe(0);
});

test('a takeover keeps the storage backend of the first owner', async () => {
  const [owner, client] = await Promise.all([site.newTab(), site.newTab()]);
  await owner.evaluate(() => void Object.assign(navigator.storage, { getDirectory: undefined }));
  await openBank(owner, 'opfs');
  expect(await openBank(client, 'opfs', { fallback: false })).toMatch(/^FERRIS_UNSUPPORTED/);
  await openBank(client, 'opfs');
  await client.evaluate(() => bank.db.put('a', 'kept'));
  await owner.close();
  const found = await client.evaluate(async () => [await bank.db.get('a'), bank.db.kind]);
  expect(found).toEqual(['kept', 'idb']);
});

test('tabs share a database that has fallen back to memory', async () => {
  const [owner, client] = await Promise.all([site.newTab(), site.newTab()]);
  await owner.evaluate(() => void Object.defineProperty(window, 'indexedDB', { value: undefined }));
  for (const tab of [owner, client]) await openBank(tab, 'idb');
  await owner.evaluate(() => bank.db.put('a', 'shared'));
  const found = await client.evaluate(async () => [await bank.db.get('a'), bank.db.kind]);
  expect(found).toEqual(['shared', 'memory']);
});

test('a worker can be a client and then the owner', async () => {
  const [owner, other] = [...(await openTabs(site, 1, 'opfs')), await site.newTab()];
  const started = other.waitForEvent('worker');
  await other.evaluate(() => void new Worker('/bank.js', { type: 'module' }));
  const worker = await started;
  await expect.poll(() => worker.evaluate(() => 'bank' in globalThis)).toBe(true);
  expect(await worker.evaluate(() => bank.open('opfs'))).toBe('another tab');
  await worker.evaluate(() => bank.db.put('a', 'from a worker'));
  await owner.close();
  await expect.poll(() => worker.evaluate(() => bank.db.runsIn)).toBe('this thread');
  await openBank(other, 'opfs');
  expect(await other.evaluate(() => bank.db.get('a'))).toBe('from a worker');
});

test('a tab from an incompatible release is refused until the owner is gone', async () => {
  const [owner] = await openTabs(site, 1, 'opfs');
  const other = await site.newTab();
  await other.route('**/*.js', async (route) => {
    const code = await (await route.fetch()).text();
    const body = code.replace(/SHARING_VERSION = \d+/, 'SHARING_VERSION = 0');
    await route.fulfill({ body, contentType: 'text/javascript' });
  });
  await other.reload();
  expect(await openBank(other, 'opfs')).toMatch(/^FERRIS_UNSUPPORTED: .*reload all tabs/);
  await owner.close();
  expect(await openBank(other, 'opfs')).toBe('a worker');
});
