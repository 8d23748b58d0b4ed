// A database writes only to the directory that it opened.

import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles, open, restore } from '../../../package/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';
import { captureWarnings } from '../../support/warnings.ts';

const openAt = (path: string, options = {}) =>
  open({ files: nodeFiles(path, options), encoding: 'utf8' });

async function read(path: string): Promise<string | undefined> {
  await using db = await openAt(path);
  return await db.get('order');
}

const contentsOf = (path: string) =>
  existsSync(path) && readdirSync(path).map((name) => [name, readFileSync(join(path, name))]);

function skipOneSecond(): void {
  const now = performance.now.bind(performance);
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + 1000);
  onTestFinished(() => spy.mockRestore());
}

function deleteFiles(path: string, pattern: RegExp): void {
  for (const name of readdirSync(path)) if (pattern.test(name)) rmSync(join(path, name));
}

const LOSSES: Record<string, (data: string) => void> = {
  deleted: (data) => rmSync(data, { recursive: true }),
  moved: (data) => renameSync(data, `${data}.old`),
  'moved and then deleted': (data) => {
    renameSync(data, `${data}.old`);
    rmSync(`${data}.old`, { recursive: true });
  },
  emptied: (data) => deleteFiles(data, /./),
  'stripped of its logs': (data) => deleteFiles(data, /\.wal$/),
  'replaced with a copy': (data) => {
    renameSync(data, `${data}.old`);
    cpSync(`${data}.old`, data, { recursive: true });
  },
};

const LOST_AT_ONCE = Object.keys(LOSSES).filter((loss) => loss !== 'moved');

// Windows does not let a program move or delete a directory that has open files.
describe.skipIf(process.platform === 'win32').each(['now', 'later'])('syncs: %s', (syncs) => {
  test('a renamed directory takes writes until it needs a new file', async () => {
    captureWarnings();
    const data = join(scratch(), 'data');
    const db = await openAt(data, { syncs });
    await db.put('order', 'one coffee');
    renameSync(data, `${data}.old`);
    skipOneSecond();
    await db.put('order', 'two coffees');
    await expect(db.flush()).rejects.toThrow(/FERRIS_IO.*moved/);
    await db.close();
    expect(existsSync(data)).toBe(false);
    expect(await read(`${data}.old`)).toBe('two coffees');
  });

  test.each(LOST_AT_ONCE)('writes fail once the directory is %s', async (loss) => {
    const warnings = captureWarnings();
    const data = join(scratch(), 'data');
    const db = await openAt(data, { syncs });
    await db.put('order', 'two coffees');
    LOSSES[loss]!(data);
    const before = contentsOf(data);
    skipOneSecond();
    await expect(db.put('order', 'lost')).rejects.toThrow(/FERRIS_IO.*(deleted|moved)/);
    await expect(db.flush()).rejects.toThrow('FERRIS_IO');
    await expect(db.verify()).rejects.toThrow('FERRIS_IO');
    expect(await db.get('order')).toBe('two coffees');
    await db.close();
    expect(warnings).toEqual([expect.stringContaining(data)]);
    if (loss !== 'stripped of its logs') expect(contentsOf(data)).toEqual(before);
  });

  test.each(['moved', 'emptied'])('a restore after it is %s stays intact', async (loss) => {
    captureWarnings();
    const data = join(scratch(), 'data');
    const first = await openAt(data);
    await first.put('order', 'good');
    const backup = await new Response(first.backup()).bytes();
    await first.put('order', 'mistake');
    await first.close();
    const db = await openAt(data, { syncs });
    LOSSES[loss]!(data);
    await restore([backup], nodeFiles(data));
    const before = contentsOf(data);
    await expect(db.put('order', 'lost')).rejects.toThrow('FERRIS_IO');
    await db.close();
    expect(contentsOf(data)).toEqual(before);
    expect(await read(data)).toBe('good');
    if (loss === 'moved') expect(await read(`${data}.old`)).toBe('mistake');
  });

  test("a table is not read from the directory's replacement", async () => {
    captureWarnings();
    const [data, other] = [join(scratch(), 'data'), join(scratch(), 'other')];
    for (const path of [data, other]) {
      await using db = await openAt(path);
      await db.put('order', path === data ? 'ours' : 'mine');
      await db.flush();
    }
    await using db = await openAt(data, { syncs });
    renameSync(data, `${data}.old`);
    renameSync(other, data);
    skipOneSecond();
    await expect(db.get('order')).rejects.toThrow(/FERRIS_IO.*replaced/);
  });

  test('closing resolves after a temporary directory is removed', async () => {
    const warnings = captureWarnings();
    const data = join(scratch(), 'data');
    const db = await openAt(data, { syncs });
    await db.put('large enough to flush', 'x'.repeat(300_000), { sync: 'none' });
    rmSync(data, { recursive: true });
    await db.close();
    expect(existsSync(data)).toBe(false);
    expect(warnings).toHaveLength(1);
  });
});

test("a link, a change of directory, and the loss of others' files are not a loss", async () => {
  const warnings = captureWarnings();
  const [parent, target, cwd] = [scratch(), scratch(), process.cwd()];
  symlinkSync(target, join(parent, 'link'), 'junction');
  cpSync(import.meta.filename, join(target, 'notes.txt'));
  process.chdir(parent);
  const opening = openAt('link');
  process.chdir(cwd);
  const db = await opening;
  await db.put('order', 'one coffee');
  deleteFiles(target, process.platform === 'win32' ? /^notes/ : /^notes|^=lock/);
  skipOneSecond();
  await db.put('order', 'two coffees');
  await db.compact();
  await db.close();
  expect(await read(target)).toBe('two coffees');
  expect(warnings).toEqual([]);
});

test('a read-only database names a later writer, and is not reported as damaged', async () => {
  const data = scratch();
  const write = async (value: string) => {
    await using db = await openAt(data);
    await db.put('order', value);
    await db.compact();
  };
  await write('old');
  await using reader = await openAt(data, { readOnly: true });
  await write('new');
  await expect(reader.get('order')).rejects.toThrow(/FERRIS_IO.*later writer/);
  await expect(reader.verify()).rejects.toThrow(/FERRIS_IO.*later writer/);
});

test('a read-only database reports a table as missing if no writer has deleted it', async () => {
  const data = scratch();
  const db = await openAt(data);
  await db.put('order', 'two coffees');
  await db.flush();
  await db.close();
  await using reader = await openAt(data, { readOnly: true });
  deleteFiles(data, /\.sst$/);
  expect(await reader.verify()).toMatchObject({ valid: false });
});
