// Works through an incident of the live cluster. Unit tests cover every incident's remedies.

import { expect, type Locator } from '@playwright/test';
import { PROGRESS_KEY } from '../../../src/kit/page/progress-key.ts';
import type { LivePlayer } from '../../../src/kit/play/live-player.svelte.ts';
import type { DatabaseSource } from '../../../src/labs/live/run/database-source.svelte.ts';
import { press } from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

type Hooked = HTMLElement & { readonly ferrisFigure: LivePlayer<DatabaseSource> };

/** Pauses, and advances virtual time. */
const advance = (figure: Locator, ms: number) =>
  figure.evaluate(async (root, ticks) => {
    const player = (root as unknown as Hooked).ferrisFigure;
    await player.settle();
    player.pause();
    player.source.run.advance(ticks);
    player.source.run.publish();
  }, ms * 1_000);

test('an incident is diagnosed, resolved and recorded', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // The incident is chosen before the figure's script arrives.
  const { promise: chosen, resolve: release } = Promise.withResolvers<void>();
  await page.route(/\/LiveCluster\.(svelte|.*\.js)$/, (route) =>
    chosen.then(() => route.continue()),
  );
  await page.goto('lab/database/');
  const figure = page.locator('[data-live]');
  await figure.getByLabel('Scenario').focus();
  await figure.getByLabel('Scenario').selectOption('live-slow-disk');
  release();
  const panel = figure.getByRole('region', { name: 'Incident' });
  const verdict = panel.getByRole('status');
  const apply = (name: string) => press(panel.getByRole('button', { name }), hasTouch);
  const stored = () => page.evaluate((key) => localStorage.getItem(key), PROGRESS_KEY);
  await expect(panel.getByRole('row', { name: /^A leader/ })).toContainText('110 ms');
  await expect(figure.getByText('Alert', { exact: true })).toBeInViewport();
  await expect(panel.getByRole('group', { name: 'Remedies' })).toBeInViewport({ ratio: 1 });

  await apply('Replace S2’s disk');
  await advance(figure, 2_200);
  await expect(verdict).toContainText(/^Not resolved\..*no request waited for it/);
  await press(panel.getByText('Hint 1 of 3'), hasTouch);
  await expect(panel.getByText('Hint 2 of 3')).toBeVisible();
  expect(await overflowPx(page)).toBe(0);
  expect(await violations(page, { include: '.incident' })).toEqual([]);

  await apply('Transfer leadership');
  await advance(figure, 3_000);
  await expect(verdict).toContainText(/^Mitigated\..*A’s disk is still slow/);
  expect(await stored()).not.toContain('solved');

  await apply('Replace A’s disk');
  await advance(figure, 2_000);
  await expect(verdict).toContainText('Resolved. You chose to replace A’s disk.');
  await expect(panel.getByRole('link', { name: 'Log replication' })).toBeVisible();
  await expect.poll(stored).toMatch(/"database\/incident-slow-disk":\{[^}]*"solved"/);
});

test('a chapter’s link opens its incident', async ({ page }) => {
  await page.goto('distribution/ranges/');
  await page.locator('main a[href*="?incident="]').click();
  const figure = page.locator('[data-live]');
  await expect(figure.getByLabel('Scenario')).toHaveValue('live-hot-range');
  await expect(figure.getByText('Alert', { exact: true })).toBeInViewport();
});
