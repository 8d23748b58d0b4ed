// The suggested press of every opening figure changes its drawing or caption within a few frames.
// The test supplies the frames, so the result does not depend on the speed of the machine.

import { expect, test } from '@playwright/test';
import { CHAPTERS } from '../../support/browser/opening-figures.ts';
import { builtPages, start } from '../../support/browser/pages.ts';

/** At 60 frames per second, these take a quarter of the half second that a response may take. */
const FRAMES_MAX = 8;

/** Runs in the page. Presses the suggested button, and counts the frames until it has an effect. */
async function framesUntilChange(figure: HTMLElement): Promise<number> {
  const drawing = () =>
    figure.querySelector('.figure-stage')!.innerHTML.replaceAll(' data-focus=""', '');
  const sentence = () => figure.querySelector('.figure-caption')!.textContent!.trim();
  const requests: FrameRequestCallback[] = [];
  let nowMs = performance.now();
  performance.now = () => nowMs;
  window.requestAnimationFrame = (request) => requests.push(request);
  const [oldDrawing, oldSentence] = [drawing(), sentence()];
  const hasChanged = () => drawing() !== oldDrawing || ![oldSentence, ''].includes(sentence());
  const button = figure.querySelector('[data-primary]') ?? figure.querySelector('.action:enabled');
  (button as HTMLElement).click();
  for (let frames = 0; ; frames++) {
    await new Promise((resolve) => setTimeout(resolve));
    if (hasChanged() || frames === 120) return frames;
    nowMs += 1000 / 60;
    for (const request of requests.splice(0)) request(nowMs);
  }
}

/** Runs in the page. Scrolls until the suggested button has just come into view, as a reader does. */
async function isUncoveredAtTheEdge(figure: HTMLElement): Promise<boolean> {
  const button = figure.querySelector('[data-primary]') ?? figure.querySelector('.action:enabled')!;
  scrollBy(0, button.getBoundingClientRect().bottom - innerHeight);
  for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
  const { x, y, width, height } = button.getBoundingClientRect();
  return button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

const pages = builtPages().filter(({ path }) => CHAPTERS.has(path) || /^challenges\/.+/.test(path));

for (const { path, name } of pages)
  test(`${name}: the suggested press has an effect at once`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 700 });
    await page.goto(path);
    const figure = page.locator('.opening-figure .figure').first();
    await start(figure);
    expect(await figure.evaluate(isUncoveredAtTheEdge), 'nothing covers the button').toBe(true);
    expect(await figure.evaluate(framesUntilChange)).toBeLessThanOrEqual(FRAMES_MAX);
  });
