// Tests the home page: its first screen, its cluster, and its routes into the book.

import { expect, type Locator, test } from '@playwright/test';
import { CHALLENGES } from '../../../src/labs/challenges/challenges.ts';
import { captionOf, press } from '../../support/browser/figure.ts';
import { ignoreIdlePointer, saveData, start } from '../../support/browser/pages.ts';

/** Reports whether the cluster's virtual time advances during the next ten frames. */
const isRunning = (cluster: Locator) =>
  cluster.evaluate(async (root: Element & { ferrisFigure?: { frame: { atTicks: number } } }) => {
    const fromTicks = root.ferrisFigure?.frame.atTicks ?? Number.POSITIVE_INFINITY;
    for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame);
    return (root.ferrisFigure?.frame.atTicks ?? 0) > fromTicks;
  });

test('the first screen has the call to action and a cluster that runs on arrival', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.setViewportSize(hasTouch ? { width: 390, height: 700 } : { width: 1440, height: 790 });
  await ignoreIdlePointer(page);
  await page.goto('');
  const cluster = page.locator('.home-cluster');
  const action = page.locator('.hero').getByRole('link', { name: 'Break the bank' });
  const symptoms = page.locator('.hero').getByRole('link', { name: 'Find by symptom' });
  await expect.poll(() => isRunning(cluster)).toBe(true);
  for (const part of [page.locator('h1'), cluster, action, symptoms])
    await expect(part).toBeInViewport({ ratio: 1 });

  await page.locator('footer').scrollIntoViewIfNeeded();
  await expect.poll(() => isRunning(cluster), 'off screen').toBe(false);
  await page.locator('h1').scrollIntoViewIfNeeded();
  await expect.poll(() => isRunning(cluster)).toBe(true);
  await press(cluster.getByRole('button', { name: 'Pause' }), hasTouch);
  expect(await isRunning(cluster), 'paused').toBe(false);

  await press(cluster.getByRole('button', { name: 'Kill the leader' }), hasTouch);
  await expect(captionOf(cluster)).toContainText('Leader A has crashed');
  await press(cluster.getByRole('button', { name: 'Restart A' }), hasTouch);
  await expect(cluster.locator('.machine.down')).toHaveCount(0);
  await expect(action).toHaveAttribute('href', new RegExp(`/challenges/${CHALLENGES[0]?.id}/$`));
});

for (const preference of ['reduced motion', 'the data saver'])
  test(`with ${preference}, the cluster waits for its Start button`, { tag: '@long' }, async ({
    page,
  }) => {
    if (preference === 'reduced motion') await page.emulateMedia({ reducedMotion: 'reduce' });
    else await saveData(page);
    await page.goto('');
    const cluster = page.locator('.home-cluster');
    await start(cluster);
    expect(await isRunning(cluster)).toBe(false);
    await cluster.getByRole('button', { name: 'Start the cluster' }).press('Enter');
    await expect(cluster.getByRole('button', { name: 'Pause' })).toBeFocused();
    await expect.poll(() => isRunning(cluster)).toBe(true);
  });
