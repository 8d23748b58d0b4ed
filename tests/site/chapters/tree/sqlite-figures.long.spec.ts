// Tests the figures that run SQLite: their recordings, its download, and the reader's own histories.

import { expect, type Locator } from '@playwright/test';
import {
  captionOf,
  press,
  seek,
  sharesItsMoment,
  startFigure,
  toTheEnd,
  verdictOf,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

test.use({ serviceWorkers: 'block' });

const button = (root: Locator, name: string) => root.getByRole('button', { name, exact: true });

async function finish(figure: Locator): Promise<void> {
  await expect(figure).not.toHaveAttribute('data-preloading');
  await toTheEnd(figure);
}

test('tree/pages: only the reader’s own keys need SQLite, and none is lost while it loads', async ({
  watched: page,
  context,
  browser,
}) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await context.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await page.goto('tree/pages/');
  const figure = await startFigure(page, 'page-tree');
  await button(figure, 'Look up').click();
  await finish(figure);
  await expect(captionOf(figure)).toContainText('Key 42 is there');
  for (const key of ['1.5', '1000', '', '333', '8']) {
    await figure.getByLabel('Key').fill(key);
    await button(figure, 'Insert').click();
  }
  await expect(captionOf(figure)).toContainText('Loading SQLite');
  release();
  await finish(figure);
  await expect(figure).toContainText('16 rows');
  await sharesItsMoment(figure, browser);
});

test('tree/pages: a failed download is reported, and the next press retries it', async ({
  page,
  context,
}) => {
  await context.route('**/*.wasm', (route) => route.abort());
  await page.goto('tree/pages/');
  const figure = await startFigure(page, 'page-tree');
  await button(figure, 'Insert').click();
  await expect(captionOf(figure)).toContainText('Check your connection');
  await context.unrouteAll();
  await button(figure, 'Insert').click();
  await finish(figure);
  await expect(captionOf(figure)).toContainText('Key 42 already exists');
});

test('tree/page-recovery: the choice of surviving writes changes the outcome', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.goto('tree/page-recovery/');
  const figure = await startFigure(page, 'overwrite');
  for (const name of ['Cut the power', 'Restart']) await press(button(figure, name), hasTouch);
  await finish(figure);
  await expect(captionOf(figure)).toContainText('$30 has disappeared');
  expect(page.workers()).toEqual([]);
  await figure.getByLabel('Unsynced writes').selectOption('none');
  await finish(figure);
  await expect(captionOf(figure)).toContainText('has had no effect');
});

test('tree/page-recovery: the exercise can be solved with its controls', async ({ page }) => {
  await page.goto('tree/page-recovery/');
  const figure = await startFigure(page, 'weaken-syncs');
  const pressAll = async (...names: string[]) => {
    for (const name of names) {
      await button(figure, name).click();
      await finish(figure);
    }
  };
  await figure.getByLabel('Unsynced writes').selectOption('database');
  await figure.getByLabel('synchronous').selectOption('NORMAL');
  await pressAll('Transfer', 'Cut the power', 'Restart');
  await figure.getByLabel('synchronous').selectOption('OFF');
  await pressAll('Transfer', 'Checkpoint');
  await seek(figure, Number(await figure.getByRole('slider').getAttribute('max')) - 3);
  await pressAll('Cut the power', 'Restart');
  await expect(verdictOf(page, 'page-recovery/weaken-syncs')).toContainText(
    'no log could repair it',
  );
});
