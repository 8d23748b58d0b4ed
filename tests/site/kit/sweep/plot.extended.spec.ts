// Tests a sweep's plot: canceling a measurement, and keyboard navigation.

import { expect, test } from '@playwright/test';
import { press, startSweep } from '../../../support/browser/figure.ts';

const PAGE = 'distribution/messages/';

test('a sweep can be canceled and restarted', async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const plot = await startSweep(page, 'false-suspicions');
  // The worker's script arrives only after the sweep has been canceled.
  const { promise: canceled, resolve: release } = Promise.withResolvers<void>();
  await page.route(/sweep-worker/, (route) => canceled.then(() => route.continue()));
  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await press(plot.getByRole('button', { name: 'Cancel' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'cancelled');
  await expect(plot.getByRole('status')).toContainText('Canceled after');
  release();
  await press(plot.getByRole('button', { name: 'Measure it here' }), hasTouch);
  await expect(plot).toHaveAttribute('data-phase', 'done');
});

test('the points of a plot are one tab stop, navigated with the arrow keys', async ({ page }) => {
  await page.goto(PAGE);
  const plot = await startSweep(page, 'false-suspicions');
  await plot.getByLabel('Shown').focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('ArrowRight');
  await expect(plot.locator('a[data-place="1"]')).toBeFocused();
  await expect(plot.locator('.where')).toContainText('timeout: 80 ms');
  await page.keyboard.press('Tab');
  await expect(plot.getByText('Open this run')).toBeFocused();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-figure="messages"] .monitor').first()).toContainText(
    'timeout 80 ms',
  );
});
