// Tests glossary terms on other pages, and that search finds the page that explains a term.

import { expect, test } from '@playwright/test';
import { base } from '../../../src/site/address.mjs';

const PAGE = 'tree/compaction/';

test('a term shows its definition on hover or focus, until Escape is pressed', async ({ page }) => {
  await page.goto(PAGE);
  const term = page.locator('a.term').first();
  const meaning = page.locator('.meaning');
  await term.hover();
  await expect(meaning).toBeVisible();
  await expect(meaning).toContainText((await term.getAttribute('data-means'))!);
  await page.keyboard.press('Escape');
  await expect(meaning).toBeHidden();

  await page.mouse.move(0, 0);
  await page.keyboard.press('Tab'); // from here on the focus is to be seen
  await term.focus();
  await expect(meaning).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(meaning.getByRole('link').first()).toBeFocused();
});

test('a tap shows the definition, and its links work', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  test.skip(!hasTouch, 'needs a touch screen; the phone project runs it');
  await page.goto(PAGE);
  await page.locator('a.term').first().tap();
  await page.locator('.meaning').getByRole('link', { name: 'Glossary' }).tap();
  await expect(page).toHaveURL(/reference\/glossary\/#/);
});

const EXPLAINED: readonly (readonly [word: string, page: string])[] = [
  ['write-ahead log', 'durability/log-bytes'],
  ['group commit', 'durability/group-commit'],
  ['memtable', 'tree/memtable'],
  ['tombstone', 'tree/memtable'],
  ['bloom filter', 'tree/bloom-and-compression'],
  ['compaction', 'tree/compaction'],
  ['write skew', 'transactions/isolation'],
  ['phantom', 'transactions/isolation'],
  ['pre-vote', 'distribution/election'],
  ['two-phase commit', 'distribution/commit'],
];

test('search ranks the page that explains a term first', async ({ page }) => {
  await page.goto('');
  const found = await page.evaluate(
    async ({ words, address }) => {
      const pagefind = await import(/* @vite-ignore */ address);
      const first = async (word: string) => {
        const { results } = await pagefind.search(word);
        return (await results[0].data()).url as string;
      };
      return Promise.all(words.map(first));
    },
    { words: EXPLAINED.map(([word]) => word), address: `${base}pagefind/pagefind.js` },
  );
  expect(found).toEqual(EXPLAINED.map(([, path]) => `${base}${path}/`));
});
