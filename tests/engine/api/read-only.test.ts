// An opener whose writes would be lost, or that asked for read-only access, cannot write.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../engine/env/node/files-node.ts';
import {
  type Database,
  idbFiles,
  memoryFiles,
  open,
  opfsFiles,
  repair,
  restore,
} from '../../../engine/index.ts';
import { FerrisLevel } from '../../../engine/level.ts';
import { sqlDatabase } from '../../../engine/sql/index.ts';
import { scrambled, withOwnMount } from '../../support/wrappers.ts';

type Db = Database<'utf8'>;

const encoding = 'utf8';
const REFUSAL = /FERRIS_READ_ONLY.*fallback: 'memory'.*nodeFiles/;

beforeEach(() => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  return () => warn.mockRestore();
});

async function importOne(db: Db): Promise<unknown> {
  await using source = await open({ files: memoryFiles() });
  await source.put('a', '1');
  return await db.import(source.export());
}

const WRITES: [string, (db: Db) => unknown][] = [
  ['put', (db) => db.put('a', '1')],
  ['an unsynced put', (db) => db.put('a', '1', { sync: 'none' })],
  ['add', (db) => db.add('a')],
  ['deleteRange', (db) => db.deleteRange({ prefix: 'a' })],
  ['batch', (db) => db.batch([{ type: 'put', key: 'a', value: '1' }])],
  ['transact', (db) => db.transact(async (tx) => tx.put('a', (await tx.get('b')) ?? '1'))],
  ['transactSync', (db) => db.transactSync((tx) => tx.put('a', '1'))],
  ['import', importOne],
  ['retainChanges', (db) => db.retainChanges()],
  ['SQL', (db) => sqlDatabase(db).exec('CREATE TABLE t (a)')],
];

describe.each([
  ['opfsFiles', opfsFiles, false],
  ['a shared idbFiles', idbFiles, true],
])('%s on a server', (_, filesOf, shared) => {
  test.each(WRITES)("%s needs fallback: 'memory'", async (name, write) => {
    await using db = await open({ files: filesOf(name), encoding, shared });
    await expect(async () => write(db)).rejects.toThrow(REFUSAL);
    expect(await db.scan().all()).toEqual([]);
    await using chosen = await open({ files: filesOf(name), encoding, shared, fallback: 'memory' });
    await write(chosen);
  });

  test('reads work', async () => {
    await using db = await open({ files: filesOf('reads'), encoding, shared });
    expect([db.kind, db.notice]).toEqual(['memory', expect.stringContaining('read-only')]);
    expect([await db.get('a'), db.getSync('a')]).toEqual([undefined, undefined]);
    expect(await db.transact((tx) => tx.has('a'))).toBe(false);
    expect(db.transactSync((tx) => tx.getSync('a'))).toBeUndefined();
    expect(await new Promise((resolve) => db.subscribe({}, resolve))).toEqual([]);
    const sql = sqlDatabase(db);
    expect((await sql.query('SELECT 1')).rows).toEqual([[1]]);
    await sql.exec('PRAGMA optimize');
    await db.batch([]);
    await db.flush();
  });

  test('a wrapper does not prevent opening', async () => {
    await using db = await open({ files: scrambled(withOwnMount(filesOf('wrapped'))), shared });
    await expect(db.put('a', '1')).rejects.toThrow('FERRIS_READ_ONLY');
  });

  test('restore and repair do not fall back', async () => {
    await using db = await open({ files: memoryFiles() });
    await expect(restore(db.backup(), filesOf('copy'))).rejects.toThrow('FERRIS_UNSUPPORTED');
    await expect(repair(filesOf('copy'))).rejects.toThrow('FERRIS_UNSUPPORTED');
  });
});

test('an opener without the option reads, but cannot change, what another keeps in memory', async () => {
  const options = { files: opfsFiles('mixed'), encoding, shared: true } as const;
  await using writer = await open({ ...options, fallback: 'memory' });
  await using reader = await open(options);
  await writer.put('a', '1');
  await expect(reader.put('a', '2')).rejects.toThrow(REFUSAL);
  expect(await reader.get('a')).toBe('1');
  expect(writer.notice).not.toContain('read-only');
  await expect(open({ ...options, fallback: false })).rejects.toThrow('FERRIS_UNSUPPORTED');
});

test('an unknown fallback is refused', async () => {
  const opening = open({ files: memoryFiles(), fallback: 'idb' as never });
  await expect(opening).rejects.toThrow("true, false or 'memory'");
});

test("Level needs fallback: 'memory' too", async () => {
  const level = new FerrisLevel(opfsFiles('level'));
  const chosen = new FerrisLevel(opfsFiles('level'), { fallback: 'memory' });
  await expect(level.put('a', '1')).rejects.toThrow(REFUSAL);
  await expect(level.batch().put('a', '1').write()).rejects.toThrow(REFUSAL);
  expect([await level.get('a'), level.getSync('a')]).toEqual([undefined, undefined]);
  await chosen.put('a', '1');
  await Promise.all([level.close(), chosen.close()]);
});

describe('a shared directory', () => {
  function openers(): (readOnly: boolean) => Promise<Db> {
    const directory = mkdtempSync(join(tmpdir(), 'ferris-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    return (readOnly) =>
      open({ files: nodeFiles(directory, { readOnly }), encoding, shared: true });
  }

  test('a read-only opener cannot write through a writer', async () => {
    const openAs = openers();
    await using writer = await openAs(false);
    await using reader = await openAs(true);
    for (const [, write] of WRITES)
      await expect(async () => write(reader)).rejects.toThrow('without readOnly');
    await writer.put('b', '2');
    expect(await reader.scan().all()).toEqual([['b', '2']]);
  });

  test('a read-only opener can query tables', async () => {
    const openAs = openers();
    await using writer = await openAs(false);
    await using reader = await openAs(true);
    await sqlDatabase(writer).exec('CREATE TABLE t (a); INSERT INTO t VALUES (2), (1)');
    const sql = sqlDatabase(reader);
    await sql.exec('ANALYZE');
    expect((await sql.query('SELECT a FROM t ORDER BY a')).rows).toEqual([[1], [2]]);
  });

  test('a writer cannot join a read-only opener', async () => {
    const openAs = openers();
    await using _reader = await openAs(true);
    await using _second = await openAs(true);
    await expect(openAs(false)).rejects.toThrow('is open for reading only');
  });
});
