// The file pool on a simulated OPFS that can lose power, which a real browser cannot be made to do.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { OpfsFiles } from '../../../engine/env/opfs/files-opfs.ts';
import { POOL_HEADER_BYTES } from '../../../engine/env/opfs/header.ts';
import {
  contentBytes,
  OpfsPool,
  type PoolFile,
  type SyncHandle,
  writeAll,
} from '../../../engine/env/opfs/pool.ts';
import { type Bytes, Disk, PowerCut } from './opfs-disk.ts';

const contentOf = (file: PoolFile): number[] => {
  const bytes = new Uint8Array(contentBytes(file));
  file.handle.read(bytes, { at: POOL_HEADER_BYTES });
  return [...bytes];
};

/** Creates and deletes few names in many rounds; every content is unlike every other. */
function churn(
  pool: OpfsPool,
  named: Map<string, PoolFile>,
  durable: Map<string, number[] | undefined>,
  random: Random,
) {
  for (let round = 0; round < 60; round++) {
    const name = random.pick(['a', 'b', 'c']);
    const file = named.get(name);
    if (file === undefined) {
      const content = [1 + round, 2 + round, 3 + round];
      durable.set(`!${name}`, content);
      const made = pool.name(name);
      named.set(name, made);
      writeAll(made.handle, Uint8Array.from(content), POOL_HEADER_BYTES);
      made.handle.flush();
      durable.set(name, content);
      durable.delete(`!${name}`);
    } else {
      const content = durable.get(name);
      durable.delete(name);
      durable.set(`?${name}`, content);
      pool.delete(file);
      durable.delete(`?${name}`);
      named.delete(name);
    }
  }
}

test('a power cut at any call leaves every file whole, or as it was before or after the call', {
  tags: 'extended',
}, async () => {
  let cuts = 0;
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 260 }), fc.nat(), async (callsLeft, seed) => {
      const disk = new Disk();
      const random = new Random(seed);
      const pool = new OpfsPool(disk.directory);
      const named = await pool.open();
      const durable = new Map<string, number[] | undefined>();
      disk.callsLeft = callsLeft;
      try {
        churn(pool, named, durable, random);
      } catch (error) {
        if (!(error instanceof PowerCut)) throw error;
        cuts++;
      }
      disk.callsLeft = Number.POSITIVE_INFINITY;
      for (const bytes of disk.files.values()) bytes.crash(random);
      const found = await new OpfsPool(disk.directory).open();
      for (const name of ['a', 'b', 'c']) {
        const file = found.get(name);
        const content = file === undefined ? undefined : contentOf(file);
        const sure = durable.get(name);
        // What was not flushed yet may be there or not, and so may each of its bytes.
        const unflushed = durable.get(`!${name}`);
        // What a call under way was about to delete may be there or not.
        const maybe = durable.get(`?${name}`);
        if (unflushed !== undefined)
          expect(content?.every((byte, i) => byte === 0 || byte === unflushed[i]) ?? true).toBe(
            true,
          );
        else if (sure !== undefined) expect(content?.slice(0, sure.length), name).toEqual(sure);
        else if (maybe === undefined) expect(content, name).toBeUndefined();
        else if (content !== undefined && maybe.length > 0) expect(content, name).toEqual(maybe);
        else if (content !== undefined) expect(content, name).toEqual([]);
      }
    }),
    { numRuns: 2000 },
  );
  expect(cuts, 'most runs are cut').toBeGreaterThan(1000);
});

test('an empty pool reports the remedy, and upkeep refills an empty pool and trims an oversized one', async () => {
  const disk = new Disk();
  const pool = new OpfsPool(disk.directory);
  await pool.open();
  expect([pool.upkeepDue, disk.files.size]).toEqual([false, 8]); // enough to begin a database
  const files: PoolFile[] = [];
  while (!pool.upkeepDue) files.push(pool.name(`f${files.length}`));
  expect(files.length).toBe(5);
  await pool.upkeep(); // begun with the first name already, when seven were left
  for (let i = 0; i < 12; i++) files.push(pool.name(`g${i}`));
  expect(() => pool.name('h')).toThrow(/FERRIS_NO_SPACE.*await upkeep/);
  await Promise.all([pool.upkeep(), pool.upkeep()]);
  expect([pool.upkeepDue, disk.files.size]).toEqual([false, 17 + 9]);
  for (let i = 0; i < 10; i++) {
    for (let j = 0; j < 8; j++) files.push(pool.name(`x${i}.${j}`));
    await pool.upkeep();
  }
  for (const file of files) pool.delete(file);
  expect(pool.upkeepDue).toBe(true);
  await pool.upkeep();
  expect(pool.upkeepDue).toBe(false);
  expect(disk.files.size).toBe(64);
  await pool.close();
  expect(disk.files.size).toBe(8); // the next opening need not wait for more
});

test('a damaged file with content is quarantined: not listed, reused or deleted', async () => {
  const disk = new Disk();
  const pool = new OpfsPool(disk.directory);
  await pool.open();
  const file = pool.name('a');
  writeAll(file.handle, Uint8Array.of(1, 2, 3), POOL_HEADER_BYTES);
  const bytes = disk.files.get(file.entry) as Bytes;
  bytes.now[13] = 99;
  const again = new OpfsPool(disk.directory);
  expect([...(await again.open()).keys()]).toEqual([]);
  await again.upkeep();
  for (let i = 0; i < 15; i++) again.name(`f${i}`);
  expect([...bytes.now.subarray(POOL_HEADER_BYTES)]).toEqual([1, 2, 3]);
});

test('of two files with the same name, the later one wins', async () => {
  const disk = new Disk();
  const pool = new OpfsPool(disk.directory);
  await pool.open();
  const old = pool.name('a');
  writeAll(old.handle, Uint8Array.of(1), POOL_HEADER_BYTES);
  const later = pool.name('a');
  writeAll(later.handle, Uint8Array.of(2), POOL_HEADER_BYTES);
  for (let round = 2; round < 5; round++) {
    const again = new OpfsPool(disk.directory);
    const found = await again.open();
    expect(contentOf(found.get('a') as PoolFile)).toEqual([round]);
    writeAll(again.name('a').handle, Uint8Array.of(round + 1), POOL_HEADER_BYTES);
  }
});

test('an implausible count of written bytes is rejected', () => {
  const handle = (count: number) => ({ write: () => count }) as unknown as SyncHandle;
  expect(() => writeAll(handle(2 ** 32 - 8), new Uint8Array(10), 0)).toThrow(
    expect.objectContaining({ name: 'QuotaExceededError' }),
  );
  expect(() => writeAll(handle(0), new Uint8Array(10), 0)).toThrow(
    expect.objectContaining({ name: 'QuotaExceededError' }),
  );
  expect(() => writeAll(handle(2 ** 32 - 2), new Uint8Array(10), 0)).toThrow(
    '4294967294 of 10 bytes',
  );
  writeAll(handle(3), new Uint8Array(9), 0);
});

test('a name is flushed with the first sync of its file, or else of the directory, once', async () => {
  const disk = new Disk();
  const pool = new OpfsPool(disk.directory);
  const files = new OpfsFiles(pool, await pool.open());
  const flushesOf = (call: () => void) => {
    const before = disk.flushes;
    call();
    return disk.flushes - before;
  };
  expect(flushesOf(() => files.create('a'))).toBe(0);
  expect(flushesOf(() => files.create('b'))).toBe(0);
  expect(flushesOf(() => files.open('a').sync())).toBe(1);
  expect(flushesOf(() => files.syncDirectory())).toBe(1);
  expect(flushesOf(() => files.syncDirectory())).toBe(0);
  for (const bytes of disk.files.values()) bytes.now = bytes.flushed;
  expect([...(await new OpfsPool(disk.directory).open()).keys()].sort()).toEqual(['a', 'b']);
  files.create('c');
  disk.flushFails = true;
  expect(() => files.syncDirectory()).toThrow('FERRIS_IO');
  disk.flushFails = false;
  expect(() => files.open('c').sync(), 'nobody knows what is on the disk').toThrow('FERRIS_IO');
});

test("a pool at the browser's file limit reports it and reserves files for the next open", async () => {
  const disk = new Disk();
  disk.handlesMax = 40;
  const pool = new OpfsPool(disk.directory);
  await pool.open();
  const named: PoolFile[] = [];
  const fill = async (of: OpfsPool) => {
    for (;;) {
      if (of.upkeepDue) await of.upkeep().catch(() => {});
      named.push(of.name(`f${named.length}`));
    }
  };
  await expect(fill(pool)).rejects.toThrow(/FERRIS_NO_SPACE.*40 files.*reopen it.*compact/);
  expect([named.length, disk.files.size]).toEqual([34, 40]);
  expect(pool.upkeepDue, 'asking again at once is no use').toBe(false);
  await pool.close();
  const again = new OpfsPool(disk.directory);
  expect((await again.open()).size).toBe(34);
  again.name('a table that a compaction writes');
  await again.close();
});

test("a directory over the browser's file limit opens if its named files fit the limit", async () => {
  const disk = new Disk();
  const pool = new OpfsPool(disk.directory);
  await pool.open();
  for (let i = 0; i < 30; i++) {
    if (pool.upkeepDue) await pool.upkeep();
    writeAll(pool.name(`f${i}`).handle, Uint8Array.of(i), POOL_HEADER_BYTES);
  }
  await pool.close();
  // As the first release left them, when it was refused.
  for (let i = 0; i < 20; i++) await disk.directory.getFileHandle(`pool-9000${i}`);
  disk.handlesMax = 36;
  const again = new OpfsPool(disk.directory);
  const found = await again.open();
  expect(found.size).toBe(30);
  expect(contentOf(found.get('f7') as PoolFile)).toEqual([7]);
  expect(disk.files.size).toBe(36);
  again.name('one more');
  await again.close();
  disk.handlesMax = 20;
  await expect(new OpfsPool(disk.directory).open()).rejects.toThrow('too many');
});
