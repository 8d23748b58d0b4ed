// The SQL lab after the reader has left the page: what it restores, and what it says about that.

import { expect, type Page, test } from '@playwright/test';
import { press, share, startFigure } from '../../support/browser/figure.ts';

const SLOW = { timeout: 60_000 };
test.describe.configure({ timeout: 240_000 });

const fileOf = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});
const dumpOf = (name: string, pet: string) =>
  fileOf(
    name,
    `CREATE TABLE pets (name TEXT, age INTEGER); INSERT INTO pets VALUES ('${pet}', 3);`,
  );
const PETS = fileOf('pets.csv', 'name,age\nRexford,3\n');
const CARS = fileOf('cars.csv', 'make,seats\nVolvo,5\n');
const UPDATE = 'UPDATE pets SET age = age + 100; SELECT * FROM pets';

async function openLab(page: Page, hasTouch = false) {
  await page.goto('lab/sql/');
  const root = await startFigure(page, 'sql-lab');
  const editor = root.getByRole('textbox', { name: 'SQL statement' });
  const result = root.locator('[data-panel="Result"]');
  const shows = (text: string | RegExp) => expect(result).toContainText(text, SLOW);
  const click = (name: string) => press(root.getByRole('button', { name, exact: true }), hasTouch);
  const offer = root.getByRole('region', { name: 'Earlier work' });
  return {
    root,
    editor,
    result,
    shows,
    click,
    offer,
    report: root.getByRole('region', { name: 'Replay' }).locator('summary'),
    tables: root.locator('[data-panel="Tables"]'),
    text: () => editor.evaluate((field: HTMLTextAreaElement) => field.value ?? field.textContent),
    open: (file: typeof PETS) => root.locator('input[type="file"]').setInputFiles(file),
    async run(sql: string, expected: string | RegExp) {
      await editor.fill(sql);
      await click('Run');
      await shows(expected);
    },
    async reload() {
      await page.reload();
      await expect(offer).toBeVisible(SLOW);
    },
  };
}

async function updateAndReload(page: Page, file = PETS) {
  const lab = await openLab(page);
  await lab.open(file);
  await expect(lab.tables).toContainText('pets', SLOW);
  await lab.run(UPDATE, '103');
  await lab.editor.fill('SELECT unfinished');
  await lab.reload();
  return lab;
}

test('reopening a file repeats the work once, and keeps the editor’s text', async ({ page }) => {
  const lab = await updateAndReload(page);
  expect(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage]))).not.toContain(
    'Rexford',
  );
  await lab.open(PETS);
  await lab.shows(/Rexford\s*103/);
  await expect(lab.report).toHaveText('2 of 2 replayed steps succeeded.');
  await expect(lab.root.getByRole('alert')).toHaveCount(0);
  expect(await lab.text()).toBe('SELECT unfinished');
  await lab.click('Dismiss');
  await expect(lab.report).toHaveCount(0);
});

test('Run again asks for the file, and names it if it has changed', async ({ page }) => {
  const lab = await updateAndReload(page);
  await lab.click('Run again');
  await expect(lab.report).toContainText(/^0 of 2 .* open the CSV file of the table pets/, SLOW);
  await lab.open(CARS);
  await lab.shows('Volvo');
  await expect(lab.root.getByRole('alert')).toHaveCount(0);
  await lab.open(fileOf('pets.csv', 'name,age\nTom,7\n'));
  await expect(lab.report).toContainText(/^3 of 3 .* pets had changed\.$/, SLOW);
  await lab.run('SELECT * FROM pets, cars', /Tom\s*107\s*Volvo/);
});

test('several files are requested in turn, and a failed step is listed', { tag: '@long' }, async ({
  page,
}) => {
  const lab = await updateAndReload(page, dumpOf('app.sql', 'Rexford'));
  await lab.open(dumpOf('renamed.sql', 'Rexford'));
  await lab.shows('103');
  await lab.open(CARS);
  await lab.shows('Volvo');
  await lab.run('SELECT seats * 11 FROM cars', '55');
  await lab.reload();
  await lab.open(fileOf('cars.csv', 'make,doors\nSaab,3\n'));
  await expect(lab.report).toContainText(/^0 of 4 .* open the file app.sql/, SLOW);
  await lab.open(dumpOf('app.sql', 'Rexford'));
  await expect(lab.report).toContainText(/^3 of 4 .* cars had changed\.$/, SLOW);
  await lab.report.click();
  await expect(lab.root.getByText(/FROM cars\s*-- Failed: no such column/)).toBeVisible();
});

test('work on other databases neither hides nor changes the saved work', { tag: '@long' }, async ({
  page,
}) => {
  const lab = await updateAndReload(page, dumpOf('app.sql', 'Rexford'));
  await lab.run('DROP TABLE IF EXISTS pets', 'succeeded');
  await lab.open(dumpOf('other.sql', 'Tom'));
  await expect(lab.tables).toContainText('pets', SLOW);
  await lab.run(UPDATE, /Tom\s*103/);
  await lab.reload();
  await lab.open(dumpOf('other.sql', 'Tom'));
  await lab.shows(/Tom\s*103/);
  await lab.open(dumpOf('app.sql', 'Rexford'));
  await lab.shows(/Rexford\s*103/);
  await expect(lab.report).toHaveText('6 of 6 replayed steps succeeded.');
});

test('the reader’s own link neither repeats nor drops a statement', async ({ page }) => {
  const lab = await openLab(page);
  await lab.run('CREATE TABLE pets (age INTEGER); INSERT INTO pets VALUES (3)', '1 row changed');
  await share(lab.root);
  await page.keyboard.press('Escape');
  await lab.run(UPDATE, '103');
  await page.evaluate(() => location.assign('#your-own-data'));
  await page.goBack();
  await expect(lab.offer).toContainText('2 earlier steps');
  await lab.editor.fill('SELECT unfinished');
  await lab.reload();
  await lab.shows('1 row changed');
  await lab.click('Run again');
  await expect(lab.report).toHaveText('2 of 2 replayed steps succeeded.', SLOW);
  await lab.shows('103');
  expect(await lab.text()).toBe('SELECT unfinished');
});

test('the work survives a section link, Back and the labs’ index', { tag: '@phone' }, async ({
  page,
  hasTouch,
}) => {
  const lab = await openLab(page, hasTouch);
  await lab.run('CREATE TABLE notes (id INTEGER); SELECT 7 * 111', '777');
  await press(page.getByRole('link', { name: 'Your own database' }), hasTouch);
  await lab.shows('777');
  await press(page.getByRole('link', { name: 'subset of SQLite' }), hasTouch);
  await page.waitForURL('**/start/sql/');
  await page.goBack();
  // The browser restores the scroll position at some time after the page has loaded.
  await expect(async () => {
    await lab.root.scrollIntoViewIfNeeded();
    await expect(lab.offer).toBeVisible({ timeout: 1_000 });
  }).toPass(SLOW);
  await lab.click('Run again');
  await lab.shows('777');
  await lab.open(PETS);
  await lab.shows('Rexford');
  await lab.run(UPDATE, '103');
  await page.goto('lab/');
  await press(page.locator('main a[href$="/lab/sql/"]').first(), hasTouch);
  await expect(lab.offer).toContainText('3 earlier steps', SLOW);
  await expect(lab.root.getByRole('button', { name: 'Open a file' })).toBeInViewport();
  await lab.open(PETS);
  await lab.shows('103');
  await expect(lab.tables).toContainText('notes');
});

test('at 1280 × 650, a wide result fits below the CSV settings', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  const lab = await openLab(page);
  await lab.open(
    fileOf('sales.csv', 'name;city;amount;zip;joined\nMüller, Jörg;London;12,5;01234;2024-01-31\n'),
  );
  await lab.shows('London');
  const settings = lab.root.getByRole('button', { name: /warning|CSV settings/ });
  if ((await settings.getAttribute('aria-expanded')) === 'false') await settings.click();
  await page.evaluate(() => scrollTo(0, 0));
  for (const part of [
    lab.result,
    lab.result.getByText('2024-01-31'),
    lab.root.getByLabel('Encoding'),
  ])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});
