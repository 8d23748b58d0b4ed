// node bench/site/storage-lab.mjs        `npm run build` first
//
// Measures the storage lab's response with at least 200 keys in its store: the time from a click
// until the end of the frame that shows its first event. Each row is the median of nine presses,
// all from the same position.

import { chromium } from 'playwright';
import { base, outDir } from '../../scripts/build/address.mjs';
import { launchOptions } from '../../scripts/chromium.mjs';
import { SiteServer } from '../../scripts/site-server.ts';

/** Runs in the page. */
async function measure(figure) {
  const player = figure.ferrisFigure;
  const paint = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const lab = await globalThis.ferrisdb.figure();
  while ((await lab.scan({ limit: 200 })).length < 200) {
    player.act({ do: 'many' });
    player.seek(player.length);
  }
  const { place, length } = player;
  const rows = [`${length} events`];
  for (const button of figure.querySelectorAll('form button:not([data-primary])')) {
    const timesMs = [];
    for (let press = 0; press < 9; press++) {
      player.restore(place);
      await new Promise((done) => setTimeout(done, 300));
      const startMs = performance.now();
      button.click();
      await paint();
      timesMs.push(performance.now() - startMs);
    }
    rows.push(
      `${button.textContent.trim().padEnd(14)} ${timesMs.sort((a, b) => a - b)[4].toFixed(0)} ms`,
    );
  }
  return rows.join('\n');
}

const site = new SiteServer(outDir, base);
await site.start();
const browser = await chromium.launch(await launchOptions());
const page = await browser.newPage({ viewport: { width: 1440, height: 790 } });
await page.goto(`${site.home}lab/storage/`);
console.log(await page.locator('.figure[data-state="ready"]').evaluate(measure));
await browser.close();
await site.stop();
