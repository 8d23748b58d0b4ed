// npx node scripts/phone.mjs [--figures | --tabs | --live] [page ...]       `npm run build` first
//
// Measures the built site on a simulated mid-range phone: a CPU slowed 4 times, 150 ms of latency,
// 1.6 Mbit/s, an empty cache and gzip. It reports the median of three visits to each page:
//
//     weight        bytes fetched before any interaction
//     fonts         bytes of fonts fetched during the visit
//     first press   time from the first press in the first figure, after a few seconds of reading,
//                   until the figure moves
//     longest task  the longest main-thread task in that interval
//     frames        frames per second while the figure plays
//
// --figures briefly plays every figure of the site or of the named pages, and reports its frame
// rate and CPU time per frame; 50 frames per second allow 20 ms. --tabs also plays each of its
// tabs.
//
// --live plays the live cluster in free play and in each incident, with the map on the screen. It
// reports the same two numbers, as the median of three consecutive periods.
//
// The times depend on this machine, so compare them only within one run.

import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { base, outDir } from '../src/site/address.mjs';
import { launchOptions } from './browsers.mjs';
import { SiteServer } from './site-server.ts';

const LIVE_PAGE = 'lab/database/';
const PAGES = [
  '',
  'durability/files-sync-crash/',
  'tree/b-tree/',
  'tree/compaction/',
  'distribution/election/',
  'distribution/membership/',
];
const SLOWER = 4;
const LINE = { latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const VISITS = 3;
const READING_MS = 4000;
const PLAYING_MS = 4000;
const GLANCE_MS = 1500;
const PLAY = '[data-control="play"]';

/** Runs in the page. Records long tasks and the time of the last press. */
function watch() {
  globalThis.tasks = [];
  addEventListener('pointerdown', (event) => (globalThis.pressedMs = event.timeStamp), true);
  const note = (list) => globalThis.tasks.push(...list.getEntries());
  new PerformanceObserver(note).observe({ type: 'longtask' });
}

/**
 * Runs in the page. Keeps a figure playing, because an idle one drops no frames. @returns frames
 * per second
 */
async function play(figure, forMs) {
  const button = figure.querySelector('[data-control="play"]');
  const fromMs = await new Promise(requestAnimationFrame);
  let [count, nowMs] = [0, fromMs];
  for (; nowMs - fromMs < forMs; count++) {
    if (button.textContent.trim() === 'Play') button.click();
    nowMs = await new Promise(requestAnimationFrame);
  }
  if (button.textContent.trim() === 'Pause') button.click();
  return (count * 1000) / (nowMs - fromMs);
}

const slow = (devtools, rate) => devtools.send('Emulation.setCPUThrottlingRate', { rate });

async function openPhone(browser) {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  });
  const page = await context.newPage();
  return { page, devtools: await context.newCDPSession(page) };
}

async function visit(browser, address) {
  const { page, devtools } = await openPhone(browser);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', { offline: false, ...LINE });
  await slow(devtools, SLOWER);
  let bytes = 0;
  devtools.on('Network.loadingFinished', ({ encodedDataLength }) => {
    bytes += encodedDataLength;
  });
  await page.addInitScript(watch);
  await page.goto(address, { waitUntil: 'load' });
  await page.waitForTimeout(1000);
  const weightBytes = bytes;
  await page.evaluate(() => {
    globalThis.tasks = [];
  });
  await page.touchscreen.tap(5, 400);
  const figure = page.locator(`:is([data-figure], [data-live]):has(${PLAY})`).first();
  await figure.scrollIntoViewIfNeeded();
  await page.waitForTimeout(READING_MS);
  const button = figure.locator(PLAY);
  await button.scrollIntoViewIfNeeded();
  // The press pauses a figure that is already playing.
  const moved = button.evaluate(
    (play) =>
      new Promise((resolve) => {
        const label = play.textContent;
        globalThis.pressedMs = undefined;
        const look = () => {
          const { pressedMs } = globalThis;
          if (pressedMs !== undefined && play.textContent !== label)
            resolve(performance.now() - pressedMs);
          else requestAnimationFrame(look);
        };
        look();
      }),
  );
  await button.tap({ noWaitAfter: true });
  const pressMs = await moved;
  const taskMs = await page.evaluate(() => Math.max(0, ...globalThis.tasks.map((t) => t.duration)));
  const frames = await figure.evaluate(play, PLAYING_MS);
  const fontBytes = await page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .filter(({ name }) => name.endsWith('.woff2'))
      .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0),
  );
  await page.context().close();
  return [weightBytes / 1000, fontBytes / 1000, pressMs, taskMs, frames];
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

async function sayVisits(browser, home, paths) {
  for (const path of paths) {
    const visits = [];
    for (let i = 0; i < VISITS; i++) visits.push(await visit(browser, home + path));
    const [weight, fonts, press, task, frames] = visits[0].map((_, i) =>
      median(visits.map((numbers) => numbers[i])).toFixed(0),
    );
    console.log(
      `${path || 'home'}: ${weight} kB (fonts ${fonts}), first press ${press} ms, longest task ${task} ms, ${frames} frames/s`,
    );
  }
}

/** Scrolls a figure into view and hydrates it. @returns whether it has a run to play */
async function start(figure) {
  await figure.evaluate((root) => {
    root.closest('details')?.setAttribute('open', '');
    root.querySelector('.figure-stage').scrollIntoView();
  });
  await figure.dispatchEvent('pointerover');
  await figure.and(figure.page().locator('[data-state="ready"]')).waitFor();
  // Some figures start with a run that is too short to measure.
  return figure.evaluate(async (root, selector) => {
    const player = root.ferrisFigure;
    const { cursor } = player;
    const button = root.querySelector(selector);
    player.seek(0);
    button.click();
    for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
    const goesOn = button.textContent.trim() === 'Pause';
    player.seek(cursor);
    return goesOn;
  }, PLAY);
}

/** Plays with the CPU slowed. @returns frames per second, and main-thread CPU time per frame */
async function measure(figure, devtools, forMs) {
  const spentMs = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration').value * 1000;
  };
  await slow(devtools, SLOWER);
  const beforeMs = await spentMs();
  const frames = await figure.evaluate(play, forMs);
  const frameMs = ((await spentMs()) - beforeMs) / ((frames * forMs) / 1000);
  await slow(devtools, 1);
  return { frames, frameMs };
}

/** Plays briefly, and then restores the figure's position. */
async function glance(figure, devtools) {
  const cursor = await figure.evaluate((root) => root.ferrisFigure.cursor);
  const speed = await measure(figure, devtools, GLANCE_MS);
  await figure.evaluate((root, to) => root.ferrisFigure.seek(to), cursor);
  return speed;
}

const formatSpeed = (frames, frameMs) =>
  `${frames.toFixed(0)} frames/s, ${frameMs.toFixed(1)} ms each`;

async function sayFigures(browser, home, paths, hasAllTabs) {
  const { page, devtools } = await openPhone(browser);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const all = [];
  for (const path of paths) {
    await page.goto(home + path);
    for (const figure of await page.locator(`[data-figure]:has(${PLAY})`).all()) {
      const name = `${path || 'home'} ${await figure.getAttribute('data-figure')}`;
      if (!(await start(figure))) {
        console.log(`${name}: nothing to play yet`);
        continue;
      }
      const tabs = await figure.locator('.figure-lens').all();
      for (const tab of hasAllTabs ? tabs : tabs.slice(0, 1)) {
        await tab.dispatchEvent('click');
        await figure.getByText('Loading this view.').first().waitFor({ state: 'detached' });
        const { frames, frameMs } = await glance(figure, devtools);
        console.log(`${name}, ${await tab.textContent()}: ${formatSpeed(frames, frameMs)}`);
        all.push(frames);
      }
    }
  }
  if (all.length === 0) throw new Error(`No figure plays in ${paths.join(', ')}.`);
  const [least, middle] = [Math.min(...all), median(all)].map(Math.round);
  console.log(`${all.length} played: at least ${least} frames/s, median ${middle}`);
}

/** Selects a scenario of the live cluster, and waits until it plays with its map on the screen. */
async function openScenario(figure, id) {
  await figure.getByLabel('Scenario').selectOption(id);
  await figure.page().waitForFunction((wanted) => {
    const { source, playing } = document.querySelector('[data-live]').ferrisFigure;
    return source.run.setup.id === wanted && playing && source.progress === undefined;
  }, id);
  await figure.getByText('Loading this view.').waitFor({ state: 'detached' });
  await figure.locator('.live-map').evaluate((map) => map.scrollIntoView({ block: 'center' }));
}

async function sayLive(browser, home) {
  const { page, devtools } = await openPhone(browser);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.goto(home + LIVE_PAGE);
  const figure = page.locator('[data-live]');
  await figure.dispatchEvent('pointerover');
  await figure.and(page.locator('[data-state="ready"]')).waitFor();
  const all = [];
  const options = figure.getByLabel('Scenario').locator('option');
  for (const id of await options.evaluateAll((all) => all.map(({ value }) => value))) {
    await openScenario(figure, id);
    const speeds = [];
    for (let i = 0; i < VISITS; i++) speeds.push(await measure(figure, devtools, PLAYING_MS));
    const frames = median(speeds.map((speed) => speed.frames));
    console.log(`${id}: ${formatSpeed(frames, median(speeds.map((speed) => speed.frameMs)))}`);
    all.push(frames);
  }
  console.log(`${all.length} played: at least ${Math.round(Math.min(...all))} frames/s`);
}

const pagesThatPlay = () =>
  globSync('**/index.html', { cwd: outDir })
    .filter((file) => readFileSync(join(outDir, file), 'utf8').includes('data-control="play"'))
    .map((file) => file.replaceAll(sep, '/').replace('index.html', ''))
    .sort();

const { values, positionals } = parseArgs({
  options: { figures: { type: 'boolean' }, tabs: { type: 'boolean' }, live: { type: 'boolean' } },
  allowPositionals: true,
});
const named = positionals.length > 0 ? positionals : undefined;
const site = new SiteServer(outDir, base, { gzip: true });
await site.start();
const browser = await chromium.launch(await launchOptions());
if (values.live) await sayLive(browser, site.home);
else if (values.figures || values.tabs)
  await sayFigures(browser, site.home, named ?? pagesThatPlay(), values.tabs);
else await sayVisits(browser, site.home, named ?? PAGES);
await browser.close();
await site.stop();
