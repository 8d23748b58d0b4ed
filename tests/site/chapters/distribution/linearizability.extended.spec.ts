// Tests the linearizability page: editing and checking histories by mouse, touch and keyboard,
// comparing two clusters, and the exercise.

import { expect, type Locator } from '@playwright/test';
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

const PAGE = 'distribution/linearizability/';

const wrongReads = (root: Locator) => root.locator('.bar.isWrong');
const stamp = (root: Locator) => root.locator('.stamp');

test('overlapping reads fit a single copy', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'linearizability');
  await press(root.getByRole('button', { name: 'Try every instant' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.zones > b')).toHaveText(['c wrong', 'b, c', 'b wrong']);
  await press(root.getByRole('button', { name: 'c starts earlier' }), hasTouch);
  await toTheEnd(root);
  await expect(root.locator('.zones > b')).toHaveText([/^c/, 'ok', /^b/]);
  await expect(wrongReads(root)).toHaveCount(0);
});

test('the instant follows the pointer and the keys', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'linearizability');
  const instant = root.getByRole('slider', { name: 'x becomes 2' });
  await instant.scrollIntoViewIfNeeded();
  const from = (await instant.boundingBox())!;
  const to = (await root.locator('.bar').last().boundingBox())!;
  const [start, end] = [from, to].map(({ x, width }) => ({ x: x + width / 2, y: from.y + 10 }));
  const touches = hasTouch && (await page.context().newCDPSession(page));
  if (touches) {
    await touches.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [start!] });
    await touches.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [end!] });
  } else {
    await page.mouse.move(start!.x, start!.y);
    await page.mouse.down();
    await page.mouse.move(end!.x, end!.y);
  }
  await expect(wrongReads(root)).toHaveText([/by client b/]);
  if (touches)
    await touches.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  else await page.mouse.up();
  await expect(root.locator('.figure-caption')).toContainText('at 11 ms, b’s read of 2 is wrong');
  await instant.focus();
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowLeft');
  await expect(instant).toHaveAttribute('aria-valuenow', '9.5');
  await expect(wrongReads(root)).toHaveCount(2);
});

test('an edit reverses the verdict, and a link reproduces it', {
  tag: '@phone',
}, async ({ watched: page, hasTouch, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'linearizability');
  await root.getByRole('tab', { name: 'Edit' }).click();
  await expect(stamp(root)).toHaveText('no verdict yet');

  const earlier = root.getByRole('button', { name: 'start earlier' });
  await press(earlier, hasTouch);
  await expect(stamp(root)).toHaveText('not linearizable');
  await press(earlier, hasTouch);
  await expect(stamp(root)).toHaveText('linearizable');
  await expect(wrongReads(root)).toHaveCount(0);

  const there = await sharesItsMoment(root, browser);
  await expect(stamp(there)).toHaveText('linearizable');
  await there.page().context().close();
});

test('histories and results can be changed by keyboard', async ({ watched: page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'linearizability');
  await page.getByRole('button', { name: 'All at once' }).press('Enter');
  await expect(root.getByRole('tab', { name: 'Edit', selected: true })).toBeVisible();
  await toTheEnd(root);
  await expect(stamp(root)).toHaveText('linearizable');
  await root.getByLabel('Operation', { exact: true }).selectOption({ index: 2 });
  await root.getByLabel('returns', { exact: true }).selectOption('1');
  await expect(stamp(root)).toHaveText('linearizable');
  await root.getByLabel('Operation', { exact: true }).selectOption({ index: 3 });
  await root.getByLabel('returns', { exact: true }).selectOption('nothing');
  await expect(stamp(root)).toHaveText('not linearizable');
  await root.getByRole('button', { name: 'end earlier' }).press('Enter');
  await expect(root.locator('.bar.selected')).toContainText('from 8 to 10 ms');
});

test('the prediction is answered by the checker', async ({ page }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'linearizability/new-then-old');
  const verdict = await predict(prediction, 'Yes: the put may take effect', false);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(stamp(page.locator('[data-figure="linearizability"]'))).toHaveText('linearizable');
});

test('a lease serves a stale read where ReadIndex waits; with accurate clocks neither does', {
  tag: '@phone',
}, async ({ watched: page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'leases');
  const left = root.getByRole('region', { name: 'Leases' });
  const right = root.getByRole('region', { name: 'ReadIndex' });
  await expect(stamp(left)).toHaveText('linearizable');
  await toTheEnd(root);
  await expect(stamp(left)).toHaveText('not linearizable');
  await expect(stamp(right)).toHaveText('linearizable');
  await page.getByRole('button', { name: 'With accurate clocks' }).click();
  await expect(stamp(left)).toHaveText('linearizable');
  await toTheEnd(root);
  await expect(stamp(left)).toHaveText('linearizable');
  await expect(stamp(right)).toHaveText('linearizable');
});

test('a lease is broken by a slow clock, and the checker says so', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'break-a-lease');
  const verdict = verdictOf(page, 'linearizability/break-a-lease');
  const steps = ['Slow B’s clock', 'Isolate B', 'k puts x', 'm gets x'];
  for (const name of steps) {
    await toTheEnd(root);
    await press(root.getByRole('button', { name }).first(), hasTouch);
    await toTheEnd(root);
    if (name !== 'm gets x') await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  }
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(stamp(root)).toHaveText('not linearizable');
});
