// Tests the ranges page: a client with a stale range map is redirected, and reads a stale value if
// servers don't check range ownership.

import { expect, test } from '@playwright/test';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { watchForTrouble } from '../../../support/browser/pages.ts';

const PAGE = 'distribution/ranges/';

test('a drawn or a typed key is read', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'ranges');
  const last = figure
    .getByRole('list', { name: 'Client k’s requests' })
    .getByRole('listitem')
    .last();
  await press(figure.getByText('jay', { exact: true }), hasTouch);
  await expect(figure.locator('.followed')).toHaveText('jay');
  await toTheEnd(figure);
  await expect(last).toHaveText(/S3\s*jay = 9/);
  await figure.getByLabel('Any key').fill('<b>');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(last).toHaveText(/S2\s*no such key/);
});

test('a client with a stale map is redirected', { tag: '@phone' }, async ({ page, hasTouch }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const figure = await startFigure(page, 'ranges');
  await toTheEnd(figure);
  await press(figure.getByRole('button', { name: 'Client k reads cod' }), hasTouch);
  await toTheEnd(figure);
  await expect(
    figure.getByRole('list', { name: 'Client k’s requests' }).getByRole('listitem'),
  ).toHaveText([/S1\s*moved/, /the coordinator\s*cod is on S2/, /S2\s*cod = 10/]);
  await press(figure.getByRole('button', { name: 'Move cod to S3' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('[data-holder]')).toHaveAttribute('data-holder', 'S3');
  await expect(figure.getByText('stale', { exact: true })).toBeVisible();
  expect(trouble).toEqual([]);
});

test('a stale value is read, and checked against the log', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'unchecked');
  const verdict = verdictOf(page, 'ranges/old-value');
  const act = async (name: RegExp) => {
    await press(figure.getByRole('button', { name }), hasTouch);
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
  await toTheEnd(figure);
  const read = figure.getByRole('button', { name: 'Client k reads cod' });
  await read.focus();
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(figure.getByRole('listitem').last()).toContainText('cod = 10');
});

test('the engine answers the prediction about the stale map', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'ranges/old-map');
  const choice = await predict(prediction, '11, the latest value.', hasTouch);
  await expect(choice).toHaveAttribute('data-verdict', 'right');
});
