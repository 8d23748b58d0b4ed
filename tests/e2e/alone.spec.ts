// A figure outside its page: embedded in another page, full screen, and saved as an image.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Page, test } from '@playwright/test';
import { moment, press, seek, share, startFigure } from './figure.ts';

const ID = 'election';

async function shareMidway(page: Page) {
  await page.goto('distribution/election/');
  const figure = await startFigure(page, ID);
  await seek(figure, Math.floor((await moment(figure)).length / 2));
  await share(figure);
  return figure;
}

test('an embed on another site shows the same position, and does not scroll it', async ({
  page,
}) => {
  const figure = await shareMidway(page);
  const shared = await moment(figure);
  await figure.getByRole('button', { name: 'Embed' }).click();
  const code = await figure.getByRole('textbox', { name: 'Embed code' }).inputValue();

  const body = `<div style="height: 500px"></div>${code}<div style="height: 2000px"></div>`;
  const blog = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'text/html', connection: 'close' }).end(body);
  });
  await once(blog.listen(0, '127.0.0.1'), 'listening');
  await page.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`);
  blog.close();
  const frame = page.frameLocator('iframe');
  const embedded = frame.locator('.figure:visible');
  await expect(embedded).toHaveAttribute('data-state', 'ready');
  expect(await moment(embedded)).toEqual(shared);
  await expect(frame.locator('h1')).toBeHidden();
  await expect(frame.getByRole('link', { name: 'in the FerrisDB book' })).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test('full screen shows the same position and can be closed', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await shareMidway(page);
  await press(figure.getByRole('button', { name: 'Full screen' }), hasTouch);
  const shown = page.frameLocator('dialog iframe').locator('.figure:visible');
  await expect(shown).toHaveAttribute('data-state', 'ready');
  expect(await moment(shown)).toEqual(await moment(figure));
  if (hasTouch) await page.getByRole('button', { name: 'Exit' }).tap();
  else await page.keyboard.press('Escape');
  await expect(page.locator('dialog iframe')).toHaveCount(0);
});

test('Save image downloads a PNG file of the figure', async ({ page }) => {
  const figure = await shareMidway(page);
  const downloading = page.waitForEvent('download');
  await figure.getByRole('button', { name: 'Save image' }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(/^[a-z-]+\.png$/);
  const png = readFileSync(await download.path());
  expect(png.toString('latin1', 1, 4)).toBe('PNG');
  expect(png.readUInt32BE(16)).toBe(Math.floor(2 * ((await figure.boundingBox())?.width ?? 0)));
  expect(png.length, 'a blank image would be tiny').toBeGreaterThan(30_000);
  await expect(figure.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('a figure without a player can be embedded, and its points open their runs', async ({
  page,
}) => {
  await page.goto('tree/compaction/');
  const chart = page.locator('[data-trade-off]');
  await chart.getByRole('button', { name: 'Share' }).click();
  await chart.getByRole('button', { name: 'Embed' }).click();
  const code = await chart.getByRole('textbox', { name: 'Embed code' }).inputValue();

  await page.goto(/src="(.*?)"/.exec(code)?.[1] ?? '');
  const shown = page.locator('.figure:visible');
  await expect(shown).toHaveAttribute('data-trade-off');
  await shown.locator('a[href^="#f="]').first().click();
  await expect(shown).toHaveAttribute('data-state', 'ready');
});

test('a page without a figure ignores ?embed', async ({ page }) => {
  await page.goto('reference/faq/?embed');
  await expect(page.locator('h1')).toBeVisible();
});
