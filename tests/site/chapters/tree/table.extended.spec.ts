// Tests the tables page: lookups by button and by typing, the file's bytes, share links and the
// exercise.

import { expect, type Locator, type Page } from '@playwright/test';
import { puzzle } from '../../../../src/chapters/tree/table/decode.ts';
import { tableLookup } from '../../../../src/chapters/tree/table/scenario.ts';
import {
  captionOf,
  openElsewhere,
  press,
  pressShare,
  startFigure,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const PAGE = 'tree/table/';

async function open(page: Page, tab = 'Bytes'): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const figure = await startFigure(page, 'table-lookup');
  await figure.getByRole('tab', { name: tab }).click();
  return figure;
}

test('selecting a key copies its block into memory, and a missing key copies none', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page, 'Blocks');
  const read = figure.locator('[data-part="memory"] [data-part="copy"]');
  await press(figure.getByRole('button', { name: 'Get shrimp:tiger' }), hasTouch);
  await toTheEnd(figure);
  await expect(read).toContainText('tiger 90');
  await expect(figure.locator('[data-part="disk"]')).toContainText('read 81 bytes of');
  await press(figure.getByRole('button', { name: 'Get a missing key' }), hasTouch);
  await toTheEnd(figure);
  await expect(read).toHaveCount(0);
  await expect(figure.locator('.gate')).toHaveText('filter no');
  await figure.getByRole('combobox', { name: 'Keys' }).selectOption('100000');
  await toTheEnd(figure);
  await expect(read).toHaveCount(1);
  await expect(captionOf(figure)).toHaveText(
    captionFor(tableLookup, {
      play: [
        { do: 'get', key: 'shrimp:tiger' },
        { do: 'get', key: 'eel:garden' },
        { do: 'get', key: 'crab:060000', entries: 100_000 },
      ],
    }),
  );
});

test('keys are looked up by button and by typing; a block is read, or nothing', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  const figure = await open(page);
  await press(figure.getByRole('button', { name: 'Get lobster:spiny' }), hasTouch);
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(captionFor(tableLookup));
  await expect(figure.getByRole('option')).toContainText('block 2');
  await expect(figure.locator('.byte[data-event]').first()).toBeVisible();
  await press(figure.getByRole('button', { name: 'Get a missing key' }), hasTouch);
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(
    captionFor(tableLookup, {
      play: [
        { do: 'get', key: 'lobster:spiny' },
        { do: 'get', key: 'eel:garden' },
      ],
    }),
  );
  await expect(figure.getByRole('option')).toContainText('filter');
  await figure.getByRole('textbox').fill('ray:manta');
  await press(figure.getByRole('button', { name: 'Get', exact: true }), hasTouch);
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(
    captionFor(tableLookup, {
      play: [
        { do: 'get', key: 'lobster:spiny' },
        { do: 'get', key: 'eel:garden' },
        { do: 'get', key: 'ray:manta' },
      ],
    }),
  );
});

test('the opening view looks up a typed key in the table that it shows', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'Blocks');
  const { height } = (await figure.boundingBox())!;
  const get = async (key: string) => {
    await figure.getByRole('textbox').fill(key);
    await press(figure.getByRole('button', { name: 'Get', exact: true }), hasTouch);
    await toTheEnd(figure);
  };
  const card = figure.locator('[data-part="card"]');
  await get('W'.repeat(24));
  await expect(captionOf(figure)).toContainText('not in this table');
  expect((await figure.boundingBox())?.height).toBe(height);
  await get('ray:sting ');
  await expect(card).toHaveAttribute('title', /^ray:sting.*8/);
  await figure.getByRole('combobox', { name: 'Keys' }).selectOption('10000');
  await get('crab:000001');
  await expect(card).toHaveAttribute('title', /^crab:000001.*12/);
  await figure.getByRole('tab', { name: 'Prefixes' }).click();
  await press(figure.locator('[data-part="key:crab:king"]'), hasTouch);
  await toTheEnd(figure);
  await expect(captionOf(figure)).toContainText('crab:king');
  await expect(figure.getByRole('textbox')).toHaveValue('crab:000001');
});

test('the metadata follows the last block, and a key that is too long is refused', {
  tag: '@phone',
}, async ({ page }) => {
  const figure = await open(page, 'Blocks');
  const block = (await figure.locator('[data-part="block:4"]').boundingBox())!;
  const filter = (await figure.locator('[data-part="stored:filter"]').boundingBox())!;
  expect(filter.x).toBeGreaterThan(block.x + block.width);
  await figure.getByRole('textbox').fill('x'.repeat(100));
  await expect(figure.locator('input:invalid')).toHaveAttribute('title', /^Up to \d+ ASCII/);
});

test('a shared lookup is the same in a fresh browser', async ({ page, browser }) => {
  const figure = await open(page);
  await figure.getByRole('textbox').fill('shrimp:tiger');
  await figure.getByRole('textbox').press('Enter');
  await toTheEnd(figure);
  await pressShare(figure);
  await expect(page).toHaveURL(/#f=table-lookup\./);
  const other = await openElsewhere(browser, page.url());
  await expect(captionOf(other.locator('[data-figure="table-lookup"]'))).toHaveText(
    captionFor(tableLookup, { play: [{ do: 'get', key: 'shrimp:tiger' }] }),
  );
  await other.context().close();
});

test('the prediction is answered by the engine, and shown', async ({ page }) => {
  const figure = await open(page, 'Blocks');
  const prediction = page.locator('[data-prediction="table/reads-of-one-key"]');
  await prediction.getByText('Less than 1% of the file.', { exact: true }).click();
  await prediction.getByRole('button', { name: 'See what happens' }).click();
  await prediction.getByRole('button', { name: 'See it in the figure' }).click();
  await expect(prediction.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(tableLookup, { play: [{ do: 'get', key: 'crab:060000', entries: 100_000 }] }),
  );
});

test('the exercise points out a wrong field and accepts the right ones', { tag: '@phone' }, async ({
  page,
}) => {
  const { answer: right } = puzzle();
  await page.goto(PAGE);
  const exercise = page.locator('[data-exercise="table/decode-restart"]');
  await exercise.scrollIntoViewIfNeeded();
  await exercise.getByLabel('full key').fill('hull');
  await expect(page.locator('astro-island', { has: exercise })).not.toHaveAttribute('ssr');
  const verdict = exercise.locator('.verdict');
  await exercise.getByRole('button', { name: 'Check it' }).click();
  await expect(verdict).toContainText('“entry offset” is empty');
  const fields = {
    'entry offset': '0',
    'shared bytes': right.shared,
    'stored bytes': right.unshared,
  };
  const more = {
    'value bytes': right.valueBytes,
    'full key': right.key,
    'next key': right.next,
  };
  for (const [label, value] of Object.entries({ ...fields, ...more }))
    await exercise.getByLabel(label).fill(String(value));
  await exercise.getByRole('button', { name: 'Check it' }).click();
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(verdict).toContainText('starts at a different offset');
  await exercise.getByLabel('entry offset').fill(right.at.toString(16));
  await exercise.getByRole('button', { name: 'Check it' }).click();
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(verdict).toContainText(right.next);
  await exercise.getByLabel('full key').fill('eel');
  await expect(verdict).toHaveAttribute('data-verdict', 'open');
});
