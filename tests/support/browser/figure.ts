// Helpers that find, start, operate and inspect figures, sweeps, predictions and exercises.

import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import type { AnyPlayer } from '../../../src/kit/play/player.svelte.ts';
import { start } from './pages.ts';

/** The player of a figure, which `Playback.mount` exposes. */
export type Hook = AnyPlayer;
export type Hooked = Element & { readonly ferrisFigure: Hook };

async function started(part: Locator): Promise<Locator> {
  await start(part);
  return part;
}

/** A figure of the page, started. */
export const startFigure = (page: Page, id: string) =>
  started(page.locator(`[data-figure="${id}"]`));

/** Starts a figure. If it opens with an empty run, presses its first available action to create events. */
export async function startWithEvents(figure: Locator): Promise<void> {
  await start(figure);
  const actions = figure.getByRole('group', { name: 'Actions' }).locator('button:enabled');
  for (let presses = 0; presses < 3; presses++) {
    if ((await moment(figure)).length > 5 || (await actions.count()) === 0) return;
    await actions.first().click();
    // A press that runs in a worker takes seconds, so one is enough.
    if ((await figure.getAttribute('data-preloading')) !== null)
      return expect(figure).not.toHaveAttribute('data-preloading');
  }
}

/** Returns the verdict of an exercise that is done in a figure. */
export const verdictOf = (page: Page, exercise: string) =>
  page.locator(`[data-exercise="${exercise}"] .verdict`);

/** A sweep of the page, started. */
export const startSweep = (page: Page, id: string) => started(page.locator(`[data-sweep="${id}"]`));

/** A prediction of the page, its scripts there. */
export const startPrediction = (page: Page, id: string) =>
  hydrated(page.locator(`[data-prediction="${id}"]`));

/** An exercise of the page, its scripts there. */
export const startExercise = (page: Page, id: string) =>
  hydrated(page.locator(`[data-exercise="${id}"]`));

/** What has no state of its own to wait for is used once its island is alive. */
async function hydrated(part: Locator): Promise<Locator> {
  await part.scrollIntoViewIfNeeded();
  await part.dispatchEvent('pointerover');
  await expect(part.page().locator('astro-island', { has: part })).not.toHaveAttribute('ssr');
  return part;
}

/** Presses with the mouse, or with a finger where there is one. */
export const press = (target: Locator, hasTouch: boolean) =>
  hasTouch ? target.tap() : target.click();

/** Presses Tab, from wherever the focus is, until the target has it. */
export async function tabTo(target: Locator, pressesMax = 16): Promise<void> {
  for (let presses = 0; presses <= pressesMax; presses++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await target.page().keyboard.press('Tab');
  }
  throw new Error(`Tab ${pressesMax} times did not lead there`);
}

/** Chooses an answer, asks for what happens, and goes to see it; gives back the verdict. */
export async function predict(part: Locator, answer: string, hasTouch: boolean): Promise<Locator> {
  await press(part.getByText(answer), hasTouch);
  await press(part.getByRole('button', { name: 'See what happens' }), hasTouch);
  const verdict = part.locator('.verdict');
  await expect(verdict).toBeInViewport({ ratio: 1 }); // the reason is the lesson: nothing takes it away
  await press(part.getByRole('button', { name: 'See it in the figure' }), hasTouch);
  return verdict;
}

/** Returns a figure's current position. */
export const moment = (of: Locator) =>
  of.evaluate((root) => {
    const player = (root as unknown as Hooked).ferrisFigure;
    const { cursor, length, hash } = player;
    return { cursor, length, hash, state: player.stateHash() };
  });

/** Moves a figure to an event, by default to the end, without watching what is in between. */
export const seek = (of: Locator, cursor?: number) =>
  of.evaluate((root, to) => {
    const { ferrisFigure } = root as unknown as Hooked;
    ferrisFigure.seek(to ?? ferrisFigure.length);
  }, cursor);

export const toTheEnd = (of: Locator) => seek(of);

export const captionOf = (of: Locator) => of.locator('.figure-caption');

/** Opens the panel with the events, the speed and the branches, and returns it. */
export async function openTools(of: Locator): Promise<Locator> {
  await of.locator('[data-control="more"]').click();
  const tools = of.locator('.figure-tools');
  await expect(tools.getByRole('button', { name: 'Next event' })).toBeVisible();
  return tools;
}

/** Event and state, to compare with another moment. */
export async function stateOf(of: Locator): Promise<string> {
  const { cursor, state } = await moment(of);
  return `${cursor} ${state}`;
}

/** Presses Share, which a phone has under More. */
export async function pressShare(of: Locator): Promise<void> {
  if (await of.locator('[data-control="share"]').isHidden())
    if (await of.locator('.figure-tools').isHidden()) await openTools(of);
  await of.getByRole('button', { name: 'Share a link' }).click();
}

/** Has a figure share its moment; gives back the link, which is in the address bar then, too. */
export async function openShare(of: Locator): Promise<string> {
  const id = await of.getAttribute('data-figure');
  await pressShare(of);
  await expect(of.page()).toHaveURL(new RegExp(`#f=${id}\\.`));
  return of.page().url();
}

/** Like `openShare`, but restores the actions, which the options replace in the margin or a sheet. */
export async function share(of: Locator): Promise<string> {
  const url = await openShare(of);
  if (await of.evaluate((figure) => figure.matches('[data-beside], [data-sheet]')))
    await of.getByRole('button', { name: 'Dismiss' }).click();
  return url;
}

/** Opens a URL in a new browser context, which the caller must close. */
export async function openElsewhere(browser: Browser, url: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await page.goto(url);
  return page;
}

/** Shares a figure's position, and checks that the link restores it in a new browser context. */
export async function sharesItsMoment(of: Locator, browser: Browser): Promise<Locator> {
  const id = String(await of.getAttribute('data-figure'));
  const other = await openElsewhere(browser, await share(of));
  const there = await startFigure(other, id);
  await expect.poll(() => moment(there)).toEqual(await moment(of));
  return there;
}

/**
 * Runs what stands in the editor of an exercise, which fails, and then its solution, which passes.
 * `why` is what the failed cases are to say.
 */
export async function solveByTheSolution(part: Locator, why = ''): Promise<void> {
  const run = part.getByRole('button', { name: 'Run', exact: true });
  const verdict = part.locator('.verdict');
  await run.click();
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  if (why) await expect(part.locator('.cases')).toContainText(why);
  for (const hint of ['Hint 1 of 3', 'Hint 2 of 3', 'Hint 3 of 3', 'Show a solution'])
    await part.getByText(hint).click();
  await part.getByRole('button', { name: 'Put it in the editor' }).click();
  await run.click();
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
}
