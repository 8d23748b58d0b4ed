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

test('moving the power cut changes the recovered prefix', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  const recovered = crash.locator('.after .ui-cell[data-concept="durable"]');
  const use = async (role: 'button' | 'radio', name: string) => {
    await press(crash.getByRole(role, { name }), hasTouch);
    await toTheEnd(crash);
  };
  await expect(recovered).toHaveCount(0);
  await use('button', 'Cut the power');
  await expect(recovered).toHaveCount(5);
  await use('radio', 'kept');
  await expect(recovered).toHaveCount(6);
  await expect(crash.locator('.verdict')).not.toContainText('After a cut here');
  await use('button', 'Undo the cut');
  await expect(crash.locator('.verdict')).toContainText('After a cut here');
  await expect(recovered).toHaveCount(8);
  await expect(crash.locator('[data-kind="table"]')).toContainText('in a table on disk');
  await use('radio', 'lost');
  await expect(recovered).toHaveCount(7);
  await use('button', 'Use a lying disk');
  await expect(crash.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
});

test('the keyboard moves the power cut', async ({ page }) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(crash.locator('.verdict')).toContainText('writes 1 to 7');
  await page.keyboard.press('Home');
  await expect(crash.locator('.verdict')).toContainText('an empty store');
  for (let events = 0; events < 4; events++) await page.keyboard.press('Shift+ArrowRight');
  await expect(crash.locator('.verdict')).toContainText('The only write was lost');
});

test('a link brings back the disk, the position and the verdict', async ({ page, browser }) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('radio', { name: 'kept' }).click();
  await toTheEnd(crash);
  await crash.getByRole('button', { name: 'Undo the cut' }).click();
  await seek(crash, 105);
  await share(crash);

  const other = await openElsewhere(browser, page.url());
  const opened = await startFigure(other, 'crash-anywhere');
  expect(await stateOf(opened)).toBe(await stateOf(crash));
  expect(await opened.locator('.verdict').textContent()).toBe(
    await crash.locator('.verdict').textContent(),
  );
  await expect(opened.locator('[data-kind="table"]')).toContainText('in a table on disk');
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
  await expect(steps.getByLabel('Writes in memory').locator('b')).toHaveText(['3', '4']);
  await seek(steps, (await moment(steps)).length - 10);
  await press(steps.getByRole('button', { name: 'Cut the power' }), hasTouch);
  await press(steps.getByRole('button', { name: 'Restart' }), hasTouch);
  await steps.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(steps.getByLabel('Writes in memory').locator('b')).toHaveText(['3', '4']);
});

test('the disk says that an unsynced record is only in the page cache', async ({ page }) => {
  await page.goto(PAGE);
  const steps = await startFigure(page, 'recovery-steps');
  const disk = steps.locator('[data-medium="disk"]');
  await expect(disk).not.toContainText('page cache');
  await seek(steps, (await moment(steps)).cursor - 1);
  await expect(disk).toContainText('only in the page cache');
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
