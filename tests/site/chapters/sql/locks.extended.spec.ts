// Tests the chapter on locks: causing and resolving a deadlock, and the exercise.

import { expect } from '@playwright/test';
import { deadlock } from '../../../../src/chapters/sql/locks/scenario.ts';
import {
  predict,
  press,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'sql/locks/';

test('two transfers deadlock, and aborting the victim lets the other continue', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const root = await startFigure(page, 'deadlock');
  const caption = root.locator('.figure-caption');
  await press(root.getByRole('button', { name: 'Update Ann' }), hasTouch);
  await toTheEnd(root);
  await expect(caption).toHaveText(
    captionFor(deadlock, { play: [{ do: 'step', transaction: 1 }] }),
  );
  await expect(root.locator('[data-cycle="true"]')).toHaveCount(4);
  await press(root.getByRole('button', { name: 'Abort the victim' }), hasTouch);
  await expect(caption).toHaveText(
    captionFor(deadlock, {
      play: [
        { do: 'step', transaction: 1 },
        { do: 'step', transaction: 1 },
      ],
    }),
  );
  await root.getByRole('radio', { name: 'Ann first' }).click();
  await expect(root.getByRole('button', { name: 'Update Ann' })).toHaveCount(2);
  const prediction = await startPrediction(page, 'locks/same-order');
  await expect(await predict(prediction, 'T2 waits until', hasTouch)).toContainText('Correct');
  await expect(caption).toHaveText(
    captionFor(deadlock, {
      given: [
        { do: 'begin', order: 'same' },
        { do: 'step', transaction: 0 },
        { do: 'step', transaction: 1 },
        { do: 'step', transaction: 0 },
        { do: 'step', transaction: 1 },
        { do: 'step', transaction: 0 },
        { do: 'step', transaction: 1 },
        { do: 'step', transaction: 1 },
      ],
      at: 5,
    }),
  );
});

test('the exercise needs both a lock order and an exclusive read', async ({ page }) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'locks/three-transfers');
  const check = exercise.getByRole('button', { name: 'Check every interleaving' });
  const third = exercise.getByRole('group', { name: 'T3' });
  await third.getByRole('button', { name: 'Move SELECT Ann up' }).click();
  await third.getByRole('button', { name: 'Move UPDATE Ann up' }).click();
  await check.click();
  await toTheEnd(exercise.locator('[data-figure]'));
  await expect(exercise.locator('.verdict')).toContainText('upgrade');
  await third.getByRole('button', { name: 'FOR SHARE' }).click();
  await check.click();
  await toTheEnd(exercise.locator('[data-figure]'));
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
});

test('a link to a closed section opens it', async ({ page }) => {
  const section = (id: string) => page.locator('details', { has: page.locator(`#${id}`) });
  await page.goto(`${PAGE}#gap-locks`);
  await expect(section('gap-locks')).toHaveAttribute('open');
  await page.getByRole('link', { name: 'FOR NO KEY UPDATE' }).click();
  await expect(section('foreign-keys')).toHaveAttribute('open');
  await expect(section('foreign-keys').locator('summary')).toBeInViewport();
});
