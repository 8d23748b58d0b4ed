// The sidebar, the learning paths, search, and links to headings that have been renamed.

import { expect, test } from '@playwright/test';
import { PATHS } from '../../../src/site/learning-paths.ts';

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

test('the home page offers three learning paths, each with its time', async ({ page }) => {
  await page.goto('');
  const paths = page.locator('.paths section');
  await expect(paths.locator('h3')).toHaveText([
    'Your database in an hour',
    'Build a database',
    'Use FerrisDB',
  ]);
  await expect(paths.locator('summary')).toHaveText(Array(3).fill(/about [\d.]+ (minutes|hours)/));
  await paths.last().locator('summary').click();
  await paths.last().getByRole('link').first().click();
  await expect(page).toHaveURL(/start\/getting-started\/$/);
});

test('a learning path can be followed from page to page', async ({ page }) => {
  const { title, pages } = PATHS[0]!;
  await page.goto('');
  await page.locator('.paths summary').first().click();
  await page.locator('.paths a').first().click();
  for (const [index, slug] of pages.entries()) {
    await expect(page).toHaveURL(`${slug}/`);
    const line = page.locator('.on-path p', { hasText: title });
    await expect(line).toContainText(`page ${index + 1} of ${pages.length}`);
    await line.getByRole('link').click();
  }
  await expect(page).toHaveURL('#learning-paths');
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
