// `scan().pages()`, and the part of a range that counts as read in a transaction.

import { expect, test } from 'vitest';
import { type Database, memoryFiles, open } from '../../../engine/index.ts';

const COUNT = 300;

async function filled(): Promise<Database<'tuple', 'utf8'>> {
  const db = await open({ files: memoryFiles(), keyEncoding: 'tuple', valueEncoding: 'utf8' });
  const value = 'v'.repeat(500);
  await db.batch(Array.from({ length: COUNT }, (_, i) => ({ type: 'put', key: [i], value })));
  return db;
}

test('pages hold every entry once, with a transaction’s writes applied', async () => {
  await using db = await filled();
  await db.transact(async (tx) => {
    tx.delete([5]);
    tx.put([COUNT], 'new');
    const pages = [];
    for await (const page of tx.scan().pages()) pages.push([...page]);
    const expected = Array.from({ length: COUNT + 1 }, (_, i) => [i]).toSpliced(5, 1);
    expect(pages.length).toBeGreaterThan(1);
    expect(pages.flat().map(([key]) => key)).toEqual(expected);
    expect(await tx.scan({ limit: 200 }).all()).toEqual(pages.flat().slice(0, 200));
  });
});

test('an unread page is skipped, and cannot be read later', async () => {
  await using db = await filled();
  const pages = await Array.fromAsync(db.scan().pages());
  for (const page of pages) expect(() => [...page]).toThrow('FERRIS_CLOSED');
});

const CASES = [false, true].flatMap((reverse) =>
  [false, true].flatMap((isMerged) => [3, 200].map((count) => ({ reverse, isMerged, count }))),
);

test.each(CASES)(
  'only consumed entries count as read: %o',
  async ({ reverse, isMerged, count }) => {
    await using db = await filled();
    const keyAt = (position: number) => [reverse ? COUNT - 1 - position : position];
    async function attemptsAfterWriting(position: number): Promise<number> {
      let attempts = 0;
      await db.transact(async (tx) => {
        tx.put(isMerged ? [100] : ['elsewhere'], 'own');
        let left = count;
        scan: for await (const page of tx.scan({ gte: [0], lt: [COUNT], reverse }).pages())
          for (const _entry of page) if (--left === 0) break scan;
        if (++attempts === 1) await db.put(keyAt(position), 'concurrent');
      });
      return attempts;
    }
    expect(await attemptsAfterWriting(0)).toBe(2);
    expect(await attemptsAfterWriting(count - 1)).toBe(2);
    expect(await attemptsAfterWriting(count)).toBe(1);
  },
);
