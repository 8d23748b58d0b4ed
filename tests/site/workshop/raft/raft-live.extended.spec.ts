// Tests the reader's Raft in the live cluster view. The tests advance virtual time directly,
// because a failover plays for ten seconds.

import { expect, type Locator, type Page } from '@playwright/test';
import { PROGRESS_KEY } from '../../../../src/kit/page/progress-key.ts';
import type { LivePlayer } from '../../../../src/kit/play/live-player.svelte.ts';
import type { RaftSource } from '../../../../src/workshop/raft/live/run/raft-source.svelte.ts';
import { press } from '../../../support/browser/figure.ts';
import { overflowPx, start, violations } from '../../../support/browser/pages.ts';
import { test } from '../../../support/browser/test.ts';

type Hooked = HTMLElement & { readonly ferrisFigure: LivePlayer<RaftSource> };

const button = (figure: Locator, name: string | RegExp) => figure.getByRole('button', { name });
const caption = (figure: Locator) => figure.locator('.figure-caption');

async function open(page: Page): Promise<Locator> {
  await page.goto('workshop/raft/live/');
  const figure = page.locator('[data-live]');
  await start(figure);
  return figure;
}

/** Pauses, and advances virtual time. */
const advance = (figure: Locator, ms: number) =>
  figure.evaluate(async ({ ferrisFigure: player }: Hooked, ms) => {
    await player.settle();
    player.pause();
    await player.settle();
    player.source.moveTo((Math.ceil(player.frame.atTicks / 1_000) + ms) * 1_000);
    await player.settle();
  }, ms);

test('the leader is killed, and another takes over', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  const figure = await open(page);
  expect(page.workers(), 'no code runs before a press').toEqual([]);
  await press(button(figure, 'Kill the leader'), hasTouch);
  await advance(figure, 1_500);
  await expect(button(figure, /Server \d, off/)).toBeVisible();
  await expect(button(figure, /Server \d, leader of term [2-9]/)).toBeVisible();
  await expect(figure.locator('.chart')).toContainText(/S\d killed/);

  await press(button(figure, /Server \d, off/), hasTouch);
  expect(await violations(page, { include: '[data-live]' })).toEqual([]);
  expect(await overflowPx(page)).toBe(0);
  await press(button(figure, 'Start it'), hasTouch);
  await expect(button(figure, /Server \d, off/)).toHaveCount(0);
  const time = figure.locator('.transport-count');
  await expect(time, 'an action resumes playback').not.toHaveText(String(await time.textContent()));
});

test('pressing a cable cuts it', async ({ page }) => {
  const figure = await open(page);
  const cable = figure.locator('[data-link="1-2"]');
  await cable.click();
  await advance(figure, 0);
  await expect(figure.locator('.link.cut')).toHaveCount(1);
});

test('restarting the step 8 solution by keyboard ends in a replay', async ({ watched: page }) => {
  const figure = await open(page);
  await figure.getByLabel('Code to run').selectOption('Step 8 solution');
  await button(figure, 'Server 1').focus();
  for (const id of [1, 2, 3]) {
    await page.keyboard.press('Enter');
    await expect(button(figure, 'Pull the plug')).toBeFocused();
    await page.keyboard.press('Enter');
    await advance(figure, 0);
    await expect(button(figure, `Server ${id}, off`)).toBeFocused();
    await page.keyboard.press('ArrowRight');
  }
  await button(figure, 'Repair all').click();
  await advance(figure, 2_000);
  await button(figure, 'Show the replay').click();
  await expect(caption(figure)).toContainText(/(election|state machine) safety.*Line \d+: /is);
  await expect(page.getByText('Where does it go wrong?')).toBeVisible();
});

test('the reader’s draft runs, with its console output and its exception', async ({ page }) => {
  const draft = `export function start(node) {
    console.log('<b>up</b>', node.id);
    return { onRequest(request) { request.missing.field; } };
  }`;
  const exercises = { 'workshop/raft-step-9': { attempts: 0, hints: 0, draft } };
  const progress = JSON.stringify({ format: 'ferrisdb progress', version: 1, exercises });
  await page.addInitScript(({ key, progress }) => localStorage.setItem(key, progress), {
    key: PROGRESS_KEY,
    progress,
  });
  const figure = await open(page);
  await expect(figure.getByLabel('Code to run')).toHaveValue('My step 9 draft');
  await figure.getByRole('button', { name: 'Start', exact: true }).click();
  await advance(figure, 0);
  await expect(figure.getByRole('group', { name: 'Console output' })).toContainText(
    'S3: <b>up</b> 3',
  );
  await expect(caption(figure)).toContainText(/The code failed.*TypeError.*Line 3: /s);
});
