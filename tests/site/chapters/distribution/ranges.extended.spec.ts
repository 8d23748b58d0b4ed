// Tests the ranges page: a client with a stale range map is redirected, and reads a stale value if
// servers don't check range ownership.

import { expect, type Locator } from '@playwright/test';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'distribution/ranges/';

const responses = (figure: Locator) =>
  figure.locator('[data-part="port-11"], [data-part="port-12"], [data-part="port-13"]');
const rowOf = (figure: Locator, part: string) => figure.locator(`[data-part="${part}"]`);

test('a drawn or a typed key is read', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'ranges');
  await press(figure.getByRole('button', { name: 'Client k reads jay' }), hasTouch);
  await toTheEnd(figure);
  await expect(responses(figure)).toHaveText(['', '', 'jay = 9']);
  await figure.getByLabel('Any key').fill('<b>');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(responses(figure)).toHaveText(['no such key', '', '']);
});

test('a server receives the range of the key that was read', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'ranges');
  await press(figure.getByText('hen', { exact: true }).locator('..'), hasTouch);
  await toTheEnd(figure);
  await figure.locator('[data-part="node-12"]').click({ position: { x: 40, y: 10 } });
  await toTheEnd(figure);
  await expect(figure.locator('[data-part^="map-"] b')).toHaveText(['S1', 'S2', 'S2']);
});

test('a key is read in the middle of a move', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'ranges');
  await press(figure.locator('[data-part~="slot-13-1"]'), hasTouch);
  await press(figure.locator('[data-part~="slot-12-1"] .tile').first(), hasTouch);
  await toTheEnd(figure);
  await expect(rowOf(figure, 'map-1')).toContainText('S2+S3');
  await expect(responses(figure)).toHaveText(['', 'dab = 4', '']);
  await press(figure.getByRole('button', { name: 'Finish the move' }), hasTouch);
  await toTheEnd(figure);
  await expect(responses(figure)).toHaveText(['2 moved', '1 moved', '4 fly = 7']);
  await expect(rowOf(figure, 'cache-1')).toContainText('S3');
});

test('a stale value is read, and checked against the log', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'unchecked');
  const verdict = verdictOf(page, 'ranges/old-value');
  const act = async (name: RegExp) => {
    await press(figure.locator('.figure-actions').getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  };
  await act(/k reads/);
  await act(/^Move/);
  await act(/k reads/);
  await expect(verdict).toContainText('What would that server miss?');
  await act(/m writes/);
  await act(/k reads/);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(figure.getByText('cod = 11, old')).toBeVisible();
});

test('the figure works by keyboard', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'ranges');
  await figure.locator('[data-machine="11"]').focus();
  await page.keyboard.press('ArrowDown');
  await expect(figure.locator(':focus')).toHaveAccessibleName('Client k reads bee');
  await page.keyboard.press('ArrowDown');
  await expect(figure.locator(':focus')).toHaveAccessibleName('Move dab–fly to S1');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(responses(figure)).toHaveText(['2 fly = 7', '1 moved', '']);
});

test('the engine answers the prediction about the stale map', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'ranges/old-map');
  const choice = await predict(prediction, '11, the latest value.', hasTouch);
  await expect(choice).toHaveAttribute('data-verdict', 'right');
});
