// Tests the Bloom filter page (queries, rebuilt filters, sweep and exercises) and the SSTable
// page's section on block compression.

import { expect } from '@playwright/test';
import { bloom } from '../../../../src/chapters/tree/bloom-and-compression/scenario.ts';
import { compression } from '../../../../src/chapters/tree/table/compression-scenario.ts';
import {
  captionOf,
  predict,
  press,
  startFigure,
  startPrediction,
  startSweep,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'tree/bloom-and-compression/';
const BLOCKS = 'tree/table/';

test('tree/bloom-and-compression: any key can be queried, and a present key gets a maybe', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const filter = await startFigure(page, 'bloom');
  await press(filter.getByText('order 15', { exact: true }), hasTouch);
  await toTheEnd(filter);
  await expect(captionOf(filter)).toHaveText(
    captionFor(bloom, { play: [{ do: 'ask', key: 'order 15' }] }),
  );
  await filter.getByLabel('Any key').fill('order 3');
  await press(filter.getByRole('button', { name: 'Query', exact: true }), hasTouch);
  await toTheEnd(filter);
  await expect(filter.locator('.request')).toHaveText('query order 3 → maybe');
  await expect(captionOf(filter)).toHaveText(
    captionFor(bloom, {
      play: [
        { do: 'ask', key: 'order 15' },
        { do: 'ask', key: 'order 3' },
      ],
    }),
  );
  await filter.getByLabel('Any key').fill('no such crab');
  await press(filter.getByRole('button', { name: 'Query', exact: true }), hasTouch);
  await expect(filter.locator('.request')).toContainText('query no such crab');
});

test('tree/bloom-and-compression: the reader adds a key, whose bits are set as its lines arrive', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const filter = await startFigure(page, 'bloom');
  const { height } = (await filter.boundingBox())!;
  const changed = filter.locator('[data-part~="zero"]');
  await filter.getByRole('textbox').fill('maria');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await press(filter.getByRole('button', { name: 'Add' }), hasTouch);
  await page.clock.runFor(1200);
  expect(new Set(await changed.allInnerTexts())).toEqual(new Set(['0', '1']));
  await expect(filter.locator('.drawing circle').first()).toBeVisible();
  await page.clock.resume();
  await toTheEnd(filter);
  await expect(changed).toHaveText(Array(6).fill('1'));
  await press(filter.getByRole('button', { name: 'Query the added key' }), hasTouch);
  await toTheEnd(filter);
  await expect(filter.locator('.request')).toHaveText('query maria → maybe');
  await press(filter.getByRole('button', { name: 'Find a false positive' }), hasTouch);
  await toTheEnd(filter);
  await expect(filter.locator('.request')).toHaveText(/query ghost \d+ → maybe/);
  await expect(filter.locator('[data-part="filtered"]')).toHaveText('1');
  expect((await filter.boundingBox())?.height).toBe(height);
});

test('tree/bloom-and-compression: a larger filter has fewer false positives for the same queries', async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const filter = await startFigure(page, 'bloom');
  await toTheEnd(filter);
  await filter.getByRole('tab', { name: 'Size' }).click();
  await press(filter.getByRole('button', { name: 'Query 10,000 missing keys' }), hasTouch);
  await filter.getByRole('slider').focus();
  await page.keyboard.press('End');
  await expect(filter.locator('[data-part="unfiltered"]')).toHaveText('10,001');
  const wrong = async () => Number(await filter.locator('[data-part="filtered"]').textContent());
  const before = await wrong();
  await filter.getByLabel('Bits per key').selectOption('16');
  await toTheEnd(filter);
  await expect.poll(wrong).toBeLessThan(before);
});

test('tree/bloom-and-compression: a sweep is measured in a worker, and a point of the plot opens its run', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const sweep = await startSweep(page, 'false-positives');
  await press(sweep.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await expect(sweep).toHaveAttribute('data-phase', 'done', { timeout: 30_000 });
  await expect(sweep.getByRole('status')).toContainText('all results match the published values');
  const place = sweep.locator('a[data-place="7"]');
  if (hasTouch) for (const at of [6, 7]) await sweep.locator(`a[data-place="${at}"]`).tap(); // a first tap only selects
  await place.scrollIntoViewIfNeeded();
  const scrolledPx = await page.evaluate(() => scrollY);
  await press(place, hasTouch);
  const filter = page.locator('[data-figure="bloom"]:is([data-beside], [data-sheet])');
  await expect(captionOf(filter)).toHaveText(
    captionFor(bloom, {
      given: [
        { do: 'build', keys: 1024, bitsPerKey: 8 },
        { do: 'ask-many', there: false, count: 10_000 },
      ],
    }),
  );
  if (hasTouch) await filter.getByRole('button', { name: 'Close' }).tap();
  await expect(place).toBeInViewport();
  expect(await page.evaluate(() => scrollY)).toBe(scrolledPx);
});

test('tree/bloom-and-compression: the prediction is answered by counting', async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'bloom/twice-the-bits');
  const verdict = await predict(prediction, 'About half as many', hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(prediction.locator('[data-verdict="right"]')).toContainText('About a tenth');
});

test('tree/table: blocks of random bytes are stored as they are; text shrinks', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(BLOCKS);
  const tables = await startFigure(page, 'compressed-blocks');
  for (const name of ['Compress the table', 'Get order 0010']) {
    await press(tables.getByRole('button', { name }), hasTouch);
    await toTheEnd(tables);
  }
  await expect(tables.locator('[data-part~="raw"]')).toHaveCount(3);
  await expect(captionOf(tables)).toHaveText(
    captionFor(compression, { play: [{ do: 'compress' }, { do: 'get', key: 'order 0010' }] }),
  );
});

test('tree/bloom-and-compression: the exercise is solved at ten bits', async ({ page }) => {
  await page.goto(PAGE);
  const task = await startFigure(page, 'reach-one-percent');
  const exercise = page.locator('[data-exercise="bloom/reach-one-percent"]');
  const verdict = exercise.locator('.verdict');
  await task.getByLabel('Bits per key').selectOption('8');
  await toTheEnd(task);
  await expect(verdict).toContainText('more than 1%');
  await task.getByLabel('Bits per key').selectOption('16');
  await toTheEnd(task);
  await expect(verdict).toContainText('The size limit is 1300 bytes');
  await task.getByLabel('Bits per key').selectOption('10');
  await toTheEnd(task);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
});

test('tree/table: the block size can be chosen, and a lookup reports its cost', async ({
  page,
}) => {
  await page.goto(BLOCKS);
  const task = await startFigure(page, 'choose-blocks');
  const verdict = page.locator('[data-exercise="compressed-blocks/choose-size"] .verdict');
  await task.getByRole('radio', { name: '2,048' }).click();
  await toTheEnd(task);
  await expect(verdict).toContainText('The read limit is 300');
  await task.getByRole('radio', { name: '1,024' }).click();
  await toTheEnd(task);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});
