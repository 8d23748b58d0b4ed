// Tests the recovery page: every kind of disk, an interrupted recovery,
// share links and the exercise.

import { expect, test } from '@playwright/test';
import { flushCrash } from '../../../../src/chapters/durability/recovery/flush-scenario.ts';
import { recoverySteps } from '../../../../src/chapters/durability/recovery/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  moment,
  openElsewhere,
  predict,
  press,
  seek,
  share,
  solveByTheSolution,
  startExercise,
  startFigure,
  startPrediction,
  stateOf,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'durability/recovery/';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

const MEMORY = '[data-medium="memory"] .entry b';

test('the reader chooses what becomes of the unsynced records', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  const recovered = crash.locator(MEMORY);
  const use = async (role: 'button' | 'radio', name: string) => {
    await press(crash.getByRole(role, { name }), hasTouch);
    await toTheEnd(crash);
  };
  await expect(crash.locator('.unsynced .entry')).toHaveCount(3);
  await use('button', 'Cut the power');
  await expect(recovered).toHaveCount(4);
  await use('button', 'Tear record 6');
  await expect(recovered).toHaveCount(5);
  await use('radio', 'kept');
  await expect(recovered).toHaveCount(6);
  await use('radio', 'lost');
  await expect(recovered).toHaveCount(3);
  await use('button', 'Use a lying disk');
  await expect(recovered).toHaveCount(0);
});

test('the keyboard tears a record, and a link brings back the result', async ({
  page,
  browser,
}) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('button', { name: 'Tear record 4' }).press('Enter');
  await toTheEnd(crash);
  await share(crash);

  const other = await openElsewhere(browser, page.url());
  const opened = await startFigure(other, 'crash-anywhere');
  expect(await stateOf(opened)).toBe(await stateOf(crash));
  await expect(opened.locator('[data-part~="damaged"] b')).toHaveText('ann');
  await other.context().close();
});

test('an interrupted recovery gives the same result when retried', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const steps = await startFigure(page, 'recovery-steps');
  await press(steps.getByRole('button', { name: 'Restart' }), hasTouch);
  await toTheEnd(steps);
  await expect(steps.locator('.figure-caption')).toHaveText(captionFor(recoverySteps));
  await expect(steps.locator(MEMORY)).toHaveText(['ann', 'joe']);
  await seek(steps, (await moment(steps)).length - 10);
  await press(steps.getByRole('button', { name: 'Cut the power' }), hasTouch);
  await press(steps.getByRole('button', { name: 'Restart' }), hasTouch);
  await steps.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(steps.locator(MEMORY)).toHaveText(['ann', 'joe']);
});

test('the prediction shows the recovery that ignores the old log', async ({ page }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'recovery/edit-then-cut');
  const verdict = await predict(prediction, 'It ignores the log.', false);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expectCaptionAfter(
    page.locator('[data-figure="flush-crash"] .figure-caption'),
    flushCrash,
    [{ do: 'flush' }, { do: 'cut' }, { do: 'restart' }],
  );
});

test('the exercise: the starter code fails and the solution passes', async ({ page }) => {
  await page.goto(PAGE);
  await solveByTheSolution(await startExercise(page, 'recovery/replay-twice'));
});
