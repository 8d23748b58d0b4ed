// Tests where the built module stores a database on pages that browsers restrict or that the user
// leaves. The test defines its own pages.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BrowserContext, expect, type Page, test } from '@playwright/test';

type Engine = typeof import('../../../engine/index.ts');

/** Answers for every `*.test`: an empty page, or a file of the library. What is below /alone/ has no worker. */
async function serve(context: BrowserContext): Promise<void> {
  await context.route(/^https?:\/\/\w+\.test\//, (route) => {
    const { pathname } = new URL(route.request().url());
    const file = /[^/]+\.js$/.exec(pathname)?.[0];
    if (file === undefined)
      return route.fulfill({ contentType: 'text/html', body: '<!doctype html><title>x</title>' });
    if (pathname.startsWith('/alone/') && file !== 'ferrisdb.js')
      return route.fulfill({ status: 404 });
    const headers = { 'access-control-allow-origin': '*' };
    const body = readFileSync(join('dist', file));
    return route.fulfill({ headers, contentType: 'text/javascript', body });
  });
}

/** Opens a database, puts and gets; returns where that was, or what was thrown. */
function use(page: Page, address: string) {
  return page.evaluate(async (address) => {
    const { open, opfsFiles }: Engine = await import(address);
    try {
      const db = await open({ files: opfsFiles('shop'), encoding: 'utf8' });
      await db.put('a', '1');
      const found = await db.get('a');
      await db.close();
      return { kind: db.kind, notice: db.notice, found };
    } catch (error) {
      return { kind: 'refused', notice: String(error), found: undefined };
    }
  }, address);
}

/** Opens a database in the page and leaves it open; resolves to `open`, or what was thrown. */
function hold(page: Page) {
  return page.evaluate(async () => {
    const { open, idbFiles }: Engine = await import('/ferrisdb.js' as string);
    const opening = open({ files: idbFiles('shop'), encoding: 'utf8' });
    return opening.then((db) => Object.assign(window, { db }) && 'open', String);
  });
}

const put = (page: Page, key: string) =>
  page.evaluate((key) => (window as unknown as { db: HeldDatabase }).db.put(key, 'x'), key);
const count = (page: Page) =>
  page.evaluate(
    async () => (await (window as unknown as { db: HeldDatabase }).db.scan().all()).length,
  );

interface HeldDatabase {
  put(key: string, value: string): Promise<void>;
  scan(): { all(): Promise<unknown[]> };
}

test.beforeEach(({ context }) => serve(context));

test('over remote http, a second tab is refused until the tab that holds the database crashes', async ({
  context,
}) => {
  const [first, second] = [await context.newPage(), await context.newPage()];
  for (const page of [first, second]) await page.goto('http://lan.test/');
  expect(await first.evaluate(() => [isSecureContext, 'locks' in navigator])).toEqual([
    false,
    false,
  ]);
  expect(await hold(first)).toBe('open');
  await put(first, 'a');
  expect(await hold(second)).toContain('FERRIS_LOCKED');
  await put(first, 'b');
  const crashed = first.waitForEvent('crash');
  first.goto('chrome://crash').catch(() => {});
  await crashed;
  expect(await hold(second)).toBe('open');
  expect(await count(second)).toBe(2);
});

for (const sync of ['none', 'normal'] as const)
  test(`IndexedDB: leaving the page loses no resolved write, with sync ${sync}`, async ({
    page,
  }) => {
    for (let round = 1; round <= 3; round++) {
      await page.goto('https://shop.test/');
      await page.evaluate(
        async ([sync, round]) => {
          const { open, idbFiles }: Engine = await import('/ferrisdb.js' as string);
          const db = await open({ files: idbFiles('left'), sync });
          setTimeout(async () => {
            for (let i = 0; i < 300; i++) await db.put(`${round} ${i}`, 'v'.repeat(100));
            location.assign('/next');
          });
        },
        [sync, round] as const,
      );
      await page.waitForURL('**/next');
      const found = await page.evaluate(async () => {
        const { open, idbFiles }: Engine = await import('/ferrisdb.js' as string);
        const db = await open({ files: idbFiles('left') });
        const { length } = await db.scan().all();
        await db.close();
        return length;
      });
      expect(found).toBe(300 * round);
    }
  });

test('a module loaded from another origin also uses OPFS', async ({ page }) => {
  await page.goto('https://shop.test/');
  const { kind, notice, found } = await use(page, 'https://cdn.test/ferrisdb.js');
  expect([kind, notice, found]).toEqual(['opfs', undefined, '1']);
});

test('without its worker file the module falls back to IndexedDB and reports the missing URL', async ({
  page,
}) => {
  await page.goto('https://shop.test/');
  const { kind, notice, found } = await use(page, '/alone/ferrisdb.js');
  expect([kind, found]).toEqual(['idb', '1']);
  expect(notice).toContain('https://shop.test/alone/ferrisdb-worker.js');
});
