// Tests a copy of the site that is hosted at a location that it was not built for.

import { expect, test } from '@playwright/test';
import { base, outDir } from '../../../scripts/build/address.mjs';
import { SiteServer } from '../../../scripts/site-server.ts';

test('the home page explains what to do when served from the wrong base path', async ({ page }) => {
  const site = new SiteServer(outDir, '/');
  await site.start();
  try {
    await page.goto(site.home);
    await expect(page.getByRole('alert')).toContainText(`built for the folder ${base}`);
    await expect(page.getByRole('alert')).toContainText('BASE_PATH=/ npm run build');
  } finally {
    await site.stop();
  }
});
