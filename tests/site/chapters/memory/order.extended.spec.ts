// Tests the second page: scanning one range of both structures, share links, the
// prediction and the exercise.

import { expect, type Locator } from '@playwright/test';
import { order } from '../../../../src/chapters/memory/order/scenario.ts';
import {
  predict,
  press,
  sharesItsMoment,
  solveByTheSolution,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { promptOf } from '../../../support/captions.ts';

const PAGE = 'memory/order/';

const taken = (figure: Locator) => figure.locator('.list [data-wanted][data-checked]');

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

test('the hash table checks every entry even for a short range', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'order');
  await expect(figure.locator('[data-wanted]')).toHaveCount(8);
  await press(figure.getByRole('button', { name: 'Scan d to h' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.checked b')).toHaveText(['12', '8']);
  await press(figure.getByRole('button', { name: 'Try 1,000 keys' }), hasTouch);
  await toTheEnd(figure);
  await press(figure.getByRole('button', { name: 'Try 10,000 keys' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.checked b')).toHaveText(['10,000', /^\d\d$/]);
});

test('a cue replaces the range that the reader typed', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'order');
  await figure.getByRole('tab', { name: 'Console' }).click();
  await expect(figure.locator('.figure-caption')).toHaveText(promptOf(order));
  await figure.getByLabel('from').fill('e');
  await figure.getByLabel('up to').fill('g');
  await press(figure.getByRole('button', { name: 'Scan', exact: true }), hasTouch);
  await toTheEnd(figure);
  await expect(taken(figure)).toHaveText([/eve/, /flo/]);
  await press(page.getByRole('button', { name: 'a range with one key' }), hasTouch);
  await expect(figure.getByLabel('from')).toHaveValue('e');
});

test('by keyboard: Enter scans, and a link restores the state elsewhere', async ({
  page,
  browser,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'order');
  await figure.getByRole('tab', { name: 'Console' }).click();
  await figure.getByLabel('up to').focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('f');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(taken(figure)).toHaveText([/dee/, /eve/]);
  await (await sharesItsMoment(figure, browser)).page().context().close();
});

test('the prediction leads to the cost of the range scan', async ({ page }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'order/range');
  const verdict = await predict(prediction, 'Several dozen.', false);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  const figure = await startFigure(page, 'order');
  await expect(figure.locator('.checked b')).toHaveText(['10,000', '70']);
});

test('the exercise: the starter code scans too far, and the solution passes', {
  tag: '@phone',
}, async ({ page }) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'order/scan-reverse');
  await solveByTheSolution(exercise, '5001 cursor steps for 10 entries');
});
