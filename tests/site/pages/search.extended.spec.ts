// The search dialog: its ranking, the sections in its results, the keyboard, and failed downloads.

import { expect, type Page, test } from '@playwright/test';
import { base } from '../../../scripts/build/address.mjs';
import { keywordsOf, terms } from '../../../src/site/glossary/terms.ts';

async function search(page: Page, query: string) {
  await page.goto('preface/');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.locator('site-search dialog input').fill(query);
  return page.locator('site-search dialog');
}

const SECTIONS = [
  ['vacuum', 'sql/vacuum/#why-vacuum-removes-nothing'],
  ['vacuum', 'tree/compaction/#in-your-database'],
  ['deadlock', 'sql/locks/#the-wait-for-graph'],
  ['deadlock', 'symptoms/#transactions-deadlock'],
  ['slow query', 'symptoms/#a-query-is-slow-or-cpu-is-high'],
  ['charged twice', 'symptoms/#a-customer-was-charged-twice'],
  ['too many clients', 'symptoms/#connections-run-out-or-drop'],
  ['database is locked', 'symptoms/#a-write-hangs-or-the-database-is-locked'],
  ['disk image is malformed', 'symptoms/#the-database-is-corrupt'],
  ['text is garbled', 'symptoms/#problems-that-this-book-does-not-cover'],
  ['teaching', 'reference/faq/#may-i-use-the-figures-in-a-course'],
  ['homework', 'reference/faq/#may-i-use-the-figures-in-a-course'],
  ['save progress', 'preface/#saving-your-progress'],
  ['synchronous_commit', 'distribution/replica-lag/#in-your-database'],
  ['split brain', 'distribution/election/#why-a-majority'],
  ['"Beat the picker"', 'tree/compaction/#exercise'],
  ['"A deadlock is a cycle in the wait-for graph"', 'sql/locks/#summary'],
] as const;

for (const [query, section] of SECTIONS)
  test(`the first results for ${query} include ${section}`, async ({ page }) => {
    const dialog = await search(page, query);
    await expect(dialog.locator(`a[href="${base}${section}"]`)).toBeVisible();
  });

test('the title of an exercise or a prediction is not a section of the index', async ({ page }) => {
  await page.goto('tree/compaction/');
  await expect(page.getByRole('region', { name: 'Beat the picker' })).toHaveCount(1);
  await expect(page.locator(':is(.exercise, .predict) h3[id]')).toHaveCount(0);
});

test('the dialog opens from the keyboard, and keeps its query when it closes', async ({ page }) => {
  await page.goto('preface/');
  const input = page.getByPlaceholder('Search');
  await page.keyboard.press('ControlOrMeta+k');
  await input.fill('deadlock');
  for (const close of [
    () => page.getByRole('button', { name: 'Close' }).click(),
    () => page.keyboard.press('ControlOrMeta+k'),
    () => page.keyboard.press('Escape'),
  ]) {
    await expect(input).toBeFocused();
    await expect(input).toHaveValue('deadlock');
    await close();
    await expect(input).toBeHidden();
    await page.keyboard.press('ControlOrMeta+k');
  }
});

/** Types a query into the open dialog, and returns the pages that it finds. */
async function pagesFor(page: Page, query: string): Promise<string[]> {
  await page.getByPlaceholder('Search').fill(query);
  await page.keyboard.press('ArrowDown'); // searches at once
  await expect(statusOf(page)).toContainText(`for “${query}”`);
  const links = page.locator('site-search li > :first-child a');
  const paths = await links.evaluateAll((all: HTMLAnchorElement[]) => all.map((a) => a.pathname));
  return paths.map((path) => path.slice(base.length, -1));
}

const statusOf = (page: Page) => page.locator('site-search').getByRole('status');

const SEARCHES = {
  'LSM tree': 'tree',
  '2PC': 'distribution/commit',
  '"two phase commit"': 'distribution/commit',
  '"write ahead log"': 'durability/log-bytes',
  'select for update': 'sql/locks',
  'chapter 26': 'distribution/election',
  WAL: 'durability/log-bytes',
  OCC: 'transactions/serializable',
  CAS: 'tree/skip-list',
  sharding: 'distribution/ranges',
  'split brain': 'distribution/election',
  deadlock: 'sql/locks',
  'slow query': 'symptoms',
  'N+1': 'sql/joins',
  ACID: 'transactions/races',
  upsert: 'transactions/races',
  'CAP theorem': 'distribution/replica-lag',
  'replication lag': 'distribution/replica-lag',
  'read replica': 'distribution/replica-lag',
  'SQL injection': 'sql/pagination',
  'clustered index': 'sql/rows',
  'two-phase locking': 'sql/locks',
  'isolation levels': 'transactions/isolation',
  'lost update': 'transactions/races',
  'optimistic locking': 'transactions/races',
  'idempotency key': 'transactions/retries',
  'cursor pagination': 'sql/pagination',
  'schema migration': 'sql/migrations',
  'composite index': 'sql/indexes',
  'leader election': 'distribution/election',
  devtools: 'reference/console',
  playground: 'lab',
  React: 'start/live-queries',
  'What is a deadlock?': 'sql/locks',
  'why is my query slow': 'symptoms',
  'SQL limitations': 'start/sql',
  'query optimization': 'sql/indexes',
  'LSM vs. B-tree': 'tree/b-tree',
  'read/write conflicts': 'transactions/serializable',
  'Mastering pagination with SQL joins': 'sql',
  'How can I prevent SQL injection in PHP?': 'sql/pagination',
};

test('a search has the page about its subject among the first three results', async ({ page }) => {
  await search(page, '');
  for (const [query, path] of Object.entries(SEARCHES))
    expect.soft((await pagesFor(page, query)).slice(0, 3), query).toContain(path);
});

test('the page that explains a term is the first result', async ({ page }) => {
  await search(page, '');
  const slugs = [...new Set(terms.map((term) => term.page))];
  for (const word of new Set(slugs.flatMap(keywordsOf))) {
    const [first = ''] = await pagesFor(page, word);
    expect
      .soft(
        slugs.filter((slug) => keywordsOf(slug).includes(word)),
        word,
      )
      .toContain(first);
  }
});

/** Each query, and the text of a keyword list, a control or a drawing that it also matches. */
const NOT_PROSE = {
  'LSM tree': /memtableLSM|B memtable/,
  backpressure: /Explains /,
  'chapter 26': /Chapter 26\. Explains/,
  'edit code': /CodeEdit/,
  'play step speed': /Back Play Step/,
  'requires JavaScript': /answer is (checked|shown) by running/,
  'newer version': /A newer version of this page/,
  'offset size field': /offsetsize/,
  'take the tour': /tourFollow/,
  'size-tiered compaction': /^Also called/m,
  'write amplification': /(\d[\d.]*\. ){5}/,
  'why does LSM tree need WAL': /^Also called|FDB_/m,
};

test('excerpts omit keyword lists and the labels of controls', async ({ page }) => {
  const dialog = await search(page, '');
  for (const [query, unwanted] of Object.entries(NOT_PROSE)) {
    await pagesFor(page, query);
    const excerpts = (await dialog.locator('li p + p').allTextContents()).join('\n');
    expect.soft(excerpts, query).not.toMatch(unwanted);
    expect.soft(excerpts, query).not.toContain('Explains ');
  }
});

test('a page that a keyword finds is shown with its description', async ({ page }) => {
  const dialog = await search(page, '');
  const [path] = await pagesFor(page, 'backpressure');
  const excerpt = await dialog.locator('li p + p').first().textContent();
  await page.goto(`${path}/`);
  await expect(page.locator('meta[name="description"]')).toHaveAttribute('content', excerpt ?? '');
});

for (const query of ['IS NOT NULL', 'do nothing', 'FOR UPDATE'])
  test(`the first result for ${query} has the whole phrase`, async ({ page }) => {
    const dialog = await search(page, '');
    await pagesFor(page, query);
    const marks = await dialog.locator('li').first().locator('mark').allTextContents();
    expect(marks.join(' ').toLowerCase()).toContain(query.toLowerCase());
  });

test('every beginning of a word finds pages while the reader types it', async ({ page }) => {
  await search(page, '');
  for (const word of ['optimization', 'limitations', 'compaction'])
    for (let length = 3; length <= word.length; length++) {
      await pagesFor(page, word.slice(0, length));
      expect.soft(await statusOf(page).textContent()).toMatch(/^\d+ result/);
    }
});

test('a query that no page matches in full says which words were used', async ({ page }) => {
  await search(page, '');
  expect((await pagesFor(page, 'toboggan write skew'))[0]).toMatch(/^transactions\//);
  await expect(statusOf(page)).toContainText(/Showing \d+ results for “write skew”/);
});

test('a typo gets a suggestion or nothing', async ({ page }) => {
  await search(page, '');
  expect((await pagesFor(page, 'tombstome'))[0]).toBe('tree/memtable');
  await expect(statusOf(page)).toContainText(/Showing \d+ results for “tombstone”/);
  expect((await pagesFor(page, 'skip lsit'))[0]).toBe('tree/skip-list');
  for (const query of ['toboggan', '"toboggan', 'toboggan index', 'postgis', '事务', '?!'])
    expect(await pagesFor(page, query), query).toEqual([]);
  expect(await pagesFor(page, '<img src=x onerror=alert(1)>')).toEqual([]);
});

test('a query that is typed before the index arrives opens its first result', async ({ page }) => {
  const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
  await page.goto('preface/');
  await page.context().route('**/pagefind/**', (route) => isReleased.then(() => route.continue()));
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('deadlock\n');
  await expect(page.getByPlaceholder('Search')).toHaveValue('deadlock');
  release();
  await expect(page).toHaveURL(/sql\/locks\/$/);
});

test('the arrow keys move through the results, and typing returns to the field', async ({
  page,
}) => {
  const dialog = await search(page, '');
  await pagesFor(page, 'fsync');
  await expect(dialog.getByRole('link').first()).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(dialog.getByRole('link').nth(1)).toBeFocused();
  await page.keyboard.type('s');
  await expect(page.getByPlaceholder('Search')).toHaveValue('fsyncs');
});

for (const files of ['_astro/worker*', 'pagefind.js', '*.pf_meta', '*.pf_index', '*.pf_fragment'])
  test(`a failed download of ${files} is reported, and a retry works`, async ({ page }) => {
    await page.goto('preface/');
    await page.context().route(`**/${files}`, (route) => route.fulfill({ status: 404 }));
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('deadlock');
    await expect(statusOf(page)).toContainText('could not be downloaded');
    await page.context().unrouteAll();
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(statusOf(page)).toContainText(/^\d+ results for “deadlock”/);
  });
