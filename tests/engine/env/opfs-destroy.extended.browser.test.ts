// Deleting a database from the page that used it, which needs no sync access handle.

import { expect, test } from 'vitest';
import { open } from '../../../engine/api/open.ts';
import { isFerrisError } from '../../../engine/base/errors.ts';
import { opfsFiles } from '../../../engine/env/opfs/files-opfs.ts';

test('a page deletes a database in OPFS, but not while it is open', async () => {
  const files = opfsFiles(`destroy ${Date.now()}`);
  const db = await open({ files });
  await db.put('a', '1');
  const refusal = await files.destroy().catch((error: unknown) => error);
  expect(isFerrisError(refusal, 'FERRIS_LOCKED')).toBe(true);
  await db.close();
  await files.destroy();
  await files.destroy();
  const again = await open({ files });
  expect(await again.get('a')).toBeUndefined();
  await again.close();
});

test('a database that has just crashed can be deleted, and opened', async () => {
  const files = opfsFiles(`destroy after a crash ${Date.now()}`);
  for (let round = 0; round < 8; round++) {
    const db = await open({ files, fallback: false });
    expect(await db.get('a')).toBeUndefined();
    await db.put('a', '1');
    await db.crash();
    await files.destroy();
  }
});

test('a page that mounts OPFS itself is told to use a worker', async () => {
  const refusal = await opfsFiles('page')
    .mount()
    .catch((error: unknown) => error);
  expect(isFerrisError(refusal, 'FERRIS_UNSUPPORTED') && refusal.message).toMatch(/worker/);
});
