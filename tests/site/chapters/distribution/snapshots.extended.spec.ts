// Tests the snapshots page: catching up a server, resending a lost chunk, and solving the exercise.

import { expect } from '@playwright/test';
import {
  predict,
  press,
  sharesItsMoment,
  startFigure,
  startPrediction,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'distribution/snapshots/';

test('the snapshot fills C’s gap, and a new outage opens another', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'snapshots');
  await expect(root.locator('.discarded')).toContainText('2 to 6 missing');
  await press(root.getByRole('button', { name: 'Reconnect C' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.lag')).toContainText('up to date');
  await press(root.getByRole('button', { name: 'Isolate C' }), hasTouch);
  await toTheEnd(root);
  await press(root.getByRole('button', { name: 'Write x eight times' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.lag')).toContainText('8 entries behind');
  await press(root.getByRole('button', { name: 'Reconnect C' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.lag')).toContainText('up to date');
});

test('C catches up from a snapshot, and a link reproduces the run', {
  tag: '@phone',
}, async ({ watched: page, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'snapshots');
  await expect(root.locator('.snapshot').first()).toBeAttached();
  await toTheEnd(root);
  await expect(root.locator('.lag')).toContainText('up to date');
  await (await sharesItsMoment(root, browser)).page().context().close();
});

test('the prediction is answered by the run itself', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'snapshots/lost-chunk');
  const verdict = await predict(prediction, 'The second chunk, after a delay', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('by keyboard alone C is caught up cheaply', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'catch-up');
  await toTheEnd(root);
  for (let i = 0; i < 3; i++) {
    await root.getByRole('button', { name: 'Write x eight times' }).press('Enter');
    await toTheEnd(root);
  }
  await root.getByRole('button', { name: 'Heal the network' }).press('Enter');
  await toTheEnd(root);
  await expect(verdictOf(page, 'snapshots/catch-up')).toHaveAttribute('data-verdict', 'right');
});
