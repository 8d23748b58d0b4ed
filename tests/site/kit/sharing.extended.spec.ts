// Tests the options that Share opens, and what the recipient of a shared exercise sees.

import { expect, test } from '@playwright/test';
import { captionText, captionOf as toCaption } from '../../../src/kit/text/caption.ts';
import {
  captionOf,
  type Hooked,
  openElsewhere,
  openShare,
  startExercise,
  startFigure,
  startSweep,
  toTheEnd,
  verdictOf,
} from '../../support/browser/figure.ts';

test('Share leaves the whole drawing in a short window, and Escape closes it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto('tree/pages/');
  const figure = await startFigure(page, 'page-tree');
  const view = figure.locator('.figure-view');
  const before = (await view.boundingBox())!;
  await openShare(figure);
  const embed = figure.getByRole('button', { name: 'Embed' });
  await expect(embed).toBeInViewport({ ratio: 1 });
  expect(await view.boundingBox()).toEqual(before);
  const notice = (await figure.locator('.figure-note').boundingBox())!;
  expect(notice.y).toBeGreaterThanOrEqual(before.y + before.height);
  await embed.focus();
  await page.keyboard.press('Escape');
  await expect(embed).toHaveCount(0);
  await expect(figure.getByRole('button', { name: 'Share a link' })).toBeFocused();
});

test('in a sheet, Escape or a button closes the share options and not the sheet', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('tree/memtable/');
  await page.locator('.cue', { hasText: 'checks them' }).click();
  const sheet = page.getByRole('dialog');
  const embed = sheet.getByRole('button', { name: 'Embed' });
  for (const close of [
    () => page.keyboard.press('Escape'),
    () => sheet.getByRole('button', { name: 'Dismiss' }).click(),
  ]) {
    await openShare(sheet);
    await expect(embed).toBeVisible();
    await close();
    await expect(embed).toHaveCount(0);
    await expect(sheet).toBeVisible();
  }
  await page.keyboard.press('Escape');
  await expect(sheet).toHaveCount(0);
});

test('Escape closes the share options of a chart', async ({ page }) => {
  await page.goto('distribution/messages/');
  const chart = await startSweep(page, 'false-suspicions');
  await chart.getByRole('button', { name: 'Share' }).click();
  await chart.getByRole('button', { name: 'Embed' }).focus();
  await page.keyboard.press('Escape');
  await expect(chart.getByRole('button', { name: 'Embed' })).toHaveCount(0);
  await expect(chart.getByRole('button', { name: 'Share' })).toBeFocused();
});

test('a shared solution does not solve the exercise for its recipient', async ({
  page,
  browser,
}) => {
  const id = 'pages/fill-leaves';
  const solve = async (of: typeof page) => {
    const figure = await startFigure(of, 'fill-leaves');
    for (const key of ['40', '50', '70', '80']) {
      await figure.getByRole('spinbutton').fill(key);
      await of.keyboard.press('Enter');
      await expect(figure).not.toHaveAttribute('data-preloading');
      await toTheEnd(figure);
    }
    await expect(of.locator('.exercise .solved')).toBeVisible();
    await expect(verdictOf(of, id)).not.toContainText('link');
    return figure;
  };
  await page.goto('tree/pages/');
  const other = await openElsewhere(browser, await openShare(await solve(page)));
  const exercise = await startExercise(other, id);
  const figure = await startFigure(other, 'fill-leaves');
  const expectUnsolved = async () => {
    await expect(verdictOf(other, id)).toHaveAttribute('data-verdict', 'right');
    await expect(exercise.locator('.solved')).toHaveCount(0);
    await expect(verdictOf(other, id)).toContainText('does not count as yours');
    expect(await other.evaluate(() => JSON.stringify(localStorage))).not.toContain(id);
  };
  await expectUnsolved();

  await figure.getByRole('button', { name: 'Look up' }).click();
  await expect(verdictOf(other, id)).toContainText('Play the run to the end');
  await toTheEnd(figure);
  await expectUnsolved();

  await figure.locator('[data-control="more"]').click();
  await figure.locator('[data-control="reset"]').click();
  await solve(other);
  await other.context().close();
});

test('a link that is shared partway through a step opens at that moment, with its phrase', async ({
  page,
  browser,
}) => {
  await page.clock.install();
  await page.goto('distribution/election/');
  const figure = await startFigure(page, 'election');
  await page.clock.pauseAt(Date.now() + 60_000);
  await figure.getByRole('button', { name: 'Crash the leader' }).click();
  await page.clock.runFor(1500);
  const other = await openElsewhere(browser, await openShare(figure));
  const copy = await startFigure(other, 'election');
  const [sent, received] = await Promise.all(
    [figure, copy].map((one) =>
      one.evaluate((root) => {
        const { nowTicks, currentStep } = (root as unknown as Hooked).ferrisFigure;
        return { ticks: Math.floor(nowTicks), phrase: currentStep!.phrase! };
      }),
    ),
  );
  expect(received).toEqual(sent);
  for (const one of [figure, copy])
    await expect(captionOf(one)).toHaveText(captionText(toCaption(sent!.phrase)));
  await other.context().close();
});
