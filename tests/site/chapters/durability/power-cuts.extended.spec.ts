// Tests two chapters: the prediction, power cuts, losing synced and acknowledged writes, losing
// nothing on an honest disk, and the console example.

import { expect, type Locator, type Page } from '@playwright/test';
import { disk as diskScenario } from '../../../../src/systems/disk/scenario.ts';
import {
  moment,
  press,
  share,
  startFigure,
  stateOf,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor } from '../../../support/captions.ts';

const FILES = 'durability/files-sync-crash/';
const WRITES = 'durability/acknowledged-writes/';

const CRASH = ['Cut the power', 'Turn it on again'];

const figure = (page: Page, id: string) => page.locator(`[data-figure="${id}"]`);
const exercise = (page: Page, name: string) =>
  page.locator(`[data-exercise="files-sync-crash/${name}"]`);
const verdict = (page: Page, name: string) => exercise(page, name).locator('p.verdict');
const words = (of: Locator) =>
  of
    .locator('[data-outcome]')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('data-outcome')));

/** Opens a page and starts these figures. */
async function open(page: Page, path: string, ...ids: string[]): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(path);
  await start(page, ...ids);
}

/** Opens the acknowledged-writes figure, at the end of its run. */
async function openOrders(page: Page): Promise<Locator> {
  await open(page, WRITES, 'promise');
  const promises = figure(page, 'promise');
  await toTheEnd(promises);
  return promises;
}

/** Those of exercises start when they are used. */
async function start(page: Page, ...ids: string[]): Promise<void> {
  for (const id of ids) await startFigure(page, id);
}

/** Presses buttons of a figure. “Write, sync MODE” selects the mode, and then writes an order. */
async function pressAll(page: Page, of: Locator, names: readonly string[]): Promise<void> {
  const hasTouch = await page.evaluate(() => matchMedia('(pointer: coarse)').matches);
  for (const step of names) {
    const [, mode] = step.split('Write, sync ');
    if (mode) await of.getByRole('radio', { name: mode }).check();
    const name = mode ? 'Write an order' : step;
    await press(of.getByRole('button', { name, exact: true }), hasTouch);
    await toTheEnd(of);
  }
}

test('durability/files-sync-crash: the figure answers the prediction', async ({
  watched: page,
}) => {
  await open(page, FILES, 'disk');
  const prediction = page.locator('[data-prediction="files-sync-crash/after-the-cut"]');
  await prediction.scrollIntoViewIfNeeded();
  await prediction.getByText('may return wrong bytes').click();
  await prediction.getByRole('button', { name: 'See what happens' }).click();
  await prediction.getByRole('button', { name: 'See it in the figure' }).click();
  await expect(prediction.locator('p.verdict')).toHaveAttribute('data-verdict', 'right');
  await toTheEnd(figure(page, 'disk'));
  await expect(figure(page, 'disk').locator('.figure-caption')).toHaveText(
    captionFor(diskScenario, { play: [{ do: 'cut' }, { do: 'restart', luck: 'gap' }] }),
  );
  await page.reload();
  await prediction.scrollIntoViewIfNeeded();
  await expect(prediction.getByRole('radio').last()).toBeChecked();
});

test('durability/files-sync-crash: one press cuts the power and restarts', {
  tag: '@phone',
}, async ({ page }) => {
  await open(page, FILES, 'disk');
  const disk = figure(page, 'disk');
  await expect(disk.getByRole('button', { name: 'Restart' })).toHaveCount(0);
  await pressAll(page, disk, ['Cut the power']);
  await expect(disk.locator('.figure-caption')).toHaveText(
    captionFor(diskScenario, { play: [{ do: 'cut' }, { do: 'restart', luck: 'any' }] }),
  );
});

test('durability/acknowledged-writes: one power cut loses an acknowledged order and an unacknowledged one', {
  tag: '@phone',
}, async ({ page }) => {
  await open(page, WRITES, 'promise');
  const promises = figure(page, 'promise');
  const orders = promises.getByRole('list', { name: 'Orders' }).getByRole('listitem');
  await pressAll(page, promises, CRASH);
  await expect(orders).toContainText([
    'recovered',
    'recovered',
    'Acknowledged, but lost',
    'Lost, never acknowledged',
  ]);
  await promises.getByRole('radio', { name: 'full' }).check();
  await pressAll(page, promises, ['Write an order', ...CRASH]);
  await expect(orders.last()).toContainText('recovered');
});

test('durability/acknowledged-writes: the figure works with the keyboard alone', async ({
  page,
}) => {
  await open(page, WRITES, 'lose-promised');
  const promises = figure(page, 'lose-promised');
  await promises.getByRole('button', { name: 'Let the disk lie' }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('End');
  await promises.getByRole('radio', { name: 'full' }).press('Space');
  for (const name of ['Write an order', ...CRASH]) {
    await promises.getByRole('button', { name, exact: true }).press('Enter');
    await page.keyboard.press('End');
  }
  await expect(promises.locator('.outcome').last()).toContainText('Guarantee broken');
  await promises.getByRole('slider').press('Shift+ArrowLeft');
  await promises.getByRole('slider').press('ArrowLeft');
  const { cursor, length } = await moment(promises);
  expect(cursor).toBeLessThan(length);
});

test('durability/acknowledged-writes: a shared moment is the same in a fresh browser', async ({
  page,
  browser,
  baseURL,
}) => {
  const promises = await openOrders(page);
  await pressAll(page, promises, ['Write an order', ...CRASH]);
  await share(promises);
  const context = await browser.newContext({ ...(baseURL && { baseURL }) });
  const fresh = await context.newPage();
  await fresh.goto(page.url());
  const there = figure(fresh, 'promise');
  await expect(there).toHaveAttribute('data-state', 'ready');
  expect(await stateOf(there)).toBe(await stateOf(promises));
  await context.close();
});

test('durability/acknowledged-writes: a link to durability/files-sync-crash from before the page was split leads to the figure’s new location', async ({
  page,
}) => {
  const promises = await openOrders(page);
  await pressAll(page, promises, ['Write an order', ...CRASH]);
  const { hash } = new URL(await share(promises));
  const { cursor } = await moment(promises);
  await page.goto(FILES + hash);
  await expect(page).toHaveURL(new RegExp(`${WRITES}#f=promise`));
  await startFigure(page, 'promise');
  await expect.poll(async () => (await moment(promises)).cursor).toBe(cursor);
});

test('durability/acknowledged-writes: an acknowledged write is lost, and the engine reports it', {
  tag: '@phone',
}, async ({ page }) => {
  await open(page, WRITES, 'lose-unsynced', 'lose-promised');
  const tasks = [
    ['lose-unsynced', ['Write, sync full', ...CRASH], 'wrong'],
    ['lose-unsynced', ['Write, sync none', ...CRASH], 'right'],
    ['lose-promised', ['Let the disk lie', 'Write, sync full'], 'open'],
    ['lose-promised', CRASH, 'right'],
  ] as const;
  for (const [name, buttons, expected] of tasks) {
    await pressAll(page, figure(page, name), buttons);
    await expect(verdict(page, name)).toHaveAttribute('data-verdict', expected);
  }
});

test('durability/files-sync-crash: synced data is lost with its file name, and the progress is saved', async ({
  page,
}) => {
  await open(page, FILES, 'lose-name');
  await pressAll(page, figure(page, 'lose-name'), ['Append an order', 'Sync the file']);
  await expect(verdict(page, 'lose-name')).toHaveAttribute('data-verdict', 'open');
  await pressAll(page, figure(page, 'lose-name'), ['Cut the power']);
  await expect(verdict(page, 'lose-name')).toHaveAttribute('data-verdict', 'right');
  await page.reload();
  await start(page, 'lose-name');
  await expect(exercise(page, 'lose-name').locator('.block-label')).toContainText('solved');
});

test('durability/acknowledged-writes: without a fault no cut loses anything; with a weaker history one does', async ({
  page,
}) => {
  await open(page, WRITES, 'prove-safe');
  const prove = exercise(page, 'prove-safe');
  const everywhere = prove.getByRole('button', { name: 'Run the crash test' });
  await pressAll(page, figure(page, 'prove-safe'), ['Write, sync full', 'Write, sync full']);
  await everywhere.click();
  await expect(verdict(page, 'prove-safe')).toContainText('write at least 3');
  await pressAll(page, figure(page, 'prove-safe'), ['Write, sync none']);
  await everywhere.click();
  await prove.getByRole('button', { name: 'Stop' }).click();
  await expect(everywhere).toBeVisible();
  await everywhere.click();
  await expect(verdict(page, 'prove-safe')).toHaveAttribute('data-verdict', 'wrong', {
    timeout: 40_000,
  });
  await prove.getByRole('button', { name: 'Show the first loss' }).click();
  await toTheEnd(figure(page, 'prove-safe'));
  expect(await words(figure(page, 'prove-safe'))).toContain('lost');

  await prove.getByRole('slider').press('Home');
  await pressAll(page, figure(page, 'prove-safe'), Array(3).fill('Write, sync full'));
  await everywhere.click();
  await expect(verdict(page, 'prove-safe')).toHaveAttribute('data-verdict', 'right', {
    timeout: 40_000,
  });
  await expect(verdict(page, 'prove-safe')).toContainText(/all \d+ acknowledged orders survived/);
  // The verdict was about another history.
  await pressAll(page, figure(page, 'prove-safe'), ['Write, sync none']);
  await expect(verdict(page, 'prove-safe')).toHaveAttribute('data-verdict', 'open');
});

test('durability/acknowledged-writes: the console example does what the page says', async ({
  page,
}) => {
  await page.goto(WRITES);
  const lines = await page.locator('pre[data-language="js"] .ec-line').allTextContents();
  expect(lines.filter((line) => line.includes('ferrisdb')).length).toBe(6);
  const run = async (seed: number): Promise<[string, string][]> => {
    const code = lines.join('\n').replace('seed: 7', `seed: ${seed}`);
    const asExpression = code.replace(/ferrisdb\.scan\(\)\s*$/, 'return $&');
    return page.evaluate(`(async () => {${asExpression}})()`);
  };
  expect(await run(7)).toEqual([['order-1', 'crab']]);
  for (const seed of [1, 2, 3, 4]) {
    const keys = (await run(seed)).map(([key]) => key);
    expect(keys).toEqual(['order-1', 'order-2', 'order-3'].slice(0, keys.length));
  }
});
