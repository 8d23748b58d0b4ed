// Runs the reader's store in a worker of the built site, compares it with the engine, and inspects
// its files.

import { expect } from '@playwright/test';
import { test } from '../../support/browser/test.ts';

test('the store can also be measured on the workbench page', async ({ page }) => {
  await page.goto('lab/workbench/');
  const race = page.locator('[data-race]');
  await race.hover();
  await race.getByRole('button', { name: 'Start' }).click();
  await expect(race).toContainText('Measuring the solution to step 12');
  await race.getByRole('button', { name: 'Stop' }).click();
  await expect(race).toContainText('Stopped.');
});

test('the store is compared with the engine, and a layout parses its files', async ({
  watched: page,
}) => {
  await page.goto('workshop/at-work/');
  const race = page.locator('[data-race]');
  await race.hover();
  await race.getByRole('button', { name: 'Start' }).click();
  await expect(race).toContainText('Measuring the solution to step 12');
  await expect(race.locator('[data-contender="yours"]').first()).toContainText(/\d ops\/s/);
  await race.getByRole('button', { name: 'Stop' }).click();
  await expect(race).toContainText('Stopped.');

  const own = page.locator('[data-own-files]');
  await own.hover();
  await own.getByRole('button', { name: 'Write sample data' }).click();
  await own.getByRole('button', { name: /\.table$/ }).click();
  await expect(own).toContainText('1 crabs');
  await own.getByRole('textbox', { name: 'File layout' }).fill('.table frames*');
  await expect(own).toContainText('Line 1: The structure frames is not defined.');
});
