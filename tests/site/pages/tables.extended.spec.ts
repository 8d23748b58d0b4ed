// Tests that the tables of the text are legible on a phone.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { outDir } from '../../../scripts/build/address.mjs';
import { PHONE } from '../../support/browser/devices.ts';
import { builtPages } from '../../support/browser/pages.ts';

const TABLES = '.sl-markdown-content table:not(.not-content *)';
const CELL_WITH_CODE = /<td(?:(?!<\/td>).)*<code/s;

test.use({ ...PHONE, viewport: { width: 360, height: 700 } });

/** Returns the words of code that span two lines, although one line of the table could hold them. */
function brokenWords(tables: Element[]): string[] {
  return tables.flatMap((table) =>
    [...table.querySelectorAll('code')].flatMap((code) => {
      const text = document.createTreeWalker(code, NodeFilter.SHOW_TEXT).nextNode() as Text;
      return [...text.data.matchAll(/\S+/g)]
        .filter(([word]) => /^[\w().]{1,30}$/.test(word))
        .filter(({ 0: word, index }) => {
          const range = new Range();
          range.setStart(text, index);
          range.setEnd(text, index + word.length);
          return range.getClientRects().length > 1;
        })
        .map(([word]) => word);
    }),
  );
}

test('no table with code breaks an identifier or scrolls sideways', async ({ page }) => {
  const paths = builtPages()
    .map(({ path }) => path)
    .filter((path) => CELL_WITH_CODE.test(readFileSync(join(outDir, path, 'index.html'), 'utf8')));
  expect(paths).toEqual(expect.arrayContaining(['start/storage/', 'reference/api/']));
  for (const path of paths) {
    await page.goto(path);
    await page.evaluate(async () => {
      for (const details of document.querySelectorAll('details')) details.open = true;
      await document.fonts.ready;
    });
    const tables = page.locator(TABLES).filter({ has: page.locator('code') });
    expect.soft(await tables.evaluateAll(brokenWords), path).toEqual([]);
    const scrolling = await tables.evaluateAll((all) =>
      all
        .filter((table) => table.scrollWidth > table.clientWidth)
        .map((table) => table.textContent.trim().slice(0, 80)),
    );
    expect.soft(scrolling, path).toEqual([]);
  }
});

test('a row that becomes a block names its columns, and stays a row on a laptop', async ({
  page,
}) => {
  await page.goto('start/storage/');
  const row = page.getByRole('row').filter({ hasText: 'nodeFiles(directory)' });
  await expect(row.getByRole('cell').last()).toHaveAccessibleName('available in: Node');
  await page.setViewportSize({ width: 1280, height: 650 });
  await expect(row.getByRole('cell').last()).toHaveAccessibleName('Node');
  await expect(page.getByRole('columnheader', { name: 'available in' })).toBeVisible();
});
