// Tests that a figure handles every press: buttons during playback, links, and the very first press.

import { expect } from '@playwright/test';
import {
  captionOf,
  moment,
  openTools,
  press,
  startFigure,
  startSweep,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { ignoreIdlePointer, saveData } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

const TABLE = 'memory/key-value-store/';

test('four keys put in quick succession are all in the table', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(TABLE);
  const figure = await startFigure(page, 'hash-table');
  await toTheEnd(figure);
  const put = figure.getByRole('button', { name: 'Put', exact: true });
  for (const key of ['xa', 'xb', 'xc', 'xd']) {
    await figure.getByLabel('Any key').fill(key);
    await press(put, hasTouch);
  }
  await toTheEnd(figure);
  for (const key of ['xa', 'xb', 'xc', 'xd'])
    await expect(figure.locator('.figure-stage')).toContainText(key);
});

test('four tables are written by four presses, without a new branch', async ({ page }) => {
  await page.goto('tree/manifest/');
  const figure = await startFigure(page, 'manifest');
  await toTheEnd(figure);
  const { length } = await moment(figure);
  const write = figure.getByRole('button', { name: 'Add table' });
  await write.click();
  await toTheEnd(figure);
  const one = (await moment(figure)).length - length;
  for (let i = 0; i < 3; i++) {
    await write.click();
    await page.waitForTimeout(150);
  }
  await toTheEnd(figure);
  expect((await moment(figure)).length - length).toBeGreaterThanOrEqual(4 * (one - 2));
  await expect((await openTools(figure)).locator('.branch')).toHaveCount(1);
});

test('a plot opens its run where its number can be read', async ({ page }) => {
  await page.goto('tree/bloom-and-compression/');
  const plot = await startSweep(page, 'false-positives');
  await plot.getByRole('link', { name: 'Open this run', exact: true }).click();
  const figure = await startFigure(page, 'bloom');
  await expect
    .poll(async () => {
      const { cursor, length } = await moment(figure);
      return length - cursor;
    })
    .toBe(0);
});

test('a linked figure is positioned directly below the page header', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 700 });
  await page.goto('reference/faq/');
  await page.getByRole('link', { name: 'an election', exact: true }).click();
  const figure = await startFigure(page, 'election');
  const bar = await page.locator('header.header').boundingBox();
  const top = async () => ((await figure.boundingBox())?.y ?? 0) - (bar?.height ?? 0);
  await expect.poll(top).toBeLessThan(16);
  expect(await top()).toBeGreaterThanOrEqual(0);
});

test('after a violation the figure explains why its buttons are disabled', async ({
  watched: page,
}) => {
  await page.goto('distribution/real-log/');
  const figure = await startFigure(page, 'two-leaders');
  const exercise = page.locator('[data-exercise="real-log/two-leaders"]');
  for (const hint of ['Hint 1 of 3', 'Hint 2 of 3', 'Hint 3 of 3', 'Show a solution'])
    await exercise.getByText(hint).click();
  await exercise.getByRole('button', { name: 'Play it in the figure' }).click();
  await toTheEnd(figure);
  await expect(figure.getByText('The run ends here.')).toBeVisible();
  await expect(figure.getByRole('button', { name: 'Run 400 ms' })).toBeDisabled();
  await figure.getByRole('button', { name: 'Step back' }).click();
  await expect(captionOf(figure)).not.toBeEmpty();
});

test('the first tap on Start starts the load', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto('lab/workbench/');
  const bench = page.locator('[data-workbench]');
  await press(bench.getByRole('button', { name: 'Start', exact: true }), hasTouch);
  await expect(bench).toHaveAttribute('data-load', 'running');
});

test('a press gives feedback before the scripts load, and pressing Play twice plays', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const { promise: sent, resolve: send } = Promise.withResolvers<void>();
  await page.route('**/RaftFigure.*.js', async (route) => {
    await sent;
    await route.continue();
  });
  await page.goto('distribution/election/', { waitUntil: 'domcontentloaded' });
  const play = page.locator('[data-figure="election"] [data-control="play"]');
  await press(play, hasTouch);
  await expect(play).toHaveAttribute('data-taken');
  await press(play, hasTouch);
  send();
  await expect(play).toHaveAccessibleName('Pause');
  await expect(play).not.toHaveAttribute('data-taken');
});

test('the opening figure starts by itself, and a later one after any interaction', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await ignoreIdlePointer(page);
  await page.goto('distribution/election/');
  await expect(page.locator('[data-figure="election"]')).toHaveAttribute('data-state', 'ready');
  const later = page.locator('astro-island').nth(1);
  await expect(later).not.toHaveAttribute('data-started');
  await press(page.locator('h1'), hasTouch);
  await later.locator('> *').first().scrollIntoViewIfNeeded();
  await expect(later).not.toHaveAttribute('ssr');
});

test('with the data saver on, a figure loads only when it is pressed', { tag: '@long' }, async ({
  page,
}) => {
  await saveData(page);
  await page.goto('distribution/election/', { waitUntil: 'networkidle' });
  await expect(page.locator('astro-island[data-started]')).toHaveCount(0);
  const figure = page.locator('[data-figure="election"]');
  await figure.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(figure.locator('[data-control="play"]')).toHaveAccessibleName('Pause');
});

test('the text being read does not shift while nearby figures start', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto('distribution/election/#the-cost-of-a-failover');
  const heading = page.locator('#the-cost-of-a-failover');
  const top = async () => (await heading.boundingBox())?.y ?? 0;
  const before = await top();
  expect(before).toBeLessThan(200);
  await press(heading, hasTouch);
  const near = page.locator('astro-island', { has: page.locator('[data-figure]') });
  await expect(near.and(page.locator(':not([ssr])')).first()).toBeAttached();
  expect(Math.abs((await top()) - before)).toBeLessThan(2);
});

test('no button appears disabled only because its scripts have not loaded', async ({ page }) => {
  for (const path of [
    'lab/workbench/',
    'lab/benchmarks/',
    'contribute/exercises/',
    'memory/order/',
  ]) {
    const served = await page.request.get(path);
    await page.goto(path);
    for (const island of await page.locator('astro-island:not(astro-island astro-island)').all()) {
      await island.locator('> *').first().scrollIntoViewIfNeeded();
      await island.dispatchEvent('pointerover');
      await expect(island).not.toHaveAttribute('ssr');
    }
    // The page as it was sent is only parsed, so no script of it runs.
    const [before, now] = await page.evaluate(
      (html) => {
        const sent = new DOMParser().parseFromString(html, 'text/html');
        return [sent, document].map((one) =>
          [...one.querySelectorAll('astro-island button[disabled]')].map((button) =>
            button.textContent?.trim(),
          ),
        );
      },
      await served.text(),
    );
    expect(now, path).toEqual(before);
  }
});
