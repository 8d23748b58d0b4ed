// Tests offline reading: saved pages load with the server stopped, a new build replaces the old
// one, and a browser that cannot save pages still shows them.

import {
  cpSync,
  globSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { base, outDir } from '../../../scripts/build/address.mjs';
import { SiteServer } from '../../../scripts/site-server.ts';
import { writeServiceWorker } from '../../../src/build/offline/integration.mjs';
import { moment, startFigure } from '../../support/browser/figure.ts';
import { builtPages, watchForTrouble } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

test.use({ serviceWorkers: 'allow' });

const SHELF = 'start/offline/';
const NEWS = 'The second edition.';
const SAVING = { timeout: 300_000 };

let site: SiteServer;
test.beforeEach(async () => {
  site = new SiteServer(outDir, base);
  await site.start();
});
test.afterEach(() => site.stop());

const shelf = (page: Page) => page.locator('[data-shelf]');

async function saveBook(page: Page): Promise<void> {
  await page.goto(site.home + SHELF);
  await shelf(page)
    .getByRole('button', { name: /^Save the whole book \(\d\.\d MB\)$/ })
    .click();
  await expect(shelf(page)).toContainText('The whole book is on this device', SAVING);
}

/** Puts with the page's own console; the name of the engine's folder, and what the store holds. */
function useConsole(page: Page, key: string) {
  return page.evaluate(async (key) => {
    // biome-ignore lint/suspicious/noExplicitAny: the console's calls are its own tests' matter
    const { ferrisdb } = window as any;
    const put = await ferrisdb.put(key, 'x');
    const entries: [string, string][] = await ferrisdb.scan();
    const loaded = performance.getEntriesByType('resource').map(({ name }) => name);
    const engine = loaded
      .find((name) => name.endsWith('/ferrisdb.js'))
      ?.split('/')
      .at(-2);
    return { put, keys: entries.map(([key]) => key), engine };
  }, key);
}

test('a visited page works offline, with its figures and the console', async ({ page }) => {
  await page.goto(`${site.home}durability/files-sync-crash/`);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.goto(site.home + SHELF);
  await expect(shelf(page).getByRole('link', { name: 'Files, syncs and crashes' })).toBeVisible();
  await site.stop();

  await shelf(page).getByRole('link', { name: 'Files, syncs and crashes' }).click();
  const trouble = watchForTrouble(page);
  const id = await page.locator('[data-figure]').first().getAttribute('data-figure');
  const figure = await startFigure(page, id!);
  expect((await moment(figure)).length, 'the engine ran in it').toBeGreaterThan(0);
  expect((await useConsole(page, 'in the train')).put).toBe('durable');
  expect(trouble).toEqual([]);

  await page.goto(`${site.home}tree/skip-list/`);
  await expect(shelf(page)).toContainText('isn’t on this device');
  await site.start();
  await shelf(page).getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('h1')).toHaveText('Skip list');
});

test('the SQL lab opens a database offline', { tag: '@long' }, async ({ page }) => {
  await page.goto(`${site.home}lab/sql/`);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await page.goto(site.home + SHELF);
  const link = shelf(page).getByRole('link', { name: 'SQL lab' });
  await expect(link).toBeVisible();
  await site.stop();

  await link.click();
  const lab = await startFigure(page, 'sql-lab');
  const buffer = Buffer.from('CREATE TABLE notes AS SELECT 1 AS id;');
  await lab
    .locator('input[type="file"]')
    .setInputFiles({ name: 'notes.sql', mimeType: 'text/plain', buffer });
  await expect(lab).toContainText('1 table and 1 row');
});

test('saving the book can be stopped and resumed', { tag: '@long' }, async ({ page }) => {
  await page.goto(site.home + SHELF);
  await shelf(page).getByRole('button', { name: 'Save the whole book' }).click();
  const stop = shelf(page).getByRole('button', { name: 'Stop' });
  await stop.click();
  // Requests in flight still complete, but no new request starts.
  await expect(stop.waitFor({ timeout: 4000 })).rejects.toThrow('Timeout');
  await shelf(page).getByRole('button', { name: 'Save the whole book' }).click();
  await expect(shelf(page)).toContainText('The whole book is on this device', SAVING);
});

test('the whole book is saved on request, and read without a server', { tag: '@long' }, async ({
  page,
}) => {
  await saveBook(page);
  await site.stop();
  for (const { path } of builtPages()) {
    await page.goto(site.home + path);
    await expect(page.locator('h1'), path).toHaveCount(1);
    await expect(shelf(page), path).toHaveCount(path === SHELF ? 1 : 0);
  }
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.getByRole('searchbox').or(page.getByPlaceholder('Search')).first().fill('torn');
  await expect(page.locator('site-search li').first()).toBeVisible();
  const own = await page.evaluate(async (address) => {
    const { open, opfsFiles } = await import(address);
    const db = await open({ files: opfsFiles('own'), encoding: 'utf8' });
    await db.put('crab', 'orange');
    return [db.kind, await db.get('crab'), await db.close()];
  }, `${base}ferrisdb.js`);
  expect(own.slice(0, 2), 'the module at its stable address').toEqual(['opfs', 'orange']);
});

test('removing the book leaves the databases', async ({ page }) => {
  await page.goto(site.home + SHELF);
  await expect(shelf(page)).toHaveAttribute('data-shelf', 'ready');
  await useConsole(page, 'mine');
  await shelf(page).getByRole('button', { name: 'Remove' }).click();
  await expect(shelf(page)).toContainText('On this device: 0 of');
  await page.reload();
  expect((await useConsole(page, 'more')).keys).toEqual(['mine', 'more']);
});

/** Another build of the site: one page says something new, and the engine is another. */
async function secondEdition(): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'ferrisdb-edition-'));
  cpSync(outDir, root, { recursive: true });
  const [engine] = globSync('_astro/engine.*', { cwd: root });
  renameSync(join(root, engine!), join(root, '_astro/engine.second'));
  for (const file of globSync('**/*.html', { cwd: root })) {
    const html = readFileSync(join(root, file), 'utf8')
      .replace(/<meta name="edition"[^>]*>/, '')
      .replaceAll(engine!, '_astro/engine.second')
      .replace(/<\/h1>/, ` ${NEWS}</h1>`);
    writeFileSync(join(root, file), html);
  }
  await writeServiceWorker(root, base);
  return root;
}

const heading = (page: Page) => page.locator('h1');

/** The folder of the engine that the page was built with, which it loads at the first call. */
const engineOf = async (page: Page) =>
  /engine\.\w+/.exec((await page.locator('head script').allTextContents()).join())?.[0];

/** Has the browser look for a new build, and waits until that is installed or given up. */
const update = (page: Page) =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    await registration!.update();
    const { installing } = registration!;
    if (!installing) return 'nothing new';
    await new Promise((resolve) =>
      installing.addEventListener('statechange', resolve, { once: true }),
    );
    return installing.state === 'redundant' ? 'given up' : 'installed';
  });

test('a new build takes over once it is complete, and an open page keeps its engine', {
  tag: '@long',
}, async ({ page: old, context }) => {
  const second = await secondEdition();
  try {
    await saveBook(old);
    await old.goto(`${site.home}memory/order/`);
    const engine = await engineOf(old);

    // The update fails on a missing file, so an offline reader keeps the old edition.
    site.root = second;
    site.hides = (path) => path === 'tree/manifest/';
    const page = await context.newPage();
    await page.goto(`${site.home}tree/table/`);
    await expect(heading(page), 'online, the newest page').toContainText(NEWS);
    expect(await update(page)).toBe('given up');
    await site.stop();
    await page.reload();
    await expect(heading(page), 'offline, the edition that is complete').not.toContainText(NEWS);
    await expect(old.locator('[data-newer]')).toBeHidden();

    // Now it is complete.
    site.hides = () => false;
    await site.start();
    await page.reload();
    await expect(heading(page)).toContainText(NEWS);
    expect(await update(page)).not.toBe('given up');
    await expect(old.locator('[data-newer]')).toBeVisible();
    await expect(page.locator('[data-newer]'), 'this page is new').toBeHidden();
    const kept = await useConsole(old, 'from the old page');
    expect(kept.engine, 'the server has it no more').toBe(engine);

    await site.stop();
    await page.goto(`${site.home}tree/manifest/`);
    await expect(heading(page)).toContainText(NEWS);
    await old.getByRole('button', { name: 'Load it' }).click();
    await expect(heading(old)).toContainText(NEWS);
    const { engine: newEngine, keys } = await useConsole(old, 'from the new page');
    expect(newEngine).toBe('engine.second');
    expect(keys).toEqual(['from the new page', 'from the old page']);
  } finally {
    rmSync(second, { recursive: true });
  }
});

for (const serviceWorkers of ['allow', 'block'] as const)
  test.describe(`service workers: ${serviceWorkers}`, () => {
    test.use({ serviceWorkers });

    test('after a deployment, cached and prefetched pages open with their scripts', async ({
      page,
    }) => {
      test.slow();
      const second = await secondEdition();
      try {
        await page.goto(`${site.home}start/level/`);
        if (serviceWorkers === 'allow')
          await page.waitForFunction(() => navigator.serviceWorker.controller);
        await page.goto(`${site.home}memory/`);
        const link = page.locator('main a[href$="memory/order/"]').first();
        await link.hover();
        await expect.poll(() => site.requested).toContain(`${base}memory/order/`);

        site.root = second;
        await link.click();
        await expect(heading(page), 'the prefetched page').toContainText(NEWS);
        await page.goto(`${site.home}start/level/`);
        await expect(heading(page), 'the visited page').toContainText(NEWS);
        expect(await useConsole(page, 'crab')).toMatchObject({ engine: 'engine.second' });
      } finally {
        await site.stop();
        rmSync(second, { recursive: true });
      }
    });
  });

for (const [what, refuse] of Object.entries({
  'has no service workers': () =>
    Object.defineProperty(Navigator.prototype, 'serviceWorker', { value: undefined }),
  'forbids storage': () =>
    Object.defineProperty(Navigator.prototype, 'serviceWorker', {
      get: () => {
        throw new DOMException('The document is sandboxed.', 'SecurityError');
      },
    }),
}))
  test(`a browser that ${what} shows the same pages and reports that it saves none`, async ({
    watched: page,
  }) => {
    await page.addInitScript(refuse);
    await page.goto(site.home + SHELF);
    await expect(shelf(page)).toContainText(
      'This browser can’t save the site for offline reading.',
    );
    expect(await useConsole(page, 'crab')).toMatchObject({ put: 'durable' });
  });

test('saved pages are kept when there is no room for the whole book', async ({ page, context }) => {
  await page.goto(site.home + SHELF);
  await expect(shelf(page)).toHaveAttribute('data-shelf', 'ready');
  const devtools = await context.newCDPSession(page);
  const { origin } = new URL(site.home);
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 3_000_000 });
  await shelf(page)
    .getByRole('button', { name: /^Save the whole book/ })
    .click();
  await expect(shelf(page)).toContainText('The browser’s storage is full.');
  await site.stop();
  await page.reload();
  await expect(shelf(page)).toContainText('On this device:');
});
