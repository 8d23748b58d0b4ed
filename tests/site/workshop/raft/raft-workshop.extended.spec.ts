// Tests the Raft workshop in the page: solving a step, stopping the judge, and the replay of a
// forgotten vote.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { editorOf, writeCode } from '../../../support/browser/editor.ts';
import { startExercise } from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const solution = (name: string) => readFileSync(`src/workshop/raft/solutions/${name}.ts`, 'utf8');
const button = (step: Locator, name: string) => step.getByRole('button', { name, exact: true });

async function open(page: Page, slug: string, number: number): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`workshop/raft/${slug}/`);
  return startExercise(page, `workshop/raft-step-${number}`);
}

test('the starter fails step 1, and passing code carries over to step 2', async ({
  watched: page,
}) => {
  const step = await open(page, 'requests', 1);
  await button(step, 'Run').click();
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  await writeCode(step, `// My first server.\n${solution('01-requests')}`);
  await page.keyboard.press('Control+Enter');
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(button(step, 'Earlier versions (2)')).toBeVisible();
  await expect(page.locator('.contents a[href$="raft/requests/"] .solved-sign')).toHaveCount(1);

  // The button in the introduction loads the exercise, and must wait for the reader's own code.
  await page.goto('workshop/raft/retries/');
  const next = page.locator('.exercise');
  const runNow = button(page.locator('p', { hasText: 'before you change anything' }), 'Run');
  await runNow.click();
  await expect(next.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  await expect(next.locator('.verdict')).toBeInViewport();
  await button(next, 'Task').click();
  await expect(next.getByRole('heading', { name: 'Retrying a request' })).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(runNow).toBeFocused();
  await expect(runNow).toBeInViewport();
  await expect(next).toContainText('starts from your code that passed step 1');
  await button(next, 'Earlier versions (3)').click();
  await expect(next.locator('[data-outcome]').first()).toContainText('in the editor');
  await expect(editorOf(next)).toContainText('My first server');
});

test('code that passed more lenient tests is kept, and its failure is explained', {
  tag: '@long',
}, async ({ page }) => {
  const code = `// My old server.\n${solution('00-start')}`;
  let step = await open(page, 'requests', 1);
  const notice = step.getByText('The tests now cover more situations');
  await writeCode(step, solution('01-requests'));
  await page.keyboard.press('Control+Enter');
  await expect(button(step, 'Earlier versions (1)')).toBeVisible();
  await writeCode(step, code);
  await page.keyboard.press('Control+Enter');
  await expect(button(step, 'Earlier versions (2)')).toBeVisible();
  await expect(notice, 'the reader broke the code').toHaveCount(0);

  await page.evaluate(async (code) => {
    const opening = indexedDB.open('ferrisdb-raft-workshop');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const change = opening.result.transaction('versions', 'readwrite');
    change.objectStore('versions').add({ step: 1, code, outcome: 'passed', atMs: Date.now() });
    await new Promise((resolve) => change.addEventListener('complete', resolve));
  }, code);
  for (const visit of ['first', 'second']) {
    step = await open(page, 'requests', 1);
    await button(step, 'Run').click();
    await expect(notice, `the ${visit} visit`).toBeInViewport();
    await expect(button(step, 'Earlier versions (4)')).toBeVisible();
    await expect(step.locator('.solved')).toBeVisible();
  }
  await expect(editorOf(await open(page, 'retries', 2))).toHaveValue(code);
});

test('a pass reports its costs beside those of the solution', { tag: '@long' }, async ({
  page,
}) => {
  const step = await open(page, 'primary-backup', 4);
  await writeCode(step, solution('04-primary-backup'));
  await page.keyboard.press('Control+Enter');
  await expect(step.getByRole('row', { name: /Write latency (\d+) ms \1 ms/ })).toBeInViewport();
});

test('a run can be stopped, and a forgotten vote opens a replay next to its line', async ({
  watched: page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const step = await open(page, 'restarts', 9);
  await writeCode(step, solution('09-restarts'));
  await button(step, 'Full window').click();
  await button(step, 'Run').click();
  await expect(step.getByRole('progressbar')).not.toHaveJSProperty('value', 0);
  await button(step, 'Stop').click();
  await expect(step.locator('.verdict')).toContainText('You stopped the run');
  await expect(step.getByRole('progressbar')).toBeHidden();

  const forgetful = solution('09-restarts').replace('this.votedFor = node.saved.votedFor;', '');
  await writeCode(step, forgetful);
  await page.keyboard.press('Control+Enter');
  const replay = step.locator('[data-figure][data-state="ready"]');
  await expect(replay).toContainText(/election safety/i);
  await expect(replay).toBeInViewport({ ratio: 0.99 });
  await expect(replay.getByRole('table', { name: 'The log of each server' })).toContainText(
    'follower',
  );
  await expect(step.locator('.cm-wrong')).toBeInViewport();
  await expect(step.locator('.cm-wrong')).toContainText('RequestVoteResponse');
});
