// Tests the transaction lab in a browser: the reader's own keys, the layout, links and the console.

import { expect, type Locator, type Page } from '@playwright/test';
import { transactionLab } from '../../../src/labs/transactions/scenario.ts';
import { expectCaptionAfter } from '../../support/browser/captions.ts';
import {
  captionOf,
  openShare,
  sharesItsMoment,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { captionFor } from '../../support/captions.ts';

async function open(page: Page, fragment = ''): Promise<Locator> {
  await page.goto(`lab/transactions/${fragment}`);
  return startFigure(page, 'transactions');
}

/** Performs operations such as `Ann Put key value`, with the fields and the buttons. */
async function perform(lab: Locator, script: string): Promise<void> {
  for (const line of script.split(', ')) {
    const [client = '', name = '', key, value] = line.split(' ');
    await lab.getByRole('radio', { name: client }).check();
    if (key) await lab.getByRole('textbox', { name: 'Key' }).fill(key);
    if (value) await lab.getByRole('textbox', { name: 'Value' }).fill(value);
    await lab.getByRole('button', { name, exact: true }).click();
  }
  await toTheEnd(lab);
  // The bars and the bands glide to their places.
  await lab.evaluate((root) =>
    Promise.allSettled(root.getAnimations({ subtree: true }).map(({ finished }) => finished)),
  );
}

test('a conflict on the reader’s key is a lost update at read committed', {
  tag: '@phone',
}, async ({ watched: page, browser }) => {
  const lab = await open(page);
  const { height } = (await lab.boundingBox())!;
  await perform(lab, 'Ann Get <b>李, Bob Get, Ann Put, Bob Put, Ann Commit, Bob Commit');
  await expectCaptionAfter(captionOf(lab), transactionLab, [
    { do: 'put', client: 'Bob', key: '<b>李', value: '101' },
    { do: 'commit', client: 'Ann' },
    { do: 'commit', client: 'Bob' },
  ]);
  expect(await violations(page)).toEqual([]);
  await lab.getByRole('radio', { name: 'Read committed' }).check();
  await expect(lab.locator('.band')).toHaveCount(0);
  await expect(lab.locator('.outcome')).toContainText('No serial order');
  expect((await lab.boundingBox())?.height).toBe(height);
  expect(await overflowPx(page)).toBe(0);
  await sharesItsMoment(lab, browser);
});

test('a phantom’s bar begins inside the band of a scan that found nothing', async ({ page }) => {
  const lab = await open(page);
  await perform(lab, 'Ann Scan x/, Ann Put a 1, Bob Put x/1 new, Bob Commit, Ann Commit');
  const band = (await lab.locator('.band').boundingBox())!;
  const bar = (await lab.locator('.version-bar', { hasText: 'new' }).boundingBox())!;
  expect(band.x < bar.x && bar.x < band.x + band.width).toBe(true);
  expect(band.y < bar.y && bar.y < band.y + band.height).toBe(true);
  await lab.getByRole('button', { name: 'Code' }).click();
  await expect(lab.getByRole('region', { name: 'Code' })).toContainText('x/1', { timeout: 20_000 });
});

test('a chapter’s link opens its preset, which fits a small laptop', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  await page.goto('transactions/serializable/');
  await page.getByRole('link', { name: 'insert a phantom yourself' }).click();
  const lab = await startFigure(page, 'transactions');
  for (let count = 0; count < 6; count++) {
    await lab.locator('[data-primary]').click();
    await toTheEnd(lab);
  }
  await expect(lab.locator('.outcome')).toContainText('Rule broken');
  await lab.getByRole('button', { name: 'Replay at serializable' }).click();
  await expect(lab.locator('.outcome')).toContainText('Rule holds');
  for (const part of await lab.locator('.version-bar, .band, .transport').all())
    await expect(part).toBeInViewport({ ratio: 0.95 });
});

test('the console reads a key from the tour, and commits a transaction', async ({ page }) => {
  const lab = await open(page, '#key=Ada&value=poet');
  await expect(lab.locator('[data-primary]')).toHaveText('Ann: get Ada');
  const values = await page.evaluate(`ferrisdb.figure().then(async (f) => {
    await f.act({ do: 'put', client: 'Bob', key: 'Ada', value: 'analyst' });
    const before = await f.get('Ada');
    await f.act({ do: 'commit', client: 'Bob' });
    return [before, await f.get('Ada')];
  })`);
  expect(values).toEqual(['poet', 'analyst']);
});

test('the suggested button keeps its label during a crash, and the run survives a reload', async ({
  page,
}) => {
  const lab = await open(page);
  await page.getByRole('button', { name: 'Leader crash', exact: true }).click();
  const suggested = lab.locator('[data-primary]');
  for (let count = 0; count < 2; count++) {
    await suggested.click();
    await toTheEnd(lab);
  }
  const label = await suggested.innerText();
  await suggested.click();
  await expect(suggested).toHaveText(label);
  await expect(suggested).toBeDisabled();
  await page.reload();
  await expectCaptionAfter(captionOf(await startFigure(page, 'transactions')), transactionLab, [
    { do: 'add', client: 'Ann', key: 'savings', value: '30' },
    { do: 'commit', client: 'Ann', crashesLeader: true },
  ]);
});

test('a server holds its keys, and its menu has the operations that concern it', {
  tag: '@phone',
}, async ({ page }) => {
  const lab = await open(page);
  const button = (name: string) => lab.getByRole('button', { name, exact: true });
  const server = (await button('Storage server S1').boundingBox())!;
  const key = (await lab.locator('.key b').first().boundingBox())!;
  expect(server.x < key.x && key.x + key.width < server.x + server.width).toBe(true);

  await button('Storage server S2').click({ position: { x: 10, y: 10 } });
  await button('Ann: scan its keys').click();
  await toTheEnd(lab);
  await expect(lab.getByRole('list', { name: 'Ann’s operations' })).toContainText('stock = 5');
  await button('Coordinators').click();
  await expect(lab.locator('.menu .action'), 'Ann has written nothing').toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(lab.locator('.menu')).toHaveCount(0);

  await perform(lab, 'Ann Put');
  await button('Coordinators').click();
  await button('Ann: commit, and crash the leader').click();
  await toTheEnd(lab);
  await expect(lab.locator('.entry[data-kind="duplicate"]')).toHaveCount(1);
});

test('a change of level after a rewind keeps the later operations', async ({ page }) => {
  const lab = await open(page);
  await perform(lab, 'Ann Get, Ann Put, Bob Get');
  await lab.getByRole('button', { name: 'Step back' }).click();
  await lab.getByRole('radio', { name: 'Snapshot' }).check();
  await expect(captionOf(lab)).toHaveText(
    captionFor(transactionLab, {
      given: [
        { do: 'start', isolation: 'snapshot' },
        { do: 'get', client: 'Ann', key: 'likes' },
        { do: 'put', client: 'Ann', key: 'likes', value: '101' },
        { do: 'get', client: 'Bob', key: 'likes' },
      ],
      at: 3,
    }),
  );
  await toTheEnd(lab);
  await expectCaptionAfter(captionOf(lab), transactionLab, [
    { do: 'get', client: 'Ann', key: 'likes' },
    { do: 'put', client: 'Ann', key: 'likes', value: '101' },
    { do: 'get', client: 'Bob', key: 'likes' },
  ]);
});

test('the original level restores the operations after a differing commit', async ({ page }) => {
  const lab = await open(page);
  await perform(lab, 'Ann Get, Ann Put, Bob Put, Bob Commit, Ann Commit, Bob Get other');
  await lab.getByRole('radio', { name: 'Read committed' }).check();
  await expectCaptionAfter(captionOf(lab), transactionLab, [
    { do: 'put', client: 'Bob', key: 'likes', value: '101' },
    { do: 'commit', client: 'Bob' },
    { do: 'commit', client: 'Ann' },
  ]);
  await lab.getByRole('radio', { name: 'Serializable' }).check();
  await expectCaptionAfter(captionOf(lab), transactionLab, [
    { do: 'put', client: 'Bob', key: 'likes', value: '101' },
    { do: 'commit', client: 'Bob' },
    { do: 'commit', client: 'Ann' },
    { do: 'get', client: 'Bob', key: 'other' },
  ]);
  await page.reload();
  await expect(page.getByRole('textbox', { name: 'Key' })).toHaveValue('other');
});

test('an embed is tall enough for the controls below the drawing', async ({ page }) => {
  const lab = await open(page);
  await openShare(lab);
  await lab.getByRole('button', { name: 'Embed' }).click();
  const code = await lab.getByRole('textbox', { name: 'Embed code' }).inputValue();
  await page.setViewportSize({ width: 560, height: Number(/height="(\d+)"/.exec(code)?.[1]) });
  await expect((await open(page, '?embed')).locator('.transport')).toBeInViewport({ ratio: 1 });
});
