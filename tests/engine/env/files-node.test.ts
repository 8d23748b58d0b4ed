// Behavior that requires a real disk and real processes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { checkDirectory, nodeFiles } from '../../../engine/env/node/files-node.ts';

const MODULE = pathToFileURL(
  join(import.meta.dirname, '../../../engine/env/node/files-node.ts'),
).href;

let directory = '';

beforeEach(() => {
  directory = join(mkdtempSync(join(tmpdir(), 'ferrisdb-')), 'db');
});

afterEach(() => {
  rmSync(join(directory, '..'), { recursive: true, force: true });
});

const GROW = (directory: string, end: string) => `
  import { nodeFiles } from ${JSON.stringify(MODULE)};
  const volume = await nodeFiles(${JSON.stringify(directory)}).mount();
  const log = volume.files.create('000001.wal');
  for (let i = 0; i < 9; i++) {
    log.append(new Uint8Array(100).fill(9));
    log.sync(true);
  }
  ${end}
`;

test.each([
  ['ends without closing its files', 'process.exit()', 800 + 65_536],
  ['closes them', 'await volume.close()', 900],
])(
  'a log keeps its preallocated zeros only if it was not closed: the process %s',
  { tags: 'extended' },
  async (_, end, size) => {
    const code = GROW(directory, end);
    const child = spawn(process.execPath, ['--input-type=module', '-e', code], {
      stdio: 'inherit',
    });
    await once(child, 'exit');
    const volume = await nodeFiles(directory).mount();
    const log = volume.files.open('000001.wal');
    const bytes = new Uint8Array(log.size);
    log.read(0, bytes);
    expect(bytes.length).toBe(size);
    expect(bytes.subarray(0, 900).every((byte) => byte === 9)).toBe(true);
    expect(bytes.subarray(900).every((byte) => byte === 0)).toBe(true);
    await volume.close();
  },
);

test.runIf(existsSync('/dev/full'))(
  'a full disk fails with FERRIS_NO_SPACE and leaves the size unchanged',
  async () => {
    const { files } = await nodeFiles(directory).mount();
    files.create('a').close();
    unlinkSync(join(directory, 'a'));
    symlinkSync('/dev/full', join(directory, 'a'));
    const file = files.open('a');
    expect(() => file.append(new Uint8Array(10))).toThrow('FERRIS_NO_SPACE');
    expect(file.size).toBe(0);
  },
);

test('a system error is reported as FERRIS_IO with its cause', async () => {
  const volume = await nodeFiles(directory).mount();
  const { files } = volume;
  files.create('a').close();
  unlinkSync(join(directory, 'a'));
  expect(() => files.open('a').append(new Uint8Array(1))).toThrow(
    /FERRIS_IO: could not append to "a": ENOENT/,
  );
  await volume.close();
  writeFileSync(join(directory, '..', 'file'), '');
  await expect(nodeFiles(join(directory, '..', 'file', 'db')).mount()).rejects.toThrow('FERRIS_IO');
});

test('truncation by another program is detected', async () => {
  const volume = await nodeFiles(directory).mount();
  const a = volume.files.create('a');
  a.append(new Uint8Array(10));
  writeFileSync(join(directory, 'a'), 'short');
  expect(() => a.read(0, new Uint8Array(10))).toThrow(
    'FERRIS_IO: "a" ends at 5 although 10 bytes were written',
  );
  await volume.close();
});

test('a deletion that a crash interrupted is finished by the next writable mount', async () => {
  mkdirSync(directory);
  writeFileSync(join(directory, '=deleted.x'), 'table');
  const reader = await nodeFiles(directory, { readOnly: true }).mount();
  expect(reader.files.list()).toEqual([]);
  await reader.close();
  expect(readdirSync(directory)).toEqual(['=deleted.x']);
  await (await nodeFiles(directory).mount()).close();
  expect(readdirSync(directory)).toEqual([]);
});

test('a mount that has been closed is no longer checked', async () => {
  const volume = await nodeFiles(directory).mount();
  volume.files.create('000001.wal').append(new Uint8Array(1));
  await volume.close();
  checkDirectory(volume.files);
  rmSync(directory, { recursive: true });
  checkDirectory(volume.files);
  expect(volume.files.failure).toBeUndefined();
});

test('names that the backend cannot create are not listed', async () => {
  mkdirSync(join(directory, 'folder'), { recursive: true });
  for (const name of ['a', 'README']) writeFileSync(join(directory, name), 'mine');
  const volume = await nodeFiles(directory).mount();
  expect(volume.files.list()).toEqual(['a']);
  await volume.close();
});

test('destroy deletes only the files that the engine writes', async () => {
  const mine = [
    '1.wal',
    'README',
    'app.js',
    'base.backup',
    'receipts',
    'server.json',
    'shop.backup',
  ];
  const rare = ['rebuild-2.000003.sst', 'rebuild-2.superblock-1', 'log-loss', 'diverged'];
  mkdirSync(directory);
  for (const name of [...mine, ...rare]) writeFileSync(join(directory, name), '{}');
  await nodeFiles(directory).destroy();
  expect(readdirSync(directory).sort()).toEqual(mine);
});

test('destroy empties a directory through a link, and keeps the link', async () => {
  mkdirSync(directory);
  writeFileSync(join(directory, '000001.wal'), '');
  symlinkSync(directory, `${directory}-link`, 'junction');
  await nodeFiles(`${directory}-link`).destroy();
  expect(readdirSync(`${directory}-link`)).toEqual([]);
});

test('closing a volume releases the descriptors of handles that are still open', async (context) => {
  const open = () => readdirSync('/proc/self/fd').length;
  context.skip(!existsSync('/proc/self/fd'), 'descriptors are counted in /proc');
  const unmounted = open();
  const volume = await nodeFiles(directory).mount();
  const before = open();
  for (let i = 0; i < 50; i++) {
    const file = volume.files.create(`f${i}`);
    file.append(new Uint8Array(1));
    if (i % 2 === 0) file.close();
    if (i % 4 === 1) volume.files.delete(`f${i}`);
  }
  expect(open() - before).toBe(12);
  await volume.close();
  expect(open()).toBe(unmounted);
});
