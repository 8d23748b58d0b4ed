// Tests the main interaction of the opening figures on load, the life of a write and design choices.

import { expect, test } from '@playwright/test';
import { startFigure, toTheEnd } from '../../../support/browser/figure.ts';

test('operation/load: a queue forms when the load exceeds the throughput', async ({ page }) => {
  await page.goto('operation/load/');
  const figure = await startFigure(page, 'load');
  await expect(figure).toContainText(/\b0 in the queue/);
  await figure.getByRole('slider', { name: /^Load/ }).press('End');
  await toTheEnd(figure);
  await expect(figure).toContainText(/\d{3} in the queue; the oldest has waited/);
});

test('operation/one-put: the reader’s key ends up in six files', async ({ page }) => {
  await page.goto('operation/one-put/');
  const figure = await startFigure(page, 'one-put');
  await figure.getByLabel('Your key').fill('eel');
  await figure.getByRole('button', { name: 'Put', exact: true }).click();
  await toTheEnd(figure);
  await expect(figure.locator('[data-part="memtable"]')).toHaveCount(3);
  await figure.getByRole('button', { name: 'Flush' }).click();
  await toTheEnd(figure);
  await expect(figure.locator('.machine .card')).toHaveText(Array(6).fill(/eel/));
  await expect(figure.locator('[data-part="merged-table"]')).toHaveCount(3);
});

test('operation/one-put: the leader crashes while the put travels, and stays off for the next', {
  tag: '@phone',
}, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('operation/one-put/');
  const figure = await startFigure(page, 'one-put');
  const put = figure.getByRole('button', { name: 'Put', exact: true });
  await put.click();
  await expect(figure).toContainText('crab may be lost');
  await figure.getByRole('button', { name: 'Crash A' }).click();
  await expect(figure).toContainText('The client was told nothing');
  await toTheEnd(figure);
  await expect(figure).toContainText('The read finds crab, as the OK promised');
  await put.click();
  await toTheEnd(figure);
  await expect(figure.getByRole('button', { name: 'Restart A' })).toBeVisible();
  await expect(figure).toContainText('The client was told OK');
});

test('operation/one-put: two cuts in doubt have different outcomes', async ({ page }) => {
  await page.goto('operation/one-put/');
  const figure = await startFigure(page, 'one-put');
  for (const outcome of ['That breaks no promise', 'The read finds crab, although']) {
    await figure.getByRole('button', { name: 'Put', exact: true }).click();
    await expect(figure).toContainText('crab may be lost');
    await figure.getByRole('button', { name: 'Cut the power' }).click();
    await toTheEnd(figure);
    await expect(figure).toContainText(outcome);
  }
});

test('operation/where-next: two changes, by pointer and by keyboard, lead to FoundationDB', async ({
  page,
}) => {
  await page.goto('operation/where-next/');
  const figure = await startFigure(page, 'decisions');
  await figure.getByRole('button', { name: 'B-tree', exact: true }).press('Enter');
  await expect(figure).toContainText('1 more change would give FoundationDB');
  await page.keyboard.press('ArrowDown');
  const server = figure.getByRole('button', { name: 'on a server', exact: true });
  await expect(server).toBeFocused();
  await server.click();
  await expect(figure).toContainText('You have designed FoundationDB');
});
