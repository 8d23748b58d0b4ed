// Follows the symptoms page's links from the home page to each failure.

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { moments } from '../../../src/site/symptoms.ts';
import { captionOf, press } from '../../support/browser/figure.ts';
import { watchForTrouble } from '../../support/browser/pages.ts';
import { FAILURES } from './symptom-captions.ts';

const useSmallScreen = (page: Page, hasTouch: boolean) =>
  page.setViewportSize(hasTouch ? { width: 390, height: 700 } : { width: 1440, height: 790 });

const homeLinks = (page: Page) =>
  page.getByRole('navigation', { name: 'Common symptoms' }).getByRole('link');

const ENTRIES = readFileSync('content/docs/symptoms.mdx', 'utf8').split(/^### /m).slice(1);
const LINKS: string[] = ENTRIES.join('').match(/(?<=\.\.\.moments\.)\w+/g) ?? [];

test('the first screens of a laptop lead to every symptom', async ({ page }) => {
  await useSmallScreen(page, false);
  await page.goto('');
  const onHomePage = await homeLinks(page).allTextContents();
  const way = page.locator('.hero').getByRole('link', { name: 'Find by symptom' });
  await expect(way).toBeInViewport({ ratio: 1 });
  await way.click();

  const index = page.getByRole('navigation', { name: 'Symptoms' });
  await expect(index).toBeInViewport({ ratio: 1 });
  const titles = await page.locator('main h3').allTextContents();
  expect(titles.length).toBeGreaterThanOrEqual(12);
  expect(onHomePage).toEqual(titles);
  await expect(index.locator('a[href^="#"]')).toHaveText(titles);
  await expect(page.locator('main astro-island')).toHaveCount(0);

  await index.getByRole('link', { name: /^Figure.*Transactions deadlock/ }).click();
  await expect(captionOf(page.locator('[data-figure="deadlock"]'))).toHaveText(FAILURES.deadlock);
});

// One link to each figure is enough here, because the unit test opens all of them.
const NAME_BY_FIGURE = new Map(Object.entries(moments).map(([name, { figure }]) => [figure, name]));

for (const [id, name] of NAME_BY_FIGURE)
  test(`two clicks show the failure ${name}`, { tag: '@phone' }, async ({ page, hasTouch }) => {
    const trouble = watchForTrouble(page);
    await useSmallScreen(page, hasTouch);
    await page.goto('');
    const entry = ENTRIES.findIndex((text) => text.includes(`moments.${name}}`));
    await press(homeLinks(page).nth(entry), hasTouch);
    await expect(page.locator('main h3').nth(entry)).toBeInViewport();
    await press(page.locator('main a[href*="#f="]:not(nav *)').nth(LINKS.indexOf(name)), hasTouch);

    const figure = page.locator(`[data-figure="${id}"]`);
    await expect(captionOf(figure)).toHaveText(FAILURES[name as keyof typeof moments]);
    // The lab's panels can be taller than the screen.
    const isTall = id === 'sql-lab';
    await expect(figure.locator('.figure-stage')).toBeInViewport({ ratio: isTall ? 0 : 0.8 });
    await expect(captionOf(figure)).toBeInViewport();
    expect(trouble).toEqual([]);
  });
