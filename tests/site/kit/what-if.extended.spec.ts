// The what-if figures in a browser. Their claims are tested in what-if.test.ts.

import { globSync } from 'node:fs';
import { expect, type Locator, test } from '@playwright/test';
import { overflowPx, switchTheme, THEMES, violations } from '../../support/browser/pages.ts';

const PAGES = globSync('*/*/what-if.ts', { cwd: 'src/chapters' }).map((path) =>
  path.replaceAll('\\', '/').replace('/what-if.ts', ''),
);
const PHONE = { width: 390, height: 700 };
const answerOf = (figure: Locator) => figure.locator('.answer:visible');
const heightOf = async (element: Locator) => (await element.boundingBox())!.height;

test.use({ viewport: PHONE, hasTouch: true });

for (const path of PAGES)
  test(`${path}: the what-if figure fits with its paragraph, and announces each position`, async ({
    page,
  }) => {
    await page.goto(`${path}/`);
    const figures = await page.locator('p + .what-if').all();
    expect(figures).not.toHaveLength(0);
    await expect(page.locator('.what-if + .still')).toHaveCount(0);
    for (const [nth, figure] of figures.entries()) {
      const slider = figure.getByRole('slider');
      await expect(slider).toBeEnabled();
      const paragraph = page.locator('p:has(+ .what-if)').nth(nth);
      const height = await heightOf(figure);
      const room = PHONE.height - (await heightOf(page.locator('header').first()));
      expect(height + (await heightOf(paragraph)) + 20).toBeLessThan(room);

      await slider.press('Home');
      for (const [index, stop] of (
        await figure.locator('[data-stop]').allTextContents()
      ).entries()) {
        const answer = await answerOf(figure).textContent();
        expect(answer).not.toMatch(/undefined|NaN/);
        await expect(slider).toHaveAttribute('aria-valuetext', `${stop}: ${answer}`);
        await expect(figure.locator('.drawing').nth(index)).toBeVisible();
        expect(await heightOf(figure)).toBe(height);
        await slider.press('ArrowRight');
      }
    }
    for (const theme of THEMES) {
      await switchTheme(page, theme);
      await expect.poll(() => violations(page, { include: '.what-if' })).toEqual([]);
    }
    await page.setViewportSize({ ...PHONE, width: 320 });
    expect(await overflowPx(page)).toBe(0);
    for (const figure of figures)
      expect(await figure.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  });

test('a tap on an outcome and a drag select a position, and Back leaves them in agreement', async ({
  page,
}) => {
  await page.goto('distribution/election/');
  const figure = page.locator('.what-if');
  await figure.locator('.outcome[data-good="true"]').tap();
  await expect(answerOf(figure)).toContainText('the only leader');

  const { x, y, width, height } = (await figure.getByRole('slider').boundingBox())!;
  await page.mouse.move(x + width / 3, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2);
  await expect(answerOf(figure)).toContainText('5 votes');
  await page.mouse.up();

  await figure.getByRole('link').click();
  await expect(page.locator('main')).toContainText('Math.floor(count / 2) + 1');
  await page.goBack();
  const needed = 2 + Number(await figure.getByRole('slider').inputValue());
  await expect(answerOf(figure)).toContainText(`${needed} votes`);
});

test('a finger drags the slider sideways, and scrolls past it without changing it', async ({
  page,
}) => {
  await page.goto('distribution/election/');
  const slider = page.locator('.what-if').getByRole('slider');
  await expect(slider).toBeEnabled();
  await slider.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const session = await page.context().newCDPSession(page);
  const swipeFromLeftEnd = async (right: number, down: number) => {
    const { x, y, height } = (await slider.boundingBox())!;
    for (let step = 0; step <= 10; step++)
      await session.send('Input.dispatchTouchEvent', {
        type: step === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: x + 10 + (right * step) / 10, y: y + height / 2 + (down * step) / 10 }],
      });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  await swipeFromLeftEnd(200, 0);
  await expect(slider).toHaveValue('3');
  const before = await page.evaluate(() => scrollY);
  await swipeFromLeftEnd(0, -150);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(before);
  await expect(slider).toHaveValue('3');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a figure shows the failure and every outcome, also in print', async ({ page }) => {
    await page.goto('distribution/election/');
    const figure = page.locator('.what-if');
    await expect(figure.getByRole('slider')).toBeDisabled();
    for (const media of ['screen', 'print'] as const) {
      await page.emulateMedia({ media });
      await expect(answerOf(figure)).toContainText('both lead');
      await expect(figure.locator('.outcome:visible')).toHaveText(['two', 'one', 'none']);
    }
  });
});
