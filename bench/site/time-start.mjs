// node bench/site/time-start.mjs CHECKOUT PAGE...
//
// Runs `npm start` in a checkout, which installs missing packages, and prints the seconds until
// Chromium shows the home page. It then visits each page in turn, such as `tree/compaction/`, and
// prints the seconds until its first figure responds. Use a new clone, because the server caches its
// work. This script needs process groups, so it does not run on Windows.

import { spawn } from 'node:child_process';
import { chromium } from 'playwright';
import { base } from '../../scripts/build/address.mjs';
import { testLaunchOptions } from '../../scripts/chromium.mjs';

const PORT = 4340;
const HOME = `http://localhost:${PORT}${base}`;
const [checkout, ...paths] = process.argv.slice(2);

/** @param {string} name @param {() => Promise<unknown>} work */
async function time(name, work) {
  const startMs = performance.now();
  await work();
  console.log(`${((performance.now() - startMs) / 1000).toFixed(1).padStart(6)} s  ${name}`);
}

/** Resolves when the server prints its address. @returns {Promise<void>} */
function startServer() {
  const server = spawn(`npm start -- -- --ignore-lock --port ${PORT}`, {
    shell: true,
    cwd: checkout,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  process.on('exit', () => server.exitCode === null && process.kill(-server.pid));
  return new Promise((resolve, reject) => {
    server.stdout.on('data', (text) => text.includes('localhost:') && resolve());
    server.on('exit', (code) => reject(new Error(`npm start exited with code ${code}`)));
  });
}

/** Runs in the page. Hovers over the first figure, and reports whether it is ready. */
function isFigureReady() {
  const figure = document.querySelector('[data-figure], [data-state]');
  figure?.scrollIntoView();
  figure?.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
  return figure === null || (!figure.closest('[ssr]') && figure.dataset.state !== 'loading');
}

const browser = await chromium.launch(await testLaunchOptions());
const page = await browser.newPage({ viewport: { width: 1440, height: 790 } });
page.setDefaultTimeout(120_000);
page.on('pageerror', (error) => console.error(error.message));

/** @param {string} path */
async function visit(path) {
  const response = await page.goto(HOME + path);
  if (response?.ok() === false) throw new Error(`${HOME}${path} has status ${response.status()}`);
}

await time('the home page', () => startServer().then(() => visit('')));
for (const path of paths)
  await time(path, async () => {
    await visit(path);
    await page.waitForFunction(isFigureReady, undefined, { polling: 50 });
  });
await browser.close();
process.exit();
