// A server frees the blocks of a deleted file in the background, because that can take 100 ms.

import { existsSync, fstatSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../engine/env/node/files-node.ts';

const pendingCloses = vi.hoisted(() => [] as { descriptor: number; finish: () => void }[]);

vi.mock('node:fs', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs')>();
  const close = (descriptor: number, done: () => void) =>
    pendingCloses.push({ descriptor, finish: () => fs.close(descriptor, done) });
  return { ...fs, close };
});

test.skipIf(process.platform === 'win32').each([
  ['later', 1],
  ['now', 0],
] as const)('with syncs: %s, delete leaves %i descriptors to close later', async (syncs, count) => {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const volume = await nodeFiles(directory, { syncs }).mount();
  const file = volume.files.create('table');
  file.append(new Uint8Array(4096));
  file.close();

  volume.files.delete('table');

  expect(existsSync(join(directory, 'table'))).toBe(false);
  expect(pendingCloses).toHaveLength(count);
  for (const { descriptor, finish } of pendingCloses.splice(0)) {
    expect(fstatSync(descriptor)).toMatchObject({ nlink: 0, size: 4096 });
    finish();
  }
  await volume.close();
});
