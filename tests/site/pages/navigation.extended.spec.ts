// The sidebar, the learning paths, search, and links to headings that have been renamed.

import { expect, test } from '@playwright/test';
import { PROGRESS_KEY } from '../../../src/kit/page/progress-key.ts';
import { addressOn, PATHS } from '../../../src/site/learning-paths.ts';

test('the sidebar expands only the section of the current page', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto('transactions/mvcc/');
  if (hasTouch) await page.locator('nav.sidebar > .menu').tap();
  else await page.getByRole('button', { name: 'Contents' }).click();
  const sidebar = page.locator('.sidebar-content .contents');
  await expect(sidebar.locator('details[open] > summary')).toHaveText(['Book', 'D. Transactions']);
  await expect(sidebar.locator('details details a[data-number]:visible')).toHaveCount(5);

  await sidebar.getByText('Manual', { exact: true }).click();
  await sidebar.getByText('Reference', { exact: true }).press('Enter');
  await sidebar.getByRole('link', { name: 'API reference', exact: true }).click();
  await expect(page.locator('h1')).toHaveText('API reference');
  await expect(sidebar.locator('details[open] > summary')).toHaveText(['Manual', 'Reference']);
});

test('the home page offers four learning paths, each with its time', async ({ page }) => {
  await page.goto('');
  const paths = page.locator('.paths section');
  await expect(paths.locator('h3')).toHaveText([
    'Storage, transactions and replication',
    'Your database in an hour',
    'Build a database',
    'Use FerrisDB',
  ]);
  await expect(paths).toHaveText(Array(4).fill(/about [\d.]+ (minutes|hours)/));
  await expect(paths.first().locator('summary')).toHaveCount(5);
  await paths.last().locator('summary').click();
  await paths.last().getByRole('link').first().click();
  await expect(page).toHaveURL('start/getting-started/?path=use');
});

test('the recommended path is the only way onward from each of its pages', {
  tag: '@phone',
}, async ({ page }) => {
  test.slow();
  const path = PATHS[0]!;
  await page.goto('');
  await page.getByRole('link', { name: 'Learn the core in five evenings' }).click();
  await expect(page.locator('.paths a').first()).toBeInViewport();
  await page.locator('.paths a').first().click();
  for (const [evening, { pages }] of path.evenings!.entries())
    for (const [index, slug] of pages.entries()) {
      await expect(page).toHaveURL(addressOn(path, slug));
      await expect(page.locator('[data-followed]')).toBeVisible();
      await expect(
        page.locator('a[rel=next], [data-next], #chapters').filter({ visible: true }),
      ).toHaveCount(0);
      const line = page.locator('.on-path p:visible');
      await expect(line).toContainText(`evening ${evening + 1} of 5, page ${index + 1} of`);
      await line.getByRole('link').click();
    }
  await expect(page).toHaveURL('#learning-paths');
});

test('a reader of the book keeps its order, and can join a path', async ({ page }) => {
  await page.goto('durability/log-bytes/');
  await expect(page.locator('a[rel=next]')).toHaveText('Group commit and log rotation');
  await expect(page.locator('[data-next]')).toBeVisible();
  await expect(page.locator('.on-path p:visible')).toHaveCount(2);
  await page.getByRole('link', { name: /^Next evening/ }).click();
  await expect(page).toHaveURL('tree/?path=core');
});

test('the end of the tour leads to the recommended path', async ({ page }) => {
  await page.goto('tour/');
  await page.getByRole('link', { name: 'Start the first evening' }).click();
  await expect(page.locator('.on-path p:visible')).toContainText('evening 1 of 5, page 1 of');
});

test('the sidebar marks a section that cannot reach the top of the window', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('start/transactions/');
  const links = page.locator('starlight-toc a');
  const marked = page.locator('starlight-toc a[aria-current=true]');
  for (const link of [links.last(), links.nth(-2), links.nth(1), links.last()]) {
    await link.click();
    await expect(marked).toHaveText(await link.innerText());
  }
  await page.reload();
  await expect(marked).toHaveText(await links.last().innerText());
  await page.evaluate(() => scrollTo(0, 0));
  await expect(marked).toHaveText(await links.first().innerText());
});

test('every page leads to the reader’s progress, which can be saved', async ({ page }) => {
  await page.goto('transactions/mvcc/');
  await page.locator('[data-prediction] .choice').first().click();
  await page.locator('[data-prediction] button').first().click();
  await page.waitForFunction((key) => localStorage.getItem(key), PROGRESS_KEY);
  await page.getByRole('link', { name: 'Your progress' }).click();
  await expect(page.getByRole('region', { name: 'Your progress' })).toContainText('1 prediction');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  expect((await download).suggestedFilename()).toBe('ferrisdb-progress.json');
});

test('the API reference is ordered by task, and links its members and errors', async ({ page }) => {
  await page.goto('reference/api/');
  const content = page.locator('.sl-markdown-content');
  for (const text of [
    '(options: OpenOptions<D, K, V, string>): Promise<Database<',
    'Default 32 MiB',
    'await open({ files:',
  ])
    await expect(content).toContainText(text);
  const methods = ['get', 'put', 'delete', 'scan', 'transact'].map((name) => `Database.${name}()`);
  const headings = await content.locator('h3, h4').allTextContents();
  expect(headings.slice(0, 7)).toEqual(['open()', 'Database', ...methods]);

  const anchors = {
    open: 'open()',
    databaseget: 'Database.get()',
    'ref-put': 'Database.put()',
    'ref-tuple-after': 'tuple.after()',
  };
  for (const [id, title] of Object.entries(anchors)) {
    const next = `(//*[@id="${id}"]/self::*[self::h3 or self::h4] | //*[@id="${id}"]/following::*[self::h2 or self::h3 or self::h4])[1]`;
    await expect(page.locator(`xpath=${next}`), id).toHaveText(title);
  }

  for (const slug of ['api', 'sql-api', 'level']) {
    await page.goto(`reference/${slug}/`);
    await expect(content).not.toContainText(/__namedParameters|\w\/[\w-]+\.ts\b|docs\/decisions/);
    const prose = await content.evaluate((element) => {
      for (const link of element.querySelectorAll<HTMLAnchorElement>('a[href*="/errors/#"]'))
        if (link.hash === `#${link.textContent.toLowerCase()}`) link.remove();
      for (const code of element.querySelectorAll('pre')) code.remove();
      return element.textContent;
    });
    expect(prose.match(/FERRIS_\w+/g), `unlinked error codes in ${slug}`).toBeNull();
  }
  await expect(content).toContainText('new FerrisLevel');
});

test('a link to a closed section opens it', async ({ page }) => {
  await page.goto('sql/planner/#reading-a-postgresql-plan');
  await expect(page.locator('#reading-a-postgresql-plan')).toHaveAttribute('open');
});
