// After a clean close, damage to the last record of the log or the manifest is corruption.

import { describe, expect, test } from 'vitest';
import { faultyFiles, Random, utf8 } from '../../../engine/index.ts';
import { FerrisError, type FilesSource, nodeFiles, open } from '../../../package/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';

const openIn = (files: FilesSource, options = {}) => open({ files, encoding: 'utf8', ...options });

async function damageShipped(source: FilesSource): Promise<void> {
  const volume = await source.mount();
  const { files } = volume;
  for (const name of files.list()) {
    const file = files.open(name);
    const bytes = Buffer.alloc(file.size);
    file.read(0, bytes);
    const at = bytes.lastIndexOf(utf8('shipped'));
    if (at < 0 || name.endsWith('.sst')) continue;
    bytes[at]! ^= 1;
    files.delete(name);
    files.create(name).append(bytes);
  }
  await volume.close();
}

describe.each([
  ['immediate syncs', () => faultyFiles()],
  ['delayed syncs in Node', () => nodeFiles(scratch(), { syncs: 'later' })],
])('with %s', (_, create) => {
  test.each(['full', 'none'] as const)('the last write is sealed: %s', async (sync) => {
    const files = create();
    const db = await openIn(files, { sync });
    await db.put('status', 'shipped');
    await db.close();
    await damageShipped(files);
    await expect(openIn(files)).rejects.toThrow(/FERRIS_CORRUPTION.*\.wal.*had been durable/);

    // The seal's sequence number follows a record that is now missing.
    for (const recovery of ['skip-corrupt', undefined]) {
      await using salvaged = await openIn(files, { recovery });
      await salvaged.put('status', 'unknown');
    }
  });

  test('the last flush is sealed', async () => {
    const files = create();
    const db = await openIn(files);
    for (const key of ['pending', 'shipped']) {
      await db.put(key, '');
      await db.flush();
    }
    await db.close();
    await damageShipped(files);
    await expect(openIn(files)).rejects.toThrow(/FERRIS_CORRUPTION.*\.man.*had been durable/);
  });
});

test('closing completes the syncs of a simulated disk, and then seals the log', async () => {
  const files = faultyFiles('manual', { durability: 'manual' });
  const db = await openIn(files, { sync: 'none' });
  await db.put('status', 'shipped');
  await db.close();
  await damageShipped(files);
  await expect(openIn(files)).rejects.toThrow('FERRIS_CORRUPTION');
});

test('a power cut after closing does not tear the seal', async () => {
  for (let seed = 0; seed < 10; seed++) {
    const files = faultyFiles('cut', { random: new Random(seed) });
    const db = await openIn(files);
    await db.put('status', 'shipped');
    await db.close();
    files.disk.powerCut();
    files.restart();
    await using reopened = await openIn(files, { recovery: 'absolute' });
    expect(await reopened.verify()).toMatchObject({ valid: true, batches: 1 });
    expect(reopened.report).toMatchObject({ records: 1, logs: [{ records: 1 }] });
  }
});

test('a full disk, and a database that was only read, get no seal', async () => {
  const files = faultyFiles();
  const db = await openIn(files);
  await db.put('status', 'shipped');
  const { usedBytes } = files.disk;
  files.disk.limit(usedBytes);
  await db.close();
  files.disk.limit(undefined);
  await (await openIn(files)).close();
  expect(files.disk.usedBytes).toBe(usedBytes);
});

test('closing resolves if only the seal exceeds the quota of a delayed backend', async () => {
  const source = faultyFiles('quota', { durability: 'manual' });
  const mount = async () => {
    const volume = await source.mount();
    const close = async () => {
      source.disk.failure = new FerrisError('FERRIS_NO_SPACE', 'the quota is full');
      throw source.disk.failure;
    };
    return { ...volume, close };
  };
  const db = await openIn({ ...source, mount }, { sync: 'none' });
  await db.put('status', 'shipped');
  await expect(db.close()).resolves.toBeUndefined();
});

test('closing does not depend on upkeep that is not due', async () => {
  const source = faultyFiles('no upkeep', { durability: 'manual' });
  const upkeep = () => Promise.reject(new Error('not implemented'));
  const mount = async () => ({ ...(await source.mount()), upkeep });
  const db = await openIn({ ...source, mount }, { sync: 'none' });
  await db.put('status', 'shipped');
  await db.close();
  await using reopened = await openIn(source);
  expect(await reopened.get('status')).toBe('shipped');
});

test('a change stream does not show a seal', async () => {
  const files = faultyFiles();
  let after: string | undefined;
  for (const key of ['a', 'b', 'c']) {
    await using db = await openIn(files);
    await db.retainChanges();
    after ??= (await db.changeLog())!.oldest;
    await db.put(key, '');
    if (key === 'b') await db.flush();
  }
  await using db = await openIn(files);
  const commits = [];
  for await (const commit of db.changes({ after, follow: false })) commits.push(commit);
  expect(commits.map(({ changes }) => changes)).toMatchObject([...'abc'].map((key) => [{ key }]));
  expect(commits.at(-1)!.position).toBe((await db.changeLog())!.newest);
  expect((await db.verify()).valid).toBe(true);
});
