// A database on a simulated OPFS that limits the number of open files, as Safari reportedly does.

import { afterEach, expect, test, vi } from 'vitest';
import { Database } from '../../../engine/api/database.ts';
import { openLocal } from '../../../engine/api/local/open-local.ts';
import { opfsFiles } from '../../../engine/env/opfs/files-opfs.ts';
import { Disk } from '../env/opfs-disk.ts';

const SMALL = { memtableBytes: 1 << 14, tableBytes: 1 << 13, levelBytes: 1 << 16 };

afterEach(() => vi.unstubAllGlobals());

test('the open-file limit is reported, and the reopened database can be read and shrunk', {
  tags: 'extended',
}, async () => {
  const disk = new Disk();
  disk.handlesMax = 40;
  const inside = (found: unknown) => ({ getDirectoryHandle: async () => found });
  const getDirectory = async () => inside(inside(disk.directory));
  vi.stubGlobal('navigator', { storage: { getDirectory } });
  const opening = async (options = {}) => {
    const backend = await openLocal(opfsFiles('limited'), { sync: 'none', ...SMALL, ...options });
    return new Database(backend, 'utf8');
  };
  const db = await opening();
  let count = 0;
  const fill = async () => {
    for (; ; count++) await db.put(`key ${10_000 + count}`, 'v'.repeat(100));
  };
  await expect(fill()).rejects.toThrow(/FERRIS_NO_SPACE.*cannot open more.*40 files.*tableBytes/);
  expect(await db.scan().all()).toHaveLength(count);
  await db.close();

  const again = await opening({ tableBytes: 1 << 20 });
  expect(await again.scan().all()).toHaveLength(count);
  await again.compact();
  expect((await again.stats()).tables).toBe(1);
  for (let i = 0; i < 1000; i++) await again.put(`more ${i}`, 'v'.repeat(100));
  expect(await again.scan().all()).toHaveLength(count + 1000);
  await again.close();
});
