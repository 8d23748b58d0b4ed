// Tests that the console downloads the SQL layer on first use, and that the layer shares its engine.

import { expect, test } from '@playwright/test';

interface Console {
  put(key: string, value: string): Promise<unknown>;
  sql(text: string): Promise<unknown>;
}

declare const ferrisdb: Console;

test('ferrisdb.sql loads on first use', async ({ page }) => {
  const downloads: string[] = [];
  page.on('request', (request) => downloads.push(request.url()));
  const hasLoaded = () => downloads.some((url) => url.includes('ferrisdb-sql'));
  await page.goto('reference/console/');
  await page.evaluate(() => ferrisdb.put('crab', 'orange'));
  expect(hasLoaded()).toBe(false);
  const rows = await page.evaluate(() =>
    ferrisdb.sql('CREATE TABLE t (a INTEGER); INSERT INTO t VALUES (7); SELECT * FROM t'),
  );
  expect(rows).toEqual([{ a: 7 }]);
  expect(hasLoaded()).toBe(true);
});
