// Recovery from an exhausted storage quota in a real browser. The error message names the remedy.

import { expect, test } from 'vitest';
import { cdp } from 'vitest/browser';
import type { Database } from '../../../engine/api/database.ts';
import { open } from '../../../engine/api/open.ts';
import { Random } from '../../../engine/base/random.ts';
import { rejects } from '../../../engine/conformance/assertions.ts';
import { idbFiles } from '../../../engine/env/idb/files-idb.ts';
import { opfsFiles } from '../../../engine/env/opfs/files-opfs.ts';

const VALUE_BYTES = 200_000;

/** Chromium remembers for a while how much room there was; clearing ends that, too. */
async function withQuota(quotaSize: number, run: () => Promise<void>): Promise<void> {
  const { origin } = location;
  const clear = () =>
    cdp().send('Storage.clearDataForOrigin', {
      origin,
      storageTypes: 'indexeddb,file_systems',
    });
  await clear();
  await cdp().send('Storage.overrideQuotaForOrigin', { origin, quotaSize });
  try {
    await run();
  } finally {
    await cdp().send('Storage.overrideQuotaForOrigin', { origin });
    await clear();
  }
}

/** Puts until there is no room, and returns how many keys there are and what was said. */
async function fill(db: Database): Promise<{ count: number; said: string }> {
  const random = new Random(1);
  for (let count = 0; count < 200; count++) {
    const refusal = await db
      .put(`key ${100 + count}`, random.bytes(VALUE_BYTES))
      .then(() => undefined, String);
    if (refusal !== undefined) return { count, said: refusal };
  }
  throw new Error('everything fitted');
}

test('opfs: deleting data and reopening recovers from a full quota', () =>
  withQuota(12 << 20, async () => {
    const files = opfsFiles('full');
    const db = await open({ files, fallback: false });
    const { count, said } = await fill(db);
    expect(said).toMatch(/FERRIS_NO_SPACE.*delete something.*close .* open it again/);
    expect(await db.scan().all()).toHaveLength(count);
    await db.deleteRange({ gte: 'key 120' });
    await db.close();
    const again = await open({ files, fallback: false });
    await again.compact();
    await again.put('after', new Uint8Array(VALUE_BYTES));
    expect(await again.scan().all()).toHaveLength(21);
    await again.close();
  }));

test('idb: copying the data out, destroying the files and writing it back recovers from a full quota', () =>
  withQuota(12 << 20, async () => {
    const files = idbFiles('full');
    const db = await open({ files, fallback: false });
    const { said } = await fill(db);
    expect(said).toMatch(/FERRIS_NO_SPACE.*scan\(\).*destroy\(.*write the data back/);
    const kept = await db.scan({ lt: 'key 120' }).all();
    await rejects('FERRIS_NO_SPACE', db.close());
    // Chromium counts a deleted database against the quota for several seconds, so retry.
    const writeBack = async () => {
      await files.destroy({ force: true });
      await new Promise((resolve) => setTimeout(resolve, 5000));
      await using again = await open({ files, fallback: false });
      for (const [key, value] of kept) await again.put(key, value);
      await again.put('after', new Uint8Array(VALUE_BYTES));
      return (await again.scan().all()).length;
    };
    await expect.poll(writeBack, { timeout: 120_000 }).toBe(21);
  }));
