// The durability of the files that `backup`, `export` and `recover` write.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { writeOutput } from '../../cli/output.ts';
import { syncDirectory } from '../../engine/env/node/sync-directory.ts';
import { scratch } from './ferrisdb.ts';

vi.mock('../../engine/env/node/sync-directory.ts', async (original) => ({
  ...(await original()),
  syncDirectory: vi.fn(),
}));

async function* chunks() {
  yield 'data';
}

test('the directory is synced after the rename, and a failed sync fails the command', async () => {
  const path = join(scratch(), 'shop.backup');
  const synced: unknown[] = [];
  vi.mocked(syncDirectory).mockImplementation((directory) =>
    synced.push(directory, existsSync(path)),
  );
  await writeOutput(path, chunks());
  expect(synced).toEqual([dirname(path), true]);
  vi.mocked(syncDirectory).mockImplementation(() => {
    throw Object.assign(new Error('EIO'), { code: 'EIO', syscall: 'fsync' });
  });
  await expect(writeOutput(path, chunks(), true)).rejects.toMatchObject({ code: 'FERRIS_IO' });
});
