// Tests the B-tree page: workloads, page sizes, share links, the prediction and the
// exercise.

import { expect, type Locator, type Page } from '@playwright/test';
import { SOLUTION } from '../../../../src/chapters/tree/b-tree/choose.ts';
import { both } from '../../../../src/chapters/tree/b-tree/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  openElsewhere,
  press,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'tree/b-tree/';

async function open(page: Page): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  return startFigure(page, 'both-trees');
}

test('random keys rewrite more pages than sequential keys', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'both-trees');
  const rewritten = async (name: string) => {
    await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
    return figure.locator('g[data-touched]').count();
  };
  expect(await rewritten('Add 8 random keys')).toBeGreaterThan(
    await rewritten('Add 8 keys in order'),
  );
});

test('a larger scale plays a batch that costs the B-tree far more', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'both-trees');
  await figure.getByRole('radio', { name: '1,000 in 4 KiB pages' }).check();
  await toTheEnd(figure);
  await expectCaptionAfter(figure.locator('.figure-caption'), both, [
    { do: 'load', kind: 'inserts', operations: 1000, batch: 8, reads: 0 },
    { do: 'load', kind: 'inserts', operations: 8, batch: 8, reads: 0 },
  ]);
});

test('workloads run on both trees and are measured', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  const figure = await open(page);
  await expect(figure.getByRole('img', { name: /^A tree of \d+ pages/ })).toBeVisible();
  await press(page.getByRole('button', { name: 'A scan of 20 keys' }), hasTouch);
  await expect(figure).toContainText('last read fetched from 2 tables', { timeout: 20_000 });
});

test('by keyboard alone: a load, a step back, the end', async ({ page }) => {
  const figure = await open(page);
  await figure.getByRole('button', { name: 'Add 8 random keys' }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('End');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(both, {
      play: [{ do: 'load', kind: 'inserts', operations: 8, batch: 8, reads: 0 }],
    }),
  );
  await page.keyboard.press('ArrowLeft');
  await expect(figure.locator('.figure-caption')).not.toContainText('For this batch');
});

test('a shared run is the same in a fresh browser', async ({ page, browser }) => {
  const figure = await open(page);
  await figure.getByRole('button', { name: 'Add 8 keys in order' }).click();
  await toTheEnd(figure);
  const caption = await figure.locator('.figure-caption').textContent();
  await figure.getByRole('button', { name: /share/i }).click();
  await expect(page).toHaveURL(/#f=both-trees\./);
  const other = await openElsewhere(browser, page.url());
  const same = other.locator('[data-figure="both-trees"]');
  await expect(same.locator('.figure-caption')).toHaveText(caption ?? '');
  await other.context().close();
});

test('the prediction is answered by measurement in a figure that has not been started', async ({
  page,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'b-tree/written-at-random');
  // By keys: a mouse would come to be over the figure as it is scrolled to, and start it.
  await prediction.getByRole('radio', { name: /about 5 times/ }).press('Space');
  await prediction.getByRole('button', { name: 'See what happens' }).press('Enter');
  await prediction.getByRole('button', { name: 'See it in the figure' }).press('Enter');
  await expect(prediction.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  const figure = page.locator('[data-figure="both-trees"]');
  await expect(figure).toHaveAttribute('data-state', 'ready');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(both, {
      given: [
        { do: 'open', memtableBytes: 4096, pageBytes: 512, memoryBytes: 16_384 },
        { do: 'load', kind: 'inserts', operations: 320, batch: 8, reads: 0 },
      ],
    }),
  );
});

test('the exercise rejects one structure for every job and accepts the right choices', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'b-tree/choose-by-workload');
  const verdict = exercise.locator('.verdict');
  const runJobs = exercise.getByRole('button', { name: 'Run the workloads' });
  for (const job of Object.keys(SOLUTION))
    await exercise.locator(`[data-job="${job}"] select`).selectOption('lsm 16384');
  await press(runJobs, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(verdict).toContainText('Catalog reads');
  for (const [job, choice] of Object.entries(SOLUTION))
    await exercise.locator(`[data-job="${job}"] select`).selectOption(choice ?? '');
  await press(runJobs, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});
