// Tests the mutant engines that run in a worker and in the page. Both come from the site build,
// which no Node test covers. Also tests that a real clock makes two runs diverge.

import { expect, test } from '@playwright/test';
import { startExercise, startFigure } from './figure.ts';
import { watchForTrouble } from './pages.ts';

const PAGE = 'operation/simulation/';

test('a seed is found, its run is shrunk, and the missing rule is named', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'simulation/find-rule');
  await exercise.getByRole('combobox').first().selectOption('Engine 2');
  await exercise.getByRole('button', { name: 'Find a seed' }).click();
  await expect(exercise).toContainText(/Seed 3: .* after \d\d faults and requests/);
  await exercise.getByRole('button', { name: 'Shrink the run' }).click();
  await expect(exercise).toContainText(/Seed 3: .* after \d faults and requests/);
  await exercise.getByRole('button', { name: 'only when its disk' }).click();
  await expect(exercise.locator('.verdict')).toContainText('Engine 2 has this rule');
  await exercise.getByRole('button', { name: 'when a majority has it' }).click();
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
  expect(trouble).toEqual([]);
});

test('the real clock makes two runs of one seed diverge', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'twins');
  await figure.getByRole('checkbox').check();
  await expect(figure).toContainText('The runs diverged at event');
  const leaders = await figure.getByText(/^. is the leader$/).allTextContents();
  expect(new Set(leaders).size).toBeGreaterThan(1);
  await figure.getByRole('tab', { name: 'Side by side' }).click();
  await expect(figure).toContainText('≠');
  await figure.getByRole('checkbox').uncheck();
  await expect(figure).not.toContainText('≠');
});
