// Tests the validation page: placing other commits in the range that was read, and the exercise.

import { expect } from '@playwright/test';
import type { ReadName } from '../../../../src/chapters/transactions/serializable/reads.ts';
import { validation } from '../../../../src/chapters/transactions/serializable/scenario.ts';
import type { Time } from '../../../../src/chapters/transactions/serializable/world.ts';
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
import { captionFor, promptOf } from '../../../support/captions.ts';

const PAGE = 'transactions/serializable/';

/** Returns the verdict after the reader has moved Bob's second booking. */
const captionAt = (hour: number, time: Time, read: ReadName = 'scan 9:00 to 12:00') =>
  captionFor(validation, {
    given: [{ do: 'run', read, others: [15, hour], times: ['during', time] }],
  });

test('a booking inside the read range conflicts, and one outside it does not', {
  tag: '@phone',
}, async ({ watched: page, hasTouch, browser }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'validation');
  const caption = root.locator('.figure-caption');
  await expect(caption).toHaveText(promptOf(validation));
  await press(root.getByRole('button', { name: 'Run', exact: true }), hasTouch);
  await toTheEnd(root);
  await expect(root.getByText('Ann: aborted')).toBeVisible();
  await expect(caption).toHaveText(captionFor(validation));
  const bob = root.getByRole('button', { name: 'Bob books' }).last();
  await bob.press('ArrowDown');
  await expect(bob).toHaveAccessibleName(/^Bob books 12:00 during/);
  await expect(caption).toHaveText(captionAt(12, 'during'));
  await bob.press('ArrowUp');
  await bob.press('ArrowLeft');
  await expect(caption).toHaveText(captionAt(11, 'before'));
  await expect(bob).toBeFocused();
  await root.getByLabel('Ann reads').selectOption('get 10:00');
  await expect(caption).toHaveText(captionAt(11, 'before', 'get 10:00'));
  const there = await sharesItsMoment(root, browser);
  await expect(there.locator('.figure-caption')).toHaveText(captionAt(11, 'before', 'get 10:00'));
  await there.page().context().close();
});

test('the verdict follows a drag, and a press on a free place', async ({ page }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'validation');
  const caption = root.locator('.figure-caption');
  await root.locator('[data-part="bob-11"]').hover();
  const plot = (await root.getByRole('group', { name: 'Meeting room calendar' }).boundingBox())!;
  const pointAt = (hour: number, time: Time): [number, number] => [
    plot.x + plot.width * { before: 0.1, during: 0.5, after: 0.9 }[time],
    plot.y + (plot.height * (hour - 8.5)) / 8,
  ];
  await page.mouse.down();
  for (const [hour, time] of [
    [13, 'during'],
    [11, 'before'],
    [9, 'during'],
    [11, 'after'],
  ] as const) {
    await page.mouse.move(...pointAt(hour, time));
    await expect(caption).toHaveText(captionAt(hour, time));
  }
  await page.mouse.up();
  await page.mouse.click(...pointAt(10, 'during'));
  await expect(caption).toHaveText(captionAt(10, 'during'));
});

test('the prediction is answered by the engine, and shown', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'serializable/a-key-that-was-not-there');
  const verdict = await predict(prediction, 'No: any new booking', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(page.locator('[data-figure="validation"] .figure-caption')).toHaveText(
    captionFor(validation, { given: [{ do: 'run', read: 'scan the whole day', others: [15] }] }),
  );
});

test('overlapping meetings are caught by the range that is read', async ({ watched: page }) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'serializable/book-room');
  await solveByTheSolution(exercise, 'Booked: 10:00 and 10:30');
});
