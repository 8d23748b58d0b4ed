// Tests the site under accessibility settings: forced colors, and zoom that leaves little height.

import { expect, type Page, test } from '@playwright/test';
import { startFigure } from '../../support/browser/figure.ts';

const styleOf = (page: Page, selector: string, property: string) =>
  page
    .locator(selector)
    .first()
    .evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), property);

test('in forced colors hatching, solid fills and the selected tab are drawn', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await page.goto('distribution/election/');
  const figure = await startFigure(page, 'election');
  const tabs = await figure
    .locator('.figure-tab')
    .evaluateAll((all) => all.map((tab) => getComputedStyle(tab).borderBottomColor));
  expect(new Set(tabs).size, 'the selected tab has another line').toBe(2);
  expect(await styleOf(page, '.scrubber', 'height')).not.toBe('0px');
  const hatched = await figure.locator('.action[data-kind="fault"]').count();
  if (hatched > 0)
    expect(await styleOf(page, '.action[data-kind="fault"]', 'background-image')).not.toBe('none');
  const line = await figure
    .locator('.scrubber-line')
    .evaluate((element) => getComputedStyle(element, '::before').backgroundImage);
  expect(line).toContain('gradient');
});

test('at a zoom of 400% the bars scroll away with the page', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await page.goto('tree/compaction/');
  await page.evaluate(() => window.scrollTo({ top: 600, behavior: 'instant' }));
  for (const bar of ['header.header', 'nav.sidebar > .menu'])
    await expect(page.locator(bar), bar).not.toBeInViewport();
});

test('a drawing prints with its fills, on which its text can be white', async ({ page }) => {
  await page.goto('durability/recovery/');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.figure-stage .entry').first()).toHaveCSS(
    'print-color-adjust',
    'exact',
  );
});

test('a chapter prints light, with its details and no controls, and is then restored', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('distribution/election/');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await expect(page.locator('.deep-dive:not([open]), .transport:visible')).toHaveCount(0);
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('.deep-dive[open]')).toHaveCount(0);
});

test.describe('on a phone held sideways', () => {
  test.use({ viewport: { width: 844, height: 340 }, hasTouch: true });

  for (const path of ['distribution/election/', 'sql/indexes/'])
    test(`${path}: a cue shows its whole drawing`, async ({ page }) => {
      await page.goto(path);
      await page.locator('.cue:not([data-name])').first().click();
      for (const part of ['.figure-stage', '.figure-caption'])
        await expect(page.locator(`[data-sheet] ${part}`)).toBeInViewport({ ratio: 0.99 });
    });
});
