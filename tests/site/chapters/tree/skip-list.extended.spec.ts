// Tests the skip list page: coin flips, searching for any letter, manual insertion, and the correct
// and broken two-thread variants.

import { expect, type Locator, test } from '@playwright/test';
import { INSERT, skipList } from '../../../../src/chapters/tree/skip-list/scenario.ts';
import { threads } from '../../../../src/chapters/tree/skip-list/threads-scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  captionOf,
  openElsewhere,
  press,
  startExercise,
  startFigure,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { watchForTrouble } from '../../../support/browser/pages.ts';
import { captionFor, promptOf } from '../../../support/captions.ts';

const PAGE = 'tree/skip-list/';

/** The bars of the comparisons. A list without shortcuts has only one. */
const count = (list: Locator) => list.locator('dd[data-part]');

test('coin flips change the search path, and a letter is searched for and inserted', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const list = await startFigure(page, 'skip-list');
  await press(list.getByRole('button', { name: 'Insert' }), hasTouch);
  await toTheEnd(list);
  await expect(list.locator('[data-flip]')).toHaveText(['heads', 'heads', 'tails']);
  await expect(list.locator('.cell[data-status="fresh"]')).toHaveCount(3);
  await list.getByLabel('Key', { exact: true }).fill('<b>Zoë');
  await page.keyboard.press('Enter');
  await toTheEnd(list);
  await expect(list.locator('.cell[data-status="fresh"]').first()).toHaveText('<b>Zoë');
  await press(list.getByRole('button', { name: 'Search 1,000 keys' }), hasTouch);
  await toTheEnd(list);
  await press(list.getByRole('button', { name: 'Search 100,000 keys' }), hasTouch);
  await toTheEnd(list);
  await expect(list.locator('[data-part="linked-list"]')).toHaveText('75,000 comparisons');
  await list.getByRole('tab', { name: 'Heights' }).click();
  const coins = list.getByRole('button', { name: 'p: height 1, one higher' });
  await press(coins, hasTouch);
  await expect(list.getByRole('button', { name: 'p: height 2, one higher' })).toBeVisible();
  await expect(list.getByRole('button', { name: 'Zoë: height' })).toBeVisible();
  await expectCaptionAfter(captionOf(list), skipList, [
    { do: 'insert', key: '<b>Zoë' },
    { do: 'insert', key: 'u' },
    { do: 'search', key: 'p' },
  ]);
  await press(list.getByRole('button', { name: 'Flip all coins' }), hasTouch);
  await expect(list.getByRole('button', { name: 'one higher' })).toHaveCount(14);
  const first = list.getByRole('button', { name: 'b: height' });
  expect((await first.boundingBox())?.width).toBeGreaterThan(40);
  await list.getByRole('combobox', { name: 'Search for' }).selectOption('a');
  await toTheEnd(list);
  await expectCaptionAfter(captionOf(list), skipList, [
    { do: 'insert', key: '<b>Zoë' },
    { do: 'insert', key: 'u' },
    { do: 'search', key: 'p' },
    { do: 'search', key: 'a' },
  ]);
  await list.getByRole('tab', { name: 'Bytes' }).click();
  await list.getByRole('combobox', { name: 'Node' }).selectOption('b');
  await expect(list.getByRole('tabpanel')).toContainText('link 0');
  await page.getByText('Memory layout of a node').click();
  await press(page.getByRole('button', { name: 'a sequence of 32-bit words' }), hasTouch);
  await expect(list.getByRole('combobox', { name: 'Node' })).toHaveValue('u');
  expect(trouble).toEqual([]);
});

test('pointing shows a search at once, and leaves the run alone', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const list = await startFigure(page, 'skip-list');
  const token = list.locator('[data-part="key"]');
  const pointAt = (key: string) =>
    list.locator(`[data-part~="${key}:0"]`)[hasTouch ? 'tap' : 'hover']();
  await pointAt('p');
  await expect(count(list)).toHaveText(['6', '8']);
  await expect(captionOf(list)).toHaveText(
    captionFor(skipList, { play: [{ do: 'search', key: 'p' }] }),
  );
  await captionOf(list)[hasTouch ? 'tap' : 'hover']();
  await expect(token).toHaveCount(0);
  await expect(captionOf(list)).toHaveText(promptOf(skipList));

  await press(list.getByRole('button', { name: 'Insert' }), hasTouch);
  await pointAt('d');
  await expect(token).toHaveText('u');
  await expect(list.getByLabel('Key', { exact: true })).toHaveValue('q');
  await expect(list.getByRole('button', { name: 'Find' })).toBeHidden();
  await toTheEnd(list);
  await expect(count(list)).toHaveText(['4', '11']);

  await list.getByRole('group', { name: 'Keys and gaps' }).focus();
  for (const key of 'bcd') {
    await page.keyboard.press('ArrowRight');
    await expect(token).toHaveText(key);
  }
  await page.keyboard.press('Tab');
  await expect(count(list)).toHaveText(['4', '11']);
  await expect(captionOf(list)).toHaveText(captionFor(skipList, { play: [INSERT] }));
});

test('hovering does not answer the prediction', async ({ page }) => {
  await page.goto(PAGE);
  const list = await startFigure(page, 'skip-list');
  await page.getByRole('button', { name: 'every node all four levels' }).click();
  const top = list.locator('[data-part~="p:3"]');
  await top.hover();
  await expect(count(list)).toHaveCount(0);
  await top.click();
  await expect(count(list)).toHaveText(['11', '8']);
});

test('a long list counts the keys that are out of view', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const list = await startFigure(page, 'skip-list');
  for (const key of ['Maximilianus', 'zooplankton']) {
    await list.getByLabel('Key', { exact: true }).fill(key);
    await page.keyboard.press('Enter');
    await toTheEnd(list);
  }
  const keys = list.locator('.cell[data-part$=":0"]');
  const [left, right] = [/^← \d+ more/, /^\d+ more →/].map((name) =>
    list.getByRole('button', { name }),
  );
  await expect(keys.first()).not.toBeInViewport({ ratio: 1 });
  await expect(right!).toBeHidden();
  await expect(async () => {
    await press(left!, hasTouch);
    await expect(left!).toBeHidden({ timeout: 200 });
  }).toPass();
  await expect(keys.first()).toBeInViewport({ ratio: 1 });
  await expect(right!).toBeVisible();
  const boxes = await keys.evaluateAll((all) => all.map((one) => one.getBoundingClientRect()));
  expect(boxes.filter((box, nth) => box.right > (boxes[nth + 1]?.left ?? Infinity))).toEqual([]);
});

test('a link shows the same moment in another browser', async ({ page, browser }) => {
  await page.goto(PAGE);
  const list = await startFigure(page, 'skip-list');
  await page.getByRole('button', { name: 'a plain linked list' }).click();
  await expect(count(list)).toHaveText('8');
  await list
    .getByRole('button', { name: /share|link/i })
    .first()
    .click();
  await expect(page).toHaveURL(/#f=skip-list\./);
  const other = await openElsewhere(browser, page.url());
  await expect(count(other.locator('[data-figure="skip-list"]'))).toHaveText('8');
  await other.context().close();
});

test('a manual insert is checked against the engine’s', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const exercise = await startExercise(page, 'skip-list/insert-by-hand');
  const verdict = exercise.locator('.verdict');
  const say = async (level: number, from: string, to?: string) => {
    await exercise.getByLabel(`Level ${level}: predecessor`).selectOption(from);
    const where = exercise.getByLabel(`Level ${level}: successor`);
    if (to) await where.selectOption(to);
  };
  const insert = exercise.getByRole('button', { name: 'Insert m' });
  await say(0, 'l', 'n');
  await say(1, 'j', 'p');
  await say(2, 'head', 'p');
  await press(insert, hasTouch);
  await expect(verdict).toContainText('every level');
  await say(3, 'none');
  await press(insert, hasTouch);
  await expect(verdict).toContainText('level 2');
  const tower = exercise.locator('[data-part~="m"]');
  await expect(tower).toHaveCount(0);
  await say(2, 'f');
  await press(insert, hasTouch);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  await expect(exercise.locator('.solved')).toBeVisible();
  await expect(tower).toHaveCount(3);
  await say(2, 'head');
  await expect(tower).toHaveCount(0);
});

test('the same interleaving loses a key when links are overwritten', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  const two = await startFigure(page, 'threads');
  await press(two.getByRole('radio', { name: 'Plain write' }), hasTouch);
  await expect(two.locator('.threads section')).toContainText(['allocate', 'allocate']);
  await press(page.getByRole('button', { name: 'Both threads report success' }), hasTouch);
  await expect(two.locator('.harm')).toHaveText('Key d is lost.');
  await press(two.getByRole('radio', { name: 'Compare-and-swap' }), hasTouch);
  await expect(captionOf(two)).toHaveText(captionFor(threads));
  await press(two.locator('.figure-actions').getByRole('button', { name: 'Start over' }), hasTouch);
  const turn = (thread: string) => two.getByRole('button', { name: `Thread ${thread}, one step` });
  for (const thread of ['A', 'B', 'B', 'A']) await press(turn(thread), hasTouch);
  await expect(two.locator('.threads section')).toContainText(['link from a', 'link from a']);
});

/** The results of one search in a list without towers, with two levels, and with all of them. */
function derivation(): string[] {
  const search = { do: 'search', key: 'p' } as const;
  const within = (heights: number[]) =>
    captionFor(skipList, { given: [{ do: 'build', heights }, search] });
  return [
    within(Array(12).fill(1)),
    within([1, 2, 1, 2, 1, 1, 2, 1, 2, 1, 2, 1]),
    captionFor(skipList, { play: [search] }),
  ];
}

test('each paragraph of the derivation shows its list at the reading line', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await page.goto(PAGE);
  const list = page.locator('[data-beside]');
  await expect(captionOf(list)).toHaveText(promptOf(skipList));
  for (const [index, caption] of derivation().entries()) {
    const paragraph = await page.locator('p:has(.cue[data-main])').nth(index).boundingBox();
    await page.mouse.wheel(0, paragraph!.y - 300);
    await expect(captionOf(list)).toHaveText(caption);
  }
});

test('a phone has a still of each list of the derivation', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto(PAGE);
  await expect(page.locator('.still .figure-caption')).toContainText(derivation());
});
