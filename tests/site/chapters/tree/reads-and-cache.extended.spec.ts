// Tests the read path and block cache pages: gets, the merge at any snapshot, the cache during a
// scan, the sweep and the exercise.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { blockCache } from '../../../../src/chapters/tree/block-cache/scenario.ts';
import { QUESTIONS, readsOf } from '../../../../src/chapters/tree/read-path/count-scenario.ts';
import { mergeScan } from '../../../../src/chapters/tree/read-path/scan-scenario.ts';
import { readPath } from '../../../../src/chapters/tree/read-path/scenario.ts';
import {
  openElsewhere,
  press,
  startFigure,
  startSweep,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { start } from '../../../support/browser/pages.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'tree/read-path/';
const CACHE = 'tree/block-cache/';

async function open(page: Page, name = 'read-path', path = PAGE): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(path);
  const figure = await startFigure(page, name);
  await toTheEnd(figure);
  return figure;
}

test('tree/read-path: a get descends only as far as its key', async ({ page }) => {
  const figure = await open(page);
  const statuses = figure.locator('.status');
  for (const name of ['Compare a scan', 'a recent key']) {
    await figure.getByRole('button', { name }).click();
    await toTheEnd(figure);
  }
  await expect(statuses.first()).toHaveText('found');
  await expect(statuses.last()).toHaveText('not needed');
  await figure.getByRole('textbox').fill('order 044');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(statuses.last()).toHaveText('cached: found');
});

test('tree/read-path: a pressed key is read, and its tombstone ends the next get', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page);
  const { height } = (await figure.boundingBox())!;
  const request = figure.locator('.tray .entry');
  const pressAndWait = async (target: Locator) => {
    await press(target, hasTouch);
    await toTheEnd(figure);
  };
  await pressAndWait(figure.getByTitle('order 032', { exact: true }));
  await expect(request).toHaveText(/order 032\s*salted crab 32/);
  await pressAndWait(figure.getByTitle(/^table 23, block 0/));
  await expect(request).toHaveText(/order 003\s*smoked crab 3/);
  await pressAndWait(figure.getByRole('button', { name: 'Delete', exact: true }));
  await expect(figure.locator('.tombstone[data-focus]')).toBeVisible();
  await pressAndWait(figure.locator('.tombstone'));
  await expect(request).toHaveText(/order 003\s*not found/);
  await expect(figure.locator('.status').first()).toHaveText('tombstone');
  expect((await figure.boundingBox())?.height).toBe(height);
});

test('tree/read-path: a long key is truncated, but not its result', { tag: '@phone' }, async ({
  page,
}) => {
  const figure = await open(page);
  await figure.getByRole('textbox').fill('W'.repeat(24));
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  const result = figure.locator('.figure-stage').getByText('not found');
  await expect(result).toBeVisible();
  expect(await result.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
});

test('tree/read-path: the read follows the key along the axis, with an empty cache', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page);
  const slider = figure.getByRole('slider', { name: 'Key on the axis' });
  const tray = figure.locator('.tray');
  await slider.press('ArrowRight');
  await expect(tray).toHaveText(/order 045\s*not found/);
  await slider.press('ArrowLeft');
  await expect(tray).toHaveText(/1 block read\s*order 044\s*boiled crab 44/);
  await press(figure.getByRole('button', { name: 'Compare a scan' }), hasTouch);
  await slider.press('ArrowRight');
  await slider.press('ArrowLeft');
  await expect(tray).toHaveText('6 blocks read');
  await figure.getByRole('button', { name: 'Get a recent key' }).click();
  await toTheEnd(figure);
  await slider.hover();
  await page.mouse.down();
  await page.mouse.move(0, (await slider.boundingBox())!.y + 20);
  await expect(tray).toContainText('boiled crab 0');
  await page.mouse.up();
});

test('tree/read-path: a press on a key of the merge seeks to it', async ({ page }) => {
  const figure = await open(page, 'race');
  await figure.getByRole('button', { name: 'Seek eel' }).click();
  await toTheEnd(figure);
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(mergeScan, { play: [{ do: 'seek', key: 'eel' }] }),
  );
});

test('tree/block-cache: after a scan, the hot keys miss only in the LRU cache', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(CACHE);
  const figure = await startFigure(page, 'block-cache');
  const cache = (name: string) => figure.getByRole('group', { name });
  await press(figure.getByRole('button', { name: 'Scan everything' }), hasTouch);
  await toTheEnd(figure);
  await expect(cache('LRU cache')).toContainText('1 of 4 hot blocks');
  await expect(cache('S3-FIFO cache')).toContainText('4 of 4 hot blocks');
  await press(figure.getByRole('button', { name: 'Get the hot keys' }), hasTouch);
  await toTheEnd(figure);
  await expect(cache('LRU cache').getByText('miss', { exact: true })).toHaveCount(3);
  await expect(cache('S3-FIFO cache').getByText('miss', { exact: true })).toHaveCount(0);
});

test('tree/read-path: the merge runs at an earlier snapshot, and is reversed by keyboard', async ({
  page,
}) => {
  const figure = await open(page, 'race');
  const crab = figure.locator('tbody tr', { hasText: 'crab' }).locator('td.result');
  await expect(crab).toHaveText('9');
  await figure.getByLabel(/^As of/).focus();
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowLeft');
  await expect(crab).toHaveText('6');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(mergeScan, { given: [{ do: 'scan', snapshot: 16, backward: false }] }),
  );
  for (const name of ['Next entry', 'Next entry']) {
    await figure.getByRole('button', { name }).focus();
    await page.keyboard.press('Enter');
    await toTheEnd(figure);
  }
  await expect(crab).toHaveText('');
  await figure.getByRole('button', { name: 'Previous entry' }).press('Enter');
  await toTheEnd(figure);
  await expect(figure.locator('[data-part="seek"]')).toHaveCount(4);
});

test('tree/block-cache: the prediction is answered by the engine, and shown in the cache', async ({
  page,
}) => {
  const figure = await open(page, 'block-cache', CACHE);
  const prediction = page.locator('[data-prediction="read-path/scan"]');
  await prediction.getByText('All of them.', { exact: true }).click();
  await prediction.getByRole('button', { name: 'See what happens' }).click();
  await prediction.getByRole('button', { name: 'See it in the figure' }).click();
  await expect(prediction.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(blockCache, {
      given: [
        { do: 'open', cacheBlocks: 5, bitsPerKey: 10 },
        { do: 'get-hot' },
        { do: 'get-hot' },
        { do: 'get-hot' },
        { do: 'scan' },
      ],
    }),
  );
});

test('tree/read-path: a shared read is the same in a fresh browser', async ({ page, browser }) => {
  const figure = await open(page);
  await figure.getByRole('textbox').fill('order 083');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await figure.getByRole('button', { name: /share/i }).click();
  await expect(page).toHaveURL(/#f=read-path\./);
  const other = await openElsewhere(browser, page.url());
  await expect(other.locator('[data-figure="read-path"] .figure-caption')).toHaveText(
    captionFor(readPath, {
      play: [
        { do: 'get', key: 'order 044' },
        { do: 'get', key: 'order 083' },
      ],
    }),
  );
  await other.context().close();
});

test('tree/block-cache: a sweep is measured in a worker, and a point opens its run', async ({
  page,
  hasTouch,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(CACHE);
  const plot = await startSweep(page, 'reads-by-cache');
  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'done', { timeout: 60_000 });
  await expect(plot.getByRole('status')).toContainText('all results match the published values');
  const place = plot.locator('a[data-place="1"]').first();
  await place.focus();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-beside] .figure-caption')).toHaveText(
    captionFor(blockCache, {
      given: [
        { do: 'open', cacheBlocks: 4, bitsPerKey: 10 },
        { do: 'gets', count: 300, asking: 'hot', scanEvery: 25 },
      ],
    }),
  );
  await expect(place).toBeFocused();
});

test('tree/read-path: the exercise points out a wrong number and accepts the right ones', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const exercise = page.locator('[data-exercise="read-path/count-reads"]');
  await start(exercise.locator('[data-figure="count-reads"]'));
  const verdict = exercise.locator('.verdict');
  const count = exercise.getByRole('button', { name: 'Check the counts' });
  const field = (index: number) => exercise.locator('form input').nth(index);
  for (const [index, question] of QUESTIONS.entries())
    await field(index).fill(String(readsOf(question)));
  await field(2).fill('1');
  await press(count, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(verdict).toContainText('is in the cache');
  await field(2).fill('0');
  await press(count, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});
