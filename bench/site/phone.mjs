// node bench/site/phone.mjs [--visits N] [--against DIR] [--figures | --tabs | --live | --tour] [page ...]   `npm run build` first
//
// Measures the built site on a simulated mid-range phone: a CPU slowed 4 times, 150 ms of latency,
// 1.6 Mbit/s, an empty cache and gzip. A reader leaves the page untouched for five seconds from the
// start of the navigation, and then taps the opening figure's suggested button. The script reports
// the median of three visits to each chapter, or of N. --against alternates them with visits to
// another build, such as that of a release.
//
//     first tap     time from the touch until a frame shows a change in the drawing or the caption
//     frames        frame rate and CPU time per frame in the next three seconds
//     paint         time of the first contentful paint
//     ready         time at which the opening figure hydrated
//     weight        bytes and requests until the figure responded
//     longest task  the longest main-thread task between the first paint and the response
//
// --figures briefly plays every figure of the site or of the named pages, and reports its frame
// rate and CPU time per frame; 50 frames per second allow 20 ms. --tabs also plays each of its
// tabs.
//
// --live plays the live cluster in free play and in each incident, with the map on the screen. It
// reports the same two numbers, as the median of three consecutive periods.
//
// --tour walks the tour, and taps each stop five seconds after asking for it. It reports the first tap
// of each stop, and the time in which a direct link to that stop shows it.
//
// The times depend on this machine, so compare them only within one run.

import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { base, outDir } from '../../scripts/build/address.mjs';
import { launchOptions } from '../../scripts/chromium.mjs';
import { SiteServer } from '../../scripts/site-server.ts';
import { allChapters } from '../../src/site/contents.ts';
import { anchorOf, stops } from '../../src/site/tour/stops.ts';

const LIVE_PAGE = 'lab/database/';
const SLOWER = 4;
const LINE = { latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };
const READING_MS = 5000;
/** The reader scrolls to the button this long before the tap. */
const AIMING_MS = 500;
const RESPONSE_MS_MAX = 60_000;
const PLAYING_MS = 4000;
const PLAYING_PERIODS = 3;
const GLANCE_MS = 1500;
const FIRST_PRESS_MS = 3000;
const PLAY = '[data-control="play"]';

/** Runs in the page. Resolves `globalThis.response` with the times of the visit. */
function watch() {
  const tasks = [];
  let [readyMs, tapMs, resolve] = [];
  globalThis.expectTap = () => {
    tapMs = undefined;
    ({ promise: globalThis.response, resolve } = Promise.withResolvers());
  };
  new PerformanceObserver((list) => tasks.push(...list.getEntries())).observe({ type: 'longtask' });
  addEventListener('astro:hydrate', () => (readyMs ??= performance.now()), true);
  addEventListener('pointerdown', (event) => (tapMs ??= event.timeStamp), true);
  // The headless shell reports a mouse pointer, which a phone does not have.
  const ignoreMouse = (event) => event.pointerType === 'mouse' && event.stopImmediatePropagation();
  for (const type of ['pointermove', 'pointerover']) addEventListener(type, ignoreMouse, true);

  const report = () => {
    const paintMs = performance.getEntriesByName('first-contentful-paint')[0].startTime;
    const later = tasks.filter(({ startTime }) => startTime > paintMs);
    const taskMs = Math.max(0, ...later.map(({ duration }) => duration));
    resolve({ responseMs: performance.now() - tapMs, paintMs, readyMs, taskMs });
  };
  const awaitChange = ({ target }) => {
    if (target.closest('astro-island[ssr]')) return; // the page repeats this click after hydration
    const observer = new MutationObserver(() => {
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(report));
    });
    const changes = { subtree: true, childList: true, attributes: true, characterData: true };
    for (const part of target.closest('.figure').querySelectorAll('.figure-stage, .figure-caption'))
      observer.observe(part, changes);
  };
  addEventListener('click', awaitChange, true);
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
    if (button?.textContent.trim() === 'Play') button.click();
    nowMs = await new Promise(requestAnimationFrame);
  }
  if (button?.textContent.trim() === 'Pause') button.click();
  return (count * 1000) / (nowMs - fromMs);
}

const slow = (devtools, rate) => devtools.send('Emulation.setCPUThrottlingRate', { rate });

async function openPhone(browser) {
  const context = await browser.newContext({
    viewport: { width: 390, height: 700 },
    hasTouch: true,
    isMobile: true,
    serviceWorkers: 'block', // a worker's requests would bypass the throttling
  });
  const page = await context.newPage();
  return { page, devtools: await context.newCDPSession(page) };
}

async function openSlowPhone(browser) {
  const { page, devtools } = await openPhone(browser);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', { offline: false, ...LINE });
  await slow(devtools, SLOWER);
  await page.addInitScript(watch);
  return { page, devtools };
}

/** Calls `arrive`, and taps the suggested button after the reading time. */
async function readAndTap(page, arrive) {
  const tapAtMs = performance.now() + READING_MS;
  await arrive();
  await sleep(tapAtMs - AIMING_MS - performance.now());
  const { x, y } = await page.evaluate(aim);
  await sleep(Math.max(tapAtMs - performance.now(), 0));
  await page.touchscreen.tap(x, y);
  const times = await Promise.race([
    page.evaluate(() => globalThis.response),
    sleep(RESPONSE_MS_MAX, undefined, { ref: false }),
  ]);
  if (!times) throw new Error(`The opening figure of ${page.url()} did not respond to the tap.`);
  return times;
}

async function visit(browser, address) {
  const { page, devtools } = await openSlowPhone(browser);
  let [bytes, requests] = [0, 0];
  devtools.on('Network.loadingFinished', ({ encodedDataLength }) => {
    bytes += encodedDataLength;
    requests++;
  });
  const times = await readAndTap(page, () => page.goto(address, { waitUntil: 'commit' }));
  const weight = { kilobytes: bytes / 1000, requests };
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const speed = await measure(page.locator('main .figure').first(), devtools, FIRST_PRESS_MS);
  await page.context().close();
  return { ...times, ...weight, ...speed };
}

/** Runs in the page. Scrolls to the opening figure's suggested button. @returns its center */
function aim() {
  globalThis.expectTap();
  const figure = document.querySelector('main .figure');
  const button = figure.querySelector('[data-primary]') ?? figure.querySelector('.action:enabled');
  button.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const { x, y, width, height } = button.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

async function sayVisits(browser, sites, paths, count) {
  for (const path of paths) {
    const visits = sites.map(() => []);
    for (let i = 0; i < count; i++)
      for (const [index, { home }] of sites.entries())
        visits[index].push(await visit(browser, home + path));
    for (const [index, ofSite] of visits.entries()) {
      const middle = (name) => median(ofSite.map((one) => one[name]));
      const of = (name) => middle(name).toFixed(0);
      console.log(
        `${path || 'home'}${index > 0 ? ' (other)' : ''}: first tap ${of('responseMs')} ms, ${formatSpeed(middle('frames'), middle('frameMs'))}, paint ${of('paintMs')} ms, ready ${of('readyMs')} ms, ${of('kilobytes')} kB in ${of('requests')} requests, longest task ${of('taskMs')} ms`,
      );
    }
  }
}

async function sayTour(browser, home, count) {
  const open = (page, index) =>
    page.goto(`${home}tour/#${anchorOf(index)}`, { waitUntil: 'commit' });
  const taps = stops.map(() => []);
  for (let i = 0; i < count; i++) {
    const { page } = await openSlowPhone(browser);
    for (const index of stops.keys()) {
      taps[index].push((await readAndTap(page, () => open(page, index))).responseMs);
      await page.locator('.tour [data-primary]').waitFor({ timeout: RESPONSE_MS_MAX });
    }
    await page.context().close();
  }
  for (const [index, { title }] of stops.entries()) {
    const { page } = await openSlowPhone(browser);
    await open(page, index);
    await page.locator(`[data-stop="${index + 1}"] [data-state="ready"]`).waitFor();
    const readyMs = await page.evaluate(() => performance.now());
    await page.context().close();
    console.log(
      `${title}: first tap ${median(taps[index]).toFixed(0)} ms, ready from a link ${readyMs.toFixed(0)} ms`,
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
      const tabs = hasAllTabs ? await figure.locator('.figure-tab[role="tab"]').all() : [];
      // Most figures have no tabs, and are measured in their only view.
      for (const tab of tabs.length > 0 ? tabs : [undefined]) {
        await tab?.dispatchEvent('click');
        await figure.getByText('Loading this view.').first().waitFor({ state: 'detached' });
        const { frames, frameMs } = await glance(figure, devtools);
        const view = tab ? `, ${await tab.textContent()}` : '';
        console.log(`${name}${view}: ${formatSpeed(frames, frameMs)}`);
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
    for (let i = 0; i < PLAYING_PERIODS; i++)
      speeds.push(await measure(figure, devtools, PLAYING_MS));
    const frames = median(speeds.map((speed) => speed.frames));
    console.log(`${id}: ${formatSpeed(frames, median(speeds.map((speed) => speed.frameMs)))}`);
    all.push(frames);
  }
  console.log(`${all.length} played: at least ${Math.round(Math.min(...all))} frames/s`);
}

const chapters = () =>
  pagesThatPlay().filter((path) => allChapters.some(({ slug }) => path === `${slug}/`));

const pagesThatPlay = () =>
  globSync('**/index.html', { cwd: outDir })
    .filter((file) => readFileSync(join(outDir, file), 'utf8').includes('data-control="play"'))
    .map((file) => file.replaceAll(sep, '/').replace('index.html', ''))
    .sort();

const { values, positionals } = parseArgs({
  options: {
    figures: { type: 'boolean' },
    tabs: { type: 'boolean' },
    live: { type: 'boolean' },
    tour: { type: 'boolean' },
    against: { type: 'string' },
    visits: { type: 'string', default: '3' },
  },
  allowPositionals: true,
});
const named = positionals.length > 0 ? positionals : undefined;
const serve = (directory) => new SiteServer(directory, base, { gzip: true });
const sites = [outDir, values.against].filter(Boolean).map(serve);
const [site] = sites;
await Promise.all(sites.map((one) => one.start()));
const browser = await chromium.launch(await launchOptions());
if (values.live) await sayLive(browser, site.home);
else if (values.tour) await sayTour(browser, site.home, Number(values.visits));
else if (values.figures || values.tabs)
  await sayFigures(browser, site.home, named ?? pagesThatPlay(), values.tabs);
else await sayVisits(browser, sites, named ?? chapters(), Number(values.visits));
await browser.close();
await Promise.all(sites.map((one) => one.stop()));
