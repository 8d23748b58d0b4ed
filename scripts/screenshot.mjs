// node scripts/screenshot.mjs [address]      default http://localhost:4321/ferrisdb/
//
// Takes the README's screenshot from a running site: the first screen of the home page.

import { chromium } from 'playwright';
import { launchOptions } from './browsers.mjs';

const address = process.argv[2] ?? 'http://localhost:4321/ferrisdb/';
const browser = await chromium.launch(await launchOptions());
const page = await browser.newPage({
  viewport: { width: 1240, height: 790 },
  colorScheme: 'light',
});
await page.goto(address);
await page.evaluate(() => document.fonts.ready);
await page.getByRole('button', { name: 'Pause' }).waitFor();
await page.screenshot({ path: 'docs/screenshot.png' });
await browser.close();
