// Tests the chapter on VACUUM: the recorded figure, the exercise, and PostgreSQL in the browser.

import { expect, type Locator, type Page } from '@playwright/test';
import { heapPage } from '../../../../src/chapters/sql/vacuum/scenario.ts';
import { press, startExercise, startFigure, toTheEnd } from '../../../support/browser/figure.ts';
import { start, violations, watchForTrouble } from '../../../support/browser/pages.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'sql/vacuum/';
const LOADING = { timeout: 120_000 };

const button = (root: Locator, name: string | RegExp) =>
  root.getByRole('button', { name, exact: true });

async function startEditor(page: Page): Promise<Locator> {
  const editor = page.locator('.own-sql');
  await start(editor);
  await button(editor, /^Type your own SQL \(\d MB/).click();
  return editor;
}

async function run(editor: Locator, sql: string): Promise<void> {
  await expect(editor).toHaveAttribute('data-phase', 'ready', LOADING);
  await editor.getByLabel('SQL statements').focus();
  await editor.locator('.cm-content').fill(sql);
  await button(editor, 'Run').click();
}

test('an old transaction makes the table grow', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'heap-page');
  for (const name of ['Update 3 times', 'Open a transaction', 'Update 1,000 times', 'Run VACUUM']) {
    await press(button(figure, name), hasTouch);
    await toTheEnd(figure);
  }
  const given = (['update', 'begin', 'update-many', 'vacuum'] as const).map((name) => ({
    do: name,
  }));
  await expect(figure.locator('.figure-caption')).toHaveText(captionFor(heapPage, { given }));
  await expect(figure).toContainText('126 pages');
});

test('the exercise needs fewer indexes and room on each page', async ({ page }) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'vacuum/heap-only');
  await exercise.getByLabel('Index on last_seen').uncheck();
  await button(exercise, 'Check the design').click();
  await expect(exercise.locator('.verdict')).toContainText('0 of 2,000');
  await exercise.getByRole('radio', { name: '80' }).check();
  await button(exercise, 'Check the design').click();
  await expect(exercise.locator('.verdict')).toContainText('Every update was heap-only, in');
});

test('PostgreSQL loads on the press, and continues from the figure', { tag: '@long' }, async ({
  page,
  context,
}) => {
  test.slow();
  const trouble = watchForTrouble(page);
  const urls: string[] = [];
  context.on('request', (request) => urls.push(request.url()));
  await page.goto(PAGE);
  const figure = await startFigure(page, 'heap-page');
  await button(figure, 'Update 3 times').click();
  await toTheEnd(figure);
  const ownVersions = await figure.locator('.version').allTextContents();
  // On the way to the editor, the figure follows the text.
  await page.locator('#why-vacuum-removes-nothing').evaluate((heading) => {
    scrollBy(0, heading.getBoundingClientRect().top - innerHeight / 3);
  });
  await expect(figure).toContainText('126 pages');
  await start(page.locator('.own-sql'));
  expect(urls.filter((url) => url.includes('/_postgres/'))).toEqual([]);
  expect(await (await page.request.get('service-worker.js')).text()).not.toContain('pglite.');

  const editor = await startEditor(page);
  const versions = editor.locator('.version');
  await expect(versions).toHaveText(ownVersions, LOADING);
  await run(editor, "UPDATE accounts SET balance = 7 WHERE name = 'Bob'; TABLE accounts");
  await expect(versions).toHaveCount(6);
  await expect(versions.last()).toContainText('Bob 7');
  await expect(editor.locator('.written')).toHaveText([/Bob 100/, /Bob 7/]);
  await expect(page.locator('[data-beside]')).toHaveCount(0);
  expect(await violations(page)).toEqual([]);
  await run(editor, 'SELEKT');
  await expect(editor).toContainText('syntax error');
  await run(editor, 'DROP TABLE accounts');
  await expect(editor).toContainText('There is no table');

  expect(urls.some((url) => url.includes('/_postgres/'))).toBe(true);
  const { origin } = new URL(page.url());
  expect(urls.filter((url) => new URL(url).origin !== origin)).toEqual([]);
  expect(trouble).toEqual([]);
});

test('a script prints the rows of each statement, and the account names its table', {
  tag: '@long',
}, async ({ page }) => {
  test.slow();
  await page.goto(PAGE);
  const editor = await startEditor(page);
  const status = editor.getByRole('status');
  await run(
    editor,
    'CREATE TABLE copy AS TABLE accounts; EXPLAIN TABLE copy; SELECT name FROM copy',
  );
  await expect(status.locator('table')).toHaveText([/Seq Scan on copy/, /Ada/]);
  await expect(status).toContainText('accounts has the same versions');
  await run(editor, 'TRUNCATE accounts; SELECT generate_series(1, 50); SELEKT');
  await expect(status).toContainText('Versions in accounts changed on page 0');
  await expect(status.getByText('syntax error')).toBeInViewport();
});

test('a failed download can be retried, and a runaway query stopped', { tag: '@long' }, async ({
  page,
  context,
}) => {
  test.slow();
  await page.goto(PAGE);
  await context.route('**/pglite.data*', (route) => route.abort());
  const editor = await startEditor(page);
  await expect(editor).toContainText('could not be loaded', LOADING);
  await context.unrouteAll();

  await startEditor(page);
  await run(editor, 'SELECT 1');
  await expect(editor.getByRole('status')).toContainText('SELECT 1');
  await run(editor, 'SELECT generate_series(1, 1e18::bigint)');
  await expect(editor.getByRole('status')).toHaveText(/^Running/);
  await button(editor, 'Stop').click();
  await expect(editor).toContainText('PostgreSQL was stopped');
  await expect(button(editor, 'Start PostgreSQL again')).toBeFocused();
});

test('the editor stays in view when a page gains many rows', { tag: '@long' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto(PAGE);
  const editor = await startEditor(page);
  await expect(editor).toHaveAttribute('data-phase', 'ready', LOADING);
  await run(editor, 'INSERT INTO accounts (id, notes) SELECT generate_series(3, 300), NULL');
  await expect(editor).toContainText('INSERT 0 298');
  await expect(editor).toHaveAttribute('data-phase', 'ready');
  for (const part of [
    button(editor, 'Run'),
    editor.getByRole('status'),
    editor.locator('.written').last(),
  ])
    await expect(part).toBeInViewport();
});
