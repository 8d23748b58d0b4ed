// Tests what a host of the site relies on: the warning about a wrong base path, and the notices.

import { globSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { base, outDir } from '../../../scripts/build/address.mjs';
import { SiteServer } from '../../../scripts/site-server.ts';

test('the home page explains what to do when served from the wrong base path', async ({ page }) => {
  const site = new SiteServer(outDir, '/');
  await site.start();
  try {
    await page.goto(site.home);
    await expect(page.getByRole('alert')).toContainText(`built for the folder ${base}`);
    await expect(page.getByRole('alert')).toContainText('npm run build BASE_PATH=""');
  } finally {
    await site.stop();
  }
});

test('the footer links to the notices of everything that the site serves', async ({ page }) => {
  await page.goto('start/status/');
  await page.getByRole('link', { name: 'Third-party notices' }).click();
  const notices = page.locator('pre');
  for (const name of [
    'svelte',
    '@codemirror/view',
    'd3-format',
    'acorn',
    'idb',
    'papaparse',
    'pagefind',
  ])
    await expect(notices).toContainText(new RegExp(`^${name} \\d.*\\n=+\\n\\n\\w`, 'm'));
  for (const text of [
    'PostgreSQL Global Development Group',
    'SIL OPEN FONT LICENSE',
    '© 2023 Adobe',
  ])
    await expect(notices).toContainText(text);
  expect(globSync('**/*.packages', { cwd: outDir })).toEqual([]);
});
