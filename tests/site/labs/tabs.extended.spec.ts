// Tests three browser tabs acting as three servers of one database, with real files and a real
// clock.

import { type BrowserContext, expect, type Locator, type Page, test } from '@playwright/test';
import {
  overflowPx,
  start,
  switchTheme,
  THEMES,
  violations,
  watchForTrouble,
} from '../../support/browser/pages.ts';

const PAGE = 'lab/tabs/';
const ALL_MONEY = '800';
/** To elect a leader takes two seconds, and a busy machine is slow to load a tab. */
const SOON = { timeout: 60_000 };

const figureOf = (page: Page) => page.locator('[data-tabs]');
const press = (page: Page, name: string) =>
  figureOf(page).getByRole('button', { name, exact: true }).click();
const cardOf = (page: Page, letter: string) =>
  figureOf(page)
    .getByRole('listitem')
    .filter({ hasText: `Tab ${letter}` });
const transfers = async (page: Page) =>
  Number((await figureOf(page).locator('.transfers').textContent())?.replace(/\D/g, ''));

/** Keeps every sum that the page ever shows. */
async function watchSum(page: Page): Promise<void> {
  await figureOf(page)
    .locator('.sum')
    .evaluate((sum) => {
      const seen = new Set<string>();
      Object.assign(window, { seen });
      const note = () => seen.add(sum.textContent ?? '');
      new MutationObserver(note).observe(sum, {
        childList: true,
        characterData: true,
        subtree: true,
      });
      note();
    });
}

const sumsSeen = (page: Page) =>
  page.evaluate(() =>
    [...(window as unknown as { seen: Set<string> }).seen].filter((sum) => sum !== '–'),
  );

async function firstTab(context: BrowserContext): Promise<Page> {
  const page = await context.newPage();
  await page.goto(PAGE);
  await start(figureOf(page));
  await press(page, 'Make this tab a server');
  await expect(figureOf(page)).toHaveAttribute('data-phase', 'serves', SOON);
  return page;
}

async function anotherTab(page: Page): Promise<Page> {
  const opening = page.context().waitForEvent('page');
  await press(page, 'Open another tab');
  const opened = await opening;
  await expect(figureOf(opened)).toHaveAttribute('data-phase', 'serves', SOON);
  return opened;
}

async function movesOn(page: Page): Promise<void> {
  const before = await transfers(page);
  await expect.poll(() => transfers(page), SOON).toBeGreaterThan(before + 3);
}

const hasCopy = (card: Locator) => expect(card).toContainText(/replica at version \d/, SOON);

test('transfers continue and no money is lost while tabs close and reopen', async ({ context }) => {
  test.slow(); // opens six tabs in sequence
  const a = await firstTab(context);
  const trouble = watchForTrouble(a);
  await expect(figureOf(a).getByRole('status')).toContainText('No quorum');
  const b = await anotherTab(a);
  await expect(figureOf(a).locator('.sum')).toHaveText(ALL_MONEY, SOON);
  const c = await anotherTab(a);
  const tabs = { A: a, B: b, C: c };
  for (const letter of ['A', 'B', 'C']) await hasCopy(cardOf(a, letter));
  for (const page of [a, b, c]) await watchSum(page);
  await press(c, 'Start transfers');
  await movesOn(a);

  // The leader goes.
  const leading = figureOf(a).locator('li[data-role="leader"] .panel b');
  await expect(leading).toHaveText(/Tab [ABC]/, SOON);
  const letter = (await leading.textContent())?.[4] as keyof typeof tabs;
  const [left, other] = Object.values(tabs).filter((page) => page !== tabs[letter]) as [Page, Page];
  expect(await sumsSeen(tabs[letter])).toEqual([ALL_MONEY]);
  await tabs[letter].close();
  await expect(figureOf(left).locator('.departures')).toContainText('closed as the leader.', SOON);
  await movesOn(left);

  // Its files come back with another tab.
  const back = await anotherTab(left);
  await expect(cardOf(back, letter)).toContainText('this one');
  await hasCopy(cardOf(back, letter));
  await movesOn(back);
  for (const page of [left, other]) expect(await sumsSeen(page)).toEqual([ALL_MONEY]);
  expect(trouble).toEqual([]);

  // All go, and two come back.
  await press(left, 'Stop transfers');
  await expect(figureOf(back).getByRole('button', { name: 'Start transfers' })).toBeVisible(SOON);
  const made = await transfers(left);
  for (const page of [left, other, back]) await page.close();
  const first = await firstTab(context);
  const second = await anotherTab(first);
  await expect(figureOf(first).locator('.sum')).toHaveText(ALL_MONEY, SOON);
  expect(await transfers(first)).toBeGreaterThanOrEqual(made);

  // And all of it can be deleted.
  await press(second, 'Delete all files');
  await press(second, 'Really delete them?');
  await expect(figureOf(second).getByRole('status')).toContainText(
    'All files have been deleted.',
    SOON,
  );
  await expect(figureOf(first)).toHaveAttribute('data-phase', 'out');
  const kept = await second.evaluate(async () => {
    const origin = await navigator.storage.getDirectory();
    const names: string[] = [];
    for await (const [name] of (await origin.getDirectoryHandle('ferrisdb')).entries())
      names.push(name);
    return names;
  });
  expect(kept).toEqual([]);
});

test('a server returns after a section link and a reload, and reads the existing accounts', {
  tag: '@phone',
}, async ({ context }) => {
  const page = await firstTab(context);
  const other = await anotherTab(page);
  await press(other, 'Start transfers');
  await movesOn(other);
  await press(other, 'Stop transfers');
  await expect(figureOf(page).getByRole('button', { name: 'Start transfers' })).toBeEnabled(SOON);
  const made = await transfers(other);
  await other.close();

  await page.locator('main a[href="#data-files"]').first().dispatchEvent('click');
  const heading = page.getByRole('heading', { name: 'Data files' });
  await expect(heading).toBeInViewport();
  await page.reload();
  await expect(figureOf(page)).toHaveAttribute('data-phase', 'serves', SOON);
  await expect(heading).toBeInViewport();

  await page.goto('lab/');
  await page.goBack();
  await expect(figureOf(page)).toHaveAttribute('data-phase', 'serves', SOON);
  await anotherTab(page);
  await expect(figureOf(page).locator('.sum')).toHaveText(ALL_MONEY, SOON);
  expect(await transfers(page)).toBeGreaterThanOrEqual(made);
});

test('a tab that is not a server does not call the running ones off', async ({ context }) => {
  await firstTab(context);
  const visitor = await context.newPage();
  await visitor.goto('lab/tabs/');
  await figureOf(visitor).hover();
  await expect(figureOf(visitor)).toContainText('Your cluster is running in other tabs');
  await expect(figureOf(visitor)).not.toContainText('no tab');
});

test('a single tab explains what is missing, fits a phone, and passes axe', {
  tag: '@phone',
}, async ({ context }) => {
  const page = await firstTab(context);
  await expect(figureOf(page).getByRole('status')).toContainText('No quorum');
  for (const theme of THEMES) {
    await switchTheme(page, theme);
    expect.soft(await violations(page, { include: 'main' }), theme).toEqual([]);
  }
  expect(await overflowPx(page)).toBe(0);
});
