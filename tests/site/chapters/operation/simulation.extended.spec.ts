// Tests the mutant engines that run in a worker and in the page. Both come from the site build,
// which no Node test covers. Also tests that a real clock makes two runs diverge.

import { expect } from '@playwright/test';
import { twins } from '../../../../src/chapters/operation/simulation/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  captionOf,
  startExercise,
  startFigure,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

const PAGE = 'operation/simulation/';

test('a seed is found, its run is shrunk, and the missing rule is named', async ({
  watched: page,
}) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'simulation/find-rule');
  await exercise.getByRole('combobox').first().selectOption('Engine 2');
  await exercise.getByRole('button', { name: 'Find a seed' }).click();
  await expect(exercise).toContainText(/Seed 3: .* after \d\d faults and requests/);
  await exercise.getByRole('button', { name: 'Shrink the run' }).click();
  await expect(exercise).toContainText(/Seed 3: .* after \d faults and requests/);
  await exercise.getByRole('button', { name: 'Sync the disk' }).click();
  await expect(exercise.locator('.verdict')).toContainText('Engine 2 has this rule');
  await exercise.getByRole('button', { name: 'what a majority has' }).click();
  await expect(exercise.locator('.verdict')).toHaveAttribute('data-verdict', 'right');
});

test('the real clock makes two runs of one seed diverge', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'twins');
  await figure.getByRole('button', { name: 'Let C use Date.now()' }).click();
  await toTheEnd(figure);
  await expectCaptionAfter(captionOf(figure), twins, [{ do: 'run' }]);
  const leaders = await figure.getByText(/^\s*. is the leader\s*$/).allTextContents();
  expect(new Set(leaders).size).toBeGreaterThan(1);
  await expect(figure).toContainText('different hash');
  await figure.getByRole('button', { name: 'Use only the seed' }).click();
  await toTheEnd(figure);
  await expect(figure).not.toContainText('different hash');
});
