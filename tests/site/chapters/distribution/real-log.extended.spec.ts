// Tests the page on the real log: a held vote, the comparison of two clusters, and the exercise.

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

const PAGE = 'distribution/real-log/';

test('a vote survives a crash only after the sync', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'real-log');
  const disk = root.locator('[data-part="disk"] [data-concept="durable"]').first();
  for (const name of ['Deliver the request', 'Crash B']) {
    await press(root.getByRole('button', { name, exact: true }), hasTouch);
    await toTheEnd(root);
  }
  await expect(disk).toContainText('voted for A');
  await press(root.getByRole('button', { name: 'Crash B during the sync' }), hasTouch);
  await toTheEnd(root);
  await expect(disk).toContainText('no vote');
  await expect(root.locator('.record[data-concept="lost"]')).toContainText('voted for A');
  await expect(root.locator('.figure-caption')).toContainText('never sent it');
});

test('a link reproduces the run', {
  tag: '@phone',
}, async ({ watched: page, hasTouch, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'real-log');
  await press(root.getByRole('button', { name: 'Crash B', exact: true }), hasTouch);
  await toTheEnd(root);
  await press(root.getByRole('button', { name: 'Restart B' }), hasTouch);
  await toTheEnd(root);
  await (await sharesItsMoment(root, browser)).page().context().close();
});

test('two clusters, the same actions: only lying disks elect two leaders in a term', async ({
  page,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'forgetful');
  for (const name of ['Crash B', 'Restart B', 'Let C ask for votes']) {
    await root.getByRole('button', { name }).press('Enter');
    await toTheEnd(root);
  }
  const lying = root.getByRole('region', { name: 'disks that lie' });
  const honest = root.getByRole('region', { name: 'honest disks' });
  await expect(lying.locator('.crown')).toHaveCount(2);
  await expect(honest.locator('.crown')).toHaveCount(1);
});

test('the prediction is answered by the run itself', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'real-log/before-a-vote');
  const verdict = await predict(prediction, 'No, not until A contacts it', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('by keyboard alone two servers are made to lead one term', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'two-leaders');
  const isolate = async (server: string) => {
    await root.getByRole('button', { name: new RegExp(`Server ${server}`) }).press('Enter');
    await root.getByRole('button', { name: 'Isolate', exact: true }).press('Enter');
    await toTheEnd(root);
  };
  await toTheEnd(root);
  await isolate('C');
  await root.getByRole('button', { name: 'Crash B' }).press('Enter');
  await toTheEnd(root);
  await isolate('A');
  await root.getByRole('button', { name: 'Restart B' }).press('Enter');
  await toTheEnd(root);
  await root.getByRole('button', { name: 'Run 400 ms' }).press('Enter');
  await toTheEnd(root);
  await expect(verdictOf(page, 'real-log/two-leaders')).toHaveAttribute('data-verdict', 'right');
  await expect(root.locator('.violation')).toContainText('election safety');
  await root.getByRole('button', { name: /^Event 1 of/ }).press('Enter');
  await expect(root.locator('.violation')).toHaveCount(0);
});
