// Makes the suggested press of every chapter's opening figure, and steps through what it plays.

import { expect } from '@playwright/test';
import { captionOf, type Hooked, press } from '../../support/browser/figure.ts';
import { CHAPTERS } from '../../support/browser/opening-figures.ts';
import { start, useTheme } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

/** Waits for the step to finish, and reports whether playback would have passed over it. */
async function stopsAtDetail(root: Element): Promise<boolean> {
  const player = (root as Hooked).ferrisFigure;
  while (player.isMoving) await new Promise(requestAnimationFrame);
  return player.step?.isDetail ?? false;
}

for (const path of CHAPTERS)
  test(`${path}: the suggested press plays one to five steps, and nothing shifts`, async ({
    watched: page,
    hasTouch,
  }) => {
    await useTheme(page, 'light');
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 900 });
      await page.goto(path);
      const figure = page.locator('[data-figure]').first();
      await start(figure);
      const height = () => figure.evaluate((root: HTMLElement) => root.offsetHeight);
      const heightPx = await height();
      // Beside a drawing, a long caption would move the buttons without making the figure taller.
      const captionHeight = () =>
        captionOf(figure).evaluate((box: HTMLElement) => box.offsetHeight);
      const captionPx = await captionHeight();
      const suggested = figure.locator('[data-primary]:visible');
      await expect(suggested).toHaveCount(1);

      // Pause in the same task as the press, so that a slow machine cannot miss a step.
      const sentences = await suggested.evaluate(async (control: HTMLElement) => {
        const { ferrisFigure } = control.closest('[data-figure]') as unknown as Hooked;
        control.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        await Promise.resolve();
        while (control.closest('[data-preloading]')) await new Promise(requestAnimationFrame);
        const ahead = ferrisFigure.sentencesAhead();
        ferrisFigure.pause();
        return ahead;
      });
      expect(sentences.length).toBeGreaterThanOrEqual(1);
      expect(sentences.length).toBeLessThanOrEqual(5);
      for (const sentence of sentences) {
        do {
          await press(figure.getByRole('button', { name: 'Step forward' }), hasTouch);
        } while (await figure.evaluate(stopsAtDetail));
        await expect(captionOf(figure)).toHaveText(sentence);
        const where = `at ${width} px: ${sentence}`;
        expect.soft(await figure.locator('[data-focus]').count(), where).toBeGreaterThan(0);
        expect.soft(Math.abs((await height()) - heightPx), where).toBeLessThanOrEqual(1);
        expect.soft(Math.abs((await captionHeight()) - captionPx), where).toBeLessThanOrEqual(1);
      }
    }
  });
