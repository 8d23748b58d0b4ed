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
// With the data saver on, the cluster stays on its first frame, which has coins in flight.
await page.addInitScript(() =>
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
);
await page.goto(address);
await page.evaluate(() => document.fonts.ready);
await page.screenshot({ path: 'docs/screenshot.png', style: '.start { opacity: 0 }' });
await browser.close();
