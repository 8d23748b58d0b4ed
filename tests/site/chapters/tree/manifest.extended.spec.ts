// Tests the manifest page: crashes, pinned tables, share links, damage and repair, and the exercise.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { SOLUTION } from '../../../../src/chapters/tree/manifest/check.ts';
import {
  moment,
  openElsewhere,
  predict,
  press,
  seek,
  startFigure,
  startPrediction,
} from '../../../support/browser/figure.ts';
import { watchForTrouble } from '../../../support/browser/pages.ts';

const PAGE = 'tree/manifest/';

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function open(page: Page, id = 'manifest'): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  return startFigure(page, id);
}

test('after a power cut, only the listed table is in the database', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'manifest');
  await press(button(figure, 'Crash a compaction'), hasTouch);
  await seek(figure);
  await expect(figure.locator('li[data-role="live"]')).toHaveText([/table 9/]);
  await expect(figure.locator('li[data-role="garbage"]')).toHaveCount(3);
  await press(figure.getByRole('radio', { name: 'before the edit' }), hasTouch);
  await seek(figure);
  await expect(figure.locator('li[data-role="garbage"]')).toHaveText([/table 9/]);
  await expect(figure.locator('li[data-role="live"]')).toHaveCount(3);
});

test('a scan keeps its files', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const figure = await open(page);
  await page.getByRole('link', { name: 'a compaction runs during a scan' }).click();
  await expect(figure.locator('li[data-role="pinned"]')).toHaveCount(3);
  await page.getByRole('link', { name: 'the scan ends' }).click();
  await expect(figure.locator('li[data-role="pinned"]')).toHaveCount(0);
  expect(trouble).toEqual([]);
});

test('a shared cut is the same in a fresh browser', async ({ page, browser }) => {
  const figure = await open(page);
  await button(figure, 'Crash a compaction').click();
  await seek(figure);
  const caption = await figure.locator('.figure-caption').textContent();
  await figure.getByRole('button', { name: /share/i }).click();
  await expect(page).toHaveURL(/#f=manifest\./);
  const other = await openElsewhere(browser, page.url());
  const same = other.locator('[data-figure="manifest"]');
  await expect(same.locator('.figure-caption')).toHaveText(caption ?? '');
  await other.context().close();
});

test('the prediction is answered by both restarts', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'manifest/edit-not-synced');
  const verdict = await predict(prediction, 'The inputs or the output', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('after a table is deleted, open fails, verify names it, and repair recovers the database', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page, 'damage');
  await press(button(figure, 'Delete 000004.sst'), hasTouch);
  await seek(figure);
  await press(button(figure, 'Read all keys'), hasTouch);
  await seek(figure);
  await expect(figure.locator('.figure-caption')).toContainText('fails to open: FERRIS_CORRUPTION');
  await press(button(figure, 'Verify'), hasTouch);
  await seek(figure);
  await expect(figure.getByLabel('Problems found')).toContainText('000004.sst');
  await expect(figure.locator('li[data-file="000004.sst"]')).toHaveAttribute(
    'data-found',
    'missing',
  );
  await press(button(figure, 'Repair'), hasTouch);
  await seek(figure);
  await press(button(figure, 'Read all keys'), hasTouch);
  await seek(figure);
  await expect(figure.locator('.sums div', { hasText: 'failed' }).locator('dd')).toHaveText('0');
});

test('the exercise: the wrong step, then two right ones', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'between-two-steps');
  const exercise = page.locator('[data-exercise="manifest/leave-three"]');
  const verdict = exercise.locator('.verdict');
  const cuts = SOLUTION.flatMap((action) => (action.do === 'cut' ? [action.after ?? 0] : []));
  const cutAt = async (cursor: number) => {
    await seek(figure, cursor);
    await press(button(figure, 'Cut the power'), hasTouch);
    await seek(figure);
    await press(button(figure, 'Restart, unsynced lost'), hasTouch);
    await seek(figure);
  };
  const COMPACTION = 36;
  const begun = (await moment(figure)).length - COMPACTION;
  await cutAt(begun + (cuts[0] ?? 0));
  await expect(verdict).toContainText('Missing: a table that was removed from the version');
  await expect(figure.getByLabel('Manifest files')).toContainText(/manifest 10\s*garbage/);
  const before = (await moment(figure)).length;
  await press(button(figure, 'Compact'), hasTouch);
  await cutAt(before + (cuts[1] ?? 0));
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});
