// Data that the engine cannot read is never reported as empty or sound, and never deleted.

import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readWholeFile } from '../../../engine/env/read-file.ts';
import { faultyFiles, Random } from '../../../engine/index.ts';
import { unseal } from '../../../engine/lsm/seal.ts';
import {
  type FilesSource,
  memoryFiles,
  nodeFiles,
  open,
  repair,
  restore,
  wrapFiles,
  writeArchive,
} from '../../../package/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';
import { cli } from '../../cli/in-process.ts';
import { sampleSize } from '../../support/tiers.ts';
import { captureWarnings } from '../../support/warnings.ts';
import { dataScrambled, scrambled } from '../../support/wrappers.ts';

const WRONG_KEY = 7;
const CAUSES = /wrong encryption key/;

const openIn = (files: FilesSource, options = {}) => open({ files, encoding: 'utf8', ...options });

async function write(files: FilesSource, value: string, flushes = false): Promise<void> {
  await using db = await openIn(files);
  await db.put('order', value);
  if (flushes) await db.flush();
}

/** Leaves the files as a crash would. */
async function writeUnsealed(source: FilesSource, value: string): Promise<void> {
  await write(source, value);
  const volume = await source.mount();
  unseal(volume.files, 0);
  await volume.close();
}

async function read(files: FilesSource): Promise<string | undefined> {
  await using db = await openIn(files);
  return await db.get('order');
}

async function contentsOf(source: FilesSource): Promise<Record<string, Uint8Array>> {
  const volume = await source.mount();
  const entries = volume.files.list().map((name) => [name, readWholeFile(volume.files, name)]);
  await volume.close();
  return Object.fromEntries(entries);
}

async function replace(source: FilesSource, name: string, bytes: Uint8Array): Promise<void> {
  const volume = await source.mount();
  volume.files.delete(name);
  volume.files.create(name).append(bytes);
  await volume.close();
}

describe.each([
  ['memory', () => memoryFiles()],
  ['Node', () => nodeFiles(scratch())],
  ['a simulated disk', () => faultyFiles()],
])('an encrypted database in %s', (_, create) => {
  test.each([false, true])('is refused without its key; flushed: %s', async (flushes) => {
    const disk = create();
    await write(scrambled(disk), 'two coffees', flushes);
    const before = await contentsOf(disk);
    for (const files of [disk, scrambled(disk, WRONG_KEY)]) {
      const refusal = { code: 'FERRIS_CORRUPTION', message: expect.stringMatching(CAUSES) };
      await expect(openIn(files)).rejects.toMatchObject(refusal);
      await expect(openIn(files, { recovery: 'skip-corrupt' })).rejects.toMatchObject(refusal);
      await expect(repair(files)).rejects.toThrow(/FERRIS_INVALID_ARGUMENT.*copy the files/);
    }
    expect(await contentsOf(disk)).toEqual(before);
    expect(await read(scrambled(disk))).toBe('two coffees');
  });
});

test('a log with the wrong key is refused even if the manifest is readable', async () => {
  const disk = memoryFiles();
  await write(dataScrambled(disk, 90), 'two coffees');
  await expect(openIn(dataScrambled(disk, WRONG_KEY))).rejects.toThrow(CAUSES);
  await expect(repair(disk)).rejects.toThrow('has changed nothing');
});

test('an encrypted database whose keys have all been deleted still needs its key', async () => {
  const disk = memoryFiles();
  const db = await openIn(scrambled(disk));
  await db.delete('order');
  await db.compact();
  await db.close();
  await expect(openIn(scrambled(disk, WRONG_KEY))).rejects.toThrow(CAUSES);
});

test('after a crash with delayed syncs, the wrong key warns and deletes nothing', async () => {
  const warnings = captureWarnings();
  const disk = nodeFiles(scratch(), { syncs: 'later' });
  await writeUnsealed(scrambled(disk), 'two coffees');
  const before = await contentsOf(disk);
  const db = await openIn(scrambled(disk, WRONG_KEY));
  expect(warnings).toEqual([expect.stringMatching(/000002\.wal.*wrong encryption key/)]);
  await db.put('order', 'mistake');
  await db.compact();
  expect((await db.verify()).valid).toBe(false);
  await db.close();
  expect(await contentsOf(disk)).toMatchObject(before);
  expect(await read(scrambled(disk))).toBe('two coffees');

  for (const value of ['one', 'two']) await write(scrambled(disk, WRONG_KEY), value, true);
  await repair(scrambled(disk));
  expect(await read(scrambled(disk))).toBe('two coffees');
});

test('a destroyed log beside intact tables is kept until a forced repair', async () => {
  const warnings = captureWarnings();
  const disk = memoryFiles();
  await write(disk, 'pending', true);
  await writeUnsealed(disk, 'shipped');
  const log = Object.keys(await contentsOf(disk)).findLast((name) => name.endsWith('.wal'))!;
  await replace(disk, log, new Random(1).bytes(200));
  await expect(openIn(disk)).rejects.toThrow(/point-in-time/);

  const db = await openIn(disk, { recovery: 'point-in-time' });
  expect((await db.verify()).problems).toMatchObject([{ file: log }]);
  await db.put('other', '');
  await db.close();
  expect(await repair(disk)).toMatchObject({ entries: 2 });
  await write(disk, 'again', true);
  expect(await contentsOf(disk)).toHaveProperty([log]);
  expect(warnings).toHaveLength(1);

  await repair(disk, { force: true });
  expect(await contentsOf(disk)).not.toHaveProperty([log]);
  expect(await read(disk)).toBe('again');
});

test('zeros beneath a wrapper, and a destroyed manifest beside a log, open as before', async () => {
  const warnings = captureWarnings();
  const [zeroed, damaged] = [memoryFiles(), memoryFiles()];
  await writeUnsealed(scrambled(zeroed), 'lost');
  await replace(zeroed, '000002.wal', new Uint8Array(200));
  expect(await read(scrambled(zeroed))).toBeUndefined();
  expect(warnings).toEqual([]);
  await write(damaged, 'two coffees');
  await replace(damaged, '000001.man', new Random(1).bytes(200));
  expect(await read(damaged)).toBe('two coffees');
  await repair(damaged);
  expect(await contentsOf(damaged)).not.toHaveProperty(['000001.man']);
});

test.each(['at-once', 'manual'] as const)(
  'a database opens after a power cut at any call of its first write: %s',
  async (durability) => {
    const warnings = captureWarnings();
    for (let seed = 0; seed < sampleSize(240, 4000); seed++) {
      const machine = faultyFiles(`${seed}`, { random: new Random(seed), durability });
      const files = seed % 3 === 0 ? machine : scrambled(machine);
      const db = await openIn(files);
      machine.disk.cutAtCall(1 + (seed % 20));
      await db.put('order', 'x'.repeat(700), { sync: 'none' }).catch(() => {});
      machine.disk.powerCut();
      await db.crash();
      machine.restart();
      expect([undefined, 'x'.repeat(700)]).toContain(await read(files));
      if (durability === 'at-once') await repair(files);
    }
    expect(warnings.length > 0).toBe(durability === 'manual');
  },
);

test.each([['000002.wal'], ['000001.man', '000002.wal']])(
  'what a power cut garbles under delayed syncs opens with immediate syncs: %s',
  async (...garbled) => {
    const warnings = captureWarnings();
    const [running, image, unwanted] = [scratch(), scratch(), scratch()];
    await using db = await openIn(nodeFiles(running, { syncs: 'later' }));
    await db.put('order', 'never durable');
    cpSync(running, image, { recursive: true, filter: (path) => !path.includes('=lock') });
    for (const name of garbled) writeFileSync(join(image, name), new Random(1).bytes(200));
    if (garbled.length > 1) rmSync(join(image, 'superblock-0'));
    for (const readOnly of [true, false, false])
      expect(await read(nodeFiles(image, { readOnly }))).toBeUndefined();
    expect(warnings).toEqual([expect.stringContaining('000002.wal cannot be read')]);
    cpSync(image, unwanted, { recursive: true });
    await nodeFiles(unwanted).destroy();
    expect(existsSync(unwanted)).toBe(false);
    await write(nodeFiles(image), 'two coffees');
    expect(await read(nodeFiles(image))).toBe('two coffees');
  },
);

test('after a clean close with delayed syncs, the wrong key is refused', async () => {
  const directory = scratch();
  await write(scrambled(nodeFiles(directory, { syncs: 'later' })), 'two coffees');
  for (const syncs of ['now', 'later'] as const) {
    const files = scrambled(nodeFiles(directory, { syncs }), WRONG_KEY);
    await expect(openIn(files)).rejects.toThrow(CAUSES);
  }
});

test('a log that a power cut has garbled beside a readable manifest is not damage', async () => {
  captureWarnings();
  const files = faultyFiles('delayed', { durability: 'manual' });
  const first = await openIn(files, { sync: 'none' });
  await first.put('order', 'two coffees');
  await first.crash();
  await replace(files, '000002.wal', new Random(1).bytes(200));
  await using db = await openIn(files);
  files.disk.completeSync();
  expect((await db.verify()).valid).toBe(true);
});

test.each([
  ['zeros', { '000001.man': 200, '000002.wal': 200, 'superblock-0': 64 }, 0],
  ['a torn header', { '000002.wal': 2 }, 70],
])('repair needs no force for files that hold only %s', async (_, sizes, byte) => {
  const directory = scratch();
  for (const [name, size] of Object.entries(sizes))
    writeFileSync(join(directory, name), Buffer.alloc(size, byte));
  expect(await repair(nodeFiles(directory))).toMatchObject({ entries: 0 });
  expect(await read(nodeFiles(directory))).toBeUndefined();
});

test('a manifest that has lost its last edits is refused, and repair keeps every table', async () => {
  const directory = scratch();
  const files = nodeFiles(directory);
  const db = await openIn(files);
  for (const value of ['pending', 'shipped']) await db.put('order', value).then(() => db.flush());
  await db.close();
  truncateSync(join(directory, '000001.man'), 120);
  await expect(openIn(files)).rejects.toThrow(/FERRIS_CORRUPTION.*lost its last edits/);
  expect(await cli([directory, 'verify'])).toMatchObject({ status: 1 });
  expect(await repair(files)).toMatchObject({ manifest: 'lost', entries: 1 });
  expect(await read(files)).toBe('shipped');
});

test('repair keeps the output of a compaction whose edit has been cut off', async () => {
  const directory = scratch();
  const [files, manifest] = [nodeFiles(directory), join(directory, '000001.man')];
  const db = await openIn(files);
  for (const value of ['pending', 'shipped']) await db.put('order', value).then(() => db.flush());
  await db.compact();
  await db.close();
  truncateSync(manifest, readFileSync(manifest).length - 60);
  await repair(files);
  expect(await read(files)).toBe('shipped');
});

test.each([
  ['immediate', () => memoryFiles()],
  ['delayed', () => nodeFiles(scratch(), { syncs: 'later' })],
])('a checkpoint replaces nothing that has another key, with %s syncs', async (_, create) => {
  const [copy, restored] = [create(), create()];
  await using db = await openIn(memoryFiles());
  await db.put('order', 'two coffees');
  for (const key of [90, 90]) await db.checkpoint(scrambled(copy, key));
  for (const files of [scrambled(copy, 3), copy])
    await expect(db.checkpoint(files)).rejects.toThrow(/FERRIS_EXISTS.*encryption key/);
  expect(await read(scrambled(copy, 90))).toBe('two coffees');
  await copy.destroy();
  await db.checkpoint(scrambled(copy, 3));

  await restore(db.backup(), scrambled(restored));
  await expect(db.checkpoint(restored)).rejects.toThrow(/FERRIS_EXISTS.*encryption key/);
  expect(await read(scrambled(restored))).toBe('two coffees');
});

test('an encrypted checkpoint can be repeated after a power cut at any call', async () => {
  await using db = await openIn(scrambled(memoryFiles()));
  await db.put('order', 'two coffees');
  for (let seed = 0; seed < sampleSize(100, 1000); seed++) {
    const machine = faultyFiles(`${seed}`, { random: new Random(seed) });
    machine.disk.cutAtCall(1 + (seed % 20));
    await db.checkpoint(scrambled(machine)).catch(() => {});
    machine.disk.powerCut();
    machine.restart();
    await db.checkpoint(scrambled(machine));
    expect(await read(scrambled(machine))).toBe('two coffees');
  }
});

test('a checkpoint does not store the tables of an encrypted database unwrapped', async () => {
  const directory = join(scratch(), 'copy');
  for (const files of [scrambled(memoryFiles()), dataScrambled(memoryFiles(), 90)]) {
    await using db = await openIn(files);
    await db.put('order', 'two coffees');
    await expect(db.checkpoint(nodeFiles(directory))).rejects.toThrow('has no wrapper');
    expect(existsSync(directory)).toBe(false);
    await db.checkpoint(memoryFiles());
  }
  await using logged = await openIn(
    wrapFiles(memoryFiles(), (file) => ({ read: (offset, into) => file.read(offset, into) })),
  );
  await logged.put('order', 'two coffees');
  await logged.checkpoint(nodeFiles(directory));
});

test('a new archive of an encrypted database has to be requested as unencrypted', async () => {
  const directory = scratch();
  await using db = await openIn(scrambled(memoryFiles()));
  await expect(writeArchive(db, directory)).rejects.toThrow('{ unencrypted: true }');
  expect([await db.changeLog(), readdirSync(directory)]).toEqual([undefined, []]);
  await writeArchive(db, directory, { follow: false, unencrypted: true });
  await writeArchive(db, directory, { follow: false });
});

test('the command line neither advises nor runs a repair of an encrypted database', async () => {
  const directory = scratch();
  for (const flushes of [false, true]) {
    await write(scrambled(nodeFiles(directory)), 'two coffees', flushes);
    for (const words of [['get', 'order'], ['put', 'a', 'b'], ['verify']]) {
      const { status, stdout, stderr } = await cli([directory, ...words]);
      expect(status).not.toBe(0);
      expect(stdout + stderr).toMatch(CAUSES);
      expect(stdout + stderr).not.toMatch(/repair/);
    }
    const refusal = { status: 2, stderr: expect.stringContaining('--force') };
    expect(await cli([directory, 'repair'])).toMatchObject(refusal);
    expect(await read(scrambled(nodeFiles(directory)))).toBe('two coffees');
  }
  expect(await cli([directory, 'repair', '--force'])).toMatchObject({ status: 0 });
  expect(await read(nodeFiles(directory))).toBeUndefined();
});

test('an entry that has the name of a log but is not a file is refused', async () => {
  const directory = scratch();
  symlinkSync(scratch(), join(directory, 'uploads'), 'junction');
  await write(nodeFiles(directory), 'two coffees');
  symlinkSync(scratch(), join(directory, '000009.wal'), 'junction');
  await expect(read(nodeFiles(directory))).rejects.toThrow(/000009\.wal is not a regular file/);
});

describe("another product's directory", () => {
  const FOREIGN = Buffer.alloc(300, 'not a FerrisDB file');

  function directoryWith(names: string): [string, () => void] {
    const directory = scratch();
    for (const name of names.split(' ')) writeFileSync(join(directory, name), FOREIGN);
    const expectIntact = () => {
      for (const name of names.split(' '))
        expect(readFileSync(join(directory, name))).toEqual(FOREIGN);
    };
    return [directory, expectIntact];
  }

  test.each([
    '000008.sst 000009.log CURRENT MANIFEST-000005',
    '000008.sst MANIFEST-000001 OPTIONS-000003',
    '000001.sst 000001.vlog KEYREGISTRY MANIFEST',
  ])('survives a forced repair, writes and destroy: %s', async (names) => {
    captureWarnings();
    const [directory, expectIntact] = directoryWith(names);
    const files = nodeFiles(directory);
    await expect(openIn(files)).rejects.toThrow(/another product/);
    await expect(repair(files)).rejects.toThrow('has changed nothing');
    await files.destroy();
    await repair(files, { force: true });
    for (const value of ['one', 'two']) await write(files, value, true);
    await files.destroy();
    expectIntact();
    expect(readdirSync(directory).sort()).toEqual(names.split(' '));
  });

  test('gets no new database, but one that is already there opens', async () => {
    const names = '000005.ldb CURRENT MANIFEST-000004';
    const [directory, expectIntact] = directoryWith(names);
    await expect(repair(nodeFiles(directory))).rejects.toThrow('has changed nothing');
    await expect(openIn(nodeFiles(directory))).rejects.toThrow(/FERRIS_EXISTS.*LevelDB/);
    for (const words of [['count'], ['put', 'a', 'b']])
      expect(await cli([directory, ...words])).toMatchObject({ status: 2 });
    expect(readdirSync(directory).sort()).toEqual(names.split(' '));

    const other = scratch();
    await write(nodeFiles(other), 'two coffees');
    cpSync(other, directory, { recursive: true });
    expect(await read(nodeFiles(directory))).toBe('two coffees');
    expectIntact();
  });

  test('does not keep destroy from deleting an encrypted database', async () => {
    captureWarnings();
    const names = '000008.sst CURRENT MANIFEST-000005';
    const [directory, expectIntact] = directoryWith(names);
    const files = scrambled(scrambled(nodeFiles(directory)), 3);
    await repair(files, { force: true });
    await write(files, 'two coffees', true);
    await files.destroy();
    expectIntact();
    expect(readdirSync(directory).sort()).toEqual(names.split(' '));
  });

  test('is refused as the destination of a checkpoint', async () => {
    const [directory, expectIntact] = directoryWith('000008.sst CURRENT MANIFEST-000005');
    await using db = await openIn(memoryFiles());
    await expect(db.checkpoint(nodeFiles(directory))).rejects.toThrow(/FERRIS_EXISTS.*000008/);
    expectIntact();
  });

  test('does not stop checkpoints if only its uppercase names are present', async () => {
    captureWarnings();
    const [directory, expectIntact] = directoryWith('CURRENT MANIFEST');
    await using db = await openIn(memoryFiles());
    for (const value of ['one', 'two']) {
      await db.put('order', value);
      await db.checkpoint(nodeFiles(directory));
    }
    expect(await read(nodeFiles(directory))).toBe('two');
    expectIntact();
  });

  test("is not inferred from an application's files", async () => {
    const warnings = captureWarnings();
    const [directory] = directoryWith('CURRENT notes.txt');
    mkdirSync(join(directory, 'diverged'));
    await repair(scrambled(nodeFiles(directory)));
    await write(scrambled(nodeFiles(directory)), 'two coffees', true);
    await nodeFiles(directory).destroy();
    expect(readdirSync(directory).sort()).toEqual(['CURRENT', 'diverged', 'notes.txt']);
    expect(warnings).toEqual([]);
  });
});

test('a wrapped backend can send the options of destroy to another thread', async () => {
  const sent: unknown[] = [];
  const destroy = async (options: unknown) => void sent.push(structuredClone(options));
  await scrambled({ ...memoryFiles(), destroy }).destroy({ force: true });
  expect(sent).toEqual([{ force: true }]);
});
