// Tests the first workshop step: replaying a failing run, fixing the code, restoring a version, and
// exporting and importing the project.

import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { editorOf, writeCode } from '../../support/browser/editor.ts';
import { moment, press, startExercise } from '../../support/browser/figure.ts';
import { violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';

const SOLUTION = readFileSync('src/workshop/solutions/01-append-and-find.ts', 'utf8');
const MINE = '// My first store.';
/** Runs practically forever, without a loop whose iterations could be counted. */
const SLOW = `export const open = () => /^(a+)+$/.test('${'a'.repeat(50)}b');`;

async function open(page: Page) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('workshop/append-and-find/');
  return startExercise(page, 'workshop/step-1');
}

test('a failing run is stepped through, and the step is solved by typing', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  const step = await open(page);
  const tap = (name: string) => press(step.getByRole('button', { name }).first(), hasTouch);
  for (const block of ['end', 'start'] as const) {
    await step
      .locator('.editor')
      .evaluate((editor, block) => editor.scrollIntoView({ block }), block);
    for (const name of ['Run', 'Full window'])
      await expect(step.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
  }
  await tap('Run');
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  await expect(step.locator('.verdict')).toBeInViewport();
  await tap('Step through it');
  const figure = step.locator('[data-figure="your-run"][data-state="ready"]');
  await expect(figure.locator('.source')).toContainText('this.log.read(0, bytes);');
  await expect(figure.getByRole('button', { name: 'Step forward' })).toBeInViewport();
  await tap('Step forward');
  await expect(figure.locator('.figure-caption')).toContainText('but should return "5"');
  const { cursor, length } = await moment(figure);
  expect(cursor).toBe(length);

  await writeCode(step, `${MINE}\n${SOLUTION}`);
  await tap('Run');
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(width).toBeLessThanOrEqual(page.viewportSize()?.width ?? 0);
});

test('a run is stopped by the button that started it, or by Escape', {
  tag: '@phone',
}, async ({ page }) => {
  const step = await open(page);
  const verdict = step.locator('.verdict');
  const run = step.getByRole('button', { name: /^(Run|Stop)$/ });
  await writeCode(step, SLOW);

  await run.dblclick(); // the second click must not stop the run
  await expect(run).toHaveText('Stop');
  await expect(verdict).toContainText('Running: ');
  await run.dblclick(); // the second click must not restart it
  await expect(verdict).toContainText('You stopped the run in the case “');
  await expect(run).toHaveText('Run');
  await expect(run).toBeFocused();
  await expect(step.getByRole('list', { name: 'Cases' })).toHaveCount(0);

  await expect(run).toBeEnabled(); // the double click is over
  await page.keyboard.press('Enter');
  await expect(run).toHaveText('Stop');
  await expect(verdict).toContainText('Running: ');
  await page.keyboard.press('Escape');
  await expect(verdict).toContainText('You stopped the run in the case “');
  await expect(run).toBeFocused();

  await writeCode(step, SOLUTION);
  await page.keyboard.press('Control+Enter');
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(verdict).toBeInViewport();
  await expect(editorOf(step)).toBeFocused();
});

test('the full window keeps the editor state, the task and the focus', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const step = await open(page);
  const button = (name: string) => step.getByRole('button', { name, exact: true });
  const dialog = page.getByRole('dialog', { name: 'Step 1' });
  await writeCode(step, SLOW);
  await press(button('Full window'), hasTouch);
  await expect(dialog).toBeFocused();
  await expect(editorOf(step)).toBeInViewport();
  await expect(page.locator('[inert] h1')).toHaveCount(1);
  await press(button('Hints'), hasTouch);
  await expect(step.getByText('Hint 1 of')).toBeVisible();
  await press(button('Task'), hasTouch);
  await expect(step.locator('.exercise-task')).toBeVisible();
  await expect(dialog.getByRole('link', { name: 'The file API' })).toBeVisible();
  expect(await violations(page, { include: '[role="dialog"]' })).toEqual([]);

  // The first Escape stops the run, and the second exits.
  await press(button('Run'), hasTouch);
  await expect(step.getByRole('progressbar')).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(dialog.locator('.verdict')).toContainText('You stopped the run');
  await page.keyboard.press('Escape');
  await expect(button('Full window')).toBeFocused();
  await expect(page.locator('[inert] h1')).toHaveCount(0);

  await editorOf(step).press('ControlOrMeta+Z');
  await expect(editorOf(step)).toContainText('class Store');
});

test('a version is restored, and a project is exported and imported', async ({ page }) => {
  const step = await open(page);
  const tap = (name: string) => step.getByRole('button', { name }).first().click();
  const editor = editorOf(step);
  await writeCode(step, `${MINE}\n${SOLUTION}`);
  await tap('Run');
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await tap('Reset code');
  await expect(editor).not.toContainText(MINE);

  await tap('Earlier versions');
  await expect(step.getByRole('listitem').filter({ hasText: 'passed' })).toHaveCount(1);
  await tap('Restore');
  await expect(editor).toContainText(MINE);

  const [download] = await Promise.all([page.waitForEvent('download'), tap('Download')]);
  await tap('Reset code');
  await step.locator('input[type="file"]').setInputFiles({
    name: download.suggestedFilename(),
    mimeType: 'application/zip',
    buffer: readFileSync(await download.path()),
  });
  await expect(editor).toContainText(MINE);
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'open');
});

test('a step says whose code it starts from, and never replaces a draft', async ({ page }) => {
  const first = await open(page);
  await writeCode(first, `${MINE}\n${SOLUTION}`);
  const next = await page.context().newPage();
  await next.goto('workshop/records/');
  const second = await startExercise(next, 'workshop/step-2');
  const tap = (name: string) => second.getByRole('button', { name }).click();
  await expect(second).toContainText('starts from the supplied solution to step 1');
  await tap('My unfinished code from step 1');
  await expect(editorOf(second)).toContainText(MINE);
  await tap('Solution to step 1');

  // Passing step 1 changes the code that step 2 starts from, but step 2 already has a draft.
  await first.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(first.getByRole('button', { name: 'Earlier versions (2)' })).toBeVisible();
  await next.reload();
  await startExercise(next, 'workshop/step-2');
  await expect(second.getByRole('button', { name: 'My code from step 1' })).toBeVisible();
  await editorOf(second).focus();
  await expect(second.locator('.cm-content')).not.toContainText(MINE);
});

test('a draft saved by version 0.1.0 opens in the editor', async ({ page }) => {
  const saved = JSON.parse(readFileSync('tests/fixtures/released/11223b8/workshop.json', 'utf8'));
  await page.addInitScript(
    (progress) => localStorage.setItem('ferrisdb.progress', progress),
    saved.progress,
  );
  const step = await open(page);
  await step.getByRole('button', { name: 'Run' }).first().click();
  // The starter code fails this step, so only the draft can pass it.
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
});

test('a step that passes offers the next one, and Back closes the full window', async ({
  page,
}) => {
  const step = await open(page);
  const next = step.getByRole('link', { name: 'Next: Record encoding' });
  await writeCode(step, SOLUTION);
  await expect(next).toHaveCount(0);
  await page.locator('[data-run-now]').first().click();
  await expect(next).toBeInViewport();
  await page.goBack();
  await expect(step.getByRole('dialog')).toHaveCount(0);
  await next.click();
  await expect(page).toHaveURL(/workshop\/records\/$/);
});
