// Follows the symptoms page's links to each cause, and back to the remedy.

import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { resultOfRun } from '../../../src/kit/exercise/history.ts';
import type { AnyAction } from '../../../src/kit/play/scenario.ts';
import { CHALLENGES } from '../../../src/labs/challenges/challenges.ts';
import { challengeScenario } from '../../../src/labs/challenges/scenario.ts';
import { moments, symptoms } from '../../../src/site/symptoms.ts';
import { captionOf, press } from '../../support/browser/figure.ts';
import { watchForTrouble } from '../../support/browser/pages.ts';
import { scenarios } from '../../support/browser/scenarios.ts';
import { captionFor } from '../../support/captions.ts';

const useSmallScreen = (page: Page, hasTouch: boolean) =>
  page.setViewportSize(hasTouch ? { width: 390, height: 700 } : { width: 1280, height: 650 });

const bannerOf = (page: Page) => page.getByRole('region', { name: 'Symptom', exact: true });
const linkOf = (page: Page, name: string) => page.getByRole('link', { name, exact: true });

const LINKS: string[] =
  readFileSync('content/docs/symptoms.mdx', 'utf8').match(/(?<=\.\.\.moments\.)\w+/g) ?? [];

type Moment = (typeof moments)[string] & { event?: string; nth?: number };

const SCENARIOS = [
  ...scenarios.map(({ scenario }) => scenario),
  ...CHALLENGES.map((one) => challengeScenario(one)),
];

/** Returns the caption at which a link opens its figure. */
function causeOf(name: string): string {
  const { figure, actions, event, nth = 1 }: Moment = moments[name]!;
  const scenario = SCENARIOS.find(({ id }) => id === figure)!;
  const given = actions as AnyAction[];
  const { entries } = resultOfRun(scenario, given);
  const entry = entries.filter((one) => one.event.type === event)[nth - 1];
  return captionFor(scenario, { given, at: entry ? entry.index + 1 : entries.length });
}

test('the index lists every entry, and a landing survives a reload and leads to its chapter', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await page.goto('symptoms/');
  const index = page.getByRole('navigation', { name: 'Symptoms' });
  await expect(index).toBeInViewport({ ratio: 1 });
  await expect(index.locator('ul:not(:has(li))')).toHaveCount(0);
  await expect(index.getByRole('link')).toHaveText(symptoms.map(({ title }) => title));
  const anchors = await page.locator('main h3').evaluateAll((all) => all.map(({ id }) => id));
  expect(symptoms.map(({ anchor }) => anchor)).toEqual(anchors);
  await expect(page.locator('main astro-island')).toHaveCount(0);

  await linkOf(page, 'each waits for the other').click();
  await expect(bannerOf(page)).toBeVisible();
  await page.reload();
  await expect(bannerOf(page)).toContainText('Transactions deadlock');
  await expect(captionOf(page.locator('[data-figure="deadlock"]'))).toHaveText(causeOf('deadlock'));
  await linkOf(page, 'Read chapter').click();
  await expect(page.getByRole('heading', { name: 'The wait-for graph' })).toBeInViewport();
});

test('a banner leads to a passage in a collapsed section', { tag: '@phone' }, async ({ page }) => {
  await page.goto('symptoms/');
  await linkOf(page, 'a transaction that has already read fails without waiting').click();
  await linkOf(page, 'Read chapter').click();
  await expect(page.getByText('In SQLite, a read takes a shared lock')).toBeInViewport();
});

test('an unknown symptom shows the figure without a banner', async ({ page }) => {
  await page.goto('sql/locks/?symptom=made-up');
  await expect(page.locator('.alone-source')).toBeVisible();
  await expect(page.locator('[data-figure="deadlock"]')).toBeVisible();
  await expect(bannerOf(page)).toHaveCount(0);
});

/** One link to each figure. The unit test checks the captions of all links. */
const SAMPLE = new Map(Object.entries(moments).map(([name, { figure }]) => [figure, name]));

for (const [id, name] of SAMPLE)
  test(`the landing ${name} names its symptom, shows the cause and leads back`, {
    tag: '@phone',
  }, async ({ page, hasTouch }) => {
    const { title } = symptoms.find(({ names }) => names.includes(name))!;
    const trouble = watchForTrouble(page);
    await useSmallScreen(page, hasTouch);
    await page.goto('symptoms/');
    await press(page.locator('main a[href*="#f="]').nth(LINKS.indexOf(name)), hasTouch);

    const figure = page.locator(`[data-figure="${id}"]`);
    const remedy = linkOf(page, 'See the remedy');
    await expect(captionOf(figure)).toHaveText(causeOf(name));
    await expect(bannerOf(page)).toContainText(title);
    for (const part of [bannerOf(page), figure.locator('.figure-stage'), captionOf(figure), remedy])
      await expect(part).toBeInViewport({ ratio: 0.95 });

    await press(remedy, hasTouch);
    await expect(page.getByRole('heading', { name: title })).toBeInViewport();
    expect(trouble).toEqual([]);
  });
