// Tests zooming into the live cluster: each level, the way back out, and that the run is unchanged.

import { expect, type Locator, type Page } from '@playwright/test';
import type { LivePlayer } from '../../../src/kit/play/live-player.svelte.ts';
import type { DatabaseSource } from '../../../src/labs/live/run/database-source.svelte.ts';
import { overflowPx, start, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

type Live = HTMLElement & { ferrisFigure: LivePlayer<DatabaseSource> };

async function openPaused(page: Page): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('lab/database/');
  const figure = page.locator('[data-live]');
  await start(figure);
  await figure.evaluate((root: Live) => root.ferrisFigure.pause());
  return figure;
}

const positionOf = (figure: Locator) =>
  figure.evaluate(
    ({
      ferrisFigure: {
        source: { run },
      },
    }: Live) => [run.nowTicks, run.entries.at(-1)?.index],
  );

function advance(figure: Locator, ms: number): Promise<void> {
  return figure.evaluate(
    (
      {
        ferrisFigure: {
          source: { run },
        },
      }: Live,
      ticks,
    ) => {
      run.advance(ticks);
      run.publish();
    },
    ms * 1000,
  );
}

test('a transfer leads to its bytes and back by keyboard, without moving the run', {
  tag: '@phone',
}, async ({ watched: page }) => {
  const figure = await openPaused(page);
  const before = await positionOf(figure);
  const level = figure.locator('[aria-current="location"]');
  const expectLevel = async (name: RegExp) => {
    await expect(level).toHaveText(name);
    await expect(level).toBeFocused();
    expect(await overflowPx(page)).toBe(0);
    expect(await violations(page, { include: '.zoom' })).toEqual([]);
  };

  const follow = figure.getByRole('button', { name: 'Follow a transfer' });
  await follow.press('Enter');
  await expectLevel(/^Hal pays Bob \$8$/);
  await figure.getByRole('button', { name: 'Replicate' }).press('Enter');
  await figure.getByRole('button', { name: 'Coordinator B, follower, on disk' }).press('Enter');
  await expect(figure.locator('li[data-followed]')).toContainText('Hal = 104, Bob = 116');
  await page.keyboard.press('Escape');
  await figure.getByRole('button', { name: 'Store', exact: true }).press('Enter');
  await figure.getByRole('button', { name: 'Look inside S1' }).press('Enter');
  await expectLevel(/^S1$/);
  await figure.getByRole('button', { name: 'Show its bytes' }).press('Enter');
  await expectLevel(/\.wal$/);
  await expect(figure).toContainText('Bob’s balance of $116, as this transfer wrote it');
  const digits = figure.locator('.byte[data-event]');
  await expect(digits).toHaveText(['31', '31', '36']);
  await expect(digits.last()).toBeInViewport();
  await expect(figure.locator('[data-machine="11"]')).toBeInViewport();
  await expect(figure.locator('[data-node="11"] .marked')).toHaveText('Bob 116');
  await expect(figure.getByText('Total balance')).toContainText('$800');

  for (let i = 0; i < 3; i++) await page.keyboard.press('Escape');
  await expect(follow).toBeFocused();
  expect(await positionOf(figure)).toEqual(before);
});

test('the zoomed views keep up with the run', async ({ watched: page }) => {
  const figure = await openPaused(page);
  await figure.locator('.flight[data-cargo="committed"]').first().click();
  const level = figure.locator('[aria-current="location"]');
  await expect(level).toHaveText('Hal pays Bob $8');
  await figure.locator('.flight[data-cargo="pending"]').first().click();
  await expect(level).toHaveText('Cy pays Fay $5');
  await expect(figure.locator('.flight.followed')).toHaveText(['$5', '$5']);
  await figure.getByRole('button', { name: 'Play until it is stored' }).click();
  await expect(figure.getByRole('button', { name: /, (memtable|SSTable)$/ })).toHaveCount(4);
  await expect.poll(() => figure.evaluate((root: Live) => root.ferrisFigure.playing)).toBe(false);
  await advance(figure, 2_000);
  await expect(figure.getByRole('button', { name: /, SSTable$/ }).first()).toBeVisible();
  await expect(level).toHaveText('Cy pays Fay $5');

  await figure.getByRole('button', { name: 'Cluster' }).click();
  await figure.locator('[data-machine="11"]').click();
  await figure.getByRole('button', { name: 'Look inside' }).click();
  await expect(level).toHaveText('S1');
  await figure.locator('[data-machine="12"]').click();
  await expect(level).toHaveText('S2');
  await figure
    .getByRole('button', { name: /^table \d+/ })
    .first()
    .click();
  await expect(figure).toContainText(/Ann’s balance of \$\d+/);
  await advance(figure, 5_000);
  await expect(figure).toContainText('This SSTable does not exist at this instant');
});

/** Returns the text of each element that overlaps an element with the selector `cover`. */
const covered = (elements: Locator, cover: string) =>
  elements.evaluateAll((all, selector) => {
    const boxes = [...document.querySelectorAll(selector)].map((one) =>
      one.getBoundingClientRect(),
    );
    const overlaps = (a: DOMRect) =>
      boxes.some(
        (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
      );
    return all.filter((one) => overlaps(one.getBoundingClientRect())).map((one) => one.textContent);
  }, cover);

for (const [width, height] of [
  [1440, 790],
  [1280, 650],
] as const)
  test(`a transfer is followed from its first step within ${width} × ${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const figure = await openPaused(page);
    await page.evaluate(() => scrollTo(0, 0));
    const expectInView = async (element: Locator) => {
      await expect.soft(element).toBeInViewport({ ratio: 1 });
      expect.soft(await covered(element, '.figure-controls')).toEqual([]);
    };
    expect.soft(await covered(figure.locator('.handle + .label'), '.front .flight')).toEqual([]);
    expect.soft(await covered(figure.locator('.action'), '.machine-map')).toEqual([]);
    const follow = figure.getByRole('button', { name: 'Follow a transfer' });
    await expectInView(follow);

    const placeholders = await figure.evaluateHandle((root) => {
      const seen: Element[] = [];
      const observer = new MutationObserver(() =>
        seen.push(...root.querySelectorAll('[data-lazy]')),
      );
      observer.observe(root, { subtree: true, childList: true });
      return seen;
    });
    await follow.click();
    await expect.soft(figure.locator('li [aria-pressed="true"]')).toHaveText('Begin');
    expect.soft(await placeholders.evaluate(({ length }) => length)).toBe(0);
    expect.soft(await page.evaluate(() => scrollY)).toBe(0);
    await figure.getByRole('button', { name: 'Store', exact: true }).click();
    await expectInView(figure.locator('.storage .mark').first());
  });
