// A page that the browser has translated shows the same states as the original, and stays usable.

import { expect, type Locator, type Page } from '@playwright/test';
import { FLUSH, memtable } from '../../../src/chapters/tree/memtable/scenario.ts';
import type { AnyPlayer } from '../../../src/kit/play/player.svelte.ts';
import { builtPages, start, useTheme } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { split, translate } from '../../support/browser/translator.ts';
import { captionFor } from '../../support/captions.ts';

const SAMPLE = ['durability/acknowledged-writes/', 'distribution/election/', 'lab/storage/'];

/** Omits the names of the other steps, for which longer labels may leave the slider no room. */
const englishOf = (part: Locator) =>
  part.evaluate((root) => {
    const copy = root.cloneNode(true) as Element;
    for (const name of copy.querySelectorAll('.scrubber-name:not([aria-current])')) name.remove();
    return copy.textContent.replace(/[«»]/g, '').replace(/\s+/g, ' ');
  });

/** Returns the text of each figure at several positions after its suggested press. */
async function statesOf(page: Page): Promise<unknown[]> {
  const states = [];
  for (const figure of await page.locator('[data-figure]').all()) {
    const element = (await figure.elementHandle())!;
    await start(figure);
    expect(await element.evaluate((one) => one.isConnected), 'hydration keeps the figure').toBe(
      true,
    );
    for (const fraction of [0, 0.4, 1]) {
      await figure.evaluate(async (root, at) => {
        const player: AnyPlayer = Reflect.get(root, 'ferrisFigure');
        if (at === 0.4 && !player.scenario.preload) {
          player.seek(player.length);
          const button = player.buttons.find((one) => !one.unavailable);
          if (button) player.act(button.action);
        }
        player.seek(Math.round(player.length * at));
        for (const _frame of [1, 2, 3]) await new Promise(requestAnimationFrame);
      }, fraction);
      states.push(await englishOf(figure));
    }
  }
  return states;
}

for (const { path, name } of builtPages().filter(({ hasFigures }) => hasFigures))
  test(`${name}: its figures show the same states when translated`, {
    tag: SAMPLE.includes(path) ? [] : ['@long'],
  }, async ({ watched: page }) => {
    await useTheme(page, 'light');
    await page.addInitScript(() => sessionStorage.clear());
    await page.goto(path);
    const original = await statesOf(page);
    await page.goto(path);
    await translate(page);
    expect(await statesOf(page)).toEqual(original);
  });

test('captions, buttons and predictions are translated, and keys and code are not', async ({
  page,
}) => {
  await page.goto('tree/memtable/');
  await translate(page);
  const figure = page.locator('.figure').first();
  await start(figure);
  await figure.getByRole('button', { name: '«Flush' }).click();
  const caption = captionFor(memtable, { play: [FLUSH] });
  await expect(figure.locator('.figure-caption')).toHaveText(`«${caption}»`);
  await expect(page.locator(':is(.figure-stage, code, pre) font')).toHaveCount(0);

  const prediction = page.locator('.predict').first();
  await prediction.locator('.choice').first().click();
  await prediction.getByRole('button').click();
  await expect(prediction.locator('.verdict')).toHaveText(/^\s*«(Correct|Incorrect)\. /);
  await expect(prediction.locator('h3')).toContainText('«');
});

test('the first cue of a figure plays, although the figure was translated before it loaded', async ({
  page,
}) => {
  await page.goto('durability/recovery/');
  await translate(page);
  const cue = page.locator('.cue', { hasText: 'Replay.' });
  await cue.click();
  await expect(cue).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('[data-beside]')).toBeVisible();
});

test('the tour’s button and title change on a translated page', async ({ page }) => {
  await page.goto('tour/#stop-2');
  await expect(page.locator('[data-stop="2"]')).toBeVisible();
  await translate(page);
  await page.getByRole('button', { name: '«Put it with a sync»' }).click();
  await page.getByRole('button', { name: 'Next: Survive a power cut' }).click();
  await expect(page.locator('.tour h2')).toHaveText(/3 of 9.*Survive a power cut/);
});

test.describe('after a translator has split an inline element', () => {
  test('both fragments of a cue play it, and a later still plays its own cue', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 700 });
    await page.goto('tree/pages/');
    const cue = page.locator('.cue', { hasText: 'The leaf is full, but a sibling has room.' });
    const fragments = page.locator(`.cue[data-index="${await cue.getAttribute('data-index')}"]`);
    await split(cue);
    const sheet = page.getByRole('dialog');
    const close = async () => {
      await page.keyboard.press('Escape');
      await expect(sheet).toHaveCount(0);
    };

    await page.locator('.still', { hasText: 'gains a key and a pointer' }).click();
    await expect(page.locator('.cue[aria-current="step"]')).toHaveText(
      'The siblings are full too.',
    );
    await expect(sheet.locator('.sheet-cues')).toContainText('but a sibling has room.');
    await close();

    for (const fragment of await fragments.all()) {
      await fragment.click();
      await expect(sheet.locator('.sheet-cues')).toHaveText(
        /The leaf has room.*siblings are full/s,
      );
      await expect(fragments.and(page.locator('[aria-current="step"]'))).toHaveCount(2);
      await close();
    }
  });

  test('the copy of a glossary term shows its definition', async ({ page }) => {
    await page.goto('tree/memtable/');
    const terms = page.locator('a.term');
    await split(terms.first());
    await terms.nth(1).hover();
    await expect(page.locator('.meaning')).toBeVisible();
  });

  test('the copy of a Run button in a sentence runs the exercise', async ({ page }) => {
    await page.goto('workshop/compaction/');
    const buttons = page.locator('[data-run-now]');
    await split(buttons.first());
    await buttons.nth(1).click();
    await expect(page.locator('.exercise [data-full]')).toBeVisible();
  });
});
