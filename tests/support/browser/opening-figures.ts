// The limits on the first figure of a chapter, a challenge or a lab: it fits the first screen of a laptop
// and one screen of a phone, and a chapter's figure has few controls.

import { expect, type Locator, type Page } from '@playwright/test';
import { allChapters } from '../../../src/site/contents.ts';
import { SHORT_PHONE } from './devices.ts';

const CONTROLS_MAX = 3;
const LAPTOP = { width: 1440, height: 790 };
/** The SQL lab and the live cluster pin their playback controls instead, which their specs check. */
const OTHER_PAGES = /^(challenges\/.+|lab\/(storage|transactions|world)\/|memory\/typescript\/)$/;

export const CHAPTERS = new Set(allChapters.map(({ slug }) => `${slug}/`));

/** Does nothing unless the page is a chapter or one of OTHER_PAGES. Call it before any press. */
export async function checkOpeningFigure(page: Page, path: string): Promise<void> {
  if (!CHAPTERS.has(path) && !OTHER_PAGES.test(path)) return;
  const size = page.viewportSize()!;
  const figure = page.locator('[data-figure]').first();
  const soft = expect.configure({ soft: true });

  await page.setViewportSize(LAPTOP);
  // The next frame delivers the resize event, whose handler would undo an earlier scroll.
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.evaluate(() => scrollTo(0, 0)); // a figure in the margin moves with the reader
  // Until the margin has shown the figure again, its parts wait outside it (beside.css).
  await soft.poll(() => overflowingControls(figure), 'the controls fit their column').toEqual([]);
  await soft
    .poll(() => bottomOf(figure), 'a laptop shows the figure on arrival')
    .toBeLessThanOrEqual(LAPTOP.height);

  await page.setViewportSize(SHORT_PHONE);
  const header = await page.locator('header.header').boundingBox();
  await soft
    .poll(() => heightFromDrawing(figure), 'a phone shows the drawing, the caption and Step')
    .toBeLessThanOrEqual(SHORT_PHONE.height - header!.height);

  if (CHAPTERS.has(path)) {
    const controls = await controlsOf(figure);
    soft(controls.length, `controls: ${controls.join(', ')}`).toBeLessThanOrEqual(CONTROLS_MAX);
  }
  await page.setViewportSize(size);
}

function heightFromDrawing(figure: Locator): Promise<number> {
  return figure.evaluate(
    (root) =>
      root.getBoundingClientRect().bottom -
      root.querySelector('.figure-stage')!.getBoundingClientRect().top,
  );
}

/** Returns where the drawing, the caption and the actions end, from the top of the page. */
function bottomOf(figure: Locator): Promise<number> {
  return figure.evaluate((root) => {
    const parts = root.querySelectorAll('.figure-stage, .figure-caption, .figure-actions > *');
    const boxes = [...parts]
      .filter((part) => part.checkVisibility())
      .map((part) => part.getBoundingClientRect());
    return Math.max(...boxes.map((box) => box.bottom)) + scrollY;
  });
}

/**
 * A control is a tab stop, so a radio group or a set of objects with a roving focus counts once, as
 * does a field with its buttons. Cut the power does not count.
 */
function controlsOf(figure: Locator): Promise<(string | null)[]> {
  return figure
    .locator('a[href], button, input, select, summary, textarea, [tabindex]')
    .evaluateAll((all: HTMLElement[]) =>
      all
        .filter((control) => control.tabIndex >= 0 && control.checkVisibility())
        .filter((control) => !control.closest('.figure-head, .figure-controls, .figure-tools'))
        .filter((control) => !control.matches('[type="radio"]:not(:checked)'))
        .filter((control) => !control.matches('form:has(input) button:not([type="button"])'))
        .filter((control) => control.textContent.trim() !== 'Cut the power')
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
