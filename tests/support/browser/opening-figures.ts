// The limits on the first figure of a chapter or a challenge: it fits the first screen of a laptop
// and one screen of a phone, and a chapter's figure has few controls.

import { expect, type Locator, type Page } from '@playwright/test';
import { allChapters } from '../../../src/site/contents.ts';

const CONTROLS_MAX = 3;
const CONTROLS_MAX_OF: Record<string, number> = {
  // Each of the two clients has a button that advances it.
  'transactions/races/': 4,
  // The Append button has two fields, which are filled in.
  'durability/log-bytes/': 5,
};
const LAPTOP = { width: 1440, height: 790 };
const PHONE = { width: 390, height: 700 };

export const CHAPTERS = new Set(allChapters.map(({ slug }) => `${slug}/`));

/** Does nothing unless the page is a chapter or a challenge. Call it before the figure is used. */
export async function checkOpeningFigure(page: Page, path: string): Promise<void> {
  if (!CHAPTERS.has(path) && !/^challenges\/.+/.test(path)) return;
  const size = page.viewportSize()!;
  const figure = page.locator('.opening-figure .figure').first();
  const soft = expect.configure({ soft: true });

  await page.setViewportSize(LAPTOP);
  // The next frame delivers the resize event, whose handler would undo an earlier scroll.
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.evaluate(() => scrollTo(0, 0)); // a figure in the margin moves with the reader
  await soft
    .poll(async () => (await extentOf(figure)).bottomPx, 'a laptop shows the figure on arrival')
    .toBeLessThanOrEqual(LAPTOP.height);

  soft(await overflowingControls(figure), 'the controls fit their column').toEqual([]);

  await page.setViewportSize(PHONE);
  const header = await page.locator('header.header').boundingBox();
  await soft
    .poll(async () => (await extentOf(figure)).heightPx, 'the figure fits a phone')
    .toBeLessThanOrEqual(PHONE.height - header!.height);

  if (CHAPTERS.has(path)) {
    const controls = await controlsOf(figure);
    soft(controls.length, `controls: ${controls.join(', ')}`).toBeLessThanOrEqual(
      CONTROLS_MAX_OF[path] ?? CONTROLS_MAX,
    );
  }
  await page.setViewportSize(size);
}

/** Measures the drawing, the caption and the actions together, from the top of the page. */
function extentOf(figure: Locator): Promise<{ bottomPx: number; heightPx: number }> {
  return figure.evaluate((root) => {
    const parts = root.querySelectorAll('.figure-stage, .figure-caption, .figure-actions > *');
    const boxes = [...parts]
      .filter((part) => part.checkVisibility())
      .map((part) => part.getBoundingClientRect());
    const bottom = Math.max(...boxes.map((box) => box.bottom));
    const top = Math.min(...boxes.map((box) => box.top));
    return { bottomPx: bottom + scrollY, heightPx: bottom - top };
  });
}

/** A control is a tab stop, so a radio group or a set of objects with a roving focus counts once. */
function controlsOf(figure: Locator): Promise<(string | null)[]> {
  return figure
    .locator('a[href], button, input, select, summary, textarea, [tabindex]')
    .evaluateAll((all: HTMLElement[]) =>
      all
        .filter((control) => control.tabIndex >= 0 && control.checkVisibility())
        .filter((control) => !control.closest('.figure-head, .figure-controls, .figure-tools'))
        .filter((control) => !control.matches('[type="radio"]:not(:checked)'))
        .map((control) => control.ariaLabel ?? control.textContent),
    );
}

function overflowingControls(figure: Locator): Promise<(string | null)[]> {
  return figure.evaluate((root) =>
    [...root.querySelectorAll('.figure-side .figure-actions *')]
      .filter((part) => part.getBoundingClientRect().right > root.getBoundingClientRect().right)
      .map((part) => part.textContent),
  );
}
