// Tests the Raft workshop in the page: solving a step, stopping the judge, and the replay of a
// forgotten vote.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { writeCode } from './editor.ts';
import { startExercise } from './figure.ts';
import { watchForTrouble } from './pages.ts';

const solution = (name: string) => readFileSync(`src/workshop/raft/solutions/${name}.ts`, 'utf8');
const button = (step: Locator, name: string) => step.getByRole('button', { name, exact: true });

async function open(page: Page, slug: string, number: number): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`workshop/raft/${slug}/`);
  return startExercise(page, `workshop/raft-step-${number}`);
}

test('the starter fails step 1, and passing code carries over to step 2', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const step = await open(page, 'requests', 1);
  await button(step, 'Run').click();
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'wrong');
  await writeCode(step, `// My first server.\n${solution('01-requests')}`);
  await page.keyboard.press('Control+Enter');
  await expect(step.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  await expect(button(step, 'Earlier versions (2)')).toBeVisible();
  await expect(page.locator('.contents a[href$="raft/requests/"] .solved-sign')).toHaveCount(1);

  const next = await open(page, 'retries', 2);
  await expect(next).toContainText('starts from your code that passed step 1');
  await expect(next.getByRole('textbox', { name: 'Your code' })).toHaveValue(/My first server/);
  expect(trouble).toEqual([]);
});

test('a run can be stopped, and a forgotten vote opens a replay next to its line', async ({
  page,
}) => {
  const trouble = watchForTrouble(page);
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
  await expect(step.locator('.cm-wrong')).toBeInViewport();
  await expect(step.locator('.cm-wrong')).toContainText('RequestVoteResponse');
  expect(trouble).toEqual([]);
});
