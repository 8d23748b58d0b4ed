// Tests the "Try your store" panel: calls, console output, errors, files and a power cut.

import { expect } from '@playwright/test';
import { writeCode } from '../../support/browser/editor.ts';
import { startExercise } from '../../support/browser/figure.ts';
import { test } from '../../support/browser/test.ts';

const CODE = `class Store {
  log = this.files.exists('log') ? this.files.open('log') : this.files.create('log');
  constructor(private files: Files) { files.syncDirectory(); }
  put(key) { console.log({ key }); this.log.append(new TextEncoder().encode(key)); }
  get(key) { return Buffer.from(key); }
}
export const open = (files) => new Store(files);`;

test('the reader calls their store and cuts the power', async ({ watched: page }) => {
  await page.goto('workshop/append-and-find/');
  const step = await startExercise(page, 'workshop/step-1');
  await writeCode(step, CODE);
  await step.getByText('Try your store', { exact: true }).click();
  const panel = step.getByRole('group', { name: 'Try your store' });
  const transcript = panel.getByRole('log');
  const input = panel.getByRole('textbox', { name: 'Statement' });
  const enter = async (statement: string) => {
    await input.fill(statement);
    await input.press('Enter');
  };

  await enter('const key = "<b>ada</b>"');
  await enter('store.put(key)');
  await expect(transcript).toContainText('{ key: "<b>ada</b>" }');
  await expect(panel.getByRole('group', { name: 'Files' })).toContainText('10 not synced');
  await enter('store.get(key)');
  await expect(transcript).toContainText('TextEncoder');
  await expect(transcript.getByRole('button', { name: 'line 5' })).toBeVisible();
  await input.press('ArrowUp');
  await expect(input).toHaveValue('store.get(key)');
  await panel.getByRole('button', { name: 'Cut the power' }).click();
  await expect(transcript).toContainText('The file log lost 10 unsynced bytes.');
});
