// Tests the lab page: worlds of any size, swarm runs selected by seed, and links from the console.
// Each run must have the same trace hash as in Node.

import { type Browser, expect, type Page, test } from '@playwright/test';
import { ClusterConsole } from '../../../engine/index.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';
import { swarmOf } from '../../../src/labs/world/swarm.ts';
import {
  captionOf,
  moment,
  press,
  share,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { overflowPx, violations, watchForTrouble } from '../../support/browser/pages.ts';

const PAGE = 'lab/world/';
const ELSEWHERE = 'contribute/look/';

/** Chooses a world and a seed, once the scripts of the page are there. */
async function show(page: Page, world: string, seed: number, hasTouch: boolean): Promise<void> {
  await startFigure(page, 'world-5');
  await page.getByRole('combobox', { name: 'Cluster' }).selectOption(world);
  await page.getByLabel('Seed').fill(String(seed));
  await press(page.getByRole('button', { name: 'Show' }), hasTouch);
}

test('a chosen size and seed give the same run as in Node', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  await show(page, 'world-3', 11, hasTouch === true);
  await expect(page.locator('[data-figure="world-3"] .log-map')).toBeInViewport({ ratio: 0.99 });
  const figure = await startFigure(page, 'world-3');
  await expect(figure.locator('.server')).toHaveCount(3);
  const world = clusterOfSize(3);
  expect((await moment(figure)).hash).toBe(run(world, { ...scriptOf(world), seed: 11 }).hash);
  expect(await overflowPx(page)).toBe(0);
  expect(trouble).toEqual([]);
});

test('a swarm run is opened by its name and seed', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  await show(page, 'swarm-raft-3', 4, false);
  const figure = await startFigure(page, 'swarm-raft-3');
  const world = swarmOf('swarm-raft-3');
  if (!world) throw new Error('no such scenario');
  expect((await moment(figure)).hash).toBe(run(world, { ...scriptOf(world), seed: 4 }).hash);
  await toTheEnd(figure);
  expect(trouble).toEqual([]);
});

test('a link opens a swarm run in an embed', async ({ page }) => {
  await page.goto(PAGE);
  await show(page, 'swarm-raft-3-strangers', 4, false);
  const link = new URL(await share(await startFigure(page, 'swarm-raft-3-strangers')));
  link.search = '?embed';
  await page.goto(link.href);
  await expect(page.locator('html')).toHaveAttribute('data-alone', 'ready');
  await expect(page.locator('[data-figure="swarm-raft-3-strangers"]')).toBeVisible();
  await expect(page.locator('option:checked', { hasText: 'never start' })).toHaveCount(1);
});

test('a link from the console opens the same run without any interaction', async ({
  page,
  browser,
}) => {
  await page.goto(ELSEWHERE);
  const made = await page.evaluate(async () => {
    const { ferrisdb } = window as unknown as { ferrisdb: Shell };
    const cluster = await ferrisdb.cluster({ nodes: 4, seed: 21 });
    cluster.run(800);
    cluster.put('crab', 'orange');
    cluster.crash(cluster.leader());
    cluster.run(600);
    return { link: cluster.link(), hash: cluster.hash };
  });
  const own = new ClusterConsole({ nodes: 4, seed: 21 }, 'https://example.org/');
  own.run(800);
  own.put('crab', 'orange');
  own.crash(own.leader());
  own.run(600);
  expect(made.hash, 'the hash of Node').toBe(own.hash);
  expect(await hashOf(browser, made.link)).toBe(made.hash);
});

interface Shell {
  cluster(options: object): Promise<ClusterConsole>;
}

/** Opens a link in a new browser context, and returns the trace hash of its run. */
async function hashOf(browser: Browser, link: string): Promise<string> {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.goto(link);
  const figure = page.locator('[data-figure="world-4"][data-state="ready"]');
  await expect(figure).toBeVisible();
  const { hash } = await moment(figure);
  await context.close();
  return hash;
}

test('a reader commits a key, loses a write and is refused a vote, with the servers’ menus', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const trouble = watchForTrouble(page);
  await page.goto(PAGE);
  const figure = await startFigure(page, 'world-5');
  const use = async (name: string) => {
    await press(figure.getByRole('button', { name, exact: true }), hasTouch);
    await toTheEnd(figure);
  };
  const select = (node: number) => press(figure.locator(`[data-machine="${node}"]`), hasTouch);
  const choose = (node: number, name: string) => select(node).then(() => use(name));

  await figure.getByLabel('Key').fill('<b>Zoë');
  await use('Put');
  await expect(figure.locator('.applied [title="<b>Zoë = red"]')).toHaveCount(5);
  await select(1);
  await expect(figure.locator('.progress').first()).toHaveText(/match 2.*next 3/s);
  expect(await violations(page)).toEqual([]);

  await use('Isolate');
  await figure.getByLabel('Value').fill('blue');
  await choose(1, 'Put here');
  await use('Wait for an election');
  await use('Heal the network');
  await expect(figure.locator('.discarded')).toHaveText(/discarded.*blue/s);

  await choose(1, 'Crash');
  await use('Put');
  await choose(1, 'Restart');
  await choose(1, 'Time out');
  await expect(captionOf(figure)).toHaveText(/pre-vote rejects A/);
  await use('Retry in basic Raft');
  await expect(figure.getByRole('switch', { name: 'Basic Raft' })).toBeChecked();
  await expect(figure.getByText('no: A’s log is behind')).toHaveCount(4);
  expect(await overflowPx(page)).toBe(0);
  expect(trouble).toEqual([]);
});

test('a message is inspected and dropped with the keyboard', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'world-5');
  await figure.getByRole('button', { name: 'Next message' }).press('Enter');
  await expect(captionOf(figure)).toHaveText(/from . to ./);
  await figure.locator('[data-machine="2"]').press('ArrowLeft');
  await page.keyboard.press('Enter');
  await expect(figure.locator('.menu dt').first()).toHaveText('term');
  await page.keyboard.press('d');
  await expect(captionOf(figure)).toHaveText(/dropped on purpose/);
  await expect(figure.locator('.cross')).toHaveCount(1);
});

test('the suggested button stops the clock, so that its lesson waits for the reader', async ({
  page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'world-5');
  const isRunning = () => figure.evaluate((root) => Reflect.get(root, 'ferrisFigure').isRunning);
  await figure.getByRole('button', { name: 'Resume' }).click();
  expect(await isRunning()).toBe(true);
  await figure.locator('[data-primary]').click();
  expect(await isRunning()).toBe(false);
  await expect(captionOf(figure)).toHaveText(/sends crab/);
});
