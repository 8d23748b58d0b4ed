// Every built page loads without errors, fits the screen and meets its weight limit, and its figures
// run. A desktop uses the dark theme. A phone uses the light theme and also runs axe; the slower
// desktop checks are in pages-in-depth.long.spec.ts.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { base, outDir, site } from '../../../scripts/build/address.mjs';
import { readFixture, releasesWith } from '../../compatibility/fixtures.ts';
import { pageUrls } from '../../compatibility/write-urls.ts';
import { PAGES_WITH_CUES } from '../../support/browser/cues.ts';
import { PHONE } from '../../support/browser/devices.ts';
import {
  captionOf,
  type Hooked,
  moment,
  press,
  seek,
  startWithEvents,
} from '../../support/browser/figure.ts';
import { checkOpeningFigure } from '../../support/browser/opening-figures.ts';
import {
  builtPages,
  ignoreIdlePointer,
  overflowPx,
  readToTheEnd,
  start,
  unfold,
  useTheme,
  violations,
  watchForTrouble,
} from '../../support/browser/pages.ts';
import { hashedFigures, nodeHash } from '../../support/browser/scenario-hashes.ts';
import {
  LIMIT_FIGURES_BYTES,
  LIMIT_FOLLOWING_BYTES,
  LIMIT_OPENING_MODULES,
  LIMIT_PLAIN_BYTES,
  openingLimitBytes,
  openingModules,
  watchWeight,
  weightOf,
} from '../../support/browser/weight.ts';

/** The minimum size of a touch target. */
const TARGET_PX = 44;

/** The pages of `npm test`: a log append, a crash, a skip-list insert, a flush and an election. */
const CENTRAL = [
  '',
  'durability/log-bytes/',
  'durability/recovery/',
  'tree/skip-list/',
  'tree/memtable/',
  'distribution/election/',
];

/** One page of each kind, for a phone. Every lab counts as a separate kind. */
const SAMPLE = [
  '',
  'challenges/',
  'challenges/lost-update/',
  'distribution/ranges/',
  'durability/files-sync-crash/',
  'reference/glossary/',
  'reference/level/',
  'sql/indexes/',
  'start/getting-started/',
  'tree/',
  'workshop/append-and-find/',
  'workshop/raft/live/',
  'workshop/raft/requests/',
];
const isInSample = (path: string) => SAMPLE.includes(path) || path.startsWith('lab/');

/** Checks the narrowest width that WCAG requires, which equals a desktop at 400% zoom. */
async function fitsSmallPhone(page: Page): Promise<void> {
  const size = page.viewportSize()!;
  await page.setViewportSize({ ...size, width: 320 });
  expect.soft(await overflowPx(page), 'nothing scrolls sideways at 320 px').toBe(0);
  await page.setViewportSize(size);
}

function smallFields(page: Page): Promise<string[]> {
  return page
    .locator('input, select, textarea')
    .evaluateAll((all) =>
      all
        .filter((field) => Number.parseFloat(getComputedStyle(field).fontSize) < 16)
        .map((field) => field.outerHTML),
    );
}

/** Returns the text of the links that have the browser's default color. */
function unstyledLinks(page: Page): Promise<string[]> {
  return page.locator('main p > a[href]').evaluateAll((links) => {
    const probe = document.body.appendChild(document.createElement('span'));
    probe.style.color = 'LinkText';
    const { color } = getComputedStyle(probe);
    probe.remove();
    return links
      .filter((link) => getComputedStyle(link).color === color)
      .map((link) => link.textContent);
  });
}

async function checkFigure(figure: Locator, id: string, hasTouch: boolean): Promise<void> {
  await unfold(figure);
  expect((await figure.boundingBox())?.height, 'the height of the poster').toBeGreaterThan(80);
  await start(figure);
  const expectedHash = hasTouch ? undefined : nodeHash(id);
  if (expectedHash) expect((await moment(figure)).hash, 'the trace hash').toBe(expectedHash);
  await startWithEvents(figure);
  await checkButtons(figure, hasTouch);
}

async function checkButtons(figure: Locator, hasTouch: boolean): Promise<void> {
  const button = (label: string) => figure.getByRole('button', { name: label, exact: true });
  const cursor = async () => (await moment(figure)).cursor;
  await seek(figure, 0);
  const opening = (await captionOf(figure).textContent()) ?? '';
  await press(button('Step forward'), hasTouch);
  const hasMoved = async () =>
    (await cursor()) > 0 || (await captionOf(figure).textContent()) !== opening;
  await expect.poll(hasMoved).toBe(true);
  const run = await figure.evaluateHandle((root) => (root as unknown as Hooked).ferrisFigure.run);
  await press(button('Step back'), hasTouch);
  // Back from the first step of a press that replaced the run restores the earlier run.
  const isSameRun = await figure.evaluate(
    (root, before) => (root as unknown as Hooked).ferrisFigure.run === before,
    run,
  );
  if (isSameRun) expect(await cursor()).toBe(0);
  const box = await button('Step forward').boundingBox();
  expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(TARGET_PX);
}

function testPage(
  { path, name, hasFigures }: ReturnType<typeof builtPages>[number],
  tag: string[],
) {
  const ownLimitBytes = hasFigures ? LIMIT_FIGURES_BYTES : LIMIT_PLAIN_BYTES;
  const limitBytes = PAGES_WITH_CUES.includes(path) ? LIMIT_FOLLOWING_BYTES : ownLimitBytes;

  test(`${name}: loads cleanly, meets its weight limit and runs its figures`, { tag }, async ({
    page,
    hasTouch,
  }) => {
    const theme = hasTouch ? 'light' : 'dark';
    const trouble = watchForTrouble(page);
    const weigh = watchWeight(page, path);
    await useTheme(page, theme);
    await ignoreIdlePointer(page);
    await page.goto(path);
    await readToTheEnd(page);

    await expect(page.locator('h1')).toHaveCount(1);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await test.step('weight', async () => {
      if (hasTouch) return; // the scripts are the same on a phone
      const { totalBytes, list } = await weigh();
      const description = `${totalBytes} bytes`;
      test.info().annotations.push({ type: 'gzipped JavaScript', description });
      expect.soft(totalBytes, list).toBeLessThan(limitBytes);
    });
    expect.soft(await overflowPx(page), 'nothing scrolls sideways').toBe(0);
    expect.soft(await unstyledLinks(page), 'links without a style').toEqual([]);
    if (!hasTouch) await test.step('the opening figure', () => checkOpeningFigure(page, path));
    if (hasTouch) {
      await test.step('a small phone', () => fitsSmallPhone(page));
      expect.soft(await violations(page), 'axe').toEqual([]);
      expect.soft(await smallFields(page), 'fields that make iOS zoom').toEqual([]);
    }

    for (const figure of await page.locator('[data-figure]').all()) {
      const id = String(await figure.getAttribute('data-figure'));
      await test.step(id, () => checkFigure(figure, id, hasTouch));
    }
    expect(trouble).toEqual([]);
  });
}

for (const page of builtPages()) testPage(page, CENTRAL.includes(page.path) ? [] : ['@extended']);

test.describe('on a phone', () => {
  test.use(PHONE);
  for (const page of builtPages()) testPage(page, [isInSample(page.path) ? '@extended' : '@long']);
});

test('the site has every page of the sample, and every figure with a known trace hash', () => {
  const paths = builtPages().map(({ path }) => path);
  expect(paths).toEqual(expect.arrayContaining([...CENTRAL, ...SAMPLE]));
  const html = paths.map((path) => readFileSync(join(outDir, path, 'index.html'), 'utf8')).join();
  const figures = Array.from(html.matchAll(/ data-figure="(.+?)"/g), ([, id]) => id);
  expect([...hashedFigures].filter((id) => !figures.includes(id))).toEqual([]);
});

test('every URL of a release outside /source/ is still a page', () => {
  const urls = pageUrls(outDir);
  const released = releasesWith('urls.json').flatMap((name) => readFixture(name, 'urls.json'));
  expect(released.filter((url) => !urls.includes(url) && !url.startsWith('source/'))).toEqual([]);
});

test('no reference page skips a heading level', () => {
  for (const { path } of builtPages().filter(({ path }) => path.startsWith('reference/'))) {
    const html = readFileSync(join(outDir, path, 'index.html'), 'utf8');
    const headings = [...html.matchAll(/<h([1-6]) id="([^"]*)"/g)];
    expect(headings.length, path).toBeGreaterThan(0);
    const skipping = headings
      .slice(1)
      .filter(([, level], previous) => Number(level) > Number(headings[previous]![1]) + 1)
      .map(([, , id]) => id);
    expect(skipping, path).toEqual([]);
  }
});

test('code in a summary stays within its line of text', { tag: '@extended' }, async ({ page }) => {
  await page.goto('sql/indexes/');
  const code = page.locator('.known li code').first();
  expect(await code.evaluate((element) => getComputedStyle(element).display)).toBe('inline');
});

test('every page lists the modules of its opening figure, and they are few and small', {
  tag: '@extended',
}, () => {
  for (const { path } of builtPages()) {
    const html = readFileSync(join(outDir, path, 'index.html'), 'utf8');
    const [island = ''] = /<astro-island [^>]*>/.exec(html) ?? [];
    const entry = /component-url="(.*?)"/.exec(island)?.[1];
    if (entry === undefined) continue;
    if (!island.includes('client="use"')) {
      expect(html, path).toContain(`<link rel="modulepreload" href="${entry}">`);
      continue;
    }
    const modules = openingModules(path);
    const { totalBytes, list } = weightOf(modules);
    expect(modules, path).toContain(join(outDir, entry.slice(base.length)));
    expect.soft(totalBytes, `${path}\n${list}`).toBeLessThan(openingLimitBytes(path));
    expect.soft(modules.length, `${path}\n${list}`).toBeLessThanOrEqual(LIMIT_OPENING_MODULES);
  }
});

test('every component that a script renders has its styles in the build', () => {
  const files = readdirSync(outDir, { recursive: true }).map(String);
  const textOf = (file: string) => readFileSync(join(outDir, file), 'utf8');
  // The Code panel's scripts contain their own styles.
  const styles = files.filter((file) => /\.(css|html)$|_astro.*\.js$/.test(file)).map(textOf);
  const styled = new Set(
    [...styles.join().matchAll(/\.(svelte-[\da-z]+)/g)].map(([, name]) => name),
  );
  expect(styled.size, 'components with styles').toBeGreaterThan(50);
  // A part that is drawn by a script alone may lose its styles: nothing asks for them at the build.
  const bare = files
    .filter((file) => /_astro.*\.js$/.test(file))
    .flatMap((file) =>
      [...textOf(file).matchAll(/class="[^"]*(svelte-[\da-z]+)/g)].map(([, name]) => [file, name]),
    )
    .filter(([, name]) => !styled.has(name));
  expect(bare).toEqual([]);
});

test('every page names its own preview image, which the offline edition omits', () => {
  const images = builtPages().map(({ path }) => {
    const html = readFileSync(join(outDir, path, 'index.html'), 'utf8');
    const meta = (name: string) => new RegExp(`"${name}" content="([^"]*)"`).exec(html)?.[1];
    const url = new URL(`${base}${path}preview.png`, site).href;
    expect([meta('og:image'), meta('twitter:image')]).toEqual([url, url]);
    expect([meta('og:image:width'), meta('og:image:height')], path).toEqual(['1200', '630']);
    expect(meta('og:image:alt'), path).toContain('drawing of');
    const png = readFileSync(join(outDir, path, 'preview.png'));
    const header = [png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)];
    expect(header, path).toEqual(['PNG', 1200, 630]);
    return png.toString('latin1');
  });
  expect(new Set(images).size, 'distinct images').toBe(images.length);
  expect(readFileSync(join(outDir, 'service-worker.js'), 'utf8')).not.toContain('preview.png');
});

test('an address that does not exist shows the not-found page', { tag: '@extended' }, async ({
  page,
}) => {
  const response = await page.goto('no/such/page/');
  expect(response?.status()).toBe(404);
  await expect(page.locator('h1')).toHaveCount(1);
});
