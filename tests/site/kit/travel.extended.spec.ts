// Tests that a traveling object follows the player's position, in each drawing that has one.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { type Hooked, openTools, startFigure, toTheEnd } from '../../support/browser/figure.ts';

async function open(page: Page, path: string, id: string): Promise<Locator> {
  await page.goto(path);
  const figure = await startFigure(page, id);
  await figure.scrollIntoViewIfNeeded();
  return figure;
}

const suggest = (figure: Locator) => figure.locator('[data-primary]').click();

/** Jumps into a step of the last action, by way of the run's end. */
async function restInside(figure: Locator, index: number, progress: number): Promise<void> {
  await toTheEnd(figure);
  await figure.evaluate(
    (root, [index, progress]) => {
      const player = (root as unknown as Hooked).ferrisFigure;
      player.restInside(player.stepsOf(player.run.spans.length - 1)[index]!, progress);
    },
    [index, progress] as const,
  );
}

/** Returns the distance between the centers of two elements. */
async function distancePx(one: Locator, other: Locator): Promise<number> {
  const [a, b] = [(await one.boundingBox())!, (await other.boundingBox())!];
  return Math.hypot(a.x - b.x + (a.width - b.width) / 2, a.y - b.y + (a.height - b.height) / 2);
}

const expectAt = (one: Locator, other: Locator) =>
  expect.poll(() => distancePx(one, other)).toBeLessThan(2);

const part = (figure: Locator, name: string) => figure.locator(`[data-part~="${name}"]`);
const card = (figure: Locator, kind: string) =>
  figure.locator(`[data-in="${kind}"]`, { hasText: 'crab' });

test('a row starts at its source in full screen, and after a resize', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const figure = await open(page, 'sql/queries/', 'query-limits');
  await suggest(figure);
  await restInside(figure, 1, 0);
  const [row, source] = [part(figure, 'filter-row'), part(figure, 'orders-11')];
  await expectAt(row, source);
  await (await openTools(figure)).getByRole('button', { name: 'Full screen' }).click();
  await expect(figure).toHaveAttribute('data-full-screen');
  await expectAt(row, source);
  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 390, height: 664 });
  await expectAt(row, source);
});

test('an entry stops on Pause', async ({ page }) => {
  const lab = await open(page, 'lab/storage/', 'storage');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await suggest(lab);
  await page.clock.runFor(200);
  await lab.getByRole('button', { name: 'Pause' }).click();
  const [entry, client] = [card(lab, 'unsynced'), card(lab, 'client')];
  const pausedPx = await distancePx(entry, client);
  await page.clock.runFor(1000);
  expect(await distancePx(entry, client)).toBe(pausedPx);
  expect(pausedPx).toBeGreaterThan(0);
  await lab.getByRole('button', { name: 'Step forward' }).click();
  await page.clock.runFor(1000);
  expect(await distancePx(entry, client)).toBeGreaterThan(pausedPx + 50);
});

test('an entry follows the slider in both directions', async ({ page }) => {
  const lab = await open(page, 'lab/storage/', 'storage');
  await suggest(lab);
  await restInside(lab, 0, 0.3);
  const [entry, client] = [card(lab, 'unsynced'), card(lab, 'client')];
  const slider = lab.getByRole('slider');
  await slider.hover();
  const { x, y, width, height } = (await slider.boundingBox())!;
  const [value, max] = [await slider.inputValue(), await slider.getAttribute('max')];
  const thumbPx = x + (width * Number(value)) / Number(max);
  await page.mouse.move(thumbPx, y + height / 2);
  await page.mouse.down();
  const distances: number[] = [];
  for (const offsetPx of [24, 12, 0, 12, 24]) {
    await page.mouse.move(thumbPx + offsetPx, y + height / 2);
    distances.push(await distancePx(entry, client));
  }
  expect(distances).toEqual(distances.toReversed());
  expect(distances[0]).toBeGreaterThan(distances[1]!);
  expect(distances[1]).toBeGreaterThan(distances[2]!);
});

test('a synced record starts in the page cache, also after a jump', async ({ page }) => {
  const lab = await open(page, 'lab/storage/', 'storage');
  await suggest(lab);
  await restInside(lab, 1, 0);
  await expectAt(card(lab, 'log'), card(lab, 'unsynced'));
  await expect(card(lab, 'unsynced')).toBeHidden();
});

test('a page starts at its place in the file', async ({ page }) => {
  const figure = await open(page, 'tree/pages/', 'page-tree');
  await suggest(figure);
  await expect(figure).not.toHaveAttribute('data-preloading');
  await restInside(figure, 0, 0);
  await expectAt(figure.locator('[data-part^="cached-"]'), part(figure, 'level-0'));
});

test('a moving object is not measured on every frame', async ({ page }) => {
  const lab = await open(page, 'lab/storage/', 'storage');
  await suggest(lab);
  await restInside(lab, 0, 0.1);
  const count = await lab.evaluate(async (root) => {
    const player = (root as unknown as Hooked).ferrisFigure;
    const { step } = player.between!;
    const entry = root.querySelector('[data-in="unsynced"]')!;
    // A transition that ends is a reason to measure again.
    await Promise.allSettled(root.getAnimations({ subtree: true }).map(({ finished }) => finished));
    await new Promise(requestAnimationFrame);
    let count = 0;
    entry.getBoundingClientRect = () => new DOMRect(count++);
    for (let tenths = 2; tenths < 10; tenths++) {
      player.restInside(step, tenths / 10);
      await new Promise(requestAnimationFrame);
    }
    return count;
  });
  expect(count).toBeLessThan(2);
});

test('with reduced motion, a step shows only its result', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const lab = await open(page, 'lab/storage/', 'storage');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await suggest(lab);
  await page.clock.runFor(100);
  await expect(card(lab, 'unsynced')).toHaveCSS('translate', 'none');
});
