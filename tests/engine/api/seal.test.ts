// After a clean close, the loss of the end of the log or the manifest is corruption.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readWholeFile } from '../../../engine/env/read-file.ts';
import { faultyFiles, Random, utf8 } from '../../../engine/index.ts';
import { describeFile } from '../../../engine/lsm/describe-file.ts';
import { verifyFiles } from '../../../engine/lsm/verify.ts';
import {
  FerrisError,
  type FilesSource,
  memoryFiles,
  nodeFiles,
  open,
  repair,
} from '../../../package/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';
import { sampleSize } from '../../support/tiers.ts';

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
    await expect(openIn(files)).rejects.toThrow(/FERRIS_CORRUPTION.*newest log/);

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

async function verifyClosed(source: FilesSource) {
  const volume = await source.mount();
  const steps = verifyFiles(volume.files);
  let step = steps.next();
  while (!step.done) step = steps.next();
  await volume.close();
  return step.value;
}

describe.each([
  ['deleted', () => undefined],
  ['emptied', () => 0],
  ['halved', (size: number) => size >> 1],
])('a log that is %s after a close', (_, sizeOf) => {
  async function damaged(): Promise<FilesSource> {
    const source = memoryFiles();
    const db = await openIn(source);
    await db.retainChanges();
    await db.put('balance', '100');
    await db.flush();
    for (let balance = 99; balance >= 80; balance--) await db.put('balance', `${balance}`);
    await db.close();
    await (await openIn(source)).close();
    const { files, close } = await source.mount();
    const log = files.list().findLast((name) => name.endsWith('.wal'))!;
    const bytes = readWholeFile(files, log);
    const size = sizeOf(bytes.length);
    files.delete(log);
    if (size !== undefined) files.create(log).append(bytes.subarray(0, size));
    await close();
    return source;
  }

  test('is corruption, until a repair', async () => {
    const files = await damaged();
    for (const recovery of [undefined, 'absolute'])
      await expect(openIn(files, { recovery })).rejects.toThrow('FERRIS_CORRUPTION');
    expect((await verifyClosed(files)).problems).toMatchObject([{ file: 'sealed-21' }]);
    expect(await repair(files)).toMatchObject({ whole: false, manifest: 'sound' });
    await using db = await openIn(files);
    expect(Number(await db.get('balance'))).toBeGreaterThan(80);
  });

  test('is given up by a point-in-time recovery', async () => {
    const files = await damaged();
    const db = await openIn(files, { recovery: 'point-in-time' });
    expect(db.report.lostDurableData).toBe(true);
    await db.crash();
    await using reopened = await openIn(files);
    expect(reopened.report.lostDurableData).toBe(false);
    expect((await reopened.verify()).valid).toBe(true);
  });
});

test('a manifest that has lost the edit of an import is corruption', async () => {
  const source = memoryFiles();
  await using other = await openIn(memoryFiles());
  await other.put('status', 'shipped');
  const db = await openIn(source);
  await db.import(other.export());
  await db.close();
  const { files, close } = await source.mount();
  const bytes = readWholeFile(files, '000001.man');
  files.delete('000001.man');
  files.create('000001.man').append(bytes.subarray(0, 120));
  await close();
  await expect(openIn(source)).rejects.toThrow('FERRIS_CORRUPTION');
});

test.each(['at-once', 'manual'] as const)(
  'a power cut at any call of a close, and of the next open, is not corruption: %s',
  async (durability) => {
    for (let seed = 0; seed < sampleSize(120, 4000); seed++) {
      const files = faultyFiles(`${seed}`, { random: new Random(seed), durability });
      for (const value of ['pending', 'shipped']) {
        const db = await openIn(files, { sync: 'none' });
        await db.put('status', value);
        if (value === 'shipped') files.disk.cutAtCall(1 + (seed % 30));
        await db.close().catch(() => {});
      }
      await openIn(files)
        .then((db) => db.close())
        .catch(() => {});
      files.disk.powerCut();
      files.restart();
      expect((await verifyClosed(files)).problems).toEqual([]);
      await using db = await openIn(files);
      expect(['pending', 'shipped']).toContain(await db.get('status'));
    }
  },
);

test('only the newest seal is kept, and destroy deletes it', async () => {
  const directory = join(scratch(), 'data');
  for (const value of ['pending', 'shipped']) {
    await using db = await openIn(nodeFiles(directory));
    await db.put('status', value);
  }
  expect(readdirSync(directory).filter((name) => name.startsWith('sealed'))).toEqual(['sealed-2']);
  expect(describeFile('sealed-2', new Uint8Array()).name).toBe('a seal');
  await nodeFiles(directory).destroy();
  expect(existsSync(directory)).toBe(false);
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

test('a database closes on a full disk, and one that was only read writes nothing', async () => {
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
  const commits = await Array.fromAsync(db.changes({ after, follow: false }));
  expect(commits.map(({ changes }) => changes)).toMatchObject([...'abc'].map((key) => [{ key }]));
  expect(commits.at(-1)!.position).toBe((await db.changeLog())!.newest);
  expect((await db.verify()).valid).toBe(true);
});
