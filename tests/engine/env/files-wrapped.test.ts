// Tests `wrapFiles` under a database. The conformance suite checks what it forwards.

import { expect, onTestFinished, test, vi } from 'vitest';
import { type FilesSource, memoryFiles, open, repair, wrapFiles } from '../../../engine/index.ts';
import { dataScrambled, scrambled, withOwnMount } from '../../support/wrappers.ts';

async function put(files: FilesSource<string>): Promise<void> {
  const db = await open({ files });
  await db.put('a', 'secret').finally(() => db.close().catch(() => {}));
}

test.each([
  ['returns an object', () => undefined],
  ['cannot override "write"', () => ({ write() {} })],
  ['synchronous', async () => ({})],
  ['synchronous', () => ({ async append() {} })],
  ['synchronous', () => ({ async sync() {} })],
])('a wrapper that could not work is rejected: %s', async (message, wrapper) => {
  await expect(put(wrapFiles(memoryFiles(), wrapper as never))).rejects.toThrow(message);
});

test('only a wrapper that reads turns off preallocation', async () => {
  const sync = vi.fn();
  const inner = () => wrapFiles(memoryFiles(), () => ({ sync }));
  for (const source of [inner(), scrambled(inner())])
    (await source.mount()).files.create('a').sync(true);
  expect(sync.mock.calls).toEqual([[true], [false]]);
});

test('repair with the wrong key changes nothing', async () => {
  const disk = memoryFiles();
  await put(scrambled(disk));
  await expect(repair(scrambled(disk, 7))).rejects.toThrow('has changed nothing');
  expect(await repair(scrambled(disk))).toMatchObject({ whole: true, entries: 1 });
});

/** Flips the first byte of every log and table. */
async function damageHeaders(disk: FilesSource): Promise<void> {
  const volume = await disk.mount();
  const { files } = volume;
  for (const name of files.list().filter((one) => /wal|sst/.test(one))) {
    const file = files.open(name);
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    file.close();
    bytes[0]! ^= 1;
    files.delete(name);
    const damaged = files.create(name);
    damaged.append(bytes);
    damaged.close();
  }
  await volume.close();
}

test.each(['a log', 'a table'])('repair accepts a damaged header: %s', async (kind) => {
  const disk = memoryFiles();
  const db = await open({ files: scrambled(disk) });
  await db.put('a', 'secret');
  if (kind === 'a table') await db.flush();
  await db.close();
  await damageHeaders(disk);
  await expect(repair(scrambled(disk, 7))).rejects.toThrow('has changed nothing');
  expect(await repair(scrambled(disk))).toMatchObject({ entries: 1 });
});

test('repair detects the wrong key for a wrapper that encodes only logs and tables', async () => {
  const disk = memoryFiles();
  const db = await open({ files: dataScrambled(disk) });
  await db.put('a', 'secret');
  await db.flush();
  await db.close();
  await expect(repair(dataScrambled(disk, 7))).rejects.toThrow('has changed nothing');
});

const plain = (source: FilesSource) => ({ ...source });
const logged = (source: FilesSource) => wrapFiles(source, () => ({}));
const otherKey = (source: FilesSource) => scrambled(source, 7);
const reloaded = (source: FilesSource) => logged(scrambled(source));
const rejecting = (source: FilesSource) =>
  wrapFiles(source, () => ({
    read() {
      throw new Error('the authentication tag is wrong');
    },
  }));

test.each([
  ['none', plain, plain, 0],
  ['the same', scrambled, scrambled, 0],
  ['the same mount', withOwnMount, withOwnMount, 0],
  ['other code that stores the same bytes', scrambled, reloaded, 1],
])(
  'two openers share a database with these wrappers: %s',
  async (name, first, second, warnings) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    await using _first = await open({ files: first(memoryFiles(name)), shared: true });
    await using _second = await open({ files: second(memoryFiles(name)), shared: true });
    expect(warn).toHaveBeenCalledTimes(warnings);
  },
);

test.each([
  ['only the second', plain, scrambled],
  ['only the first', scrambled, plain],
  ['only a mount', plain, withOwnMount],
  ['a mount and a wrapper', logged, withOwnMount],
  ['logging and encryption', logged, scrambled],
  ['logging and encryption of the data', logged, dataScrambled],
  ['two keys', scrambled, otherKey],
  ['one that rejects the data', scrambled, rejecting],
])('a second opener is refused with these wrappers: %s', async (name, first, second) => {
  await using db = await open({ files: first(memoryFiles(name)), shared: true });
  const opening = open({ files: second(memoryFiles(name)), shared: true });
  await expect(opening).rejects.toThrow(/FERRIS_INVALID_ARGUMENT.*pass the same files/);
  await db.put('a', '1');
});

test('shared openers can use a wrapper that writes a random header', async () => {
  const salted = wrapFiles(memoryFiles('salted'), (file) => {
    const salt = crypto.getRandomValues(new Uint8Array(1));
    if (file.size === 0) file.append(salt);
    else file.read(0, salt);
    return {
      get size() {
        return file.size - 1;
      },
      get durableBytes() {
        return Math.max(0, file.durableBytes - 1);
      },
      append: (bytes) => file.append(bytes.map((byte) => byte ^ salt[0]!)),
      read(offset, into) {
        const count = file.read(offset + 1, into);
        for (let i = 0; i < count; i++) into[i]! ^= salt[0]!;
        return count;
      },
    };
  });
  await using first = await open({ files: salted, shared: true });
  await using second = await open({ files: salted, shared: true });
  await second.put('a', '1');
  expect(await first.has('a')).toBe(true);
});
