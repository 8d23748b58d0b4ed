// Tests the memtable page: put, delete and get by button and keyboard, share links, the
// prediction and the exercise.

import { expect, type Locator, type Page } from '@playwright/test';
import { shareLink } from '../../../../engine/console/share-link.ts';
import { askedFor, SOUGHT } from '../../../../src/chapters/tree/memtable/probe-scenario.ts';
import { memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import {
  captionOf,
  openElsewhere,
  press,
  startFigure,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { start } from '../../../support/browser/pages.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor, mentioning } from '../../../support/captions.ts';

const PAGE = 'tree/memtable/';

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function open(page: Page): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  await toTheEnd(figure);
  return figure;
}

test('a flush moves the entries to a table, where a tombstone hides one', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  const arrow = figure.locator('.link');
  for (const name of ['Flush to a table', 'Delete']) {
    await press(button(figure, name), hasTouch);
    await toTheEnd(figure);
  }
  await expect(arrow).toBeVisible();
  await press(button(figure, 'Get'), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.card')).toHaveCount(6);
  await expect(figure.locator('.card.hidden')).toContainText('eel');
  await expect(arrow).toHaveCount(0);
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(memtable, {
      play: [{ do: 'flush' }, { do: 'delete', key: 'eel' }, { do: 'get', key: 'eel' }],
    }),
  );
});

test('a link that ends in a power cut offers a restart', async ({ watched: page }) => {
  const actions = [{ do: 'put', key: 'tuna' }, { do: 'snapshot' }, { do: 'cut' }];
  await page.goto(PAGE + shareLink('memtable', { version: 1, seed: 3, actions, cursor: 999 }));
  const figure = await startFigure(page, 'memtable');
  await figure.getByRole('button', { name: /^Restart/ }).click();
  await toTheEnd(figure);
  await expect(figure.locator('.shelves')).toHaveAccessibleName(/^Memtable 1: tuna/);
});

test('the figure works by keyboard alone', async ({ page }) => {
  const figure = await open(page);
  await figure.getByRole('slider').focus();
  await page.keyboard.press('Home');
  await expect(figure.locator('.figure-caption')).toHaveText(captionFor(memtable, { at: 0 }));
  await button(figure, 'Get').focus();
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(
    captionFor(memtable, { given: [{ do: 'get', key: 'eel' }] }),
  );
});

test('a shared state is the same in a fresh browser', async ({ page, browser }) => {
  const figure = await open(page);
  await button(figure, 'Put').click();
  await toTheEnd(figure);
  await figure.getByRole('button', { name: /share/i }).click();
  await expect(page).toHaveURL(/#f=memtable\./);
  const other = await openElsewhere(browser, page.url());
  const shelves = other.locator('[data-figure="memtable"] .shelves');
  await expect(shelves).toHaveAccessibleName(/^Memtable \d+: eel/);
  await other.context().close();
});

test('the prediction is answered by the engine, and shown', async ({ page }) => {
  const figure = await open(page);
  const prediction = page.locator('[data-prediction="memtable/delete"]');
  await prediction.getByText('It stays, and the put adds another entry.').click();
  await prediction.getByRole('button', { name: 'See what happens' }).click();
  await prediction.getByRole('button', { name: 'See it in the figure' }).click();
  await expect(prediction.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(memtable, {
      play: [{ do: 'flush' }, { do: 'delete', key: 'eel' }, { do: 'put', key: 'eel' }],
    }),
  );
});

test('the exercise: a wrong order is shown, the right ones pass', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const exercise = page.locator('[data-exercise="memtable/probe-order"]');
  await start(exercise.locator('[data-figure="probe-order"]'));
  const verdict = exercise.locator('.verdict');
  const place = (key: string, name: string) =>
    exercise.getByRole('button', { name: new RegExp(`^${name} for ${key}`) });
  await press(exercise.getByRole('button', { name: 'Check the order' }), hasTouch);
  await expect(captionOf(exercise.locator('.figure'))).toContainText(SOUGHT[0]!);
  for (const key of SOUGHT) {
    const radio = exercise.getByRole('radio', { name: key });
    if (await radio.isVisible()) await press(radio, hasTouch);
    for (const { place: name } of askedFor(key)) await press(place(key, name), hasTouch);
  }
  const last = SOUGHT.at(-1) ?? '';
  const end = askedFor(last).at(-1)?.place ?? '';
  await press(place(last, end), hasTouch);
  await press(exercise.getByRole('button', { name: 'Check the order' }), hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await expect(verdict).toContainText(last);
  await press(place(last, end), hasTouch);
  await press(exercise.getByRole('button', { name: 'Check the order' }), hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
});

test('the keyboard keeps its place when a flush disables its own button', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  await button(figure, 'Flush to a table').press('Enter');
  await expect(button(figure, 'Flush to a table')).toBeDisabled();
  await expect(figure.locator('[data-primary]')).toBeFocused();
});

test('the controls hold still during the first flush, and the readout follows the slider', async ({
  page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  const readout = figure.locator('.recovery');
  await expect(readout).toHaveText('');
  await button(figure, 'Flush to a table').click();
  await expect(readout).toHaveText(mentioning(5, 'log 2'));
  await expect(figure.locator('.manifest')).toHaveCount(0);
  await expect(button(figure, 'Delete')).toHaveCount(0);
  await toTheEnd(figure);
  await expect(readout).toHaveText(mentioning(5, 'table 4'));

  // The engine has already edited the manifest, but the arrow is still on its way.
  const { x, y, width } = (await figure.locator('.scrubber-segment').nth(3).boundingBox())!;
  await page.mouse.move(x - width, y);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y, { steps: 6 });
  await page.mouse.up();
  await expect(figure.locator('.manifest')).toContainText('log 2');
  await expect(readout).toHaveText(mentioning(5, 'log 2'));
  await button(figure, 'Cut the power').click();
  await button(figure, 'Restart').click();
  await toTheEnd(figure);
  await expect(captionOf(figure)).toHaveText(mentioning('ignored', 4));
});

test('the first press can put the reader’s own key', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  await figure.getByRole('textbox', { name: 'Key' }).fill('octopus');
  await expect(button(figure, 'Delete')).toBeVisible();
  await press(button(figure, 'Put'), hasTouch);
  await expect(captionOf(figure)).toHaveText(mentioning('octopus'));
});

test('the reader’s keys are legible in the field, on the shelves and in the old log', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  await press(button(figure, 'Flush to a table'), hasTouch);
  await toTheEnd(figure);
  const keys = ['apple', 'zebra', 'mango', 'fig', 'kiwi', 'plum', 'watermelon'];
  for (const key of keys) {
    await figure.getByRole('textbox', { name: 'Key' }).fill(key);
    await press(button(figure, 'Put'), hasTouch);
    await toTheEnd(figure);
    const clipped = await figure
      .locator('input[aria-label="Key"], .card, .card > b, .table > p > *, .log > p, .manifest')
      .evaluateAll((all) =>
        all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.outerHTML),
      );
    expect(clipped, key).toEqual([]);
  }
  await press(button(figure, 'Cut the power'), hasTouch);
  await expect(figure.locator('[data-part="old-log"] b')).toHaveText([
    'Log 3',
    ...keys.slice(0, -2),
  ]);
  await expect(figure.locator('[data-part="log"] .entry b')).toHaveText(keys.slice(-2));
});

test('a reader who only scrolls to the deletes can delete a key', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  await expect(button(figure, 'Delete')).toHaveCount(0);
  await page.locator('#deletes-and-tombstones').evaluate((heading) => heading.scrollIntoView());
  await expect(button(figure, 'Delete')).toBeInViewport();
});

test('a put in the middle of a flush says why the flush has finished', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'memtable');
  await button(figure, 'Flush to a table').click();
  await button(figure, 'Put').click();
  await expect(captionOf(figure)).toContainText('has finished the flush before your put');
});
