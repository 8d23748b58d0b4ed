// Tests the distributed database lab with mouse, touch and keyboard, with eight servers, and with
// links to swarm runs.

import { expect, type Locator, type Page, test } from '@playwright/test';
import type { DatabaseConsole } from '../../engine/index.ts';
import { linkOf } from '../../scripts/sim/story.ts';
import { run, scriptOf } from '../../src/kit/play/history.ts';
import { labOf } from '../../src/labs/database/scenario.ts';
import { databaseSwarm } from '../../src/labs/database/swarm.ts';
import { moment, press, startFigure, toTheEnd } from './figure.ts';
import { overflowPx, watchForTrouble } from './pages.ts';

const PAGE = 'lab/database/';

const money = (figure: Locator) => figure.locator('[data-part="total"] dd').first();
const copy = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

async function open(page: Page): Promise<Locator> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PAGE);
  return startFigure(page, 'lab-5');
}

test('servers are crashed and brought back, and no money is lost', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const trouble = watchForTrouble(page);
  const figure = await open(page);
  const world = labOf(5);
  expect((await moment(figure)).hash).toBe(run(world, scriptOf(world)).hash);
  await press(copy(figure, 'S2, keys account/0002 up to account/0004: has a replica'), hasTouch);
  await press(figure.getByRole('button', { name: 'Crash' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.picked')).toContainText('S2 is down');
  await press(figure.getByRole('button', { name: 'Restart' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('.picked')).toContainText('S2 is up');
  await expect(money(figure)).toHaveText('800');
  expect(await overflowPx(page)).toBe(0);
  expect(trouble).toEqual([]);
});

test('a replica is moved with two presses, and a range is split with one', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page);
  await press(copy(figure, 'S2, keys account/0002 up to account/0004: has a replica'), hasTouch);
  await press(copy(figure, 'S1, keys account/0002 up to account/0004: no replica'), hasTouch);
  await toTheEnd(figure);
  await expect(
    copy(figure, 'S1, keys account/0002 up to account/0004: has a replica'),
  ).toBeVisible();
  await expect(copy(figure, 'S2, keys account/0002 up to account/0004: no replica')).toBeVisible();
  await press(figure.getByRole('button', { name: 'Split the range before 3' }), hasTouch);
  await toTheEnd(figure);
  await expect(
    copy(figure, 'S1, keys account/0002 up to account/0003: has a replica'),
  ).toBeVisible();
  await expect(money(figure)).toHaveText('800');
});

test('by keyboard: a coordinator is selected and crashed, and another becomes leader', async ({
  page,
}) => {
  const figure = await open(page);
  const leader = figure.getByRole('button', { name: /^Coordinator ., leader/ });
  const name = (await leader.getAttribute('aria-label')) ?? '';
  await leader.focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('c');
  await toTheEnd(figure);
  await figure.getByRole('button', { name: 'Run 300 ms' }).press('Enter');
  await toTheEnd(figure);
  await expect(leader).toHaveCount(1);
  await expect(leader).not.toHaveAccessibleName(name);
});

test('the client history is checked, messages show their bytes, and servers show metrics', async ({
  page,
}) => {
  const trouble = watchForTrouble(page);
  const figure = await open(page);
  await figure.getByLabel('Transactions per second').selectOption('100');
  await toTheEnd(figure);
  await figure.getByRole('tab', { name: 'Clients' }).click();
  await expect(figure.locator('.stamp')).toHaveText('strictly serializable');
  await figure.getByRole('tab', { name: 'Space-time' }).click();
  await figure
    .getByRole('button', { name: /^versions, / })
    .first()
    .dispatchEvent('click');
  await figure.getByRole('tab', { name: 'Bytes' }).click();
  await expect(figure.getByText('envelope / crc')).toBeVisible();
  await figure.getByRole('tab', { name: 'Metrics' }).click();
  await expect(figure.getByRole('row', { name: /^reads answered( \d+){5}$/ })).toBeVisible();
  await figure.getByLabel('What to measure').selectOption('Coordinators');
  await expect(figure.getByRole('row', { name: /^transactions committed/ })).toBeVisible();
  expect(trouble).toEqual([]);
});

test('eight servers fit a phone', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await open(page);
  await page.getByLabel('World').selectOption('lab-8');
  await press(page.getByRole('button', { name: 'Show' }), hasTouch);
  const figure = await startFigure(page, 'lab-8');
  await expect(figure.getByLabel('Positions in the log').locator('li')).toHaveCount(8);
  expect(await overflowPx(page)).toBe(0);
});

test('the link of a swarm run opens that run', async ({ page }) => {
  const figure = databaseSwarm();
  const { hash } = new URL(linkOf({ scenario: 'database', seed: 4 }));
  await page.goto(PAGE + hash);
  const shown = page.locator('[data-figure="swarm-database"][data-state="ready"]');
  await expect(shown).toBeVisible();
  expect((await moment(shown)).hash).toBe(run(figure, { ...scriptOf(figure), seed: 4 }).hash);
});

test('a link from the console opens in the lab', async ({ page }) => {
  await page.goto('contribute/look/');
  const link = await page.evaluate(async () => {
    const { ferrisdb } = window as unknown as { ferrisdb: Shell };
    const database = await ferrisdb.distributed({ storage: 4, seed: 11 });
    database.transfer(0, 1, 30);
    return database.link();
  });
  await page.goto(link);
  const figure = page.locator('[data-figure="database-4"][data-state="ready"]');
  await expect(figure).toBeVisible();
  await expect(money(figure)).toHaveText('400');
});

interface Shell {
  distributed(options: object): Promise<DatabaseConsole>;
}
