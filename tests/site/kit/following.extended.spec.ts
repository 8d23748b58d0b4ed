// Tests what a reader sees who presses nothing: the figure that follows the text in the margin, and
// the stills of a window without one.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { parse } from 'node-html-parser';
import { outDir } from '../../../scripts/build/address.mjs';
import { flushCrash } from '../../../src/chapters/durability/recovery/flush-scenario.ts';
import { validation } from '../../../src/chapters/transactions/serializable/scenario.ts';
import { DELETE, FLUSH, memtable, put } from '../../../src/chapters/tree/memtable/scenario.ts';
import type { CuePlan } from '../../../src/kit/cue/cue.ts';
import { expectCaptionAfter } from '../../support/browser/captions.ts';
import { PAGES_WITH_CUES } from '../../support/browser/cues.ts';
import { captionOf, type Hooked, moment, toTheEnd } from '../../support/browser/figure.ts';
import {
  ignoreIdlePointer,
  overflowPx,
  saveData,
  watchForTrouble,
} from '../../support/browser/pages.ts';
import { LIMIT_FOLLOWING_BYTES, watchWeight } from '../../support/browser/weight.ts';
import { captionFor } from '../../support/captions.ts';

const NARROWEST = { width: 1152, height: 700 };
const PHONE = { width: 390, height: 700 };

const cue = (page: Page, hasText: string) => page.locator('.cue', { hasText });
const beside = (page: Page) => page.locator('[data-beside]');

/** Scrolls a cue's paragraph to just above the reading line. */
const read = (words: Locator) =>
  words.evaluate((one) =>
    scrollBy(0, one.closest('p, li')!.getBoundingClientRect().top - innerHeight * 0.45 + 4),
  );

/** Waits for longer than the margin does before it follows. */
const settle = (page: Page) =>
  page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 500)));

/** Runs in the page. Scrolls by notches of a mouse wheel, and lists the faults of the margin. */
async function faultsOfFollowing(): Promise<string[]> {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const faults: string[] = [];
  const blocks = [
    ...document.querySelectorAll(
      'main :is(h1, h2, h3, p, li, table, .listing, .choice, .exercise, .shell-experiment)',
    ),
  ].filter((block) => !block.closest('.figure-slot') && block.checkVisibility());
  const unseen = new Set(
    document.querySelectorAll<HTMLElement>('.cue[data-main="follows"]:not(details *, .exercise *)'),
  );
  const content = document.querySelector<HTMLElement>('[data-follows]')!;
  for (let y = 0; y < document.documentElement.scrollHeight - innerHeight; y += 120) {
    scrollTo(0, y);
    await frame();
    const figure = document.querySelector<Hooked>('[data-beside]');
    if (!figure) continue;
    const { left, top, bottom } = figure.getBoundingClientRect();
    for (const other of blocks) {
      const box = other.getBoundingClientRect();
      if (box.right > left && box.top < bottom && box.bottom > top)
        faults.push(`at ${y}, the figure covers “${other.textContent.slice(0, 40)}”`);
    }
    const words = [...unseen].find(({ dataset }) => dataset.index === content.dataset.follows);
    if (!words) continue;
    const plan: CuePlan = JSON.parse(words.dataset.plan!);
    const endMs = performance.now() + 30_000;
    while (words.ariaCurrent !== 'step' && performance.now() < endMs) await frame();
    const { cursor, playing } = figure.ferrisFigure ?? {};
    const isShown =
      figure.matches(`[data-figure="${plan.figure}"]`) && cursor === plan.cursor && !playing;
    const isInView = words.getBoundingClientRect().top > 50 && bottom > 400 && top < 400;
    if (isShown && isInView) unseen.delete(words);
  }
  return [...faults, ...[...unseen].map(({ textContent }) => `“${textContent}” is not shown`)];
}

for (const path of PAGES_WITH_CUES)
  test(`${path}: a mouse wheel shows each main cue, and the figure covers nothing`, {
    tag: path === 'distribution/replication/' ? [] : ['@long'],
  }, async ({ page }) => {
    const trouble = watchForTrouble(page);
    const weigh = watchWeight(page, path);
    page.context().on('request', (request) => {
      if (request.url().endsWith('.wasm')) trouble.push(request.url());
    });
    await ignoreIdlePointer(page);
    await page.setViewportSize(NARROWEST);
    await page.goto(path);
    await page.locator('[data-follows]').waitFor();
    expect(await page.evaluate(faultsOfFollowing)).toEqual([]);
    expect(await overflowPx(page)).toBe(0);
    const { totalBytes, list } = await weigh();
    expect(totalBytes, list).toBeLessThan(LIMIT_FOLLOWING_BYTES);
    expect(trouble).toEqual([]);
  });

test('scrolling back restores the picture, down to the opening, and nothing is announced', async ({
  page,
}) => {
  await page.goto('tree/memtable/');
  const caption = captionOf(beside(page));
  const opening = (await caption.textContent())!;
  for (const [words, play] of [
    ['Delete the log.', [FLUSH]],
    ['checks them', [FLUSH, DELETE, FLUSH, { do: 'get', key: 'ray' }]],
    ['Delete the log.', [FLUSH]],
  ] as const) {
    await read(cue(page, words));
    await expect(caption).toHaveText(captionFor(memtable, { play }));
    await expect(caption).toHaveAttribute('aria-live', 'off');
    await expect(page.locator('.cue[aria-current="step"]')).toContainText(words);
  }
  await page.evaluate(() => scrollTo(0, 0));
  await expect(caption).toHaveText(opening);
  await expect(page.locator('.cue[aria-current="step"]')).toHaveCount(0);
});

test('the reader’s run stays through its section, and is then one press away', async ({ page }) => {
  await page.goto('tree/memtable/');
  const figure = beside(page);
  await figure.getByRole('button', { name: 'Put', exact: true }).click();
  await expect(captionOf(figure)).toHaveText(captionFor(memtable, { play: [put('eel')] }));
  await toTheEnd(figure);
  const own = await moment(figure);
  await read(cue(page, 'memtable is full'));
  await settle(page);
  expect(await moment(figure)).toEqual(own);
  await read(cue(page, 'checks them'));
  await figure.getByRole('button', { name: 'Return to your run' }).click();
  await settle(page);
  expect(await moment(figure)).toEqual(own);
});

test('a figure says that it has paused for the reader’s run, and resumes on request', async ({
  page,
}) => {
  await page.goto('tree/memtable/');
  const figure = beside(page);
  const notice = figure.getByRole('button', { name: 'Follow the text' });
  await figure.getByRole('button', { name: 'Put', exact: true }).click();
  await toTheEnd(figure);
  await expect(notice).toHaveCount(0);
  const { height } = (await figure.boundingBox())!;
  const words = cue(page, 'memtable is full');
  await read(words);
  await expect(notice).toBeVisible();
  expect((await figure.boundingBox())!.height).toBe(height);
  await notice.click();
  await expect(words).toHaveAttribute('aria-current', 'step');
  await expect(notice).toHaveCount(0);
  await expect(figure.getByRole('button', { name: 'Return to your run' })).toBeVisible();
});

test('a shared run stays on arrival', async ({ page }) => {
  await page.goto('durability/recovery/');
  const link = await cue(page, 'the table is written').getAttribute('href');
  await page.goto('preface/');
  await page.goto(`durability/recovery/${link}`);
  await expectCaptionAfter(captionOf(beside(page)), flushCrash, [
    { do: 'flush' },
    { do: 'cut' },
    { do: 'restart' },
  ]);
  await page.mouse.wheel(0, 130);
  await settle(page);
  await expectCaptionAfter(captionOf(beside(page)), flushCrash, [
    { do: 'flush' },
    { do: 'cut' },
    { do: 'restart' },
  ]);
});

test('a result waits until its prediction is out of view', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1000 });
  await page.goto('distribution/membership/');
  const words = cue(page, 'Cut off A and B');
  await read(words);
  await expect(page.locator('.predict-choices').first()).toBeInViewport();
  await settle(page);
  await expect(words).not.toHaveAttribute('aria-current', 'step');
  await page
    .locator('.predict-choices')
    .first()
    .evaluate((choices) => {
      const { top, bottom } = choices.getBoundingClientRect();
      scrollBy(0, (top + bottom) / 2 - 30);
    });
  await expect(words).toHaveAttribute('aria-current', 'step');
});

test('with the data saver, scrolling downloads no script, and the stills appear', async ({
  page,
}) => {
  await saveData(page);
  await ignoreIdlePointer(page);
  await page.goto('durability/recovery/', { waitUntil: 'networkidle' });
  const requests: string[] = [];
  page.on('request', (request) => request.url().endsWith('.js') && requests.push(request.url()));
  await read(cue(page, 'Replay.'));
  await settle(page);
  expect(requests).toEqual([]);
  await expect(page.locator('.still').first()).toBeVisible();
});

test('a still appears on a phone and in print, and a tap plays it', async ({ page }) => {
  await page.goto('tree/memtable/');
  const hasText = captionFor(memtable, { play: [FLUSH, DELETE] });
  const still = page.locator('.still', { hasText });
  await expect(still).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(still).toBeVisible();
  await page.emulateMedia({ media: 'screen' });
  await page.setViewportSize(PHONE);
  await expect(still.locator('[data-focus]')).not.toHaveCount(0);
  await still.click();
  await expect(captionOf(page.getByRole('dialog'))).toHaveText(hasText);
  await page.keyboard.press('Escape');
  await expect(still).toBeInViewport();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a wide window has the stills', async ({ page }) => {
    await page.goto('tree/memtable/');
    await expect(page.locator('.still').first()).toBeVisible();
  });
});

test('all chapters: nine of ten sections with a cue have a still, without controls or repeated IDs', () => {
  const sections = { withCue: new Set<string>(), withStill: new Set<string>() };
  for (const path of PAGES_WITH_CUES) {
    const page = parse(readFileSync(join(outDir, path, 'index.html'), 'utf8'));
    const ids = page.querySelectorAll('[id]').map(({ id }) => id);
    expect(
      ids.filter((id, index) => ids.indexOf(id) !== index),
      path,
    ).toEqual([]);
    expect(
      page.querySelectorAll('.still :is(.action, input, select, a[href], [data-figure])'),
      path,
    ).toHaveLength(0);
    const stills = page.querySelectorAll('.still').map(({ attributes }) => attributes['data-cue']);
    const cues = page.querySelectorAll('.cue').map(({ attributes }) => attributes['data-index']);
    expect(stills, path).toEqual(cues.filter((index) => stills.includes(index)));
    let section = '';
    for (const one of page.querySelectorAll('h2, .cue, .still')) {
      if (one.tagName === 'H2') section = `${path}#${one.id}`;
      else if (section && !one.closest('details'))
        sections[one.classList.contains('cue') ? 'withCue' : 'withStill'].add(section);
    }
  }
  expect(sections.withStill.size / sections.withCue.size).toBeGreaterThan(0.9);
});

test('a link to a short section shows that section’s picture', async ({ page }) => {
  await page.setViewportSize({ width: 2560, height: 1300 });
  await page.goto('transactions/serializable/#wide-scans-cause-conflicts');
  await expect(page.locator('[data-beside] .figure-caption')).toHaveText(
    captionFor(validation, { given: [{ do: 'run', read: 'scan the whole day', others: [15] }] }),
  );
});

test('an exercise after a skipped prediction shows its own figure in the margin', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await page.goto('distribution/ranges/');
  const exercise = page.locator('.exercise', { hasText: 'Bring the busiest server' });
  await exercise.evaluate((one) => scrollBy(0, one.getBoundingClientRect().top - 300));
  await expect(exercise.locator('.figure')).toHaveAttribute('data-beside');
});

test('an exercise that is wholly in a short window shows its own figure in the margin', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto('distribution/ranges/');
  for (const exercise of await page.locator('.exercise').all()) {
    await exercise.evaluate((one) => one.scrollIntoView({ block: 'end' }));
    await expect(exercise.locator('.figure')).toHaveAttribute('data-beside');
  }
});

test('using an exercise brings its figure, wherever the reading is', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('distribution/ranges/');
  const exercise = page.locator('.exercise').last();
  await exercise.evaluate((one) => one.scrollIntoView({ block: 'end' }));
  await expect(beside(page)).toHaveAttribute('data-figure', 'moving');
  await exercise.getByText('Hint 1').click();
  await expect(exercise.locator('.figure')).toHaveAttribute('data-beside');
});
