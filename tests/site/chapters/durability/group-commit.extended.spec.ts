// Tests the group commit page: its controls, the prediction and the exercise.

import { expect, type Locator, test } from '@playwright/test';
import { groupCommit } from '../../../../src/chapters/durability/group-commit/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  predict,
  press,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';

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
  await expectCaptionAfter(groups.locator('.figure-caption'), groupCommit, [
    { do: 'rules', syncTicks: 20, groupMax: 1, waitTicks: 0, logBytes: 1_048_576 },
    { do: 'serve', clients: 100, everyTicks: 2, even: false },
  ]);
});

test('the controls discard a delay that a cue has set', async ({ page }) => {
  await page.goto(PAGE);
  const groups = await startFigure(page, 'group-commit');
  await page.getByRole('button', { name: 'A delay of 4.0 ms' }).click();
  await groups.getByRole('button', { name: 'Turn off group commit' }).click();
  await groups.getByRole('button', { name: 'Turn on group commit' }).click();
  await toTheEnd(groups);
  await expect(sum(groups, 'syncs')).toHaveText('7');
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
  await expect(sum(groups, 'writes durable')).toHaveText('400');
  await expect(sum(groups, 'longest wait')).toHaveText('3.9 ms');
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
