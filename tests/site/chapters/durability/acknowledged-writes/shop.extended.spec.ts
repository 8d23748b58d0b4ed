// Tests the shop figure of "Acknowledged writes" by mouse, touch and keyboard. The checks that apply
// to every figure are in pages-in-depth.long.spec.ts.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { shop } from '../../../../../src/chapters/durability/acknowledged-writes/shop/scenario.ts';
import { expectCaptionAfter } from '../../../../support/browser/captions.ts';
import {
  captionOf as caption,
  type Hooked,
  moment,
  toTheEnd,
} from '../../../../support/browser/figure.ts';
import { start } from '../../../../support/browser/pages.ts';
import { captionFor, promptOf } from '../../../../support/captions.ts';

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
  await expect(caption(figure)).toHaveText(promptOf(shop));
  await expect(figure.locator('[data-medium="memory"] [data-part="record-4"]')).toBeVisible();
  await expect(figure.locator('[data-medium="disk"] [data-part^="record-"]')).toHaveCount(3);
  const press = async (name: string) => {
    const button = figure.getByRole('button', { name });
    await (isMobile ? button.tap() : button.click());
    await toTheEnd(figure);
  };
  await press('Cut the power');
  await expectCaptionAfter(caption(figure), shop, [{ do: 'cut' }]);
  await expect(figure.getByRole('region', { name: 'Machine, without power' })).toContainText(
    'erased by the power cut',
  );
  await press('Turn it on again');
  await expectCaptionAfter(caption(figure), shop, [{ do: 'cut' }, { do: 'restart' }]);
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
  await expectCaptionAfter(caption(figure), shop, [{ do: 'cut' }]);
  const on = figure.getByRole('button', { name: 'Turn it on again' });
  await on.focus();
  await page.keyboard.press('Enter');
  const ahead = await figure.evaluate((root) =>
    (root as unknown as Hooked).ferrisFigure.sentencesAhead(),
  );
  const play = [{ do: 'cut', after: 5 }, { do: 'restart' }] as const;
  expect(ahead).toContain(captionFor(shop, { play, step: -2 }));
  await scrubber.focus();
  await page.keyboard.press('Home');
  await expect(caption(figure)).toHaveText(captionFor(shop, { at: 0 }));
});

test('a link to a crash shows the same crash, even at its former address on the home page', async ({
  page,
  browser,
}) => {
  const figure = await openShop(page);
  await figure.getByRole('button', { name: 'Cut the power' }).click();
  await expectCaptionAfter(caption(figure), shop, [{ do: 'cut' }]);
  await figure.getByRole('button', { name: 'Share' }).click();
  await expect.poll(() => page.evaluate(() => location.hash)).toContain('#f=crash.');
  const { state } = await moment(figure);

  const context = await browser.newContext();
  const other = await openShop(await context.newPage(), new URL(page.url()).hash);
  await expectCaptionAfter(caption(other), shop, [{ do: 'cut' }]);
  expect((await moment(other)).state).toBe(state);
  await context.close();
});
