// Tests zooming into the live cluster: each level, the way back out, and that the run is unchanged.

import { expect, type Locator, type Page, test } from '@playwright/test';
import type { LivePlayer } from '../../src/labs/live/run/live-player.svelte.ts';
import { overflowPx, start, violations, watchForTrouble } from './pages.ts';

type Live = HTMLElement & { ferrisLive: LivePlayer };

async function openPaused(page: Page): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('lab/database/');
  const figure = page.locator('[data-live]');
  await start(figure);
  await figure.evaluate((root: Live) => root.ferrisLive.pause());
  return figure;
}

const positionOf = (figure: Locator) =>
  figure.evaluate(({ ferrisLive: { run } }: Live) => [run.nowTicks, run.entries.at(-1)?.index]);

function advance(figure: Locator, ms: number): Promise<void> {
  return figure.evaluate(({ ferrisLive: { run } }: Live, ticks) => {
    run.advance(ticks);
    run.publish();
  }, ms * 1000);
}

test('a transfer leads to its bytes and back by keyboard, without moving the run', {
  tag: '@phone',
}, async ({ page }) => {
  const trouble = watchForTrouble(page);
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
  await expectLevel(/^Transaction$/);
  await figure.getByRole('button', { name: 'on disk' }).first().press('Enter');
  await expectLevel(/^[ABC]$/);
  await expect(figure.locator('li[data-followed]')).toContainText('committed');
  await page.keyboard.press('Escape');
  await figure.getByRole('button', { name: 'WAL, memtable' }).first().press('Enter');
  await expectLevel(/^S\d$/);
  await figure.locator('button:has([data-current])').press('Enter');
  await expectLevel(/\.wal$/);
  await expect(figure).toContainText('tags with its transaction ID');

  for (let i = 0; i < 3; i++) await page.keyboard.press('Escape');
  await expect(follow).toBeFocused();
  expect(await positionOf(figure)).toEqual(before);
  expect(trouble).toEqual([]);
});

test('the zoomed views keep up with the run', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const figure = await openPaused(page);
  await figure.getByRole('button', { name: 'Follow a transfer' }).click();
  const headline = figure.getByText(/^\w+ pays \w+ \$\d+$/);
  const followed = String(await headline.textContent());
  await advance(figure, 2_000);
  await expect(figure.getByRole('button', { name: 'SSTable' }).first()).toBeVisible();
  await expect(headline).toHaveText(followed);

  await figure.getByRole('button', { name: 'Cluster' }).click();
  await figure.locator('[data-machine="11"]').click();
  await figure.getByRole('button', { name: 'Look inside' }).click();
  await figure
    .getByRole('button', { name: /^table \d+/ })
    .first()
    .click();
  await expect(figure).toContainText('Its block 0');
  await advance(figure, 5_000);
  await expect(figure).toContainText('This SSTable does not exist at this instant');
  expect(trouble).toEqual([]);
});
