// Walks the tour from the home page to the challenges, pressing the button that each stop names.

import { expect, test } from '@playwright/test';
import { stops } from '../../../src/site/tour.ts';
import { press } from '../../support/browser/figure.ts';
import { overflowPx, violations, watchForTrouble } from '../../support/browser/pages.ts';

test('the tour leads through every stop', { tag: '@phone' }, async ({ page, hasTouch }) => {
  test.slow();
  const trouble = watchForTrouble(page);
  await page.goto('');
  await press(page.getByRole('link', { name: 'Take the tour' }), hasTouch);
  for (const [index, stop] of stops.entries())
    await test.step(stop.title, async () => {
      const heading = page.getByRole('heading');
      await expect(heading.first()).toHaveText(`${index + 1} of ${stops.length} ${stop.title}`);
      const figure = page.locator('.figure:visible');
      await expect(figure).toHaveAttribute('data-state', 'ready');
      expect(await overflowPx(page)).toBe(0);
      if (index === 0) expect(await violations(page)).toEqual([]);

      const button = figure.locator('[data-primary]:visible');
      await expect(button).toHaveText(stop.press);
      await expect(button).toBeInViewport();
      const caption = figure.locator('.figure-caption');
      const before = (await caption.textContent()) ?? '';
      await press(button, hasTouch);
      await expect(caption).not.toHaveText(before);

      const next = page.locator('.tour-steps .next');
      await expect(next).toBeInViewport();
      await press(next, hasTouch);
    });
  await expect(page.getByRole('heading', { name: 'Break the bank', exact: true })).toBeInViewport();
  expect(trouble).toEqual([]);
});

test('an unknown stop shows the figure with a link to its chapter', async ({ page }) => {
  await page.goto('tree/skip-list/?tour=99');
  await expect(page.locator('.figure:visible')).toHaveCount(1);
  await expect(page.getByRole('link', { name: 'in the FerrisDB book' })).toBeVisible();
});

test('a link with the former number of a stop still shows that stop', async ({ page }) => {
  await page.goto('durability/acknowledged-writes/?tour=1');
  await expect(page.locator('.tour-stop h1')).toHaveText(/^2 of \d+ Lose an acknowledged write/);
});
