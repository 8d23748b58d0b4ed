// Tests the recovery page: every slider position, every kind of disk, an interrupted recovery,
// share links and the exercise.

import { expect, type Locator, test } from '@playwright/test';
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
} from './figure.ts';
import { watchForTrouble } from './pages.ts';

const PAGE = 'durability/recovery/';

/** Returns the chart's summary once the page has tested every crash point. */
async function sweepOf(crash: Locator): Promise<string> {
  const { length } = await moment(crash);
  const chart = crash.locator('.chart');
  await expect(chart).toHaveAttribute('data-known', String(length + 1));
  return (await chart.getAttribute('aria-label')) ?? '';
}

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
  await use('button', 'Undo the cut');
  await expect(recovered).toHaveCount(8);
  await expect(crash.locator('[data-kind="table"]')).toContainText('read from a table');
  await use('radio', 'lost');
  await expect(recovered).toHaveCount(7);
  await use('button', 'Use a lying disk');
  await expect(crash.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
});

test('an honest disk keeps every guarantee at any power cut, but a lying disk does not', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('tab', { name: 'Details' }).click();
  await expect(crash.locator('.verdict')).toHaveText(/^The first 5 of 6 writes survived\./);
  for (const disk of ['lost', 'kept', 'random', 'Roll again']) {
    await press(
      crash.getByRole(disk === 'Roll again' ? 'button' : 'radio', { name: disk }),
      hasTouch,
    );
    expect(await sweepOf(crash), disk).toContain('0 break one');
    await expect(crash.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  }
  await press(crash.getByRole('radio', { name: 'lost' }), hasTouch);
  await press(crash.getByRole('button', { name: 'Use a lying disk' }), hasTouch);
  expect(await sweepOf(crash)).not.toContain(' 0 break one');
  await expect(crash.locator('.verdict')).toContainText('The disk lied');
  await press(crash.getByRole('button', { name: 'Use an honest disk' }), hasTouch);
  await expect(crash.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  expect(trouble).toEqual([]);
});

test('the pointer and the keyboard both move the cut on the staircase', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('tab', { name: 'Details' }).click();
  const chart = crash.locator('.chart');
  await chart.scrollIntoViewIfNeeded();
  const { width, height } = (await chart.boundingBox()) ?? { width: 0, height: 0 };
  const position = { x: width - 2, y: height / 2 };
  await (hasTouch ? chart.tap({ position }) : chart.click({ position }));
  expect((await moment(crash)).cursor).toBeGreaterThan(118);
  await expect(crash.locator('.verdict')).toContainText('writes 1 to 7');

  await crash.getByRole('slider').focus();
  await page.keyboard.press('Home');
  await expect(crash.locator('.verdict')).toContainText('an empty store');
  for (let events = 0; events < 4; events++) await page.keyboard.press('Shift+ArrowRight');
  await expect(crash.locator('.verdict')).toContainText('The only write was lost');
});

test('a link brings back the disk, the position and the verdict', async ({ page, browser }) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('tab', { name: 'Details' }).click();
  await crash.getByRole('radio', { name: 'kept' }).click();
  await seek(crash, 105);
  await share(crash);

  const other = await openElsewhere(browser, page.url());
  const opened = await startFigure(other, 'crash-anywhere');
  await opened.getByRole('tab', { name: 'Details' }).click();
  expect(await stateOf(opened)).toBe(await stateOf(crash));
  expect(await opened.locator('.verdict').textContent()).toBe(
    await crash.locator('.verdict').textContent(),
  );
  await expect(opened.getByText('not read: in a table')).toBeVisible();
  await other.context().close();
});

test('an outcome can be inspected, and an interrupted recovery gives the same result when retried', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('tab', { name: 'Details' }).click();
  await press(crash.getByRole('link', { name: 'this recovery, step by step' }), hasTouch);
  const steps = await startFigure(page, 'recovery-steps');
  await expect(steps.locator('.figure-caption')).toContainText('Power is restored');

  await toTheEnd(steps);
  await expect(steps.locator('.figure-caption')).toContainText('The store opens with the first 5');
  await expect(steps.getByText('Recovery 1 replayed 5 records')).toBeVisible();
  await seek(steps, (await moment(steps)).length - 3);
  await press(steps.getByRole('button', { name: 'Cut the power' }), hasTouch);
  await press(steps.getByRole('button', { name: 'Restart: all kept' }), hasTouch);
  await steps.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(steps.getByText('Interrupted by another power cut: 1 time.')).toBeVisible();
  await expect(steps.getByText('Recovery 1 replayed 5 records')).toBeVisible();
});

test('the prediction leads to the moment between the edit and the deletion', async ({ page }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'recovery/edit-then-cut');
  const verdict = await predict(prediction, 'It ignores the log.', false);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  const crash = await startFigure(page, 'crash-anywhere');
  await crash.getByRole('tab', { name: 'Details' }).click();
  await expect(crash.getByText('not read: in a table')).toBeVisible();
});

test('the exercise: the starter code fails and the solution passes', async ({ page }) => {
  await page.goto(PAGE);
  await solveByTheSolution(await startExercise(page, 'recovery/replay-twice'));
});
