// A shared database in real tabs that are closed, reloaded, crashed and frozen.

import type { Page, Worker } from 'playwright';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { audit, progress } from './audit.ts';
import type { Outcomes } from './bank.ts';
import { writeWhenLeaving } from './leaving.ts';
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

test('a page that leaves with a write pending blocks for 50 ms, or 200 ms if it is closing', async () => {
  const [tab] = await openTabs(site, 1, 'opfs');
  const blockedMs = (visibility: DocumentVisibilityState, isWriting: boolean) =>
    tab.evaluate(
      async ([value, isWriting]) => {
        Object.defineProperty(document, 'visibilityState', { value, configurable: true });
        let clockMs = 0;
        performance.now = () => (clockMs += 0.001);
        dispatchEvent(new PageTransitionEvent('pagehide'));
        await (isWriting ? bank.db.put('a', '') : bank.db.get('a'));
        dispatchEvent(new PageTransitionEvent('pageshow'));
        return Math.round(clockMs);
      },
      [visibility, isWriting] as const,
    );
  expect(await blockedMs('visible', false)).toBe(0);
  expect(await blockedMs('visible', true)).toBe(50);
  expect(await blockedMs('hidden', true)).toBe(200);
});

// tests/engine/api/page-lifecycle/leaving.long.test.ts blocks the worker in each of its slow steps.
test('the next page applies the last writes that a worker did not read', async () => {
  const [tab] = await openTabs(site, 1, 'opfs');
  await tab.evaluate(() => {
    Worker.prototype.postMessage = () => {};
    for (const type of ['pagehide', 'visibilitychange'])
      addEventListener(type, () => void bank.db.add(`transfer/${type}`, 1));
  });
  await tab.reload();
  await openBank(tab, 'opfs');
  expect(Object.values(await tab.evaluate(() => bank.applied()))).toEqual([1, 1]);
});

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
    expect(await last.evaluate(() => bank.outcomes.unknown)).toEqual([]);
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

  test.each(['reload', 'close'] as const)(
    'writes during a %s are stored in either role',
    async (how) => {
      const [owner, client, other] = await openTabs(site, 3, storage);
      // The client's writes need an owner that is responding, so the owner stays until they arrive.
      for (const [role, tab] of Object.entries({ client, owner })) {
        await writeWhenLeaving(tab, role);
        await FAULTS[how](tab);
        await expect
          .poll(() => other.evaluate((prefix) => bank.db.scan({ prefix }).all(), role))
          .toEqual([
            [`${role} pagehide`, ''],
            [`${role} visibilitychange`, ''],
          ]);
      }
    },
  );

  test('destroy fails while a tab shares the database, unless it is forced', async () => {
    const [owner, client, other] = await openTabs(site, 3, storage);
    const destroy = (tab: Page, force: boolean) =>
      tab.evaluate(
        async ([storage, force]) => {
          await bank.db.close();
          return bank.files(storage).destroy({ force }).catch(String);
        },
        [storage, force] as const,
      );
    await other.evaluate(async () => {
      await bank.db.put('a', 'private');
      bank.db.subscribe({}, () => {}, {
        onError: (error) => bank.outcomes.problems.push(`${error}`),
      });
    });
    for (const tab of [owner, client])
      expect(await destroy(tab, false)).toMatch(/FERRIS_LOCKED.*force: true/);
    expect(await destroy(client, true)).toBeUndefined();
    const closed = /FERRIS_CLOSED.*closed by destroy/;
    expect(await other.evaluate(() => bank.db.get('a').catch(String))).toMatch(closed);
    expect(await other.evaluate(() => bank.outcomes.problems)).toEqual([
      expect.stringMatching(closed),
    ]);
    await openBank(other, storage);
    expect(await other.evaluate(() => bank.db.scan().all())).toEqual([]);
  });

  describe('after site data is cleared', () => {
    const put = (tab: Page, key: string) =>
      tab.evaluate((key) => bank.db.put(key, '').catch(String), key);
    const keys = (tab: Page) =>
      tab.evaluate(async () => (await bank.db.scan().all()).map(([key]) => key));
    const REMOVED = /FERRIS_IO: the browser deleted this database/;

    async function clearedTabs() {
      const tabs = await openTabs(site, 2, storage);
      await put(tabs[1], 'cleared');
      const session = await tabs[0].context().newCDPSession(tabs[0]);
      const origin = new URL(tabs[0].url()).origin;
      await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
      return tabs;
    }

    test('writes fail in every tab, until one of them opens the database again', async () => {
      const [owner, client] = await clearedTabs();
      for (const tab of [owner, client]) expect(await put(tab, 'lost')).toMatch(REMOVED);
      await client.evaluate(() => bank.db.close());
      await openBank(client, storage);
      expect(await put(client, 'new')).toBeUndefined();
      expect(await keys(owner)).toEqual(['new']);
    });

    test('new tabs share a new database, and old tabs cannot write to it', async () => {
      const [owner, client] = await clearedTabs();
      // Chromium can delete files that are created before the removal is detected (decision 0043).
      if (storage === 'opfs') expect(await put(owner, 'lost')).toMatch(REMOVED);
      const [first, second] = await openTabs(site, 2, storage);
      expect(await put(second, 'new')).toBeUndefined();
      for (const tab of [owner, client]) expect(await put(tab, 'lost')).toMatch(REMOVED);
      expect(await keys(first)).toEqual(['new']);
    });

    test('an old tab does not take over and lock out the tab that was reloaded', async () => {
      const [owner, client] = await clearedTabs();
      await owner.reload();
      expect(await put(client, 'lost')).toMatch(REMOVED);
      await openBank(owner, storage);
      expect(await keys(owner)).toEqual([]);
    });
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

describe('without the worker’s script', () => {
  /** Resolves when a tab has this many workers that have loaded their script. */
  async function workersLoaded(tab: Page, count: number): Promise<void> {
    const isLoaded = (worker: Worker) => worker.evaluate(() => !!onmessage).catch(() => false);
    const loaded = async () => (await Promise.all(tab.workers().map(isLoaded))).filter(Boolean);
    await expect.poll(loaded).toHaveLength(count);
  }

  test('a client takes over, and continues after being frozen', async () => {
    const [owner, client] = await openTabs(site, 2, 'opfs');
    await workersLoaded(client, 1);
    await owner.close();
    await client.evaluate(() => bank.db.put('a', 'kept'));
    const [other] = await openTabs(site, 1, 'opfs');
    await workersLoaded(client, 2);
    await workersLoaded(other, 1);
    site.worker.status = 404;
    const thaw = await FAULTS.freeze(client);
    expect(await other.evaluate(() => bank.db.get('a'))).toBe('kept');
    await other.close();
    await thaw();
    expect(await client.evaluate(() => bank.db.get('a'))).toBe('kept');
  });

  test('a client that never loaded it waits for a tab that did', async () => {
    const [owner] = await openTabs(site, 1, 'opfs');
    site.worker.status = 404;
    const [without] = await openTabs(site, 1, 'opfs');
    site.worker.status = 200;
    const [able] = await openTabs(site, 1, 'opfs');
    await workersLoaded(able, 1);
    site.worker.status = 404;
    await without.evaluate(() => bank.start('without'));
    await owner.close();
    await progress(without);
    await audit([without], []);
  });

  test('calls fail with a retryable error, and subscriptions resume', async () => {
    const [owner] = await openTabs(site, 1, 'opfs');
    site.worker.status = 404;
    const [client] = await openTabs(site, 1, 'opfs');
    await owner.close();
    const code = await client.evaluate(() => {
      bank.db.subscribe({}, (accounts) => Object.assign(bank, { accounts }), { onError() {} });
      return bank.db.get('a').catch((error) => error.code);
    });
    expect(code).toBe('FERRIS_IO');
    site.worker.status = 200;
    await client.evaluate(() => bank.db.put('a', '1'));
    await expect.poll(() => client.evaluate(() => bank.accounts)).toEqual([['a', '1']]);
  });

  test('a tab that is frozen while it opens the store lets another tab open it', async () => {
    const [first, second] = await Promise.all([site.newTab(), site.newTab()]);
    let deliver = () => {};
    site.worker.gate = new Promise<void>((resolve) => {
      deliver = resolve;
    });
    await first.evaluate(() => void bank.open('opfs'));
    const held = () => first.evaluate(async () => JSON.stringify(await navigator.locks.query()));
    await expect.poll(held).toMatch('ferrisdb:choice');
    const thaw = await FAULTS.freeze(first);
    deliver();
    expect(await openBank(second, 'opfs')).toBe('a worker');
    await thaw();
    await expect.poll(() => first.evaluate(() => bank.db?.runsIn)).toBe('another tab');
  });
});

test('a tab joins an owner that is busy, while other tabs keep pinging it', async () => {
  const [owner] = await openTabs(site, 1, 'opfs');
  const newcomer = await site.newTab();
  await newcomer.evaluate(() => {
    const lobby = new BroadcastChannel('ferrisdb-shared:opfs:bank');
    setInterval(() => lobby.postMessage({ type: 'ping' }), 20);
  });
  await owner.evaluate(() => {
    setInterval(() => {
      for (const endMs = Date.now() + 200; Date.now() < endMs;);
    });
  });
  expect(await openBank(newcomer, 'opfs')).toBe('another tab');
});

test('a client recovers from a full quota by deleting and reopening', async () => {
  const [owner, client] = await openTabs(site, 2, 'opfs');
  const session = await owner.context().newCDPSession(owner);
  const origin = new URL(owner.url()).origin;
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 10 << 20 });
  const codes = await client.evaluate(async () => {
    const value = () => crypto.getRandomValues(new Uint8Array(60_000));
    let code: string | undefined;
    for (let i = 0; !code; i++) code = await bank.db.put(`${i}`, value()).catch((e) => e.code);
    await bank.db.deleteRange({ gte: '' });
    await bank.db.close();
    await bank.open('opfs');
    await bank.db.put('first', value());
    return code;
  });
  expect(codes).toBe('FERRIS_NO_SPACE');
  expect(await owner.evaluate(() => bank.db.has('first'))).toBe(true);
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

test('a frozen page does not continue with the database that has replaced its own', async () => {
  const [frozen, other] = await openTabs(site, 2, 'opfs');
  const thaw = await FAULTS.freeze(frozen);
  await other.evaluate(() => bank.db.close().then(() => bank.files('opfs').destroy()));
  await openBank(other, 'opfs');
  await thaw();
  expect(await frozen.evaluate(() => bank.db.put('a', '').catch(String))).toMatch('FERRIS_CLOSED');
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
  await openBank(owner, 'idb', { fallback: 'memory' });
  await openBank(client, 'idb');
  await owner.evaluate(() => bank.db.put('a', 'shared'));
  const found = await client.evaluate(async () => [await bank.db.get('a'), bank.db.kind]);
  expect(found).toEqual(['shared', 'memory']);
  await expect(client.evaluate(() => bank.db.put('a', 'lost'))).rejects.toThrow('FERRIS_READ_ONLY');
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
