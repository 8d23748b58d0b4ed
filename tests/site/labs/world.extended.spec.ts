// Tests the lab page: worlds of any size, swarm runs selected by seed, and links from the console.
// Each run must have the same trace hash as in Node.

import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import { ClusterConsole } from '../../../engine/console/cluster-console.ts';
import { EVENTS_MAX, run, scriptOf } from '../../../src/kit/play/history.ts';
import { encodeLink } from '../../../src/kit/play/link.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';
import { swarmOf } from '../../../src/labs/world/swarm.ts';
import type { RaftAction } from '../../../src/systems/raft/actions.ts';
import { crash, request } from '../../../src/systems/raft/moves.ts';
import { expectCaptionAfter } from '../../support/browser/captions.ts';
import {
  captionOf,
  moment,
  openShare,
  openTools,
  press,
  share,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { mentioning } from '../../support/captions.ts';

const PAGE = 'lab/world/';
const five = clusterOfSize(5);
const ELSEWHERE = 'contribute/look/';

/** Chooses a world and a seed, once the scripts of the page are there. */
async function show(page: Page, world: string, seed: number, hasTouch: boolean): Promise<void> {
  await startFigure(page, 'world-5');
  await page.getByRole('combobox', { name: 'Cluster' }).selectOption(world);
  await page.getByLabel('Seed').fill(String(seed));
  await press(page.getByRole('button', { name: 'Show' }), hasTouch);
}

test('a chosen size and seed give the same run as in Node', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  await show(page, 'world-3', 11, hasTouch === true);
  await expect(page.locator('[data-figure="world-3"] .log-map')).toBeInViewport({ ratio: 0.99 });
  const figure = await startFigure(page, 'world-3');
  await expect(figure.locator('.server')).toHaveCount(3);
  const world = clusterOfSize(3);
  expect((await moment(figure)).hash).toBe(run(world, { ...scriptOf(world), seed: 11 }).hash);
  expect(await overflowPx(page)).toBe(0);
});

test('a swarm run is opened by its name and seed', async ({ watched: page }) => {
  await page.goto(PAGE);
  await show(page, 'swarm-raft-3', 4, false);
  const figure = await startFigure(page, 'swarm-raft-3');
  const world = swarmOf('swarm-raft-3');
  if (!world) throw new Error('no such scenario');
  expect((await moment(figure)).hash).toBe(run(world, { ...scriptOf(world), seed: 4 }).hash);
  await toTheEnd(figure);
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
}, async ({ watched: page, hasTouch }) => {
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
  await expect(figure.locator('.traffic .entry')).toHaveCount(0);
  await use('Wait for an election');
  await use('Heal the network');
  await expect(figure.locator('.discarded')).toHaveText(/discarded.*blue/s);
  await expect(figure.locator('.client')).toHaveText(/no response/);

  await press(figure.getByRole('switch', { name: 'Basic Raft' }), hasTouch);
  await choose(1, 'Crash');
  await use('Put');
  await choose(1, 'Restart');
  await choose(1, 'Time out');
  await expectCaptionAfter(captionOf(figure), five, [{ do: 'timeout', node: 1 }]);
  await use('Retry in basic Raft');
  await expect(figure.getByRole('switch', { name: 'Basic Raft' })).toBeChecked();
  await expect(figure.getByText('no: A’s log is behind')).toHaveCount(4);
  expect(await overflowPx(page)).toBe(0);
});

test('a message is inspected and dropped with the keyboard', async ({ page }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'world-5');
  await figure.getByRole('button', { name: 'Next message' }).press('Enter');
  await expect(captionOf(figure)).toHaveText(mentioning('A', 'E'));
  await figure.locator('[data-machine="2"]').press('ArrowLeft');
  await page.keyboard.press('Enter');
  await expect(figure.locator('.menu dt').first()).toHaveText('term');
  await page.keyboard.press('d');
  await expectCaptionAfter(captionOf(figure), five, [{ do: 'drop' }]);
  await expect(figure.locator('.cross')).toHaveCount(1);
});

test('the suggested button stops the clock, so that its lesson waits for the reader', async ({
  page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'world-5');
  const isRunning = () =>
    figure.evaluate((root) => Reflect.get(root, 'ferrisFigure').clock.isRunning);
  await figure.getByRole('button', { name: 'Resume' }).click();
  expect(await isRunning()).toBe(true);
  await figure.locator('[data-primary]').click();
  expect(await isRunning()).toBe(false);
  await toTheEnd(figure);
  await expectCaptionAfter(captionOf(figure), five, [{ do: 'put', key: 'crab' }]);
});

/** Opens the lab at the end of these actions. */
async function openAfter(page: Page, actions: RaftAction[], servers = 5): Promise<Locator> {
  const scenario = clusterOfSize(servers);
  const history = { ...scriptOf(scenario), actions: [...scenario.script, ...actions] };
  await page.goto(PAGE + encodeLink(scenario.id, { history, cursor: EVENTS_MAX }));
  return startFigure(page, scenario.id);
}

const puts = (length: number) => Array.from({ length }, (_, at) => request(1, `key${at}`, 'v'));

test('the lab starts with the write that a link carries', async ({ page }) => {
  await page.goto(`${PAGE}#key=Zo%C3%AB&value=a+b`);
  const figure = await startFigure(page, 'world-5');
  await expect(figure.locator('[data-primary]')).toHaveText(/Put Zoë = a.b/);
});

test('a single server is named in the singular', async ({ page }) => {
  await openAfter(page, [], 1);
  await expect(page.locator('.simulator option:checked')).toHaveText('1 server');
});

for (const count of [10, 30])
  test(`a log that is ${count} entries behind shows where it ends`, { tag: '@phone' }, async ({
    page,
  }) => {
    const figure = await openAfter(page, [...puts(3), crash(3), ...puts(count)]);
    await expect(figure.getByText(/ends\s+at 4/)).toBeInViewport({ ratio: 0.95 });
  });

test('the fields of a message leave the logs visible', { tag: '@phone' }, async ({ page }) => {
  const figure = await openAfter(page, [{ ...request(1, 'a', '1'), forTicks: 14_000 }]);
  await figure.locator('button.message').last().press('Enter');
  await expect(figure.locator('.menu')).toBeInViewport({ ratio: 0.99 });
  const menu = (await figure.locator('.menu').boundingBox())!;
  const map = (await figure.locator('.log-map').boundingBox())!;
  expect(menu.x >= map.x + map.width || menu.y >= map.y + map.height).toBe(true);
  await figure.getByRole('button', { name: 'Drop' }).click();
});

for (const [width, height, servers] of [
  [1920, 1080, 5],
  [1280, 720, 7],
  [1024, 768, 5],
] as const)
  test(`full screen fits every tab in ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const figure = await openAfter(page, puts(12), servers);
    await (await openTools(figure)).getByRole('button', { name: 'Full screen' }).click();
    await expect(figure).toHaveAttribute('data-full-screen');
    for (const tab of await figure.getByRole('tab').all()) {
      await tab.click();
      await expect(figure.getByText('Loading this view')).toHaveCount(0);
      for (const name of ['Play', 'Split vote', 'Start over', 'Exit full screen'])
        await expect(figure.getByRole('button', { name })).toBeInViewport({ ratio: 0.99 });
      expect(await figure.evaluate((one) => one.scrollHeight - one.clientHeight)).toBeLessThan(2);
    }
  });

test('the lab names its dots, and offers Full screen once', async ({ page }) => {
  const figure = await openAfter(page, []);
  await expect(figure.locator('.log-map')).toContainText(/heartbeat.*response/);
  await openTools(figure);
  await expect(page.getByRole('button', { name: 'Full screen' })).toHaveCount(1);
  await openShare(figure);
  await expect(figure.getByRole('button', { name: 'Embed' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Full screen' })).toHaveCount(1);
});

test('a presentation remote steps in full screen, wherever the focus is', async ({ page }) => {
  const figure = await openAfter(page, puts(1));
  const last = (await captionOf(figure).textContent())!;
  await (await openTools(figure)).getByRole('button', { name: 'Full screen' }).click();
  await expect(figure).toHaveAttribute('data-full-screen');
  await figure.getByLabel('Key').press('PageUp');
  await expect(captionOf(figure)).not.toHaveText(last);
  await figure.getByLabel('Key').blur();
  await page.keyboard.press('PageDown');
  await expect(captionOf(figure)).toHaveText(last);
});

test('a put from the console resolves while the clock runs', async ({ page }) => {
  const figure = await openAfter(page, []);
  await figure.getByRole('button', { name: 'Play' }).click();
  await page.evaluate('ferrisdb.figure().then((handle) => { f = handle; })');
  expect(await page.evaluate("f.put('me', '1').then(() => f.get('me'))")).toBe('1');
  await expect(figure.getByRole('button', { name: 'Pause' })).toBeVisible();
});

test('the console rejects calls on a cluster that has been replaced', async ({ page }) => {
  await page.goto(PAGE);
  await page.evaluate('ferrisdb.figure().then((handle) => { f = handle; })');
  await show(page, 'world-3', 7, false);
  await startFigure(page, 'world-3');
  for (const call of ['act(1)', "put('a', '1')", 'scan()', 'state()', 'seek(0)', 'link()'])
    expect(await page.evaluate(`f.${call}.catch(({ code }) => code)`), call).toBe('FERRIS_CLOSED');
});

test('Share explains that a run is too long, without an error code', async ({ page }) => {
  const figure = await openAfter(page, puts(115));
  for (let count = 0; count < 15; count++) await figure.getByLabel('Key').press('Enter');
  await figure.getByRole('button', { name: 'Share' }).click();
  await expect(figure.getByRole('status')).toHaveText(/^This run is too long for a link/);
});

test('the ring shows the terms in each log', async ({ page }) => {
  const figure = await openAfter(page, [crash(3), ...puts(2)], 3);
  await figure.getByRole('tab', { name: 'Ring' }).click();
  await expect(figure.locator('.tails p')).toHaveText(['A 111', 'B 111', 'C 1']);
});
