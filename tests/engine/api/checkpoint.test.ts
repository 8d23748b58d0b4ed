// The destinations that a checkpoint may replace.

import { describe, expect, test } from 'vitest';
import { readHeaderBytes } from '../../../engine/env/header.ts';
import { readWholeFile } from '../../../engine/env/read-file.ts';
import { checkpoint, isSuperblock } from '../../../engine/lsm/backup.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Store } from '../../../engine/lsm/store.ts';
import {
  type Database,
  type FilesSource,
  memoryFiles,
  open,
  repair,
  restore,
  restoreArchive,
  writeArchive,
} from '../../../package/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';

type Db = Database<'utf8'>;

const openIn = (files = memoryFiles()) => open({ files, encoding: 'utf8' });

async function use<T>(files: FilesSource, call: (db: Db) => Promise<T>): Promise<T> {
  await using db = await openIn(files);
  return await call(db);
}

/** Leaves the source ahead of any copy, and without a table that the copy also has. */
async function advance(db: Db, value: string): Promise<void> {
  for (let round = 0; round < 3; round++) {
    await db.put('post', value);
    await db.compact();
  }
}

/** A store without a driver writes the same superblocks as a release before 0.6.0. */
async function asEarlierRelease(files: FilesSource, writes: number, target: FilesSource) {
  const [from, to] = [await files.mount(), await target.mount()];
  const store = Store.open({ files: from.files });
  for (let n = 0; n < writes; n++) store.write(new Batch().put(Uint8Array.of(n), Uint8Array.of(n)));
  store.flush();
  Array.from(checkpoint(store.pinTables(), to.files, { nowMs: () => 0 }, 500_000));
  store.close();
  await Promise.all([from.close(), to.close()]);
}

type Fill = (target: FilesSource, other: Db, source: Db) => Promise<unknown>;

test.each<[string, Fill]>([
  ['the checkpoint of another database', (target, other) => other.checkpoint(target)],
  ['another database that was restored', (target, other) => restore(other.backup(), target)],
  ['a restored backup of the source', (target, _, source) => restore(source.backup(), target)],
  ['an imported database', (target, other) => use(target, (db) => db.import(other.export()))],
  [
    'a database that was restored from an archive',
    async (target, other) => {
      const directory = scratch();
      await writeArchive(other, directory, { follow: false });
      await restoreArchive(directory, target);
    },
  ],
  [
    'a database that was repaired without its manifest',
    async (target, other) => {
      await other.checkpoint(target);
      const volume = await target.mount();
      volume.files.delete('superblock-0');
      await volume.close();
      await repair(target);
    },
  ],
  [
    'its own checkpoint, after an import into it',
    async (target, other, source) => {
      await source.checkpoint(target);
      await use(target, (db) => db.import(other.export()));
    },
  ],
  [
    'the checkpoint of an earlier release that is ahead of the source',
    (target) => asEarlierRelease(memoryFiles(), 50, target),
  ],
])('a checkpoint does not replace %s', async (_, fill) => {
  await using other = await openIn();
  await using source = await openIn();
  await other.put('order', 'two coffees');
  await advance(source, 'one');
  const target = memoryFiles();
  await fill(target, other, source);
  const before = await use(target, (db) => db.scan().all());
  await advance(source, 'two');
  await expect(source.checkpoint(target)).rejects.toThrow('FERRIS_EXISTS');
  expect(await use(target, (db) => db.scan().all())).toEqual(before);
});

test('neither an empty database nor a copy replaces the source of a checkpoint', async () => {
  const [files, copy] = [memoryFiles(), memoryFiles()];
  await using other = await openIn();
  await other.put('order', 'two coffees');
  await use(files, (db) => db.import(other.export()).then(() => db.checkpoint(copy)));
  for (const source of [copy, memoryFiles()])
    await expect(use(source, (db) => db.checkpoint(files))).rejects.toThrow('FERRIS_EXISTS');
});

async function copyFiles(source: FilesSource): Promise<FilesSource> {
  const target = memoryFiles();
  const [from, to] = [await source.mount(), await target.mount()];
  for (const name of from.files.list())
    to.files.create(name).append(readWholeFile(from.files, name));
  await Promise.all([from.close(), to.close()]);
  return target;
}

test('a copy of the files refreshes a checkpoint only if it is not behind', async () => {
  const [files, copy] = [memoryFiles(), memoryFiles()];
  await use(files, (db) => advance(db, 'one'));
  const stale = await copyFiles(files);
  await use(files, (db) => advance(db, 'two').then(() => db.checkpoint(copy)));
  await expect(use(stale, (db) => db.checkpoint(copy))).rejects.toThrow('FERRIS_EXISTS');
  const recovered = await copyFiles(copy);
  for (const value of ['three', 'four'])
    await use(recovered, (db) => advance(db, value).then(() => db.checkpoint(copy)));
  expect(await use(copy, (db) => db.get('post'))).toBe('four');
});

test('an upgraded database gets an identity, even if its first edit adds no entries', async () => {
  const [files, copy] = [memoryFiles(), memoryFiles()];
  await asEarlierRelease(files, 1, copy);
  await using other = await openIn();
  await expect(other.checkpoint(copy)).rejects.toThrow('FERRIS_EXISTS');
  await use(files, async (db) => {
    await db.retainChanges();
    await db.put('order', 'two coffees');
    await db.checkpoint(copy);
  });
  for (const value of ['one', 'two']) await advance(other, value);
  await expect(other.checkpoint(copy)).rejects.toThrow('FERRIS_EXISTS');
});

describe.each(['this', 'an earlier'])('a checkpoint of %s release', (release) => {
  test('is refreshed after reopening, repair, and reading and copying the copy', async () => {
    const [files, copy, second] = [memoryFiles(), memoryFiles(), memoryFiles()];
    if (release === 'this') await use(files, (db) => db.checkpoint(copy));
    else await asEarlierRelease(files, 2, copy);
    for (const value of ['one', 'two', 'three']) {
      await use(copy, (db) => db.compact().then(() => db.checkpoint(second)));
      await use(files, (db) => db.checkpoint(copy));
      await use(files, (db) => advance(db, value).then(() => db.checkpoint(copy)));
      expect(await use(copy, (db) => db.get('post'))).toBe(value);
      await repair(files);
    }
    expect(await use(second, (db) => db.get('post'))).toBe('two');
  });
});

test('a database in memory is loaded from one destination and saved to it, repeatedly', async () => {
  const saved = memoryFiles();
  for (const run of ['one', 'two', 'three']) {
    const memory = memoryFiles();
    if (run !== 'one') await use(saved, (db) => db.checkpoint(memory));
    await use(memory, (db) => db.put(run, '').then(() => db.checkpoint(saved)));
  }
  expect(await use(saved, (db) => db.scan().all())).toHaveLength(3);
});

test('two destinations stay in rotation after each recovery from one of them', async () => {
  const copies = [memoryFiles(), memoryFiles()];
  let files = memoryFiles();
  for (const value of ['one', 'two', 'three']) {
    for (const copy of copies)
      await use(files, (db) => db.put('post', value).then(() => db.checkpoint(copy)));
    files = await copyFiles(copies[1]!);
  }
  expect(await use(copies[0]!, (db) => db.get('post'))).toBe('three');
});

describe('a copy that has diverged', () => {
  type Copy = (files: FilesSource) => Promise<FilesSource>;
  const byCheckpoint: Copy = async (files) => {
    const copy = memoryFiles();
    await use(files, (db) => db.checkpoint(copy));
    return copy;
  };
  const save = (files: FilesSource, value: string, target: FilesSource) =>
    use(files, (db) => advance(db, value).then(() => db.checkpoint(target)));

  test.each<[string, Copy]>([
    ['a checkpoint', byCheckpoint],
    ['the files of the database', copyFiles],
    ['the files of a checkpoint', (files) => byCheckpoint(files).then(copyFiles)],
    ['a checkpoint of a checkpoint', (files) => byCheckpoint(files).then(byCheckpoint)],
  ])('replaces only the checkpoints that precede it: %s', async (_, copyOf) => {
    const [live, older, nightly] = [memoryFiles(), memoryFiles(), memoryFiles()];
    await save(live, 'shared', older);
    const staging = await copyOf(live);
    const sibling = await copyFiles(staging);
    await save(live, 'live', nightly);
    for (const copy of [staging, sibling]) await use(copy, (db) => advance(db, 'test'));
    await expect(save(staging, 'staging', nightly)).rejects.toThrow('FERRIS_EXISTS');
    expect(await use(nightly, (db) => db.get('post'))).toBe('live');

    await save(staging, 'staging', older);
    for (const other of [sibling, live])
      for (let round = 0; round < 3; round++)
        await expect(save(other, 'other', older)).rejects.toThrow('FERRIS_EXISTS');
    expect(await use(older, (db) => db.get('post'))).toBe('staging');
  });

  test('replaces a checkpoint from before several recoveries', async () => {
    let files = memoryFiles();
    const monthly = await use(files, (db) => advance(db, 'one')).then(() => byCheckpoint(files));
    for (const value of ['two', 'three', 'four']) {
      files = await byCheckpoint(files);
      await use(files, (db) => advance(db, value));
    }
    await save(files, 'five', monthly);
  });

  test('is recognized if neither copy has branches, as in version 0.7.0', async () => {
    const [live, older, staging, nightly] = [1, 2, 3, 4].map(() => memoryFiles());
    await save(live!, 'older', older!);
    await save(live!, 'shared', staging!);
    await save(live!, 'live', nightly!);
    await use(staging!, (db) => advance(db, 'test'));
    for (const source of [older, staging, nightly]) {
      const { files, close } = await source!.mount();
      for (const name of files.list().filter(isSuperblock)) {
        const header = readHeaderBytes(files, name);
        files.delete(name);
        files.create(name).append(header);
      }
      await close();
    }
    await expect(save(staging!, 'staging', nightly!)).rejects.toThrow('FERRIS_EXISTS');
    await save(staging!, 'staging', older!);
  });

  test('a checkpoint outlasts the recorded branches', { tags: 'extended' }, async () => {
    const [live, monthly] = [memoryFiles(), memoryFiles()];
    await save(live, 'first', monthly);
    for (let run = 0; run < 110; run++)
      await use(live, (db) => db.put('run', `${run}`).then(() => db.flush()));
    await save(live, 'last', monthly);
  });
});

test('a database whose repair has lost entries does not replace its checkpoint', async () => {
  const [source, copy] = [memoryFiles(), memoryFiles()];
  await use(source, (db) => advance(db, 'one').then(() => db.checkpoint(copy)));
  const { files, close } = await source.mount();
  files.delete(files.list().find((name) => name.endsWith('.sst'))!);
  await close();
  await repair(source);
  await expect(use(source, (db) => db.checkpoint(copy))).rejects.toThrow('FERRIS_EXISTS');
  expect(await use(copy, (db) => db.get('post'))).toBe('one');
});
