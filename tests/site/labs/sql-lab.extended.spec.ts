// The SQL lab: the guided fix of a slow query, typed statements, and the reader's own CSV file.

import { expect, type Locator } from '@playwright/test';
import {
  captionOf,
  moment,
  openElsewhere,
  openTools,
  press,
  share,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { test } from '../../support/browser/test.ts';
import { mentioning } from '../../support/captions.ts';

/** The first action loads 10,000 rows. */
const SLOW = { timeout: 60_000 };
test.describe.configure({ timeout: 180_000 });

/** Skips the playback of whatever the simulator has returned, until the caption has this text. */
const endsWith = (lab: Locator, text: string | RegExp) =>
  expect(async () => {
    await toTheEnd(lab);
    await expect(captionOf(lab)).toContainText(text, { timeout: 200 });
  }).toPass(SLOW);

/** Reads the text area, or CodeMirror once that has replaced it. */
const textIn = (editor: Locator) =>
  editor.evaluate((field: HTMLTextAreaElement) => field.value ?? field.textContent);
const editorOf = (lab: Locator) => lab.getByRole('textbox', { name: 'SQL statement' });
const PETS_QUERY = /^SELECT \* FROM "?pets\b/;

async function type(lab: Locator, who: string, text: string): Promise<void> {
  await lab.getByRole('radio', { name: who, exact: true }).check();
  await editorOf(lab).fill(text);
  await lab.getByRole('button', { name: 'Run', exact: true }).click();
}

test('a phone shows Step together with the caption and the result', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  await captionOf(lab).evaluate((caption) => caption.scrollIntoView());
  const step = lab.getByRole('button', { name: 'Step forward' });
  for (const part of [captionOf(lab), lab.locator('[data-panel="Result"]'), step])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect((await openTools(lab)).getByRole('button', { name: 'Next event' })).toBeInViewport();
});

for (const [width, height] of [
  [1440, 790],
  [1280, 650],
  [390, 664],
] as const)
  test(`at ${width} × ${height}, the first screen has the slow query and its result`, {
    tag: '@long',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('lab/sql/');
    const lab = await startFigure(page, 'sql-lab');
    await page.evaluate(() => scrollTo(0, 0));
    // A click would scroll a button into view.
    const pressInView = async (name: string) => {
      const button = lab.getByRole('button', { name, exact: true });
      await expect(button).toBeInViewport({ ratio: 1 });
      await button.press('Enter');
    };
    await pressInView('Run a slow query');
    await expect(captionOf(lab)).toContainText(mentioning('10,000 keys', '6 rows'), SLOW);
    const rows = lab.locator('[data-panel="Result"] tbody tr');
    await expect(rows).toHaveCount(6);
    const keysRead = width < 500 ? captionOf(lab) : lab.locator('[data-panel="Keys read"]');
    for (const part of [editorOf(lab), rows.last(), keysRead])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    if (width < 500) {
      await pressInView('Advice');
      await expect(lab.getByRole('button', { name: 'Try this index' })).toBeInViewport();
      return;
    }

    await expect(lab.getByRole('button', { name: 'Open a file' })).toBeInViewport({ ratio: 1 });
    await pressInView('Try this index');
    await expect(lab.getByText('With the index,').first()).toBeInViewport({ ratio: 1 });
    const advice = lab.locator('[data-panel="Index advice"]');
    await expect(advice).toContainText('reads 12 keys instead of 10,000', SLOW);
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });

test('an index that is added during a crash reduces 10,000 keys to 12', { tag: '@phone' }, async ({
  watched: page,
  hasTouch,
}) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  await press(lab.getByRole('tab', { name: 'Servers and crashes' }), hasTouch);
  const nextStep = lab.locator('button[aria-current="step"]');

  await press(nextStep, hasTouch);
  await endsWith(lab, mentioning('10,000 keys', '6 rows'));
  await expect(lab.locator('[data-panel="Plan"]')).toContainText('Seq Scan');
  await lab.evaluate((root) => root.scrollIntoView());
  for (const part of [lab.locator('[data-part="strip-orders"]'), captionOf(lab)])
    await expect(part).toBeInViewport({ ratio: 1 });

  await press(nextStep, hasTouch);
  await endsWith(lab, 'The index is complete');
  await expect(lab.locator('[data-part="servers"]')).toContainText('crashed');

  await press(nextStep, hasTouch);
  await endsWith(lab, mentioning('12 keys', '6 rows'));
  await expect(lab.locator('[data-panel="Plan"]')).toContainText('Index Scan');
});

test('typed statements conflict, and errors show their position', async ({ page }) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  // The presses do not wait for the sample to load, and none of them may be lost.
  await type(lab, 'A', "BEGIN; UPDATE customers SET city = 'Oslo' WHERE id = 1");
  await type(lab, 'B', "UPDATE customers SET city = 'Rome' WHERE id = 1");
  await type(lab, 'A', 'COMMIT');
  await endsWith(lab, 'wrote customers/1');
  await type(lab, 'B', 'SELECT nmae FROM customers');
  await endsWith(lab, 'no such column');
  await expect(lab.locator('[data-panel="Result"] mark')).toHaveText('nmae');

  await type(lab, 'A', 'SELECT count(*) FROM orders a, orders b, orders c');
  await lab.getByRole('button', { name: 'Stop' }).click();
  await expect(lab.getByRole('alert')).toContainText('Stopped');
});

test('a share link omits the CSV file, and replays once it is opened', async ({
  page,
  browser,
}) => {
  const file = {
    name: 'Pets.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from('name\nRexford\nZoë\n', 'latin1'),
  };
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  const picker = lab.locator('input[type="file"]');
  await picker.setInputFiles({ ...file, buffer: Buffer.alloc(1_000_001, 'a') });
  await expect(lab.getByRole('alert')).toContainText('larger than 1 MB');
  await picker.setInputFiles(file);
  await expect(lab.getByRole('alert')).toContainText('set Encoding to Windows-1252', SLOW);
  await lab.getByLabel('Encoding').selectOption('Windows-1252');
  await lab.getByRole('button', { name: 'Import again' }).click();
  await endsWith(lab, mentioning('2 keys', '2 rows'));
  await expect(lab.locator('[data-panel="Result"]')).toContainText('Zoë');
  await expect.poll(() => textIn(editorOf(lab))).toMatch(PETS_QUERY);

  const url = await share(lab);
  expect(Buffer.from(url.split('.').at(-1) ?? '', 'base64url').toString()).not.toContain('Rexford');
  const other = await openElsewhere(browser, url);
  const there = other.locator('[data-figure="sql-lab"]');
  await expect(there.getByRole('alert')).toContainText('Open the CSV file', SLOW);
  await there.locator('input[type="file"]').setInputFiles(file);
  await expect.poll(() => moment(there), SLOW).toEqual(await moment(lab));
  await expect.poll(() => textIn(editorOf(there))).toMatch(PETS_QUERY);
  await other.context().close();
});

test('after a CSV import, the editor holds the statement whose result is shown', async ({
  page,
}) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  const picker = lab.locator('input[type="file"]');
  const csv = (name: string) => ({
    name,
    mimeType: 'text/csv',
    buffer: Buffer.from('name,age\nRex,3\n'),
  });
  await picker.setInputFiles(csv('pets.csv'));
  await expect(lab.locator('[data-panel="Result"]')).toContainText('Rex', SLOW);
  await expect.poll(() => textIn(editorOf(lab))).toMatch(PETS_QUERY);

  // The file waits behind this statement, so the reader has time to type.
  await type(lab, 'A', 'SELECT count(*) FROM orders a, orders b, orders c');
  await picker.setInputFiles(csv('dogs.csv'));
  await editorOf(lab).fill('SELECT 1');
  await lab.getByRole('button', { name: 'Stop' }).click();
  await endsWith(lab, mentioning('1 row'));
  await expect(lab.locator('[data-panel="Tables"]')).toContainText('dogs', SLOW);
  await expect.poll(() => textIn(editorOf(lab))).toBe('SELECT 1');
});

test('a wrong estimate is marked, and one press corrects it', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  const update = "UPDATE orders SET status = 'held' WHERE id <= 500";
  await type(lab, 'A', `${update}; SELECT count(*) FROM orders WHERE status = 'held'`);
  const plan = lab.locator('[data-panel="Plan"]');
  await expect(plan).toContainText('expected 1 row from the Filter, which returned 500', SLOW);
  await plan.getByRole('button', { name: 'Analyze and run again' }).click();
  await expect(plan).toContainText('500 rows (estimated 500)', SLOW);
  await expect(plan).not.toContainText('An estimate is wrong');
});

test('a reload keeps the editor’s text, and offers to run the statements again', async ({
  page,
}) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  const offer = lab.getByRole('region', { name: 'Earlier work' });
  const tables = lab.getByRole('group', { name: 'Tables', exact: true });
  await type(lab, 'A', 'CREATE TABLE my_pets (id INTEGER PRIMARY KEY)');
  await expect(tables).toContainText('my_pets', SLOW);
  await editorOf(lab).fill('SELECT unfinished');
  // An offer that is not answered survives a second reload.
  for (const _reload of [1, 2]) {
    await page.reload();
    await expect(offer).toContainText('CREATE TABLE my_pets');
    await expect.poll(() => textIn(editorOf(lab))).toBe('SELECT unfinished');
  }
  await expect(tables).not.toContainText('my_pets');
  await offer.getByRole('button', { name: 'Run again' }).click();
  await expect(tables).toContainText('my_pets', SLOW);
  await expect(offer).toHaveCount(0);
  await expect.poll(() => textIn(editorOf(lab))).toBe('SELECT unfinished');

  await page.reload();
  await offer.getByRole('button', { name: 'Discard' }).click();
  await page.reload();
  await startFigure(page, 'sql-lab');
  await expect(offer).toHaveCount(0);
});

test('completions can be chosen in full screen', async ({ page }) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  await editorOf(lab).click();
  await lab.getByRole('button', { name: 'Share a link' }).click();
  await lab.getByRole('button', { name: 'Full screen' }).click();
  await expect(lab).toHaveAttribute('data-full-screen'); // the figure then takes the focus
  await lab.locator('.cm-content').fill('');
  await page.keyboard.type('SELECT * FROM cust');
  await page.getByRole('option', { name: 'customers' }).click();
  expect(await textIn(editorOf(lab))).toBe('SELECT * FROM customers');
});

test('a conflict is shown with the statements and the reads that caused it', async ({ page }) => {
  await page.goto('lab/sql/');
  const lab = await startFigure(page, 'sql-lab');
  await type(lab, 'A', 'BEGIN; UPDATE orders SET total = 1 WHERE id = 7');
  await expect(lab.locator('[data-panel="Keys read"]')).toContainText('orders/7', SLOW);
  await type(lab, 'B', 'BEGIN; UPDATE orders SET total = 2 WHERE id = 7; COMMIT');
  await expect(lab.locator('[aria-busy="true"]')).toHaveCount(0);
  await type(lab, 'A', 'COMMIT');
  await endsWith(lab, 'another transaction wrote');
  await lab.getByRole('tab', { name: 'Servers and crashes' }).click();
  const recent = lab.getByRole('list', { name: 'Recent statements' });
  for (const text of ['total = 1', 'total = 2', 'conflict'])
    await expect.soft(recent.getByText(text)).toBeInViewport({ ratio: 1 });
  await expect.soft(recent).not.toContainText('0 keys');
  await expect(lab.locator('[data-panel="Keys read"]')).toContainText(
    /1 key in the transaction.*orders\/7/s,
  );
});
