// The chapter on scaling writes.

import { expect } from '@playwright/test';
import { sharesItsMoment, startFigure, toTheEnd } from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';

test('adding servers raises the throughput only after the leader has lost its jobs', {
  tag: '@long',
}, async ({ watched: page, browser }) => {
  await page.goto('distribution/scaling-writes/');
  const figure = await startFigure(page, 'scaling-writes');
  async function gainAfter(name: string): Promise<number> {
    await figure.getByRole('button', { name, exact: true }).click();
    await toTheEnd(figure);
    const texts = await figure.locator('dd b').allTextContents();
    const rates = texts.map((text) => Number(text.replace(',', '')));
    return rates.at(-1)! / rates[0]!;
  }
  expect(await gainAfter('Add servers')).toBeLessThan(1.25);
  await sharesItsMoment(figure, browser);
  await gainAfter('Group the log appends');
  await gainAfter('Let followers feed storage');
  await gainAfter('Add commit proxies');
  expect(await gainAfter('Add log servers')).toBeGreaterThan(4);
});

test('the columns follow the settings without playback', async ({ page }) => {
  await page.goto('distribution/scaling-writes/');
  const figure = await startFigure(page, 'scaling-writes');
  await figure.getByRole('combobox', { name: 'Servers' }).selectOption('12');
  await expect(figure.locator('.machine')).toHaveCount(12);
  await figure.getByRole('combobox', { name: 'Path' }).selectOption({ label: 'log servers' });
  await expect(figure.locator('dt').last()).toHaveText('12 servers, log servers');
  await expect(figure.locator('[data-part="node-3"] .percent')).not.toHaveText('100%');
});

test('the exercise’s menus have room for their values', { tag: '@phone' }, async ({ page }) => {
  await page.goto('distribution/scaling-writes/');
  for (const name of ['Path', 'Servers']) {
    const menu = page.getByRole('combobox', { name }).last();
    expect((await menu.boundingBox())!.width).toBeGreaterThan(50);
  }
});
