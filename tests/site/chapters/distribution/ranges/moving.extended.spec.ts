// Tests the figures on splitting and moving ranges: a hot range is split and moved,
// and the exercise is judged by the load that servers report.

import { expect, type Locator } from '@playwright/test';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  tabTo,
  toTheEnd,
  verdictOf,
} from '../../../../support/browser/figure.ts';
import { test } from '../../../../support/browser/test.ts';

const PAGE = 'distribution/ranges/';
/** Of 40 requests a second; a server's own second may be a little longer. */
const ALL = /^(39|40|41)$/;

/** A change to the range of a key, seen to its end. */
async function change(figure: Locator, key: string, name: string, hasTouch: boolean) {
  await figure.getByLabel('Key to split or move').selectOption(key);
  await press(figure.getByRole('button', { name }), hasTouch);
  await toTheEnd(figure);
}

test('the two buttons spread the load over all servers', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'moving');
  for (const name of [/^Split/, /^Move/, /^Split/, /^Move/]) {
    await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  }
  const loads = (await figure.locator('.load b').allTextContents()).map(Number);
  expect(Math.min(...loads)).toBeGreaterThan(0);
  expect(Math.max(...loads)).toBeLessThan(22);
});

test('half of a range goes to an idle server', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'balance');
  await expect(figure.getByLabel('Key to split or move')).toBeVisible();
  await toTheEnd(figure);
  const loads = figure.locator('.load b');
  await expect(loads).toHaveText([ALL, '0', '0']);
  await change(figure, 'eel', 'Split before', hasTouch);
  await expect(loads).toHaveText([ALL, '0', '0']);
  await expect(figure.getByRole('button', { name: 'Split before' })).toBeDisabled();
  await change(figure, 'eel', 'Move to S2', hasTouch);
  await expect(loads).toHaveText([/^(19|20|21)$/, /^(19|20|21)$/, '0']);
});

test('the exercise is judged by the load that servers report', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'balance');
  const verdict = verdictOf(page, 'moving/balance');
  await toTheEnd(figure);
  for (const key of ['eel', 'dab', 'fly']) await change(figure, key, 'Split before', hasTouch);
  await expect(verdict).toContainText('more than 16');
  await change(figure, 'dab', 'Move to S2', hasTouch);
  await change(figure, 'fly', 'Move to S3', hasTouch);
  await expect(verdict).toContainText('Now switch the workload');
  await press(figure.getByRole('button', { name: 'Switch to orders' }), hasTouch);
  await toTheEnd(figure);
  for (const key of ['order 100', 'order 200']) await change(figure, key, 'Split before', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('a key is selected and its range is split, by keyboard', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'balance');
  await toTheEnd(figure);
  const key = figure.getByLabel('Key to split or move');
  await key.selectOption('dab');
  await expect(figure.locator('.chosen')).toContainText('dab');
  await key.focus();
  await tabTo(figure.getByRole('button', { name: 'Split before' }), 2);
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(figure.getByRole('list', { name: 'A range on S1' })).toHaveCount(2);
});

test('the engine answers the prediction about the cost of a split', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'moving/split');
  const choice = await predict(prediction, 'None.', hasTouch);
  await expect(choice).toHaveAttribute('data-verdict', 'right');
});
