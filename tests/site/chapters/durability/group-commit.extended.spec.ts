// Tests the group commit page: policy menus, running and canceling sweeps in a worker, opening a
// run from a point, and the exercise.

import { expect, type Locator, test } from '@playwright/test';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  startSweep,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { watchForTrouble } from '../../../support/browser/pages.ts';

const PAGE = 'durability/group-commit/';

const sum = (root: Locator, name: string) =>
  root
    .locator('[data-part="totals"] > div', { has: root.page().getByText(name, { exact: true }) })
    .locator('dd');

test('without group commit, every write needs its own sync', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const groups = await startFigure(page, 'group-commit');
  await press(groups.getByRole('button', { name: 'Turn on group commit' }), hasTouch);
  await toTheEnd(groups);
  await expect(groups.locator('.sync')).toHaveCount(7);
  const scale = await groups.getByText('time →').textContent();
  await press(groups.getByRole('button', { name: 'Turn off group commit' }), hasTouch);
  await toTheEnd(groups);
  await expect(groups.locator('.sync')).toHaveCount(24);
  await expect(groups.getByText('time →')).toHaveText(String(scale));
  await press(groups.getByRole('radio', { name: '100' }), hasTouch);
  await toTheEnd(groups);
  await expect(groups.locator('.figure-caption')).toContainText('100 writes needed 100 syncs');
});

test('menus change the rules, and buttons add clients', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const groups = await startFigure(page, 'group-commit');
  await groups.getByRole('tab', { name: 'Settings' }).click();
  await groups.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(sum(groups, 'writes durable')).toHaveText('24');
  await expect(sum(groups, 'syncs')).toHaveText('24');
  await groups.getByLabel('Max group size').selectOption('64');
  await toTheEnd(groups);
  await expect(sum(groups, 'syncs')).toHaveText('7');

  await press(groups.getByRole('button', { name: '10 clients at once' }), hasTouch);
  await groups.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(sum(groups, 'writes durable')).toHaveText('34');
  expect(trouble).toEqual([]);
});

test('a sweep measured in a worker matches the numbers from the build', async ({
  page,
  hasTouch,
}) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const plot = await startSweep(page, 'latency-against-group');
  await expect(plot.getByRole('status')).toContainText('measured when this page was built');
  expect(page.workers()).toHaveLength(0);

  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'done');
  await expect(plot.getByRole('status')).toContainText('all results match the published values');
  expect(page.workers()).toHaveLength(0);

  await plot.getByLabel('A client').selectOption('2');
  await expect(plot).toHaveAttribute('data-phase', 'done');
  await expect(plot.getByRole('status')).toHaveText('8 runs, measured here.');
  expect(trouble).toEqual([]);
});

test('a sweep can be canceled and restarted', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const plot = await startSweep(page, 'latency-against-group');
  // The worker's script arrives only after the sweep has been canceled.
  let release = () => {};
  const canceled = new Promise<void>((resolve) => (release = resolve));
  await page.route(/sweep-worker/, (route) => canceled.then(() => route.continue()));
  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await press(plot.getByRole('button', { name: 'Cancel' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'cancelled');
  await expect(plot.getByRole('status')).toContainText('Canceled after');
  release();
  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'done');
});

test('a point opens its run in the figure', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const plot = await startSweep(page, 'latency-against-group');
  const second = plot.locator('a[data-place="1"]');
  await press(second, hasTouch);
  await expect(plot.locator('.where')).toHaveText('max group size: 2');
  const p99 = await plot.locator('dd').nth(1).textContent();
  if (hasTouch) await second.tap(); // the first tap reads, the second opens
  await expect(page).toHaveURL(/#f=group-commit\./);
  const groups = await startFigure(page, 'group-commit');
  await groups.getByRole('tab', { name: 'Settings' }).click();
  await expect(groups.getByLabel('Max group size')).toHaveValue('2');
  await groups.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(sum(groups, 'p99')).toHaveText(String(p99));
});

test('the points of a plot are one tab stop, navigated with the arrow keys', async ({ page }) => {
  await page.goto(PAGE);
  const plot = await startSweep(page, 'latency-against-group');
  await plot.getByLabel('A client').focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('ArrowRight');
  await expect(plot.locator('a[data-place="1"]')).toBeFocused();
  await expect(plot.locator('.where')).toHaveText('max group size: 2');
  await page.keyboard.press('Tab');
  await expect(plot.getByText('Show as a table')).toBeFocused();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#f=group-commit\./);
});

test('the prediction is answered by the run itself', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'group-commit/alone');
  const verdict = await predict(prediction, 'Far more than five', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  const groups = await startFigure(page, 'group-commit');
  await groups.getByRole('tab', { name: 'Settings' }).click();
  await expect(groups.getByLabel('Max group size')).toHaveValue('1');
});

test('the exercise is solved by choosing rules', async ({ page }) => {
  await page.goto(PAGE);
  const task = await startFigure(page, 'meet-p99');
  const exercise = page.locator('[data-exercise="group-commit/meet-p99"]');
  const verdict = exercise.locator('.verdict');
  await task.getByLabel('Max group size').selectOption('64');
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(verdict).toContainText(/you may use at most \d+ syncs/);
  await task.getByLabel('Commit delay').selectOption('80');
  await expect(verdict).toContainText('the p99 must be at most');
  await task.getByLabel('Commit delay').selectOption('40');
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});
