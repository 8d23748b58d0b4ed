// Wins the challenges with their on-screen controls, and opens the links that the wins produce.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { PROGRESS_KEY } from '../../../src/kit/page/progress-key.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { CHALLENGES, challengeOf } from '../../../src/labs/challenges/challenges.ts';
import { MOVES, type Move } from '../../../src/labs/challenges/moves.ts';
import { replayOf } from '../../../src/labs/challenges/replay.ts';
import { INCIDENTS } from '../../../src/labs/live/incidents/incidents.ts';
import { press, startFigure, tabTo, toTheEnd } from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { rescueOf } from './challenge-run.ts';

/** Returns the label of the button that makes a move. */
function labelOf(move: Move): string {
  const labels: Partial<Record<Move['do'], string>> = {
    isolate: 'Isolate the leader',
    clock: 'Stop the leader’s clock',
    cable: 'Cut Ann’s cable',
    flip: 'Flip a bit',
  };
  return labels[move.do] ?? MOVES.label(move);
}

const PARTS = '.figure-question, .machine-map, .figure-caption, .panel .action, .hints';

/** The goal, the map, the caption, every move and the hint are on the screen, and uncovered. */
async function expectPlayable(figure: Locator): Promise<void> {
  const isPlayable = (root: HTMLElement, parts: string): boolean =>
    [...root.querySelectorAll(parts)].every((part) => {
      const { top, bottom, left, width } = part.getBoundingClientRect();
      const cover = document.elementFromPoint(left + width / 2, bottom - 2);
      return top >= 56 && bottom <= innerHeight && !cover?.closest('.figure-controls');
    });
  await expect.poll(() => figure.evaluate(isPlayable, PARTS)).toBe(true);
}

async function win(page: Page, id: string, hasTouch: boolean): Promise<Locator> {
  await page.goto(`challenges/${id}/`);
  const figure = await startFigure(page, `break-${id}`);
  const height = () => figure.evaluate((root: HTMLElement) => root.offsetHeight);
  const heightPx = await height();
  const { hints, solution } = challengeOf(id);
  await expect(figure.locator('[data-primary]')).toBeInViewport({ ratio: 1 });
  for (const [place, move] of solution.moves.entries()) {
    await expect(page.locator('.card')).toHaveCount(0);
    const button = figure.getByRole('button', { name: labelOf(move) });
    if (move.do === 'check') await expect(button).toHaveAttribute('data-primary');
    if (place > 0 && place <= hints.length)
      await press(figure.getByRole('button', { name: /hint$/i }), hasTouch);
    await press(button, hasTouch);
    await toTheEnd(figure);
    await expectPlayable(figure);
    expect(await height()).toBe(heightPx);
  }
  await expect(figure.getByRole('row', { name: /^Expected/ })).toBeInViewport();
  await expect(figure.getByRole('row', { name: /^Actual/ })).toBeInViewport();
  await expect(page.getByRole('status').filter({ hasText: 'Goal reached' })).toHaveCount(1);
  await expect(
    figure.getByRole('link', { name: /^(Next challenge|All challenges)$/ }),
  ).toBeInViewport();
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
}, async ({ watched: page, hasTouch }) => {
  const result = await win(page, 'fsync', hasTouch);
  const headline = 'I lost $30 by turning off fsync, in four moves.';
  await expect(result).toContainText(headline);
  const fsync = challengeOf('fsync');
  const rescue = rescueOf(replayOf(fsync, fsync.solution.moves).scenario);
  await expect(result.locator('.figure-caption')).toHaveText(captionText(rescue));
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
});

for (const [size, use] of Object.entries({
  desktop: { viewport: { width: 1440, height: 790 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
}))
  test.describe(size, { tag: '@long' }, () => {
    test.use(use);

    for (const { id, product } of CHALLENGES)
      test(`${id} is won with its controls`, async ({ watched: page, hasTouch }) => {
        const result = await win(page, id, hasTouch);
        await expect(result).toContainText(product.setting);
        await expect(result).toContainText('which is correct');
        expect(await violations(page)).toEqual([]);
        await page.goto('challenges/');
        await expect(page.locator('main .solved-sign')).toHaveCount(1);
      });
  });

test('the list of challenges leads to each incident', { tag: '@long' }, async ({ page }) => {
  await page.goto('challenges/');
  const linkTo = (name: string) => page.getByRole('main').getByRole('link', { name });
  for (const { name, title } of INCIDENTS)
    await expect(linkTo(title)).toHaveAttribute('href', new RegExp(`\\?incident=${name}$`));
  const { title } = INCIDENTS.at(-1)!;
  await linkTo(title).click();
  await expect(page.getByText(`Incident: ${title}`).first()).toBeVisible();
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
  for (const [index, name] of ['Hint', 'Next hint', 'Last hint'].entries()) {
    await expect(page.getByText('Show a solution')).toHaveCount(0);
    await figure.getByRole('button', { name, exact: true }).click();
    await expect(figure).toContainText(challengeOf('majority').hints[index]!);
  }
  for (const name of ['Show a solution', 'Play it in the figure'])
    await page.getByText(name).click();
  await expect(figure.locator('.figure-caption')).toContainText('Ann’s $30 is sent');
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
  await expect(figure.getByRole('button', { name: 'Ann pays' })).toBeFocused();
  await page.keyboard.press('Shift+Tab');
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
  await activate('Isolate it');
  await expect(leader).toHaveAccessibleName(/leader, isolated from the other servers/);
  for (const name of ['Continue', 'Continue', 'Check the balances']) await activate(name);
  await expect(figure.getByRole('button', { name: 'See the result' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Result' })).toBeFocused();
});

test('with Code open in a short window, the whole map and every move are in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto('challenges/fsync/');
  const figure = await startFigure(page, 'break-fsync');
  await figure.getByRole('button', { name: 'Code', exact: true }).click();
  await expect(figure.locator('.rows')).toBeVisible();
  for (const part of await figure.locator('.machine-map, .figure-caption, .moves .action').all())
    await expect(part).toBeInViewport({ ratio: 0.99 });
});
