// Tests cues in a browser, with their figure in the margin and as a sheet. The build has already
// checked the outcome of each.

import { expect, type Page } from '@playwright/test';
import { logBytes } from '../../../src/chapters/durability/log-bytes/scenario.ts';
import { DELETE, FLUSH, memtable } from '../../../src/chapters/tree/memtable/scenario.ts';
import { faultsOfCues, PAGES_WITH_CUES } from '../../support/browser/cues.ts';
import {
  captionOf,
  moment,
  pressShare,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { captionFor } from '../../support/captions.ts';

const LAPTOP = { width: 1280, height: 650 };
const PHONE = { width: 390, height: 700 };
/** The default tier presses the cues of this page only. */
const SAMPLE = 'tree/memtable/';
const WINDOWS = [
  [LAPTOP, ['@extended']],
  [PHONE, ['@long']],
  [{ width: 1920, height: 1000 }, ['@long']],
  [{ width: 720, height: 395 }, ['@long']], // 1440 × 790 at 200% zoom
] as const;

const cue = (page: Page, hasText: string) => page.locator('.cue', { hasText });

for (const path of PAGES_WITH_CUES)
  for (const [size, tag] of WINDOWS)
    test(`${path}: every cue shows its result at a width of ${size.width}`, {
      tag: path === SAMPLE && size === LAPTOP ? [] : [...tag],
    }, async ({ watched: page }) => {
      await page.setViewportSize(size);
      await page.goto(path);
      expect(await page.evaluate(faultsOfCues)).toEqual([]);
      expect(await overflowPx(page)).toBe(0);
    });

test.describe('a page with cues', { tag: '@extended' }, () => {
  test('keeps the reader’s run, and marks the stage that plays', async ({ page }) => {
    await page.goto('tree/memtable/');
    const figure = await startFigure(page, 'memtable');
    await figure.getByRole('button', { name: 'Put', exact: true }).click();
    await toTheEnd(figure);
    const own = await moment(figure);
    await cue(page, 'Freeze.').press('Space');
    await expect(page.locator('[data-current-stage]')).toContainText('Freeze.');
    await expect(figure.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    // The stage follows a detail for each of the memtable's six entries.
    await figure.getByRole('button', { name: 'Step forward' }).click({ clickCount: 7, delay: 50 });
    await expect(page.locator('[data-current-stage]')).toContainText('Copy.');
    await cue(page, 'Switch.').click();
    await figure.getByRole('button', { name: 'Return to your run' }).click();
    expect(await moment(figure)).toEqual(own);
  });

  test('closes a sheet with Back or Escape, at the same sentence', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.goto('tree/memtable/');
    const words = cue(page, 'a get of');
    await words.scrollIntoViewIfNeeded();
    const before = await words.boundingBox();
    for (const close of [() => page.goBack(), () => page.keyboard.press('Escape')]) {
      await words.press('Enter');
      await expect(captionOf(page.getByRole('dialog'))).toHaveText(
        captionFor(memtable, {
          play: [FLUSH, DELETE, { do: 'get', key: 'eel' }],
        }),
      );
      expect(await violations(page)).toEqual([]);
      await close();
      await expect(words).toBeFocused();
      expect((await words.boundingBox())?.y).toBeCloseTo(before!.y, -0.5);
    }
  });

  test('offers the next and the previous cue in a sheet', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.goto('tree/memtable/');
    const sheet = page.getByRole('dialog');
    await cue(page, 'Freeze.').click();
    await sheet.getByRole('button', { name: 'Next Copy.' }).click();
    await sheet.getByRole('button', { name: 'Next Sync.' }).click();
    await expect(captionOf(sheet)).toHaveText(captionFor(memtable, { play: [FLUSH], step: -3 }));
    await sheet.getByRole('button', { name: 'Previous Copy.' }).click();
    await expect(captionOf(sheet)).toHaveText(captionFor(memtable, { play: [FLUSH], step: -4 }));
    await page.goBack();
    await expect(cue(page, 'Freeze.')).toBeFocused();
  });

  test('closes a sheet with a click beside it', async ({ page }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    await page.goto('tree/memtable/');
    await cue(page, 'Freeze.').click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.mouse.click(20, 700);
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  test('keeps a sheet on top after full screen, and its place after Share', async ({ page }) => {
    await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'));
    await page.setViewportSize(PHONE);
    await page.goto('tree/memtable/');
    await page.goto(`tree/memtable/${await cue(page, 'Freeze.').getAttribute('href')}`);
    const [words, sheet] = [cue(page, 'checks them'), page.getByRole('dialog')];
    await words.click();
    await toTheEnd(sheet);
    await pressShare(sheet);
    await sheet.getByRole('button', { name: 'Full screen' }).click();
    await sheet.getByRole('button', { name: 'Exit full screen' }).click();
    expect(await sheet.evaluate((one) => one.matches(':popover-open'))).toBe(true);
    const shared = page.url();
    await sheet.getByRole('button', { name: 'Close' }).click();
    await expect(words).toBeFocused();
    await expect(words).toBeInViewport();
    expect(page.url()).toBe(shared);
  });

  test('leaves no step in the history after a reload with a sheet', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.goto('preface/');
    await page.goto('tree/memtable/');
    await cue(page, 'Freeze.').click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.reload();
    await page.waitForFunction(() => !history.state?.isSheet);
    await page.goBack();
    await expect(page).toHaveURL(/preface\/$/);
  });

  test('reports a failed download, for a cue and for a button', async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.route('**/RecoverySteps*.js*', (route) => route.abort());
    await page.goto('durability/recovery/');
    const notice = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
    const step = page.locator('[data-figure="recovery-steps"] [data-control="forward"]');
    for (const control of [step, cue(page, 'Replay.')]) {
      await control.evaluate((one) => one.scrollIntoView({ block: 'center' }));
      await control.click();
      await expect(control).not.toHaveAttribute('data-taken');
      await expect(notice).toBeInViewport();
    }
    await page.unrouteAll();
    await cue(page, 'Replay.').click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await expect(notice).toHaveCount(0);
  });

  test('marks the current cue in forced colors', async ({ page }) => {
    await page.emulateMedia({ forcedColors: 'active' });
    await page.goto('tree/memtable/');
    await cue(page, 'Freeze.').click();
    await cue(page, 'Freeze.').blur();
    await expect(cue(page, 'Freeze.')).toHaveCSS('outline-style', 'solid');
  });

  test('shows a later figure only after its prediction', async ({ page }) => {
    await page.goto('distribution/scaling-writes/');
    const later = page.locator('.figure-slot:has([data-figure="size-cluster"])');
    await page
      .locator('.predict')
      .first()
      .evaluate((one) => one.scrollIntoView({ block: 'center' }));
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await expect(later.locator('[data-beside]')).toHaveCount(0);
    await page.locator('#exercise').evaluate((one) => one.scrollIntoView());
    await expect(later.locator('[data-beside]')).toBeInViewport({ ratio: 1 });
  });

  test('shows the answer to a prediction with its verdict', async ({ page }) => {
    await page.goto('durability/log-bytes/');
    const prediction = page.locator('.predict').first();
    await prediction.locator('.choice').first().click();
    await prediction.getByRole('button', { name: 'See what happens' }).click();
    await expect(captionOf(page.locator('[data-beside]'))).toHaveText(
      captionFor(logBytes, { play: [{ do: 'set', offset: 136, value: 54 }] }),
    );
  });

  test('keeps the reader’s place through a resize, also under a sheet', async ({ page }) => {
    await page.goto('distribution/election/');
    const words = cue(page, 'forces a healthy leader');
    await words.evaluate((one) => one.scrollIntoView({ block: 'center' }));
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await page.setViewportSize({ width: 1024, height: 800 });
    await expect(page.locator('#pre-vote')).toBeInViewport();
    await words.click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.setViewportSize(LAPTOP);
    await expect(words).toBeFocused();
    await expect(words).toBeInViewport();
  });

  test('keeps the reader’s edited code', async ({ page }) => {
    await page.goto('distribution/election/');
    const edit = page.locator('[data-opens-code]');
    await edit.click();
    await page.locator('.cm-content').press('ControlOrMeta+End');
    await page.keyboard.insertText(' // mine');
    await page.locator('.opening-figure .figure-code').click();
    await page.locator('.cue:not([data-name])').first().click();
    await edit.click();
    await expect(page.locator('.cm-content')).toContainText('// mine');
  });

  test('opens the sidebar on request, and prints its figures in the text', async ({ page }) => {
    await page.goto('durability/recovery/');
    const sidebar = page.locator('#starlight__sidebar');
    await expect(sidebar).toBeHidden();
    await page.getByRole('button', { name: 'Contents' }).click();
    await expect(sidebar).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(sidebar).toBeHidden();
    await page.emulateMedia({ media: 'print' });
    for (const slot of await page.locator('.figure-slot:has(.figure)').all())
      expect((await slot.boundingBox())?.height).toBeGreaterThan(200);
  });
});

test('on a laptop, the prose takes the room of the hidden sidebar', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.goto(SAMPLE);
  await expect(page.locator('.main-frame')).toHaveCSS('padding-inline-start', '0px');
});
