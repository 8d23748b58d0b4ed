// Tests the live cluster with mouse, touch and keyboard. Most tests advance virtual time directly,
// because a failover plays for ten seconds.

import { expect, type Locator, type Page } from '@playwright/test';
import type { DatabaseConsole } from '../../../engine/console/database-console.ts';
import { drawDatabase } from '../../../engine/sim/database/database-plan.ts';
import { linkOf } from '../../../scripts/sim/story.ts';
import type { LivePlayer } from '../../../src/kit/play/live-player.svelte.ts';
import type { DatabaseSource } from '../../../src/labs/live/run/database-source.svelte.ts';
import { SHORT_PHONE } from '../../support/browser/devices.ts';
import { press } from '../../support/browser/figure.ts';
import { overflowPx, start, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { mentioning } from '../../support/captions.ts';

type Hooked = HTMLElement & { readonly ferrisFigure: LivePlayer<DatabaseSource> };

const PAGE = 'lab/database/';

const button = (figure: Locator, name: string | RegExp) => figure.getByRole('button', { name });
const caption = (figure: Locator) => figure.locator('.figure-caption');
const nowTicks = (figure: Locator) =>
  figure.evaluate((root: Hooked) => root.ferrisFigure.frame.atTicks);

async function open(page: Page, reducedMotion: 'reduce' | 'no-preference' = 'reduce') {
  await page.emulateMedia({ reducedMotion });
  await page.goto(PAGE);
  const figure = page.locator('[data-live]');
  await start(figure);
  return figure;
}

/** Pauses, and advances virtual time. */
const advance = (figure: Locator, ms: number) =>
  figure.evaluate(async ({ ferrisFigure: player }: Hooked, ticks) => {
    await player.settle();
    player.pause();
    player.source.run.advance(ticks);
    player.source.run.publish();
  }, ms * 1_000);

test('on a phone, nothing covers a coordinator’s menu', async ({ page }) => {
  await page.setViewportSize(SHORT_PHONE);
  const figure = await open(page);
  await page.evaluate(() => scrollTo(0, 0));
  await button(figure, /^Coordinator A/).dispatchEvent('click');
  const menu = (await figure.locator('.menu').boundingBox())!;
  expect(menu.y + menu.height).toBeLessThan((await caption(figure).boundingBox())!.y);
  await figure.locator('.menu').getByRole('button', { name: 'Close' }).click({ trial: true });
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test('on a phone, killing the leader shows every server, and the button stays', async ({
  page,
}) => {
  await page.setViewportSize(SHORT_PHONE);
  const figure = await open(page);
  await page.evaluate(() => scrollTo(0, 0));
  const kill = button(figure, 'Kill the leader');
  const before = (await kill.boundingBox())!;
  await page.mouse.click(before.x + 20, before.y + 20);
  await expect(button(figure, 'Coordinator A, off')).toBeVisible();
  for (const part of [figure.locator('.machine-map'), caption(figure), button(figure, 'Rewind')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  const map = (await figure.locator('.machine-map').boundingBox())!;
  expect(map.y).toBeGreaterThan((await page.locator('header.header').boundingBox())!.height - 1);
  const storage = (await figure.locator('.machine-map .storage').boundingBox())!;
  expect(storage.y + storage.height).toBeLessThanOrEqual((await caption(figure).boundingBox())!.y);
  expect(Math.abs((await kill.boundingBox())!.y - before.y)).toBeLessThanOrEqual(1);
});

test('the leader is killed, another takes over, and the total stays', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  const figure = await open(page);
  await expect(button(figure, 'Pause'), 'reduced motion starts paused').toHaveCount(0);
  await figure.evaluate((root) => root.scrollIntoView());
  for (const part of [button(figure, 'Kill the leader'), figure.locator('.machine-map')])
    await expect(part).toBeInViewport({ ratio: 1 });
  await press(button(figure, 'Kill the leader'), hasTouch);
  await expect(button(figure, 'Coordinator A, off')).toBeVisible();
  await advance(figure, 900);
  await expect(button(figure, /Coordinator [BC], leader/)).toBeVisible();
  await expect(caption(figure)).toContainText(mentioning('total', '$800'));
  await expect(figure.locator('.chart')).toContainText('A killed');
  await press(button(figure, 'Storage server S2'), hasTouch);
  expect(await violations(page, { include: '[data-live]' })).toEqual([]);
  await press(button(figure, 'Pull the plug'), hasTouch);
  await expect(button(figure, 'Storage server S2, off')).toBeVisible();
  expect(await overflowPx(page)).toBe(0);
});

test('a server is added, and a range is dragged onto it', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page);
  await press(button(figure, 'Add a server'), hasTouch);
  await advance(figure, 400);
  const replica = button(figure, 'Replica of Cy and Dee on S1');
  await replica.scrollIntoViewIfNeeded();
  const from = (await replica.boundingBox())!;
  const to = (await button(figure, 'Storage server S5').boundingBox())!;
  const [x, endX, y] = [from.x + 20, to.x + 20, from.y + 20];
  if (hasTouch) {
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Input.dispatchTouchEvent', {
      type: 'touchStart',
      touchPoints: [{ x, y }],
    });
    for (const at of [x + 30, endX - 30, endX])
      await devtools.send('Input.dispatchTouchEvent', {
        type: 'touchMove',
        touchPoints: [{ x: at, y }],
      });
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  } else {
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(endX, y, { steps: 3 });
    await page.mouse.up();
  }
  await advance(figure, 600);
  await expect(button(figure, 'Replica of Cy and Dee on S5')).toBeVisible();
  await expect(replica).toHaveCount(0);
});

test('a dragged range stays under the pointer in a zoomed figure', async ({ page }) => {
  const figure = await open(page);
  await figure.evaluate((root) => root.style.setProperty('zoom', '1.5'));
  const replica = button(figure, 'Replica of Ann and Bob on S1');
  await replica.scrollIntoViewIfNeeded();
  const from = (await replica.boundingBox())!;
  const to = (await button(figure, 'Storage server S4').boundingBox())!;
  await page.mouse.move(from.x + 20, from.y + 20);
  await page.mouse.down();
  await page.mouse.move(to.x + 20, from.y + 20, { steps: 3 });
  expect(Math.abs((await replica.boundingBox())!.x - to.x)).toBeLessThan(2);
  await page.mouse.up();
  await advance(figure, 1_500);
  await expect(button(figure, 'Replica of Ann and Bob on S4')).toBeVisible();
});

test('a cable is cut and reconnected by pressing it', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page);
  await figure.locator('.machine-map').scrollIntoViewIfNeeded();
  const pressCable = async (nodes: string) => {
    const { x, y, width, height } = (await figure
      .locator(`[data-cable="${nodes}"]`)
      .boundingBox())!;
    const [atX, atY] = [x + width / 2, y + height / 2];
    await (hasTouch ? page.touchscreen.tap(atX, atY) : page.mouse.click(atX, atY));
    await advance(figure, 0);
  };
  await pressCable('1-102');
  await expect(caption(figure)).toContainText(mentioning('Client n'));
  await pressCable('1-102');
  await expect(figure.locator('.break')).toHaveCount(0);
  // With reduced motion, a coin covers the middle of A–B. The leader does not use B–C.
  for (const nodes of ['1-2', '2-3']) await pressCable(nodes);
  await expect(figure.locator('.break')).toHaveCount(2);
});

test('by keyboard: a disk is slowed and a replica is moved', async ({ page }) => {
  const figure = await open(page);
  const type = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await button(figure, 'Repair all').focus();
  await type('Tab', 'ArrowRight', 'Enter', 'Tab', 'Enter');
  await expect(button(figure, 'Coordinator A, leader, slow disk')).toBeFocused();
  await type('Enter', 'Escape', 'ArrowLeft', 'ArrowDown', 'ArrowDown', 'Enter');
  await type('ArrowRight', 'ArrowRight', 'ArrowRight');
  await expect(button(figure, 'Move here: Ann and Bob to S4')).toBeFocused();
  await type('Enter');
  await advance(figure, 1_500);
  await expect(button(figure, 'Replica of Ann and Bob on S4')).toBeVisible();
});

test('the run rewinds, forks, and opens from its link', async ({ page }) => {
  const figure = await open(page);
  await button(figure, 'Kill the leader').click();
  await advance(figure, 200);
  await button(figure, 'Rewind').click();
  await button(figure, 'Coordinator A, leader').waitFor();
  await button(figure, 'Add a server').click();
  await expect(button(figure, 'Return to the branch with A killed')).toBeVisible();
  await advance(figure, 300);
  await button(figure, 'Share a link').click();
  const [sharedTicks, text] = [
    await nowTicks(figure),
    await figure.locator('.storage').textContent(),
  ];
  await page.reload();
  await expect(figure).toHaveAttribute('data-state', 'ready');
  expect(await nowTicks(figure)).toBe(sharedTicks);
  expect(await figure.locator('.storage').textContent()).toBe(text);
});

test('the keyboard rewinds, returns and plays', async ({ page }) => {
  const figure = await open(page);
  await figure.getByRole('slider', { name: 'Time' }).focus();
  await page.keyboard.press('End');
  const endTicks = await nowTicks(figure);
  await page.keyboard.press('ArrowLeft');
  expect(await nowTicks(figure)).toBe(endTicks - 350_000);
  await page.keyboard.press('Shift+ArrowRight');
  expect(await nowTicks(figure)).toBe(endTicks - 315_000);
  await page.keyboard.press('Space');
  await expect(button(figure, 'Pause')).toBeVisible();
  await expect.poll(() => nowTicks(figure)).toBeGreaterThan(endTicks);
});

test('the link of a swarm run opens that run', async ({ watched: page }) => {
  await page.goto(PAGE + new URL(linkOf({ scenario: 'database', seed: 4 })).hash);
  const figure = page.locator('[data-live][data-state="ready"]');
  await expect(figure).toContainText('Swarm run 4');
  expect(await nowTicks(figure)).toBe(drawDatabase(4).healTicks);
});

test('a link from the console opens its run', { tag: '@phone' }, async ({ page }) => {
  await page.goto('lab/tabs/');
  const link = await page.evaluate(async () => {
    type Shell = { distributed(options: object): Promise<DatabaseConsole> };
    const { ferrisdb } = window as unknown as { ferrisdb: Shell };
    const database = await ferrisdb.distributed({ storage: 8, seed: 11 });
    database.transfer(0, 1, 30);
    database.crash(11);
    return database.link();
  });
  await page.goto(link);
  const figure = page.locator('[data-live][data-state="ready"]');
  await expect(figure.locator('.live-total b')).toHaveText('$400');
  await expect(button(figure, 'Storage server S1, off')).toBeVisible();
  expect(await overflowPx(page)).toBe(0);
});

test('it plays by itself, hides heartbeats until asked, and stops off screen', async ({ page }) => {
  const figure = await open(page, 'no-preference');
  const startTicks = await nowTicks(figure);
  await expect.poll(() => nowTicks(figure)).toBeGreaterThan(startTicks);
  const heartbeats = figure.locator('[data-cargo="housekeeping"]');
  await expect(heartbeats).toHaveCount(0);
  await figure.getByLabel('Heartbeats').check();
  await expect(heartbeats.first()).toBeAttached();
  await page.getByRole('heading', { name: 'In the code' }).scrollIntoViewIfNeeded();
  const isStopped = async () => {
    const beforeTicks = await nowTicks(figure);
    await page.waitForTimeout(200);
    return (await nowTicks(figure)) === beforeTicks;
  };
  await expect.poll(isStopped).toBe(true);
});

test('Pause is on the first screen', { tag: '@phone' }, async ({ page, hasTouch }) => {
  if (!hasTouch) await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto('lab/database/');
  await expect(page.locator('.live [data-control="play"]')).toBeInViewport({ ratio: 0.9 });
});
