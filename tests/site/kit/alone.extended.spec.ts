// A figure outside its page: embedded in another page, full screen, and saved as an image.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Locator, type Page, test } from '@playwright/test';
import {
  moment,
  openShare,
  press,
  seek,
  startFigure,
  startSweep,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { start, watchForTrouble } from '../../support/browser/pages.ts';

const ID = 'election';

async function shareMidway(page: Page) {
  await page.goto('distribution/election/');
  const figure = await startFigure(page, ID);
  await seek(figure, Math.floor((await moment(figure)).length / 2));
  await openShare(figure);
  return figure;
}

async function embedCodeOf(figure: Locator): Promise<string> {
  await figure.getByRole('button', { name: 'Embed' }).click();
  return figure.getByRole('textbox', { name: 'Embed code' }).inputValue();
}

/** Opens a page on another origin that contains the code. */
async function openBlog(page: Page, code: string): Promise<void> {
  // Otherwise the browser would request an icon after the server has closed.
  const icon = '<link rel="icon" href="data:,">';
  const body = `${icon}<div style="height: 500px"></div>${code}<div style="height: 2000px"></div>`;
  const blog = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'text/html', connection: 'close' }).end(body);
  });
  await once(blog.listen(0, '127.0.0.1'), 'listening');
  await page.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`);
  blog.close();
}

test('an embed on another site shows the same position, and does not scroll it', async ({
  page,
}) => {
  const figure = await shareMidway(page);
  const shared = await moment(figure);
  await openBlog(page, await embedCodeOf(figure));
  const frame = page.frameLocator('iframe');
  const embedded = frame.locator('.figure:visible');
  await expect(embedded).toHaveAttribute('data-state', 'ready');
  expect(await moment(embedded)).toEqual(shared);
  await expect(frame.locator('h1')).toBeHidden();
  await expect(frame.getByRole('link', { name: 'in the FerrisDB book' })).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test('an embed works, and follows the color scheme, where storage is blocked', {
  tag: '@long',
}, async ({ page, baseURL }) => {
  const trouble = watchForTrouble(page);
  await page.emulateMedia({ colorScheme: 'light' });
  // In a sandboxed frame, reading `localStorage` throws, as it does if third-party data is blocked.
  const address = `${baseURL}distribution/election/?embed`;
  await openBlog(page, `<iframe sandbox="allow-scripts" height="800" src="${address}"></iframe>`);
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.figure:visible')).toHaveAttribute('data-state', 'ready');
  expect.soft(trouble).toEqual([]);
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'light');
});

test('full screen enlarges the same run, and keeps what happens there', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  if (!hasTouch) await page.setViewportSize({ width: 1920, height: 1080 });
  const figure = await shareMidway(page);
  const before = await moment(figure);
  const widthPx = (await figure.boundingBox())?.width ?? 0;
  await press(figure.getByRole('button', { name: 'Full screen', exact: true }), hasTouch);
  const exit = figure.getByRole('button', { name: 'Exit full screen' });
  await expect(exit).toBeInViewport();
  await expect(figure).toBeInViewport({ ratio: 0.99 });
  expect((await figure.boundingBox())?.width).toBeGreaterThanOrEqual(
    widthPx * (hasTouch ? 1 : 1.3),
  );
  expect(await moment(figure)).toEqual(before);

  await press(figure.locator('[data-primary]'), hasTouch);
  await toTheEnd(figure);
  const after = await moment(figure);
  expect(after.hash).not.toBe(before.hash);
  if (hasTouch) await exit.tap();
  else await page.keyboard.press('Escape');
  await expect(exit).toHaveCount(0);
  await expect(figure).toBeInViewport();
  expect(await moment(figure)).toEqual(after);
  await expect(page.locator('[inert] h1')).toHaveCount(0);
});

for (const path of ['sql/locks/', 'lab/database/'])
  test(`the embed of ${path} fits a text column and a phone`, async ({ page }) => {
    await page.goto(path);
    const figure = page.locator('main .figure').first();
    await start(figure);
    await figure.getByRole('button', { name: 'Share' }).click();
    await openBlog(page, await embedCodeOf(figure));
    const frame = page.frameLocator('iframe');
    await expect(frame.locator('.figure:visible')).toHaveAttribute('data-state', 'ready');
    for (const width of [716, 390]) {
      await page.setViewportSize({ width, height: 800 });
      const clippedPx = () =>
        frame.locator('html').evaluate((root) => root.scrollHeight - root.clientHeight);
      await expect.poll(clippedPx).toBeLessThanOrEqual(1);
    }
  });

test('an embed fills a projector, and obeys a remote', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('distribution/election/?embed');
  const figure = page.locator('.figure:visible');
  await expect(figure).toHaveAttribute('data-state', 'ready');
  await expect(figure).toBeInViewport({ ratio: 0.99 });
  const { width, height } = (await figure.boundingBox())!;
  expect(Math.max(width / 1920, height / 1080)).toBeGreaterThan(0.9);
  const before = await moment(figure);
  await page.keyboard.press('PageDown');
  await expect.poll(() => moment(figure)).not.toEqual(before);
  await page.keyboard.press('PageUp');
  await expect.poll(async () => (await moment(figure)).cursor).toBe(before.cursor);
});

test('Save image downloads a PNG file of the figure', async ({ page, baseURL }) => {
  const figure = await shareMidway(page);
  const footer = await page.evaluateHandle(() => {
    const texts: string[] = [];
    CanvasRenderingContext2D.prototype.fillText = (text) => void texts.push(text);
    return texts;
  });
  const downloading = page.waitForEvent('download');
  await figure.getByRole('button', { name: 'Save image' }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(/^[a-z-]+\.png$/);
  const png = readFileSync(await download.path());
  expect(png.toString('latin1', 1, 4)).toBe('PNG');
  expect(png.readUInt32BE(16)).toBe(Math.floor(2 * ((await figure.boundingBox())?.width ?? 0)));
  expect(png.length, 'a blank image would be tiny').toBeGreaterThan(30_000);
  expect(await footer.jsonValue()).toEqual(['FerrisDB', baseURL?.replace(/\/$/, '')]);
  await expect(figure.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('a figure without a player can be embedded, and its points open their runs', async ({
  page,
}) => {
  await page.goto('distribution/messages/');
  const chart = await startSweep(page, 'false-suspicions');
  await chart.getByRole('button', { name: 'Share' }).click();
  const code = await embedCodeOf(chart);

  await page.goto(/src="(.*?)"/.exec(code)?.[1] ?? '');
  const shown = page.locator('.figure:visible');
  await expect(shown).toHaveAttribute('data-sweep');
  await shown.locator('a[href^="#f="]').first().click();
  await expect(shown).toHaveAttribute('data-state', 'ready');
});

test('a page without a figure ignores ?embed', async ({ page }) => {
  await page.goto('reference/faq/?embed');
  await expect(page.locator('h1')).toBeVisible();
});
