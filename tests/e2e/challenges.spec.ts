// Wins the challenges with their on-screen controls, and opens the links that the wins produce.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { PROGRESS_KEY } from '../../src/kit/exercise/progress-key.ts';
import { CHALLENGES, challengeOf } from '../../src/labs/challenges/challenges.ts';
import { MOVES, type Move, nameOf, ownerOf } from '../../src/labs/challenges/moves.ts';
import { press, startFigure, tabTo, toTheEnd } from './figure.ts';
import { overflowPx, violations, watchForTrouble } from './pages.ts';

/** Returns the buttons that make a move, after its server has been selected if it has one. */
function labelsOf(move: Move): string[] {
  switch (move.do) {
    case 'unplug':
      return ['Pull the plug'];
    case 'start':
      return ['Start it'];
    case 'isolate':
      return ['Isolate it'];
    case 'clock':
      return ['Stop its clock'];
    case 'flip':
      return ['Flip a bit…', `In ${ownerOf(move.account)}’s balance`];
    case 'cable':
      return ['able', `Cut from ${nameOf(move.to)}`];
    default:
      return [MOVES.label(move)];
  }
}

async function win(page: Page, id: string, hasTouch: boolean): Promise<Locator> {
  await page.goto(`challenges/${id}/`);
  const figure = await startFigure(page, `break-${id}`);
  for (const move of challengeOf(id).solution.moves) {
    await expect(page.locator('.card')).toHaveCount(0);
    const node = 'node' in move ? move.node : move.do === 'cable' && move.from;
    if (node) await press(figure.locator(`[data-machine="${node}"]`), hasTouch);
    for (const name of labelsOf(move)) await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  }
  await press(figure.getByRole('button', { name: 'See the result' }), hasTouch);
  const result = page.getByRole('region', { name: 'Result' });
  await expect(result.locator('.card')).toBeInViewport();
  return result;
}

async function linkOf(result: Locator): Promise<string> {
  await result.getByRole('button', { name: 'Copy link' }).click();
  return result.getByLabel('Link to the replay').inputValue();
}

test('a win is saved, and its link replays it without counting as a win', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const trouble = watchForTrouble(page);
  const result = await win(page, 'fsync', hasTouch);
  const headline = 'I lost $30 by turning off fsync, in four moves.';
  await expect(result).toContainText(headline);
  await expect(result.locator('.figure-caption')).toContainText('finds Ann’s $30 on its disk');
  await expect(page.getByText('You have won this challenge.')).toBeVisible();
  expect(await overflowPx(page)).toBe(0);
  const link = await linkOf(result);

  await page.evaluate((key) => localStorage.removeItem(key), PROGRESS_KEY);
  await page.goto('about:blank');
  await page.goto(link);
  const figure = await startFigure(page, 'break-fsync');
  await expect(result).toHaveCount(0);
  await expect(figure).toContainText(`Replay: “${headline}”`);
  await press(figure.getByRole('button', { name: 'Play the replay' }), hasTouch);
  await toTheEnd(figure);
  await expect(result).toContainText(headline);
  expect(await page.evaluate((key) => localStorage.getItem(key), PROGRESS_KEY)).toBeNull();
  expect(trouble).toEqual([]);
});

for (const [size, use] of Object.entries({
  desktop: {},
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
}))
  test.describe(size, { tag: '@long' }, () => {
    test.use(use);

    for (const { id, product } of CHALLENGES)
      test(`${id} is won with its controls`, async ({ page, hasTouch }) => {
        const trouble = watchForTrouble(page);
        const result = await win(page, id, hasTouch);
        await expect(result).toContainText(product.setting);
        await expect(result).toContainText('which is correct');
        expect(await violations(page)).toEqual([]);
        await page.goto('challenges/');
        await expect(page.locator('main .solved-sign')).toHaveCount(1);
        expect(trouble).toEqual([]);
      });
  });

test('moves survive a reload, and a later win counts', { tag: '@long' }, async ({ page }) => {
  await page.goto('challenges/lost-update/');
  const figure = await startFigure(page, 'break-lost-update');
  for (const name of ['Ann pays', 'Cy pays', 'Continue', 'Continue'])
    await figure.getByRole('button', { name }).click();
  await page.reload();
  await startFigure(page, 'break-lost-update');
  await figure.getByRole('button', { name: 'Check the balances' }).click();
  await toTheEnd(figure);
  await expect(page.getByText('You have won this challenge.')).toBeVisible();
});

test('the result card is saved as an image', { tag: '@long' }, async ({ page }) => {
  const result = await win(page, 'lost-update', false);
  const download = page.waitForEvent('download');
  await result.getByRole('button', { name: 'Save image' }).click();
  const png = readFileSync(await (await download).path());
  expect(png.readUInt32BE(16)).toBe(2 * 672);
});

test('the solution is offered after the hints, and is not a win', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('challenges/majority/');
  const figure = await startFigure(page, 'break-majority');
  for (const name of ['Hint 1', 'Hint 2', 'Hint 3', 'Show a solution', 'Play it in the figure'])
    await page.getByText(name).click();
  await expect(figure.locator('.figure-caption')).toContainText('Its commit is on the way');
  await toTheEnd(figure);
  await expect(page.locator('.card')).toContainText('lost $30');
  await expect(page.getByText('You have won this challenge.')).toHaveCount(0);
});

test('a challenge is won with the keyboard alone', { tag: '@long' }, async ({ page }) => {
  await page.goto('challenges/majority/');
  const figure = await startFigure(page, 'break-majority');
  const activate = async (name: string) => {
    await tabTo(figure.getByRole('button', { name, exact: true }), 200);
    await page.keyboard.press('Enter');
    await toTheEnd(figure);
  };
  await activate('Ann pays Bob $30');
  await expect(figure.getByRole('button', { name: 'Continue' })).toBeFocused();
  for (const _ of ['Check', 'Cy pays', 'the map']) await page.keyboard.press('Shift+Tab');
  const leader = figure.locator('[data-machine="1"]');
  for (
    let presses = 0;
    presses < 8 && (await leader.and(page.locator(':focus')).count()) === 0;
    presses++
  )
    await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await page.keyboard.press('ArrowDown');
  await expect(figure.getByRole('button', { name: 'Isolate it' })).toBeFocused();
  for (const name of ['Isolate it', 'Continue', 'Continue', 'Check the balances', 'See the result'])
    await activate(name);
  await expect(page.getByRole('region', { name: 'Result' })).toBeFocused();
});
