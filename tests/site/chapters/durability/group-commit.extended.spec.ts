// Tests the group commit page: its controls, the prediction and the exercise.

import { expect, type Locator, test } from '@playwright/test';
import {
  groupCommit,
  LOADS,
  loadUnder,
} from '../../../../src/chapters/durability/group-commit/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';

const PAGE = 'durability/group-commit/';

const totals = (root: Locator) => root.locator('[data-part="totals"]');

test('both stores serve the same clients', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const groups = await startFigure(page, 'group-commit');
  await press(groups.getByRole('button', { name: 'Start the race' }), hasTouch);
  await toTheEnd(groups);
  await expect(totals(groups)).toHaveText([/24\s+syncs.*37\.8 ms/s, /7\s+syncs.*3\.9 ms/s]);
  await press(groups.getByRole('radio', { name: '100' }), hasTouch);
  await toTheEnd(groups);
  await expectCaptionAfter(
    groups.locator('.figure-caption'),
    groupCommit,
    loadUnder({}, LOADS[1]).map((action) => ({ ...action })),
  );
});

test('a press on a lane pauses the race, and a power cut keeps what it has counted', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const groups = await startFigure(page, 'group-commit');
  const lane = groups.getByRole('group', { name: 'Group commit' });
  const durable = lane.locator('.entry-card[data-concept="durable"]');
  await press(groups.getByRole('button', { name: 'Start the race' }), hasTouch);
  await durable.first().waitFor();
  await press(lane.getByRole('button'), hasTouch);
  await expect(groups.locator('.figure-caption')).toContainText('would survive a power cut now');
  const count = await durable.count();
  await press(groups.getByRole('button', { name: 'Cut the power' }), hasTouch);
  await expect(totals(lane)).toContainText(`${count} recovered, 0 acknowledged writes lost`);
});

test('the controls discard a delay that a cue has set', async ({ page }) => {
  await page.goto(PAGE);
  const groups = await startFigure(page, 'group-commit');
  await page.getByRole('button', { name: 'A delay of 4.0 ms' }).click();
  await groups.getByRole('button', { name: 'Start the race' }).click();
  await toTheEnd(groups);
  await expect(totals(groups).last()).toContainText('7 syncs');
});

test('the prediction is answered by the run itself', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'group-commit/alone');
  const verdict = await predict(prediction, 'It does not grow', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  const groups = await startFigure(page, 'group-commit');
  await expect(totals(groups).last()).toHaveText(/21\s+syncs.*3\.9 ms/s);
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
