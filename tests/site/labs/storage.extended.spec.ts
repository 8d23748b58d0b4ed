// Tests the storage lab in a browser: a key's whole life, the layout, reloads, links and the console.

import { expect, type Locator, type Page } from '@playwright/test';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import { expectCaptionAfter } from '../../support/browser/captions.ts';
import {
  captionOf,
  moment,
  press,
  share,
  sharesItsMoment,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { captionFor, promptOf } from '../../support/captions.ts';

async function open(page: Page): Promise<Locator> {
  await page.goto('lab/storage/');
  return startFigure(page, 'storage');
}

const button = (lab: Locator, name: string) => lab.getByRole('button', { name, exact: true });
const keyField = (lab: Locator) => lab.getByRole('textbox', { name: 'Key' });
const entries = (lab: Locator, kind: string, hasText: string) =>
  lab.locator(`[data-in="${kind}"]`, { hasText });

async function act(lab: Locator, ...names: string[]): Promise<void> {
  for (const name of names) await button(lab, name).click();
  await toTheEnd(lab);
}

test('a name is stored, found in a table, deleted, compacted away and lost', {
  tag: '@phone',
}, async ({ watched: page, hasTouch }) => {
  const lab = await open(page);
  await keyField(lab).fill('李雷');
  await act(lab, 'Put', 'Flush', 'Delete');
  await press(entries(lab, 'table', '李雷'), hasTouch);
  const details = lab.getByRole('region', { name: 'Details' });
  await expect(details).toContainText('e6 9d 8e e9 9b b7');
  await expect(details).toContainText('stays in table 6 until a compaction');
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(lab.locator('[data-part="table-6"]')).toBeFocused();
  await act(lab, 'Compact');
  await expect(lab.locator('[data-in]', { hasText: '李雷' })).toHaveCount(0);
  await lab.getByRole('switch').click();
  await act(lab, 'Put');
  await act(lab, 'Cut the power');
  await expectCaptionAfter(captionOf(lab), storageLab, [
    { do: 'flush' },
    { do: 'delete', key: '李雷' },
    { do: 'compact' },
    { do: 'sync', isOn: false },
    { do: 'put', key: '李雷', value: 'red' },
    { do: 'cut' },
    { do: 'restart' },
  ]);
});

test('the suggested presses erase a name from every file', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const lab = await open(page);
  const search = lab.getByRole('group', { name: 'Files that contain the key' });
  const files = search.getByRole('button');
  const details = lab.getByRole('region', { name: 'Details' });
  await keyField(lab).fill('Maria');
  await act(lab, 'Put', 'Flush', 'Delete');
  await expect(files).toHaveText(['Manifest', 'Log 5', 'Table 6']);
  await press(files.last(), hasTouch);
  await expect(details).toContainText('4d 61 72 69 61');
  await page.keyboard.press('Escape');
  await expect(files.last()).toBeFocused();

  await act(lab, 'Compact');
  await expect(files).toHaveText(['Manifest']);
  expect(await violations(page)).toEqual([]);
  await files.press('Enter');
  await expect(details.getByText('"Maria"').first()).toBeInViewport();
  await page.keyboard.press('Escape');
  await act(lab, 'Cut the power and restart', 'Compact again');
  await expect(search).toHaveText('No file contains the key Maria.');
  await expect(captionOf(lab)).toHaveText(
    captionFor(storageLab, {
      play: [
        { do: 'put', key: 'Maria', value: 'red' },
        { do: 'flush' },
        { do: 'delete', key: 'Maria' },
        { do: 'compact' },
        { do: 'cut' },
        { do: 'restart' },
        { do: 'compact' },
      ],
    }),
  );

  await keyField(lab).fill('hive');
  await press(files, hasTouch);
  await expect(details).toContainText('doesn’t store the key hive');
});

test('quick input is never dropped, markup stays text, and long text is refused', async ({
  page,
}) => {
  const lab = await open(page);
  await button(lab, 'Cut the power').click();
  for (const key of ['<b>x</b>', 'x'.repeat(201), '', 'last']) {
    await keyField(lab).fill(key);
    await page.keyboard.press('Enter');
    await expect(lab.locator('input:invalid')).toHaveCount(key.length > 200 ? 1 : 0);
  }
  await toTheEnd(lab);
  await expect(lab.locator('[data-in="log"] b')).toHaveText([
    'yak',
    'bee',
    'jay',
    'ram',
    '<b>x</b>',
    '""',
    'last',
  ]);
});

for (const [width, height] of [
  [1440, 790],
  [1280, 650],
  [390, 664],
] as const)
  test(`200 keys fit ${width} × ${height}, without moving the controls`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const lab = await open(page);
    await expect(lab.locator('[data-primary]')).toBeInViewport({ ratio: 1 });
    const before = await lab.boundingBox();
    await act(lab, 'Put', ...Array(9).fill('Write many'), 'Get');
    expect(await lab.locator('[data-in="table"]').count()).toBeGreaterThan(200);
    await expect(entries(lab, 'table', 'crab')).toBeVisible();
    // On a phone, everything fits once the page's title has scrolled away.
    if (width < 400) await lab.evaluate((root) => root.scrollIntoView({ block: 'end' }));
    for (const part of ['.store', '.figure-caption', 'form', '.transport'])
      await expect(lab.locator(part)).toBeInViewport({ ratio: 0.97 });
    expect((await lab.boundingBox())?.height).toBe(before?.height);
    expect(await overflowPx(page)).toBe(0);
  });

test('a reload keeps the run, also after a share, and the inspector has its files', async ({
  page,
  browser,
}) => {
  const lab = await open(page);
  await act(lab, 'Put');
  await sharesItsMoment(lab, browser);
  await act(lab, 'Flush');
  const before = await moment(lab);
  await page.reload();
  expect(await moment(await startFigure(page, 'storage'))).toEqual(before);

  await page.goto('lab/inspector/');
  await page.getByRole('button', { name: 'Open the storage lab’s log' }).click();
  await expect(page.getByRole('combobox', { name: 'File' })).toContainText('000006.sst');

  await share(await open(page));
  await button(lab, 'Start over').click();
  await page.reload();
  await expect(captionOf(await startFigure(page, 'storage'))).toHaveText(promptOf(storageLab));
});

test('the console performs actions, and Code shows the engine’s calls', async ({ page }) => {
  const lab = await open(page);
  await page.evaluate(
    `ferrisdb.figure().then((f) => void f.act({ do: 'put', key: 'Ada', value: '1' }))`,
  );
  await expect(entries(lab, 'log', 'Ada')).toBeVisible();
  await toTheEnd(lab);
  expect(await page.evaluate(`ferrisdb.figure().then((f) => f.get('Ada'))`)).toBe('1');
  await button(lab, 'Code').click();
  await expect(lab.getByRole('region', { name: 'Code' })).toContainText('acknowledge', {
    timeout: 20_000,
  });
});

test('the greeting’s calls write to the drawing, and each action is listed once', async ({
  page,
}) => {
  const greeting = page.waitForEvent('console', (message) => message.text().includes('FerrisDB'));
  const lab = await open(page);
  const calls = (await greeting).text().match(/(?<=^ {2})f\b.*/gm)!;
  await page.evaluate(`(async () => { ${calls[0]} })()`);
  const labels = await page.evaluate('f.actions().then((rows) => rows.map(({ label }) => label))');
  expect((labels as string[]).filter((label) => /^(Flush|Compact|Write)/.test(label))).toEqual([
    'Flush',
    'Compact',
    'Write many',
  ]);
  await page.evaluate(calls.slice(1).join());
  await expect(entries(lab, 'log', 'crab')).toHaveCount(1);
  await page.evaluate('void f.act("Flush to a table")');
  await expect(captionOf(lab)).toHaveText(
    captionFor(storageLab, {
      play: [{ do: 'put', key: 'crab', value: 'orange' }, { do: 'flush' }],
      step: 1,
    }),
  );
});

test('a key that is selected after a refusal can be put', async ({ page }) => {
  const lab = await open(page);
  await keyField(lab).fill('k'.repeat(300));
  await button(lab, 'Put').click();
  await entries(lab, 'table', 'fox').click();
  await page.keyboard.press('Escape');
  await act(lab, 'Put');
  await expect(entries(lab, 'log', 'fox')).toHaveCount(1);
});

test('with a large font, a press leaves the caption in view', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const client = await page.context().newCDPSession(page);
  await client.send('Page.setFontSizes', { fontSizes: { standard: 24 } });
  const lab = await open(page);
  await button(lab, 'Put').click();
  await expect(entries(lab, 'log', 'crab')).toHaveCount(1);
  await expect(captionOf(lab)).toBeInViewport({ ratio: 0.9 });
});

test('a carried write fills the fields, and keeps the saved run', async ({ page }) => {
  const lab = await open(page);
  await act(lab, 'Put');
  const before = await moment(lab);
  await page.goto('lab/');
  await page.goto('lab/storage/#key=Priya&value=Lisbon');
  expect(await moment(await startFigure(page, 'storage'))).toEqual(before);
  await act(lab, 'Put');
  await expect(entries(lab, 'log', 'Priya')).toContainText('Lisbon');
  await expect(page).toHaveURL(/storage\/$/);
});

test('a new table is in the page cache until its sync', async ({ page }) => {
  const lab = await open(page);
  await act(lab, 'Flush');
  while (!(await lab.locator('.table[data-concept="volatile"]').count()))
    await button(lab, 'Step back').click();
  await expect(entries(lab, 'table', 'bee')).toHaveCount(0);
  await expect(lab.getByRole('group', { name: 'Page cache' }).locator('.entry')).toHaveCount(4);
});
