// A page that the browser has translated shows the same states as the original, and stays usable.

import { expect, type Locator, type Page, test } from '@playwright/test';
import type { AnyPlayer } from '../../../src/kit/play/player.svelte.ts';
import { builtPages, start, useTheme, watchForTrouble } from '../../support/browser/pages.ts';
import { translate } from '../../support/browser/translator.ts';

const SAMPLE = ['durability/acknowledged-writes/', 'distribution/election/', 'lab/storage/'];

const englishOf = async (part: Locator) =>
  (await part.textContent())?.replace(/[«»]/g, '').replace(/\s+/g, ' ');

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
  }, async ({ page }) => {
    const trouble = watchForTrouble(page);
    await useTheme(page, 'light');
    await page.addInitScript(() => sessionStorage.clear());
    await page.goto(path);
    const original = await statesOf(page);
    await page.goto(path);
    await translate(page);
    expect(await statesOf(page)).toEqual(original);
    expect(trouble).toEqual([]);
  });

test('captions, buttons and predictions are translated, and keys and code are not', async ({
  page,
}) => {
  await page.goto('tree/memtable/');
  await translate(page);
  const figure = page.locator('.figure').first();
  await start(figure);
  await figure.getByRole('button', { name: '«Flush' }).click();
  await expect(figure.locator('.figure-caption')).toContainText(/«.*deletes its log/);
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
