// Tests the manual's samples that need a browser. tests/site/pages/manual-samples.test.ts runs the
// others in Node.

import { expect, type Page, test } from '@playwright/test';
import { ERROR_CODES } from '../../../engine/base/errors.ts';
import { consoleOf, sample, typed } from '../../support/browser/samples.ts';
import { mentioning } from '../../support/captions.ts';

const GETTING_STARTED = 'start/getting-started/';

test('the console example does what the page says', async ({ page }) => {
  await page.goto(GETTING_STARTED);
  const code = await sample(page, 'In the console');
  expect(code.split('\n')).toHaveLength(3);
  let values: unknown[] = [];
  const said = await consoleOf(page, async () => {
    values = await typed(page, code);
  });
  expect(values[0]).toBe('durable');
  expect(values[1]).toEqual([['crab', 'orange']]);
  expect(said.join('\n')).toContain(await sample(page, 'What you see'));
});

test('the power cut sample loses the write that was not durable', { tag: '@extended' }, async ({
  page,
}) => {
  await page.goto('reference/console/');
  let values: unknown[] = [];
  const said = await consoleOf(page, async () => {
    // `open` returns a database, which cannot be serialized out of the page.
    const code = (await sample(page, 'Lose a write'))
      .replace(/ \/\/ .*/g, '')
      .replace(/^(ferrisdb.open.*)$/m, '(await $1, 0)');
    values = await typed(page, code);
  });
  expect(values.slice(1, 3)).toEqual(['durable', 'not durable yet']);
  expect(said.join('\n')).toContain('Writes: 2. Recovered: 1. Lost: 1, the newest.');
});

test('the standalone page sample works in a separate page', { tag: '@extended' }, async ({
  page,
}) => {
  await page.goto('start/installation/');
  const html = await sample(page, 'index.html');
  const address = new URL('../../own-page.html', page.url()).href;
  await page.route(address, (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>x</title><body>${html}`,
    }),
  );
  await page.goto(address);
  await expect(page.locator('body')).toContainText('two coffees');
});

test('the error table lists every code and whether it is retryable', { tag: '@extended' }, async ({
  page,
}) => {
  await page.goto('reference/errors/');
  const codes = await page.locator('td:first-child').allTextContents();
  expect(codes.map((cell) => cell.trim())).toEqual(Object.keys(ERROR_CODES));
  const retryable = (code: string) => page.locator('tr', { hasText: code }).locator('td').last();
  await expect(retryable('FERRIS_LOCKED')).toHaveText('yes');
  await expect(retryable('FERRIS_UNKNOWN_OUTCOME')).toHaveText('no');
});

async function twoBackends(page: Page) {
  await page.goto(`${GETTING_STARTED}#try-it-here`);
  const widget = page.locator('[data-try-it][data-state="ready"]');
  return {
    widget,
    caption: widget.getByRole('status'),
    press: (name: string) => widget.getByRole('button', { name }).click(),
    side: (name: string) => widget.getByRole('group', { name, exact: true }),
  };
}

test('a value survives a crash on both backends, and a reload on OPFS', { tag: '@phone' }, async ({
  page,
}) => {
  const { widget, caption, press, side } = await twoBackends(page);
  await widget.getByLabel('Key').fill('lobster');
  await widget.getByLabel('Value').press('Enter');
  await press('Crash');
  await expect(caption).toContainText(/Memory\D+1\b.*OPFS\D+1\b/);
  await expect(side('Memory').locator('[data-part="wal"]')).toContainText('lobster');
  await press('Reload the page');
  await expect(caption).toContainText(mentioning('OPFS', '1 key', '1 record'));
  await expect(side('Memory')).not.toContainText('lobster');
  await press('Flush');
  await expect(side('OPFS').locator('[data-part="table"]')).toContainText('lobster');
  await press('Erase both');
  await expect(side('OPFS')).not.toContainText('lobster');
});

test('OPFS is not shown as empty before it is open', { tag: '@extended' }, async ({ page }) => {
  const { caption, press, side } = await twoBackends(page);
  await press('Put');
  await expect(side('OPFS')).toContainText('crab');
  await page.addInitScript('navigator.locks.request = () => new Promise(() => {})');
  await press('Reload the page');
  await expect(caption).toContainText(/opening/i);
  await expect(side('Memory')).toContainText('No keys');
  await expect(side('OPFS')).not.toContainText(/No keys|first write/);
});

test('a second tab uses the same database', { tag: '@extended' }, async ({ page, context }) => {
  const first = await twoBackends(page);
  await first.press('Put');
  await expect(first.side('OPFS')).toContainText('crab');
  const second = await twoBackends(await context.newPage());
  await expect(second.caption).toContainText(mentioning('OPFS', '1 key', 'tab'));
});

test('the comparison names a fallback', { tag: '@extended' }, async ({ page }) => {
  await page.addInitScript('navigator.storage.getDirectory = undefined');
  const { caption, press, side } = await twoBackends(page);
  await press('Put');
  await press('Reload the page');
  await expect(caption).toContainText(mentioning('IndexedDB', '1 key'));
  await expect(side('IndexedDB (fallback)')).toContainText('crab');
});

test('the comparison works without any storage', { tag: '@extended' }, async ({ page }) => {
  await page.addInitScript(`navigator.storage.getDirectory = undefined;
    Object.defineProperty(window, 'indexedDB', { value: undefined })`);
  const { caption, press, side } = await twoBackends(page);
  await press('Put');
  await expect(caption).toContainText('no storage');
  await expect(side('Memory (fallback)')).toContainText('crab');
});

test('the Architecture page describes the read path, and links to its functions', {
  tag: '@extended',
}, async ({ page }) => {
  await page.goto('start/architecture/');
  await expect(page.getByRole('main')).not.toContainText('](');
  await page.locator('p', { hasText: 'lsm/table-cache.ts' }).getByRole('link').click();
  await expect(page).toHaveURL(/source\/#one-key$/);
});
