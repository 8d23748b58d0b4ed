// Tests the file inspector: listing the storage lab's files, picking a file, and changing a byte.

import { writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { test } from '../../support/browser/test.ts';
import { orderFiles } from './order-files.ts';

const PAGE = 'lab/inspector/';

async function open(page: Page) {
  await page.goto(PAGE);
  const inspector = page.getByRole('region', { name: 'File inspector' });
  await inspector.dispatchEvent('pointerover');
  await expect(page.locator('astro-island', { has: inspector })).not.toHaveAttribute('ssr');
  return inspector;
}

test('shows the bytes of a compressed table, and detects a changed byte', {
  tag: '@phone',
}, async ({ watched: page }) => {
  const inspector = await open(page);
  const name = '000006.sst';
  const buffer = Buffer.from(orderFiles().get(name)!);
  await inspector
    .locator('input[type="file"]')
    .setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  await expect(inspector.locator('.what')).toContainText('a sorted table');
  await expect(inspector.locator('.damage')).toContainText('All checksums in view are valid');
  await inspector.getByRole('button', { name: 'Next part' }).click();
  await expect(inspector.getByRole('note')).toContainText('block 0');
  await expect(inspector.getByRole('heading', { name: /decompressed/ })).toBeVisible();
  await inspector.getByRole('button', { name: /^Flip bit 0/ }).click();
  await expect(inspector.locator('.damage')).toContainText('checksum mismatch or invalid codec');
  await inspector.getByRole('button', { name: 'Undo all changes' }).click();
  await expect(inspector.locator('.damage')).toContainText('All checksums in view are valid');
});

test('opens a large file of unknown format', async ({ page }) => {
  const inspector = await open(page);
  const buffer = Buffer.alloc(3_000_000, 7);
  await inspector
    .locator('input[type="file"]')
    .setInputFiles({ name: '000001.wal', mimeType: 'application/octet-stream', buffer });
  await expect(inspector.locator('.what')).toContainText('a write-ahead log, 3,000,000 bytes');
  await expect(inspector.locator('.damage')).toContainText('Corruption found');
  await inspector.getByRole('slider', { name: 'Offset' }).focus();
  await page.keyboard.press('End');
  await expect(inspector.getByRole('button', { name: 'Forward' })).toBeDisabled();
  await expect(inspector.locator('.damage')).toContainText('Corruption found');
});

test('by keyboard: moves between bytes, and two digits overwrite a byte', async ({ page }) => {
  const inspector = await open(page);
  await inspector.getByRole('button', { name: 'Open the storage lab’s log' }).click();
  await inspector.getByRole('combobox', { name: 'File' }).selectOption('superblock-0');
  await expect(inspector.locator('.what')).toContainText('a superblock');
  await inspector.getByRole('listbox').focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.type('ff');
  await expect(inspector.locator('.damage')).toContainText('its checksum is wrong');
});

test('finds a database stored in this browser and opens its log while it is in use', async ({
  watched: page,
}) => {
  const inspector = await open(page);
  const look = inspector.getByRole('button', { name: 'Browser databases' });
  const kept = inspector.getByRole('combobox', { name: 'File' });
  await look.click();
  await expect(inspector.getByRole('status').first()).toContainText('has no databases');
  await page.evaluate(async () => {
    interface Database {
      put(key: string, value: string): Promise<void>;
    }
    const { ferrisdb } = window as unknown as {
      ferrisdb: { open(): Promise<Database> };
    };
    await (await ferrisdb.open()).put('crab', 'cobalt');
  });
  await look.click();
  await expect(kept).toContainText('console/superblock');
  await expect(kept).toHaveValue(/^console\/.*\.wal/);
  await expect(inspector.locator('.what')).toContainText('a write-ahead log');
  await expect(inspector.locator('.damage')).toContainText('All checksums in view are valid');
  await expect(inspector.getByRole('list', { name: 'Fields' })).toContainText('cobalt');
});

test('a file that is dropped is read, and a drag that goes elsewhere changes nothing', async ({
  watched: page,
}, testInfo) => {
  const inspector = await open(page);
  const file = testInfo.outputPath('000009.sst');
  writeFileSync(file, Buffer.alloc(3000, 7));
  const box = await inspector.boundingBox();
  if (!box) throw new Error('the inspector is not on the page');
  // As from the desktop: the page is asked whether it would take the file before it gets it.
  const devtools = await page.context().newCDPSession(page);
  const data = { items: [], files: [file], dragOperationsMask: 1 };
  const drag = (type: 'dragEnter' | 'dragOver' | 'dragCancel' | 'drop', x: number, y: number) =>
    devtools.send('Input.dispatchDragEvent', { type, x, y, data });
  const [x, y] = [box.x + box.width / 2, box.y + 20];
  await drag('dragEnter', x, y);
  await drag('dragOver', x, y);
  await expect(inspector).toHaveAttribute('data-over');
  await drag('dragOver', 5, 5);
  await expect(inspector).not.toHaveAttribute('data-over');
  await drag('dragOver', x, y);
  await drag('drop', x, y);
  await expect(inspector.locator('.what')).toContainText('a sorted table, 3,000 bytes');
  await expect(inspector).not.toHaveAttribute('data-over');
  await expect(inspector.locator('.damage')).toContainText('Corruption found');
});
