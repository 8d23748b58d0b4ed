// Tests the main interaction and the exercise of the chapters on rows, indexes and pagination.

import { expect, type Page, test } from '@playwright/test';
import { press, startExercise, startFigure, toTheEnd, verdictOf } from './figure.ts';
import { watchForTrouble } from './pages.ts';

/** Checks that the starting text is wrong, and that replacing parts of it solves the exercise. */
async function solve(page: Page, id: string, ...edits: [string, string][]): Promise<void> {
  const exercise = await startExercise(page, id);
  const editor = exercise.getByRole('textbox');
  const run = exercise.getByRole('button', { name: 'Run' });
  await run.click();
  await expect(verdictOf(page, id)).toHaveAttribute('data-verdict', 'wrong');
  for (const [from, to] of edits) await editor.fill((await editor.inputValue()).replace(from, to));
  await run.click();
  await expect(verdictOf(page, id)).toHaveAttribute('data-verdict', 'right');
}

test('a power cut loses a row together with its index entries', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const trouble = watchForTrouble(page);
  await page.goto('sql/rows/');
  const root = await startFigure(page, 'rows');
  await expect(root.locator('li[data-concept="volatile"]')).toHaveCount(3);
  await press(root.getByRole('button', { name: 'Cut the power' }), hasTouch);
  await press(root.getByRole('button', { name: 'Restart' }), hasTouch);
  await expect(root.locator('li[data-concept="lost"]')).toHaveCount(3);
  await press(root.getByRole('button', { name: 'Insert an order' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('li[data-concept="durable"]')).toHaveCount(3);
  await solve(page, 'rows/choose-a-key', ['KEY (id)', 'KEY (customer_id, id)']);
  expect(trouble).toEqual([]);
});

test('an index is used only if its first column is in the filter', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('sql/indexes/');
  const root = await startFigure(page, 'indexes');
  await root.getByRole('radio', { name: 'day', exact: true }).check();
  await expect(root.locator('.figure-caption')).toContainText('The index is ignored');
  await expect(root.locator('.tally')).toContainText('18 keys read');
  await root.getByRole('radio', { name: 'day, status' }).check();
  await expect(root.locator('.tally')).toContainText('6 keys read');
  const edits: [string, string][] = [
    ['(customer_id)', '(customer_id, day)'],
    ['(day)', '(status, day)'],
  ];
  await solve(page, 'indexes/two-indexes', ...edits);
  expect(trouble).toEqual([]);
});

test('OFFSET reads more keys for each page, and a cursor does not', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('sql/pagination/');
  const root = await startFigure(page, 'pagination');
  await root.getByRole('button', { name: 'Next page' }).click();
  await expect(root.locator('[data-method="offset"]')).toContainText('12 keys read');
  await expect(root.locator('[data-method="cursor"]')).toContainText('page 4');
  await expect(root.locator('[data-method="cursor"]')).toContainText('3 keys read');
  await solve(
    page,
    'pagination/next-page',
    [' OFFSET :offset', ''],
    ['ORDER BY', 'WHERE total <= :total AND (total < :total OR id < :id) ORDER BY'],
  );
  expect(trouble).toEqual([]);
});
