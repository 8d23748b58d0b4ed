// The slow checks of every page, in one visit: axe in both themes, and each figure's state at every
// event, rendering, keyboard control and share link. The fast checks are in pages.spec.ts.

import { type Browser, expect, type Locator, test } from '@playwright/test';
import {
  type Hooked,
  moment,
  seek,
  share,
  startWithEvents,
  tabTo,
} from '../../support/browser/figure.ts';
import {
  builtPages,
  COLOR_RULES,
  readToTheEnd,
  start,
  switchTheme,
  useTheme,
  violations,
  watchForTrouble,
} from '../../support/browser/pages.ts';

/** Moments of a figure that are drawn, spread over all of its events. */
const MOMENTS_MAX = 75;
/** More tab stops than this before the scrubber, and a figure is tiring: rows of things are one. */
const TABS_MAX = 16;
/** The SQL lab also has an editor, examples, and panels that the keyboard must be able to scroll. */
const SQL_LAB_TABS_MAX = 24;

for (const { path, name } of builtPages()) {
  test(`${name}: passes axe, and its figures rewind, take keys and share links`, async ({
    page,
    browser,
  }) => {
    const trouble = watchForTrouble(page);
    await useTheme(page, 'dark');
    await page.goto(path);
    await readToTheEnd(page);
    expect.soft(await violations(page), 'axe, dark').toEqual([]);
    await switchTheme(page, 'light');
    expect.soft(await violations(page, { only: COLOR_RULES }), 'axe, light').toEqual([]);

    const links: Link[] = [];
    for (const figure of await page.locator('[data-figure]').all()) {
      const id = String(await figure.getAttribute('data-figure'));
      await test.step(id, async () => {
        await startWithEvents(figure);
        await isTheSameForwardAndBack(figure, id);
        await drawsEveryMoment(figure, trouble);
        await isLedByKeys(figure, path === 'lab/sql/' ? SQL_LAB_TABS_MAX : TABS_MAX);
        // A stop of the tour has a URL instead of a Share button.
        if (path !== 'tour/') links.push(await linkOf(figure, id));
      });
    }
    if (links.length > 0) await test.step('opens links elsewhere', () => openAll(browser, links));
    expect(trouble).toEqual([]);
  });
}

async function isTheSameForwardAndBack(figure: Locator, id: string): Promise<void> {
  const differing = await figure.evaluate((root) => {
    const hook = (root as unknown as Hooked).ferrisFigure;
    const forward: string[] = [];
    for (let cursor = 0; cursor <= hook.length; cursor++) {
      hook.seek(cursor);
      forward.push(hook.stateHash());
    }
    const wrong: number[] = [];
    for (let cursor = hook.length; cursor >= 0; cursor--) {
      hook.seek(cursor);
      if (hook.stateHash() !== forward[cursor]) wrong.push(cursor);
    }
    return wrong;
  });
  expect(differing, `${id}: events whose state is another on the way back`).toEqual([]);
}

/** A state may be right and its drawing fail: the same key twice in a list, a thing that is gone. */
async function drawsEveryMoment(figure: Locator, trouble: readonly string[]): Promise<void> {
  await figure.evaluate(async (root, momentsMax) => {
    const { ferrisFigure: hook } = root as unknown as Hooked;
    const stride = Math.max(1, hook.length / momentsMax);
    for (let at = 0; at <= hook.length; at += stride) {
      hook.seek(Math.round(at));
      await new Promise((resolve) => setTimeout(resolve));
    }
  }, MOMENTS_MAX);
  expect(trouble, 'while it was stepped through').toEqual([]);
}

async function isLedByKeys(figure: Locator, tabsMax: number): Promise<void> {
  const { keyboard } = figure.page();
  const cursor = async () => (await moment(figure)).cursor;
  const scrubber = figure.locator('[data-control="scrubber"]');
  await figure.focus();
  await tabTo(scrubber, tabsMax);
  await keyboard.press('Home');
  expect(await cursor()).toBe(0);
  // An exercise that waits for typed answers has only its opening event.
  if ((await moment(figure)).length > 1) {
    await keyboard.press('Shift+ArrowRight');
    await keyboard.press('Shift+ArrowRight');
    await keyboard.press('Shift+ArrowLeft');
    expect(await cursor()).toBe(1);
    // A step may only add a sentence about the same event.
    await expect.poll(() => keyboard.press('ArrowRight').then(cursor)).toBeGreaterThan(1);
  }
  await keyboard.press('End');
  expect(await cursor()).toBe((await moment(figure)).length);
  await keyboard.press('ArrowUp');
  await expect(scrubber).not.toBeFocused();
  await keyboard.press('ArrowDown');
  await expect(scrubber).toBeFocused();
  const caption = await figure.locator('.figure-caption').textContent();
  expect(caption?.trim().length, 'a caption says what happened').toBeGreaterThan(10);
}

interface Link {
  readonly id: string;
  readonly url: string;
  readonly shown: Awaited<ReturnType<typeof moment>>;
}

async function linkOf(figure: Locator, id: string): Promise<Link> {
  const { length } = await moment(figure);
  await seek(figure, Math.floor(length * 0.6));
  return { id, url: await share(figure), shown: await moment(figure) };
}

/** Opens the links in sequence in a new browser context. */
async function openAll(browser: Browser, links: readonly Link[]): Promise<void> {
  const context = await browser.newContext();
  const page = await context.newPage();
  for (const { id, url, shown } of links)
    await test.step(id, async () => {
      await page.goto('about:blank'); // so that the page loads anew
      await page.goto(url);
      const same = page.locator(`[data-figure="${id}"]`);
      await start(same);
      await expect.poll(() => moment(same), id).toEqual(shown);
    });
  await context.close();
}
