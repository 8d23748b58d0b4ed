// Tests that the storage, transaction and Raft labs keep the reader's run.

import { expect, type Locator, type Page } from '@playwright/test';
import { rootBranch } from '../../../src/kit/play/branches.ts';
import { EVENTS_MAX, run, scriptOf } from '../../../src/kit/play/history.ts';
import { encodeLink } from '../../../src/kit/play/link.ts';
import type { AnyScenario } from '../../../src/kit/play/scenario.ts';
import { transactionLab } from '../../../src/labs/transactions/scenario.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';
import { crash } from '../../../src/systems/raft/moves.ts';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import { type Hooked, moment, share, startFigure, toTheEnd } from '../../support/browser/figure.ts';
import { test } from '../../support/browser/test.ts';

const RAFT = 'lab/world/';
const five = clusterOfSize(5);
const LABS: [path: string, scenario: AnyScenario, linked: object][] = [
  ['lab/storage/', storageLab, { do: 'flush' }],
  ['lab/transactions/', transactionLab, { do: 'get', client: 'Bob', key: 'other' }],
  [RAFT, five, crash(2)],
];

const button = (scope: Locator | Page, name: string) =>
  scope.getByRole('button', { name, exact: true });

async function put(lab: Locator, key: string): ReturnType<typeof moment> {
  await lab.getByRole('textbox', { name: 'Key' }).fill(key);
  await button(lab, 'Put').click();
  await toTheEnd(lab);
  return moment(lab);
}

function linkAfter(scenario: AnyScenario, action: object): string {
  const history = { ...scriptOf(scenario), actions: [...scenario.script, action] };
  return encodeLink(scenario.id, { history, cursor: EVENTS_MAX });
}

async function choose(page: Page, id: string, seed: number): Promise<Locator> {
  await page.getByRole('combobox', { name: 'Cluster' }).selectOption(id);
  await page.getByLabel('Seed').fill(String(seed));
  await button(page, 'Show').click();
  const seedOf = (root: Element) => (root as Hooked).ferrisFigure?.scenario.seed;
  await expect.poll(() => page.locator(`[data-figure="${id}"]`).evaluate(seedOf)).toBe(seed);
  return startFigure(page, id);
}

for (const [path, scenario, linked] of LABS) {
  const shown = async (page: Page) => moment(await startFigure(page, scenario.id));
  const open = (page: Page) => page.goto(path).then(() => startFigure(page, scenario.id));

  test(`${path} keeps the run across reloads, links and Back`, { tag: '@phone' }, async ({
    watched: page,
  }) => {
    const lab = await open(page);
    const work = await put(lab, 'okapi');
    await page.reload();
    expect(await shown(page)).toEqual(work);
    await expect(lab.getByRole('textbox', { name: 'Key' })).toHaveValue('okapi');

    await page.locator('main a[href="#things-to-try"]').first().dispatchEvent('click');
    await page.reload();
    expect(await shown(page)).toEqual(work);

    await page
      .locator('.sl-markdown-content > p a[href^="/"]:not(.term)')
      .first()
      .dispatchEvent('click');
    await page.waitForURL((url) => !url.pathname.endsWith(path));
    await page.goBack();
    expect(await shown(page)).toEqual(work);

    await page.goto('lab/');
    await page.locator(`main a[href$="${path}"]`).first().click();
    expect(await shown(page)).toEqual(work);
  });

  test(`${path} sets the reader’s run aside for a link`, { tag: '@phone' }, async ({ page }) => {
    const lab = await open(page);
    const work = await put(lab, 'okapi');
    await share(lab);
    await page.reload();
    expect(await shown(page)).toEqual(work);
    await expect(button(lab, 'Return to your run'), 'the link is their own').toHaveCount(0);

    await page.goto('lab/');
    await page.goto(path + linkAfter(scenario, linked));
    expect(await shown(page)).not.toEqual(work);
    await page.reload();
    await button(await startFigure(page, scenario.id), 'Return to your run').click();
    expect(await moment(lab)).toEqual(work);
    await page.reload();
    expect(await shown(page)).toEqual(work);
  });

  test(`${path} replaces a cached page whose run has since grown`, async ({ page }) => {
    const lab = await open(page);
    await put(lab, 'okapi');
    const older = await moment(lab);
    const session = await page.evaluate(() => ({ ...sessionStorage }));
    await put(lab, 'zebra');
    // Playwright disables the back/forward cache, so the test changes the storage behind the page.
    const reloading = page.waitForEvent('load');
    await page.evaluate((other) => {
      Object.assign(sessionStorage, other);
      dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }));
    }, session);
    await reloading;
    expect(await shown(page)).toEqual(older);
  });
}

test('a reload during Play returns to that moment, paused, and Play continues', async ({
  page,
}) => {
  await page.goto(RAFT);
  const lab = await startFigure(page, five.id);
  const { cursor } = await put(lab, 'okapi');
  await lab.locator('[data-control="play"]').click();
  await expect.poll(async () => (await moment(lab)).cursor).toBeGreaterThan(cursor + 10);
  await page.reload();
  const restored = await moment(await startFigure(page, five.id));
  expect(restored.cursor).toBeGreaterThan(cursor + 10);
  await expect(button(lab, 'Pause')).toHaveCount(0);
  await lab.locator('[data-control="play"]').click();
  await expect.poll(async () => (await moment(lab)).length).toBeGreaterThan(restored.length);
});

test('a preset is kept, and Start over discards it', async ({ page }) => {
  await page.goto(RAFT);
  const lab = await startFigure(page, five.id);
  const start = await moment(lab);
  await button(page, 'Divergent logs').click();
  const { hash, length } = await moment(lab);
  await page.reload();
  expect(await moment(await startFigure(page, five.id))).toMatchObject({ hash, cursor: length });
  await button(page, 'Start over').click();
  await page.reload();
  expect(await moment(await startFigure(page, five.id))).toEqual(start);
});

test('each cluster and seed has its own run, and so has each browser tab', async ({
  watched: page,
}) => {
  await page.goto(RAFT);
  const start = await moment(await startFigure(page, five.id));
  const first = await put(await startFigure(page, five.id), 'okapi');
  for (const id of ['world-5', 'swarm-raft-3']) {
    const work = await put(await choose(page, id, 11), 'zebra');
    await page.reload();
    await expect(page.getByLabel('Seed')).toHaveValue('11');
    expect(await moment(await startFigure(page, id))).toEqual(work);
  }

  const other = await page.context().newPage();
  await other.goto(RAFT);
  expect(await moment(await startFigure(other, five.id))).toEqual(start);
  await put(await startFigure(other, five.id), 'yak');
  await other.close();

  await page.goto(RAFT + linkAfter(clusterOfSize(3), crash(2)));
  await startFigure(page, 'world-3');
  expect(await moment(await choose(page, five.id, five.seed))).toEqual(first);
  await page.reload();
  expect(await moment(await startFigure(page, five.id))).toEqual(first);
});

test('Show uses the seed in its field, even after a link with another seed', async ({ page }) => {
  const history = { ...scriptOf(five), seed: 21 };
  await page.goto(RAFT + encodeLink(five.id, { history, cursor: EVENTS_MAX }));
  const lab = await startFigure(page, five.id);
  expect((await moment(lab)).hash).toBe(run(five, history).hash);
  await button(page, 'Show').click();
  await expect.poll(async () => (await moment(lab)).hash).toBe(run(five, scriptOf(five)).hash);
});

test('a run near the limit of events returns from storage in its frozen format', async ({
  page,
}) => {
  const idle = Array.from({ length: 45 }, () => ({ do: 'run', ticks: 1_000_000 }) as const);
  const history = { ...scriptOf(five), seed: 9, actions: [...five.script, ...idle] };
  await page.goto('lab/');
  await page.evaluate((session) => void Object.assign(sessionStorage, session), {
    'ferrisdb:raft-lab:1': 'world-5:9',
    'ferrisdb:run:world-5:9:1': JSON.stringify({
      branches: rootBranch(history, 'script'),
      cursor: 17_000,
    }),
  });
  await page.goto(RAFT);
  await expect(page.getByLabel('Seed')).toHaveValue('9');
  const { hash } = run(five, history);
  expect(await moment(await startFigure(page, five.id))).toMatchObject({ hash, cursor: 17_000 });
});

for (const [path, { id }] of LABS)
  test(`${path} tells similar long keys apart`, { tag: '@phone' }, async ({ page }) => {
    await page.goto(path);
    const lab = await startFigure(page, id);
    for (const name of ['alice', 'bobby']) await put(lab, `account:${name}@example.com`);
    // A card truncates its key's spans, and keeps the text between them.
    const kept = await lab
      .locator('.entry b, .client li')
      .evaluateAll((all) =>
        all.flatMap((one) => [...one.childNodes].map((node) => node.nodeValue)),
      );
    for (const name of ['alice', 'bobby']) expect(kept.join()).toContain(name);
    await expect(
      lab.locator('.figure-stage, .figure-caption').getByText('…bobby…'),
    ).not.toHaveCount(0);
  });
