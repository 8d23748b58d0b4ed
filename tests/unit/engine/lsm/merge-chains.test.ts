// Lookups of a key that has many merges in the memtable. Scans fold every merge, so they are the oracle.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Xoshiro } from '../../../../engine/base/xoshiro.ts';
import { memoryFiles, open, type SyncReader } from '../../../../engine/index.ts';
import { Memtable } from '../../../../engine/lsm/memtable/memtable.ts';

async function openDatabase(options = {}) {
  const db = await open({ files: memoryFiles(), sync: 'none', ...options });
  onTestFinished(() => db.close());
  return db;
}

test.each([
  [1000, 1],
  [1, 1000],
])(
  'reads of a counter do bounded work in %i transactions of %i increments',
  async (count, size) => {
    const db = await openDatabase();
    const find = vi.spyOn(Memtable.prototype, 'find');
    onTestFinished(() => find.mockRestore());
    for (let i = 0; i < count; i++)
      db.transactSync((tx) => {
        for (let j = 0; j < size; j++) {
          tx.add('n', 1);
          find.mockClear();
          tx.getSync('n');
          expect(find.mock.calls.length).toBeLessThan(25);
        }
      });
    expect(await db.getNumber('n')).toBe(1000n);
  },
);

test.each([1, 2, 3])('lookups agree with scans at every snapshot, seed %i', async (seed) => {
  const random = new Xoshiro(seed);
  const below = (limit: number) => random.u32() % limit;
  let nowMs = 0;
  const db = await openDatabase({
    clock: { nowMs: () => nowMs },
    merge: (_key: Uint8Array, base: Uint8Array | undefined, operand: Uint8Array) =>
      Uint8Array.of(3 * (base?.[0] ?? 1) + operand[0]!),
  });
  const readers: SyncReader<'bytes'>[] = [db];
  const check = (reader: SyncReader<'bytes'>, key: string) =>
    expect(reader.getSync(key)).toEqual([...reader.scanSync({ prefix: key })][0]?.[1]);

  for (let round = 0; round < 60; round++) {
    const operator = (['add', 'add', 'and', 'or', 'xor', 'min', 'max', 'own'] as const)[below(8)]!;
    const width = 1 + below(2);
    for (let i = below(80); i > 0; i--) {
      const key = 'ab'[below(2)]!;
      const value = Uint8Array.from({ length: width }, () => below(256));
      await db.batch([{ type: 'merge', key, operator, operand: value }]);
      const event = below(120);
      if (event === 0) await db.put(key, value, { ttlMs: 2 });
      else if (event === 1) await db.delete(key);
      else if (event < 4) await db.deleteRange({ prefix: key });
      else if (event < 10) readers.push(await db.snapshot());
      else if (event < 30) check(db, key);
      else if (event < 50) check(readers[below(readers.length)]!, key);
    }
    nowMs++;
    if (round % 20 === 19) await db.flush();
  }
});
