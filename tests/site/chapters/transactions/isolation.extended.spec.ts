// Tests the isolation page: moving steps by dragging and by keyboard, choosing a level, the gallery
// and its proofs, and the exercise.

import { expect, type Locator } from '@playwright/test';
import { isolation } from '../../../../src/chapters/transactions/isolation/scenario.ts';
import {
  predict,
  sharesItsMoment,
  solveByTheSolution,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'transactions/isolation/';

const rule = (root: Locator) => root.locator('.rule');
const steps = (root: Locator, client: string) =>
  root.getByRole('group', { name: client }).getByRole('button');

test('dragging a step breaks the invariant, and a stronger level preserves it', {
  tag: '@phone',
}, async ({ watched: page, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'isolation');
  await expect(rule(root)).toContainText('holds');
  const grip = steps(root, 'bob').first().locator('.grip');
  await grip.scrollIntoViewIfNeeded();
  const { x, y, height } = (await grip.boundingBox()) as { x: number; y: number; height: number };
  await page.mouse.move(x + 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 8, y - height / 2, { steps: 4 });
  await expect(rule(root)).toContainText('broken');
  await page.mouse.up();
  await expect(root.locator('.figure-caption')).toHaveText(
    captionFor(isolation, {
      given: [{ do: 'run', story: 'Write skew', isolation: 'snapshot', order: 'aababb' }],
    }),
  );

  const there = await sharesItsMoment(root, browser);
  await expect(rule(there)).toContainText('broken');
  await there.page().context().close();

  await root.getByLabel('Isolation').selectOption('serializable');
  await toTheEnd(root);
  await expect(rule(root)).toContainText('holds');
  await expect(steps(root, 'bob').last()).toContainText('aborted');
});

test('overlapping the transactions sends both doctors home', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'isolation');
  for (const [name, outcome] of [
    ['Overlap', 'Ann is at home, Bob is at home'],
    ['Use serializable', 'Ann is at home, Bob is on call'],
    ['One at a time', 'Ann is at home, Bob is on call'],
  ] as const) {
    await root.getByRole('button', { name }).click();
    await toTheEnd(root);
    await expect(root.getByRole('img', { name: outcome })).toBeVisible();
  }
  await expect(steps(root, 'bob').first()).toContainText('1 of 2');
});

test('by keyboard alone: a step is moved, and keeps the focus', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'isolation');
  const step = steps(root, 'bob').first();
  await steps(root, 'ann').last().focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowUp');
  await expect(rule(root)).toContainText('broken');
  await expect(step).toBeFocused();
  await expect(step).toContainText('step 3 of 6');
  await page.keyboard.press('ArrowDown');
  await expect(rule(root)).toContainText('holds');
});

test('the gallery shows each story with its proof, if it has one', async ({ watched: page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'anomalies');
  const edges = root.getByRole('list', { name: 'Dependency cycle' }).getByRole('listitem');
  await root.getByRole('button', { name: 'Run', exact: true }).click();
  await toTheEnd(root);
  await expect(edges).toHaveText([
    'Bob did not see Ann’s write of “balance”',
    'Ann wrote “balance”, and Bob overwrote it',
  ]);
  await root.getByLabel('Isolation').selectOption('snapshot');
  await toTheEnd(root);
  await expect(edges).toHaveCount(0);
  await root.getByLabel('Anomaly').selectOption('Read-only anomaly');
  await toTheEnd(root);
  await expect(rule(root)).toContainText('broken');
  await expect(edges).toHaveCount(3);
  await page.locator('.cue', { hasText: 'Phantom' }).first().click();
  await expect(root.getByLabel('Anomaly')).toHaveValue('Phantom');
});

test('the prediction is answered by the engine, and shown', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'isolation/both-look-first');
  const verdict = await predict(prediction, 'Both commit, and no doctor is on call', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(rule(page.locator('[data-figure="isolation"]'))).toContainText('broken');
});

test('one doctor is kept on call by a key that both write', async ({ watched: page }) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'isolation/keep-one');
  await solveByTheSolution(exercise, 'On call at the end: no one');
});
