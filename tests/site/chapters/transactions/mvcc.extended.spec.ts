// Tests the MVCC page: changing a reader's version, marking versions for a real compaction, and
// closing a forgotten reader.

import { expect } from '@playwright/test';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { consoleOf, sample } from '../../../support/browser/samples.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'transactions/mvcc/';

test('a reader sees the same prices despite later writes', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'as-of');
  await toTheEnd(figure);
  const answer = figure.locator('.results output');
  await expect(answer).toHaveText('crab $11, eel $20, ray $30');
  await press(figure.getByRole('button', { name: 'Raise the price of crab' }), hasTouch);
  await toTheEnd(figure);
  await expect(answer).toHaveText('crab $11, eel $20, ray $30');
  await figure.getByRole('slider', { name: 'The reader started' }).fill('9');
  await expect(answer).toHaveText('crab $13, eel $21, tuna $40');
  await figure.getByRole('slider', { name: 'The reader started' }).fill('1');
  await expect(answer).toHaveText('crab $10');
});

test('the exercise is judged by a compaction', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'readers');
  const verdict = page.locator('[data-exercise="mvcc/what-may-go"] .verdict');
  await toTheEnd(figure);
  const compact = async (versions: readonly number[]) => {
    for (const version of versions)
      await press(
        figure.getByRole('button', { name: new RegExp(`^version ${version}:`) }),
        hasTouch,
      );
    await press(figure.getByRole('button', { name: 'Compact' }), hasTouch);
    await toTheEnd(figure);
  };
  await compact([1, 4, 8]);
  await expect(verdict).toContainText('Correct: 1, 4 and 8.');
  await press(figure.getByRole('button', { name: 'Close a reader at 3' }), hasTouch);
  await toTheEnd(figure);
  await compact([]);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('versions are marked by keyboard, and a wrong mark is explained', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'readers');
  await toTheEnd(figure);
  await figure.getByRole('button', { name: /^version 1:/ }).focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Space');
  await expect(figure.getByText('Writes to be dropped: 3')).toBeVisible();
  await figure.getByRole('button', { name: 'Compact' }).press('Enter');
  await toTheEnd(figure);
  await expect(page.locator('[data-exercise="mvcc/what-may-go"] .verdict')).toContainText(
    'compaction kept 3: a reader at 3 sees version 3',
  );
});

test('closing a forgotten reader releases its versions', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'bloat');
  const bytes = figure.locator('.bytes');
  const [none = ''] = await bytes.allInnerTexts();
  for (const name of ['Open a reader', 'Write a round']) {
    await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  }
  await expect(bytes.last()).not.toHaveText(none);
  await press(figure.getByRole('button', { name: 'Close the reader' }), hasTouch);
  await toTheEnd(figure);
  await press(figure.getByRole('button', { name: 'Write a round' }), hasTouch);
  await toTheEnd(figure);
  await expect(bytes).toHaveText([none, none, none]);
});

test('the engine answers the prediction about the lost update', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'mvcc/lost-update');
  const choice = await predict(prediction, '13: one of the two updates is lost', hasTouch);
  await expect(choice).toHaveAttribute('data-verdict', 'right');
});

test('the console examples do what the page says', async ({ page }) => {
  await page.goto(PAGE);
  await page.getByText('Try it in the console').click();
  const lines = await sample(page, 'In the console');
  const said = await consoleOf(page, async () => expect(await page.evaluate(lines)).toBe('12'));
  expect(said).toContain('10');
});
