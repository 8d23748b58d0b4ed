// Tests the shop figure of "Acknowledged writes" by mouse, touch and keyboard. The checks that apply
// to every figure are in pages-in-depth.long.spec.ts.

import { expect, type Locator, type Page, test } from '@playwright/test';
import {
  captionOf as caption,
  type Hooked,
  moment,
  toTheEnd,
} from '../../../../support/browser/figure.ts';
import { start } from '../../../../support/browser/pages.ts';

/** The figure, still, at its poster: three orders confirmed, the fourth in the log. */
async function openShop(page: Page, path = 'durability/acknowledged-writes/'): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(path, { waitUntil: 'commit' });
  const figure = page.locator('[data-figure="crash"]');
  await expect(figure).toBeAttached();
  await start(figure);
  return figure;
}

test('acknowledged orders survive a power cut', { tag: '@phone' }, async ({ page, isMobile }) => {
  const figure = await openShop(page);
  await expect(caption(figure)).toContainText('writing a fourth');
  await expect(figure.locator('[data-medium="memory"] [data-part="record-4"]')).toBeVisible();
  await expect(figure.locator('[data-medium="disk"] [data-part^="record-"]')).toHaveCount(3);
  const press = async (name: string) => {
    const button = figure.getByRole('button', { name });
    await (isMobile ? button.tap() : button.click());
    await toTheEnd(figure);
  };
  await press('Cut the power');
  await expect(caption(figure)).toHaveText(
    'Memory is erased, but the log on disk still holds 3 confirmed orders. Order 4 was never confirmed. Press “Turn it on again”.',
  );
  await expect(figure.getByRole('region', { name: 'Machine, without power' })).toContainText(
    'erased by the power cut',
  );
  await press('Turn it on again');
  await expect(caption(figure)).toHaveText(
    '3 of 3 confirmed orders survived, because the store confirms an order only after it is on disk.',
  );
  await expect(figure.locator('.entries').getByRole('listitem')).toHaveCount(3);
});

test('with the keyboard alone: forward to the sync, cut, on again, and back to the start', async ({
  page,
}) => {
  const figure = await openShop(page);
  const scrubber = figure.getByRole('slider');
  await scrubber.focus();
  for (let events = 0; events < 3; events++) await page.keyboard.press('Shift+ArrowRight');
  const cut = figure.getByRole('button', { name: 'Cut the power' });
  await cut.focus();
  await page.keyboard.press('Enter');
  await expect(caption(figure)).toContainText('Memory is erased');
  const on = figure.getByRole('button', { name: 'Turn it on again' });
  await on.focus();
  await page.keyboard.press('Enter');
  const ahead = await figure.evaluate((root) =>
    (root as unknown as Hooked).ferrisFigure.sentencesAhead(),
  );
  expect(ahead).toContain('Order 4 was never confirmed, but its record survived.');
  await scrubber.focus();
  await page.keyboard.press('Home');
  await expect(caption(figure)).toContainText('Customers are about to send it orders');
});

test('a link to a crash shows the same crash, even at its former address on the home page', async ({
  page,
  browser,
}) => {
  const figure = await openShop(page);
  await figure.getByRole('button', { name: 'Cut the power' }).click();
  await expect(caption(figure)).toContainText('Memory is erased');
  await figure.getByRole('button', { name: 'Share' }).click();
  await expect.poll(() => page.evaluate(() => location.hash)).toContain('#f=crash.');
  const { state } = await moment(figure);

  const context = await browser.newContext();
  const other = await openShop(await context.newPage(), new URL(page.url()).hash);
  await expect(caption(other)).toContainText('Memory is erased');
  expect((await moment(other)).state).toBe(state);
  await context.close();
});
