// Tests the validation page: placing other commits in the range that was read, and the exercise.

import { expect, test } from '@playwright/test';
import { validation } from '../../../../src/chapters/transactions/serializable/scenario.ts';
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
import { watchForTrouble } from '../../../support/browser/pages.ts';
import { captionFor, promptOf } from '../../../support/captions.ts';

const PAGE = 'transactions/serializable/';

test('a booking inside the read range conflicts, and one outside it does not', {
  tag: '@phone',
}, async ({ page, hasTouch, browser }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const root = await startFigure(page, 'validation');
  const caption = root.locator('.figure-caption');
  await expect(caption).toHaveText(promptOf(validation));
  await press(root.getByRole('button', { name: 'Commit', exact: true }), hasTouch);
  await toTheEnd(root);
  await expect(root.getByText('Ann: aborted')).toBeVisible();
  await expect(caption).toHaveText(captionFor(validation));
  const eleven = root.getByRole('button', { name: 'at 11:00' });
  await press(eleven, hasTouch);
  await toTheEnd(root);
  await expect(eleven).toHaveAccessibleName('+ Book for Bob at 11:00');
  await expect(caption).toHaveText(
    captionFor(validation, { given: [{ do: 'run', read: 'scan 9:00 to 12:00', others: [15] }] }),
  );
  await root.getByLabel('Ann reads').selectOption('scan the whole day');
  await toTheEnd(root);
  await expect(caption).toHaveText(
    captionFor(validation, { given: [{ do: 'run', read: 'scan the whole day', others: [15] }] }),
  );
  const there = await sharesItsMoment(root, browser);
  await expect(there.locator('.figure-caption')).toHaveText(
    captionFor(validation, { given: [{ do: 'run', read: 'scan the whole day', others: [15] }] }),
  );
  await there.page().context().close();
  expect(trouble).toEqual([]);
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

test('overlapping meetings are caught by the range that is read', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'serializable/book-room');
  await solveByTheSolution(exercise, 'Booked: 10:00 and 10:30');
  expect(trouble).toEqual([]);
});
