// Tests the first page: typing into the table, resizing, losing data on reload, share links, the
// prediction, the console and the four exercises.

import { expect, type Locator } from '@playwright/test';
import { hashTable } from '../../../../src/chapters/memory/key-value-store/scenario.ts';
import { expectCaptionAfter } from '../../../support/browser/captions.ts';
import {
  predict,
  press,
  sharesItsMoment,
  solveByTheSolution,
  startExercise,
  startFigure,
  startPrediction,
  toTheEnd,
} from '../../../support/browser/figure.ts';
import { test } from '../../../support/browser/test.ts';
import { captionFor, mentioning, promptOf } from '../../../support/captions.ts';

const PAGE = 'memory/key-value-store/';

const lastCall = (figure: Locator) => figure.locator('.caller');

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

test('the hash of a key selects its bucket', { tag: '@phone' }, async ({ page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'hash-table');
  await press(figure.getByRole('button', { name: 'Get cy' }), hasTouch);
  await toTheEnd(figure);
  await expect(figure.locator('mark')).toHaveText('011');
  await expect(figure.locator('.bin[data-here]')).toHaveText('011');
  await expect(lastCall(figure).locator('.entry')).toHaveText(/cy\s*30/);
  for (const name of ['Get eve', 'Put gus']) {
    await press(figure.getByRole('button', { name }), hasTouch);
    await toTheEnd(figure);
  }
  await expect(figure.locator('[data-part="current"]')).toHaveText(/gus\s*60/);
});

test('a full figure refuses a new key, but replaces a value', { tag: '@phone' }, async ({
  page,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'hash-table');
  const heightPx = (await figure.boundingBox())?.height;
  const put = async (typed: string) => {
    await figure.getByLabel('Any key').fill(typed);
    await page.keyboard.press('Enter');
  };
  for (let nth = 0; nth < 12; nth++) {
    await put(`long key ${nth}`);
    if (nth < 11) await toTheEnd(figure);
  }
  await expect(figure.locator('.figure-caption')).toContainText('room for only 16 keys');
  await put('cy=thirteen long');
  await expect(figure.locator('.figure-caption')).toContainText('at most 12 characters');
  await put('cy=Ferdinand é');
  await toTheEnd(figure);
  await expect(lastCall(figure)).toContainText('Ferdinand é');
  await put('cy = a=b');
  await toTheEnd(figure);
  await expect(lastCall(figure)).toContainText(/put\("cy", "a=b"\)\s*replaced/);
  expect((await figure.boundingBox())?.height).toBe(heightPx);
});

test('typed keys can be put, found and deleted until the program restarts', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'hash-table');
  await expect(figure.locator('.figure-caption')).toHaveText(promptOf(hashTable));
  const call = async (button: string) => {
    await press(figure.getByRole('button', { name: button, exact: true }), hasTouch);
    await toTheEnd(figure);
  };
  await figure.getByLabel('Any key').fill('zoe=99');
  await call('Put');
  await expect(lastCall(figure)).toContainText(/put\("zoe", "99"\)\s*added/);
  await call('Get');
  await expect(lastCall(figure).locator('.entry')).toHaveText(/zoe\s*99/);
  await call('Delete');
  await expect(lastCall(figure)).toContainText(/delete\("zoe"\)\s*deleted/);
  await call('Restart the program');
  await expect(figure.locator('.figure-caption')).toHaveText(
    captionFor(hashTable, {
      play: [
        { do: 'put', key: 'zoe', value: '99' },
        { do: 'get', key: 'zoe' },
        { do: 'delete', key: 'zoe' },
        { do: 'cut' },
      ],
    }),
  );
  await call('Get');
  await expect(lastCall(figure)).toContainText(/get\("zoe"\)\s*undefined/);
});

test('the table grows when it is full, and a restart during the resize also empties it', async ({
  page,
  hasTouch,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'hash-table');
  await press(page.getByRole('button', { name: 'Double the buckets' }), hasTouch);
  await expectCaptionAfter(
    figure.locator('.figure-caption'),
    hashTable,
    [
      { do: 'put', key: 'bob', value: '20' },
      { do: 'put', key: 'cy', value: '30' },
      { do: 'put', key: 'dee', value: '40' },
      { do: 'put', key: 'eve', value: '50' },
    ],
    2,
  );
  await figure.press('Shift+ArrowRight');
  await expect(figure.locator('.figure-caption')).toContainText(mentioning('ann', 2, 6));
  await press(figure.getByRole('button', { name: 'Restart the program' }), hasTouch);
  await expectCaptionAfter(figure.locator('.figure-caption'), hashTable, [
    { do: 'put', key: 'cy', value: '30' },
    { do: 'put', key: 'dee', value: '40' },
    { do: 'put', key: 'eve', value: '50' },
    { do: 'cut' },
  ]);
  await expect(figure.locator('.entry[data-concept="lost"]')).toHaveCount(4);
});

test('by keyboard: Enter in the field puts, and a link restores the state elsewhere', async ({
  page,
  browser,
}) => {
  await page.goto(PAGE);
  const figure = await startFigure(page, 'hash-table');
  const key = figure.getByLabel('Any key');
  await key.focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('hal');
  await page.keyboard.press('Enter');
  await toTheEnd(figure);
  await expect(lastCall(figure)).toContainText(/put\("hal", "60"\)\s*added/);
  const there = await sharesItsMoment(figure, browser);
  await expect(lastCall(there)).toContainText(/put\("hal", "60"\)\s*added/);
  await there.page().context().close();
});

test('the prediction leads to the empty table', async ({ page }) => {
  await page.goto(PAGE);
  const prediction = await startPrediction(page, 'key-value-store/reload');
  const verdict = await predict(prediction, 'undefined: there is no such key.', false);
  await expect(verdict).toHaveAttribute('data-verdict', 'right');
  const figure = await startFigure(page, 'hash-table');
  await expect(figure.locator('[data-part="client"]')).toContainText(/get\("eve"\)\s*undefined/);
});

test('the table is available in the console as the page describes', async ({ page }) => {
  await page.goto(PAGE);
  const value = await page.evaluate(async () => {
    type Table = {
      put(key: Uint8Array, value: Uint8Array): void;
      get(key: Uint8Array): Uint8Array;
    };
    type Engine = {
      HashTable: new () => Table;
      utf8(text: string): Uint8Array;
      text(bytes: Uint8Array): string;
    };
    const { ferrisdb } = window as unknown as { ferrisdb: { load(): Promise<Engine> } };
    const { HashTable, utf8, text } = await ferrisdb.load();
    const table = new HashTable();
    table.put(utf8('crab'), utf8('orange'));
    return text(table.get(utf8('crab')));
  });
  expect(value).toBe('orange');
});

for (const name of ['delete', 'expire', 'fold-case', 'prefix-scan']) {
  test(`exercise ${name}: the starter code fails and the solution passes`, async ({ page }) => {
    await page.goto(PAGE);
    await solveByTheSolution(await startExercise(page, `key-value-store/${name}`));
  });
}
