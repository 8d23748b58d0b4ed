// The SQL lab on the reader's own SQLite file, from the drop to an index that fixes a logged query.

import { readFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { expect, type Locator, type Page } from '@playwright/test';
import {
  captionOf,
  moment,
  openElsewhere,
  share,
  startFigure,
  toTheEnd,
} from '../../support/browser/figure.ts';
import { overflowPx, violations } from '../../support/browser/pages.ts';
import { test } from '../../support/browser/test.ts';
import { mentioning } from '../../support/captions.ts';

const SLOW = { timeout: 60_000 };
const LOG_LINE =
  'prisma:query SELECT `main`.`orders`.`id`, `main`.`orders`.`note` FROM `main`.`orders` WHERE `main`.`orders`.`email` = ? LIMIT ? OFFSET ?';

const scriptWith = (rows: number) => `
  CREATE TABLE orders (id INTEGER PRIMARY KEY AUTOINCREMENT, email NVARCHAR(80), note TEXT);
  WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${rows})
    INSERT INTO orders SELECT i, i || '@example.com', 'confidential' FROM n;`;

/** Returns the files of a running application: 50 tables, of which `orders` is only in the log. */
function applicationFiles(): { name: string; mimeType: string; buffer: Buffer }[] {
  const database = new DatabaseSync(test.info().outputPath('app.db'));
  for (let i = 1; i < 50; i++) database.exec(`CREATE TABLE "<b>table ${i}" (column_${i} DATETIME)`);
  database.exec(`PRAGMA journal_mode = WAL; ${scriptWith(500)}`);
  const files = ['app.db', 'app.db-wal'].map((name) =>
    fileOf(name, readFileSync(test.info().outputPath(name))),
  );
  database.close();
  return files;
}

function fileOf(name: string, contents: string | Buffer) {
  return { name, mimeType: 'application/octet-stream', buffer: Buffer.from(contents) };
}

const pickerOf = (lab: Locator) => lab.locator('input[type="file"]');
const panelOf = (lab: Locator, title: string) => lab.locator(`[data-panel="${title}"]`);
const buttonOf = (lab: Locator, name: string) => lab.getByRole('button', { name, exact: true });

async function openLab(page: Page): Promise<Locator> {
  await page.goto('lab/sql/');
  return startFigure(page, 'sql-lab');
}

test('a logged query is fixed with an index, and a link replays it', { tag: '@long' }, async ({
  watched: page,
  browser,
}) => {
  const files = applicationFiles();
  await page.setViewportSize({ width: 390, height: 844 });
  const lab = await openLab(page);
  await pickerOf(lab).setInputFiles(files);
  await expect(captionOf(lab)).toContainText(mentioning('50 tables', '500 rows'), SLOW);
  await expect(buttonOf(lab, 'orders by email')).toBeVisible();
  await lab.getByRole('searchbox').fill('column_17');
  await expect(panelOf(lab, 'Tables').locator('summary')).toContainText('<b>table 17');

  await lab.getByRole('textbox', { name: 'SQL statement' }).fill(LOG_LINE);
  await buttonOf(lab, 'Run').click();
  await expect(lab.getByRole('textbox', { name: 'email = ?' })).toBeFocused();
  await page.keyboard.type('7@example.com\n');
  const advice = panelOf(lab, 'Index advice');
  await expect(advice.locator('mark')).toHaveText("`main`.`orders`.`email` = '7@example.com'");
  await buttonOf(lab, 'Try this index').click();
  await expect(advice).toContainText('reads 2 keys instead of 500');
  await expect(panelOf(lab, 'Result')).toContainText('confidential');
  expect(await overflowPx(page)).toBe(0);
  expect(await violations(page)).toEqual([]);

  await toTheEnd(lab);
  const url = await share(lab);
  expect(Buffer.from(url.split('.').at(-1) ?? '', 'base64url').includes('confidential')).toBe(
    false,
  );
  const other = await openElsewhere(browser, url);
  const there = other.locator('[data-figure="sql-lab"]');
  await expect(there.getByRole('alert')).toContainText('Open the file app.db', SLOW);
  await pickerOf(there).setInputFiles(files);
  await expect.poll(() => moment(there), SLOW).toEqual(await moment(lab));
  await other.context().close();

  // The cluster loads the file without the index.
  await lab.getByRole('tab', { name: 'Servers and crashes' }).click();
  await buttonOf(lab, 'Load on three servers').click();
  await expect(captionOf(lab)).toContainText('The cluster holds your 50 tables', SLOW);
  await lab.getByRole('tab', { name: 'Query' }).click();
  await buttonOf(lab, 'Run').click();
  await expect(advice).toContainText('read 500 keys for 1 row', SLOW);
  await buttonOf(lab, 'Back to the sample').click();
  await expect(panelOf(lab, 'Tables')).toContainText('customers', SLOW);
});

test('a dropped dump survives failures and Stop', { tag: '@long' }, async ({ page }) => {
  const lab = await openLab(page);
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'dump.sql'));
    return transfer;
  }, scriptWith(30));
  await lab.dispatchEvent('drop', { dataTransfer });
  await expect(captionOf(lab)).toContainText(mentioning('1 table', '30 rows'), SLOW);

  for (const [contents, message] of [
    ['', 'empty'],
    ['SQLite format 3\0cut off', 'truncated or damaged'],
    ['--\n-- PostgreSQL database dump\n--\n', 'pg_dump'],
  ] as const) {
    await pickerOf(lab).setInputFiles(fileOf('other.db', contents));
    await expect(lab.getByRole('alert')).toContainText(message);
  }
  await pickerOf(lab).setInputFiles(fileOf('large.sql', scriptWith(500_000)));
  await expect(lab.getByRole('group', { name: 'Database' })).toContainText(
    'of 500,000 rows…',
    SLOW,
  );
  await buttonOf(lab, 'Stop').click();
  await expect(lab.getByRole('alert')).toContainText('Stopped');

  const editor = lab.getByRole('textbox', { name: 'SQL statement' });
  // The second statement reads enough keys to report progress, which shows that the DELETE is done.
  await editor.fill(`DELETE FROM orders WHERE id > 25;
    SELECT (SELECT sum(id * a.id * b.id) FROM orders) FROM orders a, orders b LIMIT 100;
    SELECT count(*) FROM ${Array.from({ length: 9 }, (_, i) => `orders t${i}`)}`);
  let workerCount = 0;
  page.on('worker', () => workerCount++);
  await buttonOf(lab, 'Run').click();
  await expect(lab).toContainText('keys read…', SLOW);
  await buttonOf(lab, 'Stop').click();
  await expect(captionOf(lab)).toContainText('stopped');

  // A statement on a store follows the latest one, even after a rewind.
  await lab.getByRole('button', { name: 'Step back' }).click();
  await page.clock.setFixedTime('2031-05-06T12:00Z');
  await editor.fill("SELECT count(*) || ' on ' || date('now') FROM orders");
  await page.keyboard.press('Control+Enter');
  await expect(panelOf(lab, 'Result')).toContainText('25 on 2031-05-06', SLOW);
  expect(workerCount).toBe(0);
});

test('opening a file replaces a query only if its tables are gone', async ({ page }) => {
  const lab = await openLab(page);
  const editor = lab.getByRole('textbox', { name: 'SQL statement' });
  await editor.focus();
  await expect(editor).toHaveClass(/cm-content/);
  await editor.fill('SELECT city FROM "Customers"');
  await pickerOf(lab).setInputFiles(fileOf('first.sql', scriptWith(30)));
  await expect(captionOf(lab)).toContainText(mentioning('1 table', '30 rows'), SLOW);
  await expect(editor).toHaveText("SELECT * FROM orders WHERE email = '1@example.com'");

  await editor.fill('SELECT note FROM orders');
  await pickerOf(lab).setInputFiles(fileOf('second.sql', scriptWith(40)));
  await expect(captionOf(lab)).toContainText(mentioning('1 table', '40 rows'), SLOW);
  await expect(editor).toHaveText('SELECT note FROM orders');
});

test('a long suggested index is shown in full', { tag: '@phone' }, async ({ page }) => {
  const lab = await openLab(page);
  const script = `${scriptWith(500)} CREATE TABLE subscription_invoices AS
    SELECT id AS billing_account_id, email AS recipient_address FROM orders;`;
  await pickerOf(lab).setInputFiles(fileOf('app.sql', script));
  await expect(captionOf(lab)).toContainText('2 tables', SLOW);
  await lab
    .getByRole('textbox', { name: 'SQL statement' })
    .fill(
      "SELECT * FROM subscription_invoices WHERE billing_account_id = 7 AND recipient_address = 'a'",
    );
  await buttonOf(lab, 'Run').click();
  const field = lab.getByRole('textbox', { name: 'Index to try' });
  await expect(field).toHaveValue(/recipient_address\)$/);
  const hiddenPx = (element: Element) => element.scrollHeight - element.clientHeight;
  expect(await field.evaluate(hiddenPx)).toBe(0);
  await field.focus();
  const advice = panelOf(lab, 'Index advice');
  expect(await advice.locator('.cm-scroller').evaluate(hiddenPx)).toBe(0);
  expect(await advice.getByRole('group').first().evaluate(hiddenPx)).toBe(0);
});

test('every panel keeps the line breaks of SQL text', async ({ page }) => {
  const lab = await openLab(page);
  const view = 'SELECT id -- only the key\nFROM orders';
  const query = "SELECT id FROM orders -- by address\nWHERE email = 'a\n--  b'";
  const index = 'CREATE INDEX by_email -- for the lookup\nON orders (email)';
  const expectShown = (title: string, text: string) =>
    expect.poll(() => panelOf(lab, title).innerText(), { message: title }).toContain(text);
  await pickerOf(lab).setInputFiles(
    fileOf('app.sql', `${scriptWith(500)} CREATE VIEW ids AS ${view};`),
  );
  await panelOf(lab, 'Tables').getByText('ids', { exact: true }).click(SLOW);
  await expectShown('Tables', view);
  await lab.getByRole('textbox', { name: 'SQL statement' }).fill(query);
  await buttonOf(lab, 'Run').click();
  await expectShown('Index advice', query);
  await expectShown('Plan', "'a\n--  b'");
  await lab.getByRole('textbox', { name: 'Index to try' }).fill(index);
  await buttonOf(lab, 'Try this index').click();
  await expectShown('Index advice', index);
  await lab.getByRole('tab', { name: 'Servers and crashes' }).click();
  await expectShown('Recent statements', query);
});
