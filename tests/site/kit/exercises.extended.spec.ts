// Tests exercises with mouse, touch and keyboard. Progress survives a reload, and opening a page
// never runs code.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { SHORT_PHONE } from '../../support/browser/devices.ts';
import { editorOf, writeCode } from '../../support/browser/editor.ts';
import { startExercise } from '../../support/browser/figure.ts';
import { overflowPx, readToTheEnd, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

const PAGE = 'contribute/exercises/';
const KEY = 'ferrisdb.progress';

const code = (page: Page) => page.locator('[data-exercise="exercises/encode-varint"]');
const figure = (page: Page) => page.locator('[data-exercise="exercises/lose-synced"]');
const prediction = (page: Page) => page.locator('[data-prediction]');

async function open(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  await readToTheEnd(page);
  await expect(code(page).getByRole('button', { name: 'Run' })).toBeEnabled();
}

/** Waits until the figure has played to its end. */
async function seeTheEnd(page: Page): Promise<void> {
  await page.waitForFunction(() => {
    type Hook = { cursor: number; length: number };
    const root = document.querySelector<Element & { ferrisFigure?: Hook }>(
      '[data-figure="lose-synced"]',
    );
    return root?.ferrisFigure && root.ferrisFigure.cursor === root.ferrisFigure.length;
  });
}

test('figure exercise: the verdict appears when the run ends, and is saved', {
  tag: '@phone',
}, async ({ watched: page }) => {
  await open(page);
  const exercise = figure(page);
  await exercise.getByRole('slider').fill('1');
  for (const name of ['Append an order', 'Sync the file', 'Cut the power', 'Restart, worst case']) {
    await exercise.getByRole('button', { name, exact: true }).click();
    await seeTheEnd(page);
  }
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.verdict')).toContainText('384 bytes');
  await page.reload();
  await readToTheEnd(page);
  await expect(exercise.locator('.block-label')).toContainText('solved');
});

test('figure exercise: hints open one at a time, and the solution earns no credit', {
  tag: '@long',
}, async ({ page }) => {
  await open(page);
  const exercise = figure(page);
  await expect(exercise.locator('summary')).toHaveText(['Hint 1 of 2']);
  await exercise.getByText('Hint 1 of 2').click();
  await exercise.getByText('Hint 2 of 2').click();
  await exercise.getByText('Show a solution').click();
  await exercise.getByRole('button', { name: 'Play it in the figure' }).click();
  await seeTheEnd(page);
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.block-label')).not.toContainText('solved');
});

/** Reports whether the top and the bottom of an element are in the window, with nothing over them. */
const isUncovered = (part: Locator) =>
  part.evaluate((element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(document.elementFromPoint(left + 9, y)),
    );
  });

for (const viewport of [{ width: 1280, height: 650 }, SHORT_PHONE])
  for (const [path, id, name] of [
    ['tree/memtable/', 'memtable/probe-order', 'Check the order'],
    ['durability/acknowledged-writes/', 'files-sync-crash/prove-safe', 'Run the crash test'],
  ] as const)
    test(`${path}: at ${viewport.width} px, the verdict appears in the window, and the button stays`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(path);
      const exercise = await startExercise(page, id);
      const [button, verdict] = [
        exercise.getByRole('button', { name }),
        exercise.locator('.verdict'),
      ];
      await button.evaluate((one) =>
        scrollBy(0, one.getBoundingClientRect().bottom + 8 - innerHeight),
      );
      const before = (await button.boundingBox())!;
      await page.mouse.click(before.x + 20, before.y + 20);
      await expect(verdict).not.toContainText('Not solved yet');
      await expect.poll(() => isUncovered(verdict)).toBe(true);
      expect(await button.boundingBox()).toEqual(before);
      expect(await isUncovered(button)).toBe(true);
      await verdict.click();
      await expect(verdict, 'a press returns it to its place').not.toBeInViewport({ ratio: 1 });
    });

test('code exercise, by keyboard: a wrong answer, an infinite loop, and a correct answer', async ({
  page,
}) => {
  await open(page);
  const exercise = await startExercise(page, 'exercises/encode-varint');
  const editor = editorOf(exercise);
  const verdict = exercise.locator('.verdict');

  await editor.focus();
  await page.keyboard.press('Control+Enter');
  await expect(verdict).toContainText('1 of 5 cases pass');

  await writeCode(exercise, 'function encodeVarint() {\n  for (;;);\n}');
  await page.keyboard.press('Control+Enter');
  const message = editor.locator('.cm-wrong + .cm-message');
  await expect(message).toHaveText(
    'The loop on line 2 is still running after 5,000,000 iterations.',
  );

  await writeCode(exercise, 'function encodeVarint(n: number): number[] {\n  return [n;\n}');
  await page.keyboard.press('Control+Enter');
  await expect(verdict).toContainText('Your code fails at line 2');
  await expect(message).toHaveText('SyntaxError: Unexpected ;');

  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.type(
    'function encodeVarint(n: number): number[] {\nif (n < 128) return [n];\nreturn [n % 128 + 128, ...encodeVarint(Math.floor(n / 128))];',
  );
  await page.keyboard.press('Enter');
  await page.keyboard.type('}');
  await page.keyboard.press('Control+Enter');
  await expect(verdict).toContainText('All 5 cases pass');

  await page.keyboard.press('Tab');
  await expect(editor).toBeFocused();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(exercise.getByRole('button', { name: 'Run' })).toBeFocused();
});

test('code exercise: the page stays in place when an editor loads partly above the window', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('transactions/races/');
  const exercise = page.locator('.exercise');
  await exercise.dispatchEvent('pointerover');
  await expect(page.locator('astro-island[ssr] .exercise')).toHaveCount(0);
  const editor = exercise.locator('.editor');
  await editor.evaluate(async (element) => {
    scrollBy({ top: element.getBoundingClientRect().top + 150, behavior: 'instant' });
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  });
  await editor.locator('textarea').dispatchEvent('pointerover');
  await expect(editor.locator('.cm-content')).toBeVisible();
  expect((await editor.boundingBox())?.y).toBeCloseTo(-150, -1);
});

test('code exercise: text typed before the editor loads is kept, and only the code scrolls', {
  tag: '@phone',
}, async ({ page }) => {
  let arrive = () => {};
  const arrival = new Promise<void>((resolve) => {
    arrive = resolve;
  });
  await page.route(/code-editor.*\.js/, async (route) => {
    await arrival;
    await route.continue();
  });
  await open(page);
  const exercise = code(page);
  await exercise.locator('textarea').click();
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.type(`// early ${'and long '.repeat(20)}`);
  arrive();
  await expect(exercise.locator('.cm-content')).toBeFocused();
  await page.keyboard.type('and late');
  await expect(editorOf(exercise)).toHaveText(/^\/\/ early (and long ){20}and late$/);
  const size = await editorOf(exercise).evaluate((text) => getComputedStyle(text).fontSize);
  expect(Number.parseFloat(size), 'smaller, and a phone zooms in').toBeGreaterThanOrEqual(16);
  expect(await overflowPx(page)).toBe(0);
  expect(await violations(page, { include: '[data-exercise="exercises/encode-varint"]' })).toEqual(
    [],
  );
});

test('opening a page runs no code, wherever the code came from', async ({ page }) => {
  const exercises = {
    'exercises/encode-varint': { attempts: 0, hints: 0, draft: 'postMessage("ran"); for (;;);' },
  };
  const stored = JSON.stringify({ format: 'ferrisdb progress', version: 1, exercises });
  await page.addInitScript(([key, text]) => localStorage.setItem(key, text), [
    KEY,
    stored,
  ] as const);
  let workers = 0;
  page.on('worker', () => workers++);
  await open(page);
  await expect(code(page).getByText('which requires JavaScript')).toBeHidden();
  await expect(editorOf(code(page))).toHaveValue(/postMessage/);
  expect(workers).toBe(0);
});

test('a draft is saved while typing, and two tabs keep both drafts', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [other, page]) {
    await tab.goto(PAGE);
    await startExercise(tab, 'exercises/encode-varint');
  }
  await writeCode(code(page), '// first tab');
  await expect(editorOf(code(other)), 'an unedited tab follows').toHaveValue('// first tab');

  await writeCode(code(other), '// second tab');
  await other.reload(); // before the save timer fires
  await startExercise(other, 'exercises/encode-varint');
  await expect(code(page)).toContainText('Another tab saved different code');
  await expect(editorOf(code(page))).toHaveText('// first tab');
  await editorOf(code(other)).focus();
  await expect(editorOf(code(other))).toHaveText('// second tab');
  for (const text of ['// first tab', '// second tab']) {
    await code(other).getByRole('button', { name: 'Switch to it' }).click();
    await expect(editorOf(code(other))).toHaveText(text);
  }
  await code(other).getByRole('button', { name: 'Discard it' }).click();
  await expect(code(other)).not.toContainText('Another tab');
});

test('a draft that cannot be saved is reported, and leaving asks first', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await page.goto(PAGE);
  await writeCode(await startExercise(page, 'exercises/encode-varint'), '// mine');
  await expect(code(page)).toContainText('Your code is not saved');
  await page.keyboard.press('a'); // browsers ask only after user input
  const [dialog] = await Promise.all([
    page.waitForEvent('dialog'),
    page.close({ runBeforeUnload: true }),
  ]);
  expect(dialog.type()).toBe('beforeunload');
  await dialog.accept();
});

test('a prediction keeps the first answer and shows the moment', { tag: '@phone' }, async ({
  page,
}) => {
  await open(page);
  const section = prediction(page);
  const see = section.getByRole('button');
  await expect(see).toHaveAttribute('aria-disabled', 'true');
  await section.getByRole('radio').first().focus();
  await page.keyboard.press('ArrowDown');
  await see.press('Enter');
  await expect(section.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  await section.getByRole('button', { name: 'See it in the figure' }).press('Enter');
  await expect(figure(page).getByRole('slider', { name: 'Event' })).toHaveValue('1');
  await page.reload();
  await readToTheEnd(page);
  await expect(section.getByRole('radio').nth(1)).toBeChecked();
  await expect(section.getByRole('radio').nth(1)).toBeDisabled();
});

test('progress is saved, cleared and loaded; an invalid file changes nothing', async ({ page }) => {
  await open(page);
  const panel = page.locator('section.progress');
  await code(page).getByText('Hint 1 of 3').click();
  await prediction(page).locator('label').last().click();
  await prediction(page).getByRole('button').click();
  await panel.scrollIntoViewIfNeeded();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    panel.getByRole('button', { name: 'Save as a file' }).click(),
  ]);
  const file = readFileSync(await download.path());

  await panel.getByRole('button', { name: 'Start over' }).click();
  await expect(panel.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await panel.getByRole('button', { name: 'Delete all progress' }).click();
  await expect(panel).toContainText('not tried an exercise');

  const load = async (buffer: Buffer) =>
    panel.locator('input').setInputFiles({ name: 'p.json', mimeType: 'application/json', buffer });
  await load(Buffer.from('{"format":"other"}'));
  await expect(panel.getByRole('status')).toContainText('Nothing was changed');
  await load(file);
  await expect(panel).toContainText('made 1 prediction');
});

test('without scripts, the task and a note are shown', async ({ browser, baseURL }) => {
  const context = await browser.newContext({
    javaScriptEnabled: false,
    ...(baseURL && { baseURL }),
  });
  const page = await context.newPage();
  await page.goto(PAGE);
  await expect(code(page)).toContainText('The engine writes lengths as varints');
  await expect(code(page).getByText('which requires JavaScript')).toBeVisible();
  await expect(figure(page)).toContainText('Not solved yet.');
  await context.close();
});
