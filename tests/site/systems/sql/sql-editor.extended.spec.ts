// The SQL editor, in the lab and in an exercise.

import { expect } from '@playwright/test';
import { test } from '../../../support/browser/test.ts';

test('the lab’s editor loads on first use, completes names and marks an error', async ({
  watched: page,
}) => {
  await page.goto('lab/sql/');
  await expect(page.locator('.figure')).toHaveAttribute('data-state', 'ready');
  await expect(page.locator('.cm-editor')).toHaveCount(0);
  const editor = page.getByRole('textbox', { name: 'SQL statement' });
  await editor.focus();
  await expect(editor).toHaveClass(/cm-content/);
  await expect(editor).toBeFocused();
  await expect(editor).toHaveAttribute('autocorrect', 'off');

  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('SELECT 1; SELECT nme FROM cus');
  await expect(page.getByRole('listbox').getByRole('option')).toHaveText([
    /^customer_id/,
    /^customers/,
  ]);
  await page.keyboard.type('tomers');
  await expect(page.getByRole('listbox')).toHaveCount(0);
  await page.keyboard.type(' WHERE ci');
  await expect(page.getByRole('listbox').getByRole('option')).toHaveText([/^city/]);
  // CodeMirror ignores keys for a moment after its list has opened.
  await page.waitForTimeout(200);
  await page.keyboard.press('Tab');
  await expect(editor).toHaveText('SELECT 1; SELECT nme FROM customers WHERE city');

  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(editor.locator('.cm-error')).toHaveText('nme', { timeout: 30_000 });
  await page.keyboard.type(' ');
  await expect(editor.locator('.cm-error')).toHaveCount(0);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeFocused();
});

test('an exercise marks an index without a name, and gives the form that works', {
  tag: '@phone',
}, async ({ page }) => {
  await page.goto('sql/planner/');
  const exercise = page.locator('.exercise', { has: page.locator('.sql-editor') });
  const editor = exercise.getByRole('textbox');
  await exercise.scrollIntoViewIfNeeded();
  await editor.focus();
  await expect(editor).toHaveClass(/cm-content/);
  await editor.fill('');
  await page.keyboard.type('ANALYZE;\nCREATE INDEX ON products (br');
  await expect(page.getByRole('listbox').getByRole('option')).toHaveText([/^brand/]);
  await page.keyboard.type('and_id)');
  await exercise.getByRole('button', { name: 'Run' }).click();
  await expect(editor.locator('.cm-error')).toHaveText('ON');
  await expect(exercise).toContainText('as in CREATE INDEX by_name ON');
});

test('the text area keeps working if CodeMirror cannot load', async ({ page }) => {
  await page.route(/\/sql-view\.[^/]*$/, (route) => route.abort());
  await page.goto('lab/sql/');
  await expect(page.locator('.figure')).toHaveAttribute('data-state', 'ready');
  await page.getByRole('textbox', { name: 'SQL statement' }).fill('SELECT 6 * 7 AS answer');
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.getByRole('columnheader', { name: 'answer' })).toBeVisible({ timeout: 30_000 });
  await expect(page.locator('.cm-editor')).toHaveCount(0);
});
