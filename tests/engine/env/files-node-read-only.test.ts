// Read-only databases, such as a mounted backup or an archive.

import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { nodeFiles, open } from '../../../engine/node.ts';

let directory = '';

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  const db = await open({ files: nodeFiles(directory) });
  await db.put('in a table', '1');
  await db.flush();
  await db.put('in a log', '2');
  await db.close();
});

afterEach(() => {
  chmodSync(directory, 0o755);
  rmSync(directory, { recursive: true });
});

const contents = () =>
  readdirSync(directory).map((name) => [name, readFileSync(join(directory, name), 'hex')]);

test('a read-only database is read, copied and closed without any write', async () => {
  const before = contents();
  const db = await open({ files: nodeFiles(directory, { readOnly: true }), encoding: 'utf8' });
  expect(await db.get('in a table')).toBe('1');
  expect(await db.get('in a log')).toBe('2');
  expect((await db.verify()).valid).toBe(true);
  await expect(db.put('a', 'b')).rejects.toThrow('FERRIS_READ_ONLY');
  await expect(db.compact()).rejects.toThrow('FERRIS_READ_ONLY');
  expect(contents()).toEqual(before);
  await db.close();
  expect(contents()).toEqual(before);
});

test('a read-only open takes no lock but respects an existing one', async () => {
  const files = nodeFiles(directory, { readOnly: true });
  const [one, other] = [await open({ files }), await open({ files })];
  const writer = await open({ files: nodeFiles(directory) });
  await expect(open({ files })).rejects.toThrow('is open in this process');
  await Promise.all([one.close(), other.close(), writer.close()]);
});

test('the read-only file system itself rejects every modification', async () => {
  const { files, close } = await nodeFiles(directory, { readOnly: true }).mount();
  const [name] = files.list();
  const file = files.open(name!);
  expect(() => file.append(new Uint8Array(1))).toThrow('FERRIS_READ_ONLY');
  expect(() => files.create('new')).toThrow('FERRIS_READ_ONLY');
  expect(() => files.delete(name!)).toThrow('FERRIS_READ_ONLY');
  await close();
});

test('a missing directory is not created', async () => {
  const files = nodeFiles(join(directory, 'typo'), { readOnly: true });
  await expect(open({ files })).rejects.toThrow('FERRIS_NOT_FOUND');
  expect(readdirSync(directory)).not.toContain('typo');
});
