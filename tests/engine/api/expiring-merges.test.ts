// Every kind of copy keeps merges apart from the expiring value below them.

import { describe, expect, test } from 'vitest';
import { type Database, memoryFiles, open, restore } from '../../../engine/index.ts';
import { readBatch } from '../../../engine/lsm/batch.ts';
import { KIND_NAMES } from '../../../engine/lsm/entry.ts';
import { ExportReader } from '../../../engine/lsm/export-stream.ts';
import { appendBytes } from '../../../engine/sim/store-model.ts';
import { BACKENDS, opener } from './backends.ts';

const HOUR_MS = 3_600_000;
const LAST_KEY = Uint8Array.of(0xff, 0xff, 0xff);
const later = { nowMs: () => Date.now() + 2 * HOUR_MS };

/** The counter is 5 + 1, then 7 by `or`, then 9. Without its base it is 1, then 3, then 5. */
async function fill(db: Database): Promise<Database> {
  await db.put('a', 'plain');
  await db.put('hits', Uint8Array.of(5, 0, 0, 0, 0, 0, 0, 0), { ttlMs: HOUR_MS });
  await db.add('hits', 1);
  await db.merge('hits', 'or', Uint8Array.of(3, 0, 0, 0, 0, 0, 0, 0));
  await db.add('hits', 2);
  await db.put(LAST_KEY, 'after the change log of a cluster');
  return db;
}

async function kindsIn(db: Database): Promise<string[]> {
  const reader = new ExportReader();
  const kinds: string[] = [];
  for await (const chunk of db.export())
    for (const batch of reader.push(chunk))
      readBatch(batch, (kind) => kinds.push(KIND_NAMES[kind as 0]));
  return kinds;
}

describe.each(BACKENDS)('%s', (backend) => {
  test('an export imports with the expiry time and the merges', async () => {
    const db = await fill(await opener(backend, 'bytes')());
    await db.retainChanges();
    const copy = await opener(backend, 'bytes', 2)();
    await copy.add('hits', 100);
    expect(await copy.import(db.export())).toBe(3);
    expect(await copy.getNumber('hits')).toBe(9n);
    expect(await kindsIn(copy)).toEqual(['put', 'expiring', 'merge', 'merge', 'merge', 'put']);

    await using expired = await open({ files: memoryFiles(), clock: later });
    await expired.import(copy.export());
    expect(await expired.getNumber('hits')).toBe(5n);
    await expired.add('hits', 1);
    await expired.compact();
    expect(await expired.getNumber('hits')).toBe(6n);
  });

  test('a restored backup loses the base when it expires', async () => {
    const db = await fill(await opener(backend, 'bytes')());
    const files = memoryFiles();
    await restore(db.backup(), files);
    await using copy = await open({ files, clock: later });
    expect(await copy.getNumber('hits')).toBe(5n);
    await copy.add('hits', 1);
    expect(await copy.getNumber('hits')).toBe(6n);
    expect((await copy.verify()).problems).toEqual([]);
  });
});

test('a change stream has the merges of a copy and of an import, oldest first', async () => {
  await using source = await fill(await open({ files: memoryFiles() }));
  await using db = await open({ files: memoryFiles() });
  await db.retainChanges();
  const [start] = await Array.fromAsync(db.changes({ follow: false }));
  await db.import(source.export());
  for (const after of [undefined, start!.position]) {
    const commits = await Array.fromAsync(db.changes({ after, follow: false }));
    const changes = commits.flatMap((commit) => commit.changes);
    await using mirror = await open({ files: memoryFiles(), clock: later });
    await mirror.batch(changes);
    expect(await mirror.getNumber('hits')).toBe(5n);
  }
});

test('a destination that cannot apply a custom merge rejects it', async () => {
  await using db = await open({ files: memoryFiles(), merge: appendBytes });
  await db.put('list', 'a', { ttlMs: HOUR_MS });
  await db.merge('list', 'own', 'b');
  await using local = await open({ files: memoryFiles() });
  await expect(local.import(db.export())).rejects.toThrow('pass the `merge` function');
  const cluster = await opener('cluster', 'bytes')();
  await expect(cluster.import(db.export())).rejects.toThrow('FERRIS_UNSUPPORTED');
  expect([await local.has('list'), await cluster.has('list')]).toEqual([false, false]);
});
