// Tests the manifest page: crashes, share links, damage and repair, and the exercise.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { damage } from '../../../../src/chapters/tree/manifest/damage-scenario.ts';
import { betweenSteps } from '../../../../src/chapters/tree/manifest/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  captionOf,
  openElsewhere,
  predict,
  press,
  seek,
  startFigure,
  startPrediction,
} from '../../../support/browser/figure.ts';

const PAGE = 'tree/manifest/';

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function open(page: Page, id = 'manifest'): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  return startFigure(page, id);
}

test('a power cut after a compaction leaves its inputs as garbage', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page);
  for (const action of ['Compact', 'Cut the power', 'Restart']) {
    await press(button(figure, action), hasTouch);
    await seek(figure);
  }
  await expect(figure.locator('.tables [data-role="live"]')).toHaveText([/Table 9/]);
  await expect(figure.locator('.tables [data-role="garbage"]')).toHaveCount(3);
});

test('an edit waits outside the disk, where a power cut loses it', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'manifest');
  await button(figure, 'Compact').click();
  // The edit is unsynced only briefly, so the page itself watches for it.
  await figure.evaluate(async (root) => {
    while (!root.querySelector('[data-part="unsynced"] [data-part^="edit"]'))
      await new Promise(requestAnimationFrame);
    root.querySelector<HTMLElement>('[data-label="Cut the power"]')?.click();
  });
  await expect(figure.locator('[data-part="unsynced"]')).toContainText('add 9');
  await expect(figure.locator('[data-medium="disk"] [data-concept="volatile"]')).toHaveCount(0);
  await expect(figure.locator('.forecast')).toContainText('tables 4, 6 and 8');
  await button(figure, 'Restart').click();
  await seek(figure);
  await expect(figure.locator('.tables [data-role="garbage"]')).toHaveText([/Table 9/]);
  await expect(figure.locator('.tables [data-role="live"]')).toHaveCount(3);
});

test('a shared cut is the same in a fresh browser', async ({ page, browser }) => {
  const figure = await open(page);
  await button(figure, 'Compact').click();
  await button(figure, 'Cut the power').click();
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
  await press(button(figure, 'table 4'), hasTouch);
  await press(button(figure, 'Delete'), hasTouch);
  await seek(figure);
  for (const action of ['read', 'verify', 'repair', 'read']) {
    await press(figure.locator('[data-primary]'), hasTouch);
    await seek(figure);
    await expectCaptionAfter(captionOf(figure), damage, [{ do: action }]);
  }
});

test('the exercise can be solved with Step and Back', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'between-two-steps');
  const exercise = page.locator('[data-exercise="manifest/leave-three"]');
  const verdict = exercise.locator('.verdict');
  const cutAfter = async (name: string, step: number) => {
    await press(figure.getByRole('button', { name }), hasTouch);
    await expectCaptionAfter(captionOf(figure), betweenSteps, [{ do: 'compact' }], step);
    for (const action of ['Cut the power', 'Restart']) {
      await press(button(figure, action), hasTouch);
      await seek(figure);
    }
  };
  await cutAfter('Step forward', 3);
  await expect(verdict).toContainText('Missing: a table that was removed from the table list');
  await expect(figure.getByLabel('Manifest files')).toContainText(/Manifest 10\s*garbage/);
  await press(button(figure, 'Compact'), hasTouch);
  await seek(figure);
  await cutAfter('Step back', 5);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});
