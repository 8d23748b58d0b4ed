// Writes that a page makes as it leaves. The worker's slow step never ends, so the results do not
// depend on the machine's speed.

import type { Page } from 'puppeteer-core';
import { describe, expect, test } from 'vitest';
import type { AppOptions } from './page.ts';
import { inBrowsers, newSite, sample } from './site.ts';

/** Runs in every thread. Once the page sets `slowCall`, that file call blocks the worker forever. */
function installSlowCall(): void {
  if (typeof document !== 'undefined') {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (requests) {
      const slowCall = Reflect.get(globalThis, 'slowCall');
      Reflect.set(globalThis, 'isBlocked', slowCall !== undefined);
      postMessage.call(this, Object.assign(requests, { slowCall }));
    };
    return;
  }
  addEventListener('message', ({ data: { slowCall } }) => {
    if (slowCall === undefined) return;
    Reflect.get(globalThis, 'FileSystemSyncAccessHandle').prototype[slowCall] = () => {
      for (;;);
    };
  });
}

const PRELUDE = `(${installSlowCall})()`;
const BOTH = { pagehide: 1, visibilitychange: 1 };

const open = (tab: Page, options: AppOptions) => tab.evaluate((given) => web.open(given), options);

function countWhenLeaving(): void {
  addEventListener('pagehide', () => void web.db.add('n/pagehide', 1));
  addEventListener(
    'visibilitychange',
    () => void web.db.transact((tx) => tx.add('n/visibilitychange', 1)),
  );
}

/**
 * On IndexedDB, work yields after a few milliseconds and the page waits for a fixed time. This clock
 * stops until the page's last listener, and then stretches that wait, as a busy machine requires.
 */
function slowDownClock(): void {
  const now = performance.now.bind(performance);
  const startMs = now();
  performance.now = () => startMs;
  const resume = (): void => {
    performance.now = () => now() / 20;
  };
  for (const type of ['pagehide', 'visibilitychange'])
    addEventListener(type, () => document.hidden && resume());
}

/** Keeps a transaction open until shortly after another tab starts to leave. */
async function occupyIndexedDb(): Promise<void> {
  let endMs = Number.POSITIVE_INFINITY;
  new BroadcastChannel('leaving').onmessage = () => (endMs = Date.now() + 150);
  const request = indexedDB.open((await indexedDB.databases())[0]!.name!);
  await new Promise((resolve) => request.addEventListener('success', resolve));
  const names = [...request.result.objectStoreNames];
  const store = request.result.transaction(names, 'readwrite').objectStore(names[0]!);
  const read = (): void => {
    if (Date.now() < endMs) store.count().onsuccess = read;
  };
  read();
}

/** The code that leads up to each slow step. */
const STEPS = {
  nothing: '',
  'the first log': `slowCall = 'flush'`,
  'an append': `await db.transact((tx) => tx.put('a', '')); slowCall = 'write'`,
  'a sync': `await db.put('a', ''); await db.deleteRange({ gte: '' }); slowCall = 'flush'`,
  'a log rotation': `await db.put('a', 'x'.repeat(1 << 17)); slowCall = 'flush'`,
  'a flush': `await db.put('a', ''); slowCall = 'flush'; db.flush()`,
  'a sync after an import': `await db.put('a', ''); await db.import(db.export()); slowCall = 'flush'`,
};

inBrowsers(['Chromium', 'Firefox'], () => {
  describe.each([false, true])('with shared: %s', (shared) => {
    test.for(Object.entries(STEPS))(
      'writes that wait for %s are applied once',
      async ([, code], context) => {
        const site = Object.assign(await newSite(context), { prelude: PRELUDE });
        const tab = await site.newTab();
        await open(tab, { shared, memtableBytes: 1 << 16 });
        await tab.evaluate(`(async ({ db }) => { ${code} })(web)`);
        await tab.evaluate(countWhenLeaving);
        await tab.reload();
        await open(tab, { shared });
        expect(await tab.evaluate(() => web.counters())).toEqual(BOTH);
        expect(await tab.evaluate(() => localStorage.length)).toBe(0);
      },
    );
  });

  test('writes that wait for a takeover are applied once', async (context) => {
    const site = Object.assign(await newSite(context), { prelude: PRELUDE });
    const [owner, tab] = [await site.newTab(), await site.newTab()];
    for (const each of [owner, tab]) await open(each, { shared: true });
    await tab.evaluate(`web.db.put('a', '').then(() => { slowCall = 'flush' })`);
    await owner.evaluate(() => web.db.close());
    await expect.poll(() => tab.evaluate('isBlocked')).toBe(true);
    await tab.evaluate(countWhenLeaving);
    await tab.reload();
    await open(tab, { shared: true });
    expect(await tab.evaluate(() => web.counters())).toEqual(BOTH);
  });

  test('a write that both its tab and the leaving owner have kept is applied once', async (context) => {
    const site = Object.assign(await newSite(context), { prelude: PRELUDE });
    const [client, owner] = [await site.newTab(), await site.newTab()];
    for (const each of [owner, client]) await open(each, { shared: true });
    await owner.evaluate(`web.db.put('a', '').then(() => { slowCall = 'write' })`);
    const written = client.evaluate(() => web.db.add('n/client', 1));
    await expect.poll(() => owner.evaluate('isBlocked')).toBe(true);
    await owner.evaluate(countWhenLeaving);
    await owner.reload();
    await written;
    expect(await client.evaluate(() => web.counters())).toEqual({ ...BOTH, client: 1 });
  });

  test('writes that wait for an earlier IndexedDB transaction are stored', async (context) => {
    const site = await newSite(context);
    const [other, tab] = [await site.newTab(), await site.newTab()];
    await open(tab, { kind: 'idb' });
    await other.evaluate(occupyIndexedDb);
    await tab.evaluate(() => {
      const channel = new BroadcastChannel('leaving');
      addEventListener('pagehide', () => channel.postMessage(''));
    });
    await tab.evaluate(countWhenLeaving);
    await tab.evaluate(slowDownClock);
    await tab.reload();
    await open(tab, { kind: 'idb' });
    expect(await tab.evaluate(() => web.counters())).toEqual(BOTH);
  });

  test('destroy removes the saved writes', async (context) => {
    const tab = await (await newSite(context)).newTab();
    await open(tab, {});
    await tab.evaluate('void (Worker.prototype.postMessage = () => {})');
    await tab.evaluate(countWhenLeaving);
    await tab.reload();
    expect(await tab.evaluate(() => localStorage.length)).toBe(1);
    await expect
      .poll(() => tab.evaluate(async () => (await navigator.locks.query()).held))
      .toEqual([]);
    expect(await tab.evaluate(() => web.files.destroy().then(() => localStorage.length))).toBe(0);
  });

  test.for(['opfs', 'idb'] as const)(
    'the manual’s sample saves a row on %s',
    async (kind, context) => {
      const tab = await (await newSite(context)).newTab();
      const keepDrafts = sample('save-draft.js');
      for (const edited of [1, 2, 3]) {
        await tab.reload();
        await open(tab, { kind, shared: true });
        await tab.evaluate(() =>
          web.sql.exec('CREATE TABLE IF NOT EXISTS drafts (id INTEGER PRIMARY KEY, body, edited)'),
        );
        await tab.evaluate(
          `sqlDatabase = () => web.sql; (${keepDrafts})(web.db, () => ({ id: 1, body: 'a', edited: ${edited} }))`,
        );
        if (kind === 'idb' && edited < 3) await tab.evaluate(slowDownClock);
      }
      expect(await tab.evaluate(() => web.sql`SELECT * FROM drafts`)).toEqual([
        { id: 1, body: 'a', edited: 2 },
      ]);
    },
  );

  test.for([
    { kind: 'opfs', stored: 0 },
    { kind: 'idb', stored: 1 },
    { kind: 'idb', stored: 0, isClient: true },
  ] as const)('SQL and transactions that read: %j', async (row, context) => {
    const site = await newSite(context);
    const options = { kind: row.kind, shared: true };
    if ('isClient' in row) await open(await site.newTab(), options);
    const tab = await site.newTab();
    await open(tab, options);
    await tab.evaluate(async () => {
      const { db, sql } = web;
      await sql.exec(
        'CREATE TABLE a (x INTEGER PRIMARY KEY); CREATE TABLE b (x INTEGER PRIMARY KEY); CREATE TABLE generated_ids (x)',
      );
      addEventListener('pagehide', () => {
        void sql`INSERT INTO a VALUES (1)`;
        void sql`INSERT INTO generated_ids VALUES (1)`;
        void sql.exec('BEGIN; INSERT INTO b VALUES (1); COMMIT');
        void db.transact(async (tx) => tx.put('c', `${await tx.get('c')}`));
      });
    });
    if (row.kind === 'idb') await tab.evaluate(slowDownClock);
    await tab.reload();
    await open(tab, options);
    const found = await tab.evaluate(async () => [
      (await web.sql`SELECT * FROM a`).length,
      (await web.sql`SELECT * FROM b`).length,
      Number(await web.db.has('c')),
      (await web.sql`SELECT * FROM generated_ids`).length,
    ]);
    expect(found).toEqual([row.stored, row.stored, row.stored, 0]);
  });
});
