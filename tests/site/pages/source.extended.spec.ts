// Follows a chapter's listing to the source pages, and a name from there to its declaration.

import { expect } from '@playwright/test';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

test('a listing leads to its file, which links to other files and back to the chapter', {
  tag: '@phone',
}, async ({ watched: page }) => {
  await page.goto('distribution/election/');
  const listing = page.locator('[data-listing-symbol="decideVote"]');
  await expect(listing).toContainText("return 'voted already'");
  // The link cancels this download, as it can any script that the page loads when it is idle.
  await page.route('**/pending.js', () => {});
  await page.evaluate("void import('./pending.js').catch(() => {})");
  await listing.getByRole('link', { name: 'engine/raft/candidate.ts' }).click();
  await expect(page.locator('.line', { hasText: 'function decideVote' })).toBeInViewport();
  expect(await overflowPx(page)).toBe(0);
  expect(await violations(page)).toEqual([]);

  const main = page.getByRole('main');
  await expect(main.getByRole('link', { name: 'Leader election' })).toBeVisible();
  await main.getByRole('link', { name: 'becomeLeader' }).first().click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('raft/leader.ts');
  await expect(page.locator('.line', { hasText: 'function becomeLeader' })).toBeInViewport();
  await expect(page.locator('a[rel="next"]')).toHaveText('raft/replicate.ts');
});

test('a step of a path leads to its function', { tag: '@phone' }, async ({ page }) => {
  await page.goto('source/');
  expect(await overflowPx(page)).toBe(0);
  await page.getByRole('link', { name: 'CoordinatorRequestHandler.#append' }).click();
  await expect(page.locator('.line', { hasText: '#append(raft: Raft' })).toBeInViewport();
});
