// Downloads a file from one page of the site, and opens it in the inspector.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { startExercise, startFigure, toTheEnd } from '../../support/browser/figure.ts';
import { test } from '../../support/browser/test.ts';

interface Saved {
  name: string;
  mimeType: string;
  buffer: Buffer;
}

const button = (root: Locator | Page, name: string) =>
  root.getByRole('button', { name, exact: true });

async function saveWith(control: Locator): Promise<Saved> {
  const [download] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
  const buffer = readFileSync(await download.path());
  return { name: download.suggestedFilename(), mimeType: 'application/octet-stream', buffer };
}

async function openInspector(page: Page) {
  await page.goto('lab/inspector/');
  const inspector = page.getByRole('region', { name: 'File inspector' });
  await inspector.dispatchEvent('pointerover');
  await expect(page.locator('astro-island', { has: inspector })).not.toHaveAttribute('ssr');
  const choose = (file: Saved) => inspector.locator('input[type="file"]').setInputFiles(file);
  return {
    inspector,
    choose,
    what: inspector.locator('.what'),
    damage: inspector.locator('.damage'),
  };
}

test('the storage lab’s archive opens, and so does a file downloaded from it', {
  tag: '@phone',
}, async ({ watched: page }) => {
  await page.goto('lab/storage/');
  const lab = await startFigure(page, 'storage');
  await button(lab, 'Put').click();
  await toTheEnd(lab);
  const zip = await saveWith(button(page, 'Download the store’s files'));
  expect(zip.name).toBe('storage-lab.zip');

  const { inspector, choose, what, damage } = await openInspector(page);
  await choose(zip);
  await expect(what).toContainText('a write-ahead log');
  await expect(inspector.getByRole('combobox', { name: 'File' })).toContainText('.sst');
  const log = await saveWith(button(inspector, 'Download the original'));
  expect(log.buffer.toString()).toContain('crab');
  await choose(log);
  await expect(what).toHaveText(/^\d+\.wal\s+a write-ahead log/);
  await expect(damage).toContainText('All checksums in view are valid');

  await choose({ ...zip, buffer: zip.buffer.subarray(0, 100) });
  await expect(inspector.getByRole('status').first()).toContainText('can’t be listed');
});

test('the workbench’s backup and export are explained, also when damaged', async ({
  watched: page,
}) => {
  await page.goto('lab/workbench/');
  const bench = page.locator('[data-workbench]');
  await bench.dispatchEvent('pointerover');
  await expect(bench).toHaveAttribute('data-state', 'ready');
  await button(bench, 'Start').click();
  await expect(bench.locator('[data-fact="writes per second"]')).toHaveText(/^[1-9]/);
  await button(bench, 'Pause').click();
  const backup = await saveWith(button(bench, 'Download a backup'));
  const exported = await saveWith(button(bench, 'Download an export'));

  const { inspector, choose, what, damage } = await openInspector(page);
  for (const [file, kind, part] of [
    [backup, 'a backup', 'file start'],
    [exported, 'an export', 'batch'],
  ] as const) {
    await choose(file);
    await expect(what).toContainText(kind);
    await expect(damage).toContainText('All checksums in view are valid');
    await button(inspector, 'Next part').click();
    await expect(inspector.getByRole('note')).toContainText(`In ${part}`);
    await choose({ ...file, buffer: file.buffer.subarray(0, -16) });
    await inspector.getByRole('combobox', { name: 'go to' }).selectOption('the end');
    await expect(damage).toContainText('the file is truncated');
  }
});

test('a workshop project is listed as text files', async ({ page }) => {
  await page.goto('workshop/append-and-find/');
  const zip = await saveWith(button(await startExercise(page, 'workshop/step-1'), 'Download'));
  const { choose, what } = await openInspector(page);
  await choose(zip);
  await expect(what).toContainText('store.ts text, not a database file');
});
