// The experiments that the five central figures offer beside their suggested press.

import { expect, type Locator, type Page, test } from '@playwright/test';
import { election } from '../../../src/chapters/distribution/election/scenario.ts';
import { logBytes } from '../../../src/chapters/durability/log-bytes/scenario.ts';
import { memtable } from '../../../src/chapters/tree/memtable/scenario.ts';
import { skipList } from '../../../src/chapters/tree/skip-list/scenario.ts';
import { expectCaptionAfter } from '../../support/browser/captions.ts';
import { captionOf, press, startFigure, tabTo, toTheEnd } from '../../support/browser/figure.ts';
import { useTheme, violations } from '../../support/browser/pages.ts';
import { captionFor } from '../../support/captions.ts';

const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });
const type = (figure: Locator, key: string) => figure.getByLabel('Key', { exact: true }).fill(key);
const heightOf = (figure: Locator) => figure.evaluate((root: HTMLElement) => root.offsetHeight);

async function open(page: Page, path: string, id: string): Promise<Locator> {
  await useTheme(page, 'light');
  await page.goto(path);
  return startFigure(page, id);
}

async function stepUntil(figure: Locator, caption: string): Promise<void> {
  await expect(async () => {
    await button(figure, 'Step forward').click();
    await expect(captionOf(figure)).toHaveText(caption, { timeout: 300 });
  }).toPass({ intervals: [0], timeout: 20_000 });
}

async function play(figure: Locator, name: string, hasTouch: boolean): Promise<void> {
  await press(button(figure, name), hasTouch);
  await toTheEnd(figure);
}

test('durability/log-bytes: the power can fail before the sync', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const figure = await open(page, 'durability/log-bytes/', 'log-bytes');
  await type(figure, 'abcdefghijklmnop');
  const typed = { key: 'abcdefghijklmnop', value: '12' };
  await stepUntil(figure, captionFor(logBytes, { play: [{ do: 'append', ...typed }], step: 3 }));
  await expect(figure.locator('[data-part="forecast"]')).toContainText('may be lost');
  await play(figure, 'Cut the power', hasTouch);
  await expect(captionOf(figure)).toHaveText(
    captionFor(logBytes, { play: [{ do: 'tear', ...typed }] }),
  );
  await play(figure, 'Remove the tail', hasTouch);
  await play(figure, 'Append', hasTouch);
  await expect(captionOf(figure)).toHaveText(
    captionFor(logBytes, {
      play: [{ do: 'tear', ...typed }, { do: 'mend' }, { do: 'append', ...typed }],
    }),
  );
  const key = figure.locator('[data-part="record-6"] .entry > b').first();
  await expect(key).toHaveText(typed.key);
  await expect(key).toBeInViewport({ ratio: 1 });
});

test('tree/skip-list: a dozen keys stay in view, and the list can be emptied', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page, 'tree/skip-list/', 'skip-list');
  const heightPx = await heightOf(figure);
  for (let nth = 0; nth < 12; nth++) {
    await type(figure, `${'za'[nth % 2]}key${nth}`);
    await play(figure, 'Insert', hasTouch);
    await figure.locator('.figure-stage').scrollIntoViewIfNeeded();
    await expect(figure.locator('[data-status="fresh"]').first()).toBeInViewport({ ratio: 0.9 });
  }
  await type(figure, 'zkey10');
  await play(figure, 'Find', hasTouch);
  await expectCaptionAfter(captionOf(figure), skipList, [{ do: 'search', key: 'zkey10' }]);
  expect(await heightOf(figure)).toBe(heightPx);
  expect(await violations(page, { include: '[data-figure="skip-list"]' })).toEqual([]);
  await play(figure, 'Empty list', hasTouch);
  await play(figure, 'Insert', hasTouch);
  await expect(figure.locator('.lists')).toHaveAccessibleName(/of 1 node/);
});

test('tree/memtable: the log restores the reader’s key after a cut in a flush', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page, 'tree/memtable/', 'memtable');
  await stepUntil(figure, captionFor(memtable, { play: [{ do: 'flush' }], step: 4 }));
  await expect(figure.locator('.shelves')).toHaveAccessibleName(/Table 4: crab 5, eel 4\.$/);
  await play(figure, 'Cut the power', hasTouch);
  await play(figure, 'Restart', hasTouch);
  await expectCaptionAfter(captionOf(figure), memtable, [
    { do: 'flush' },
    { do: 'cut' },
    { do: 'restart', survive: 'nothing' },
  ]);
  for (const key of ['Zoe', 'abcdefghij', 'b', 'c', 'd']) {
    await type(figure, key);
    await play(figure, 'Put', hasTouch);
    await press(button(figure, 'Flush to a table'), hasTouch);
    if (key !== 'd' && (await captionOf(figure).getByRole('link').count()) === 0)
      await toTheEnd(figure);
  }
  expect(await violations(page, { include: '[data-figure="memtable"]' })).toEqual([]);
  await captionOf(figure).getByRole('link', { name: 'storage lab' }).click();
  await expect(page.locator('h1')).toContainText('Storage lab');
});

test('distribution/election: any server can be crashed, isolated and restarted', {
  tag: '@phone',
}, async ({ page, hasTouch }) => {
  const figure = await open(page, 'distribution/election/', 'election');
  const act = async (node: number, name: string) => {
    await press(figure.locator(`.server[data-node="${node}"]`), hasTouch);
    await press(button(figure.locator('.server-menu'), name), hasTouch);
    await toTheEnd(figure);
  };
  await act(1, 'Crash A');
  await act(2, 'Isolate B');
  await act(4, 'Crash D');
  await expectCaptionAfter(captionOf(figure), election, [
    { do: 'crash', node: 1 },
    { do: 'partition' },
    { do: 'crash', node: 4 },
  ]);
  await act(1, 'Restart A');
  await expect(figure.locator('.server[data-role="leader"]')).toHaveCount(1);
});

test('distribution/election: the servers are one tab stop, and keep the focus', async ({
  page,
}) => {
  const figure = await open(page, 'distribution/election/', 'election');
  const server = (node: number) => figure.locator(`.server[data-node="${node}"]`);
  await figure.focus();
  await tabTo(server(1));
  for (const key of ['ArrowRight', 'Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(server(2)).toHaveAttribute('data-machine', 'down');
  await expect(server(2)).toBeFocused();
});
