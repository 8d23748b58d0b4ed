// Tests that a second build of the site loads when served from `/`. One page per directory is
// enough, because the base path affects only what pages share, and links are checked separately.

import { existsSync } from 'node:fs';
import { expect } from '@playwright/test';
import { builtPages, readToTheEnd } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

test.skip(!existsSync('dist-root'), 'dist-root is missing; npm test -- --tier=long builds it');

const folders = new Map(builtPages().map((page) => [page.path.split('/')[0], page]));

for (const { path, name } of folders.values()) {
  test(`${name}: loads cleanly when the site is served from /`, async ({ watched: page }) => {
    await page.goto(path);
    await readToTheEnd(page);
    await expect(page.locator('h1')).toHaveCount(1);
  });
}
