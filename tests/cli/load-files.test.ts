// Tests the load command and `loadSqlite` on the files of a crash, and on files that cannot be loaded.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Random } from '../../engine/base/random.ts';
import { loadSqlite } from '../../engine/sql/transfer/load/index.ts';
import { numbers, replaced, sqliteFile } from '../engine/sql/api/sqlite-sample.ts';
import { emptySql } from '../engine/sql/api/transfer-sample.ts';
import { scratch } from './ferrisdb.ts';
import { cli, fileWith } from './in-process.ts';
import { crashStates, restore } from './load-crashes.ts';

const bytesOf = (script: string) => readFileSync(sqliteFile(script));
const sample = () => bytesOf(numbers(300));
const withByte = (file: Buffer, offset: number, byte: number) =>
  file.fill(byte, offset, offset + 1);

function encrypted(file: Buffer, start: number): Uint8Array {
  const random = new Random(1);
  return file.map((byte, offset) => (offset < start ? byte : random.below(256)));
}

/** Returns one of the files of a database that is open. */
function whileOpen(script: string, suffix: string): Buffer {
  const path = sqliteFile('');
  using writer = new DatabaseSync(path);
  writer.exec(`PRAGMA synchronous = OFF; PRAGMA cache_size = 1; ${script}`);
  return readFileSync(path + suffix);
}

test.each<[kind: string, contents: () => Uint8Array | string, cause: RegExp]>([
  ['no bytes', () => '', /is empty/],
  ['part of a header', () => sample().subarray(0, 50), /truncated .*header is incomplete/],
  ['part of a page', () => sample().subarray(0, -1), /truncated .*last page is incomplete/],
  ['a missing page', () => sample().subarray(0, -4096), /truncated .*has 5 of its 6 pages/],
  // The last page claims to have one row, which a scan would not notice.
  ['a damaged page', () => withByte(sample(), 5 * 4096 + 4, 1), /"numbers" fails its integrity/],
  ['a damaged header', () => withByte(sample(), 16, 3), /damaged .*page size/],
  ['a damaged schema', () => replaced(sample(), 'INT,', 'INT('), /schema.*numbers.*newer/],
  ['an unfinished first commit', () => whileOpen(`BEGIN; ${numbers(3000)}`, ''), /zeros/],
  ['a file read as text', () => sample().toString(), /converted to text/],
  ['encryption', () => encrypted(sample(), 0), /encrypted/],
  ['encryption after the header', () => encrypted(withByte(sample(), 20, 80), 32), /encrypted/],
  ['UTF-16', () => bytesOf("PRAGMA encoding = 'UTF-16be'; CREATE TABLE t (a)"), /UTF-16.*\.dump/],
  [
    'a Latin-1 column name',
    () => replaced(sample(), 'padding', 'pädding'),
    /name .*not valid UTF-8/,
  ],
  [
    'a Latin-1 table name',
    () => replaced(sample(), 'numbers', 'nümbers'),
    /name .*not valid UTF-8/,
  ],
  ['WAL2 mode', () => sample().fill(3, 18, 20), /file format 3.*WAL2/],
  ['a future schema format', () => withByte(sample(), 47, 5), /schema format 5/],
  ['SQLite 2', () => '** This file contains an SQLite 2.1 database **\0(u\0\0', /SQLite 2/],
  ['a log', () => whileOpen('PRAGMA journal_mode = WAL; CREATE TABLE t (a)', '-wal'), /-wal file/],
  ['a log index', () => Buffer.from('18e22d000000000001000000', 'hex'), /-shm file/],
  ['a journal', () => whileOpen('BEGIN; CREATE TABLE t (a)', '-journal'), /-journal file/],
  ['gzip', () => gzipSync(gzipSync(sample())), /gzip.*extract/],
  ['Zstandard', () => zstdCompressSync(sample()), /Zstandard.*extract/],
  ['ZIP', () => 'PK\x03\x04\x14\0\0\0', /ZIP.*extract/],
  ['a Git LFS pointer', () => 'version https://git-lfs.github.com/spec/v1\n', /git lfs pull/],
  ['a web page', () => '\n<!DOCTYPE html>\n<html>', /web page/],
  ['DuckDB', () => '12345678DUCK@\0\0\0', /DuckDB/],
  [
    "a dump with an application's function",
    () => 'CREATE TABLE t (a CHECK (f(a)))',
    /function: f; .*application/,
  ],
])('the error for %s names the cause', async (_kind, contents, cause) => {
  const bytes = Buffer.from(contents());
  await expect(loadSqlite(await emptySql(), bytes)).rejects.toThrow(cause);
  const target = join(scratch(), 'data');
  expect((await cli([target, 'load', fileWith('in.db', bytes)])).stderr).toMatch(cause);
  expect(existsSync(target)).toBe(false);
});

test('loadSqlite explains a database in a string, and a log that is not one', async () => {
  const sql = await emptySql();
  await expect(loadSqlite(sql, sample().toString())).rejects.toThrow('converted to text');
  expect((await loadSqlite(sql, sample(), { wal: sample() })).warnings[0]).toMatch(
    /-wal .*ignored/,
  );
});

test('UTF-16 is recognized in a database that has had no checkpoint', async () => {
  const script = "PRAGMA encoding = 'UTF-16'; PRAGMA journal_mode = WAL; CREATE TABLE t (a)";
  const [file, wal] = [whileOpen(script, ''), whileOpen(script, '-wal')];
  await expect(loadSqlite(await emptySql(), file, { wal })).rejects.toThrow('UTF-16');
});

test('bytes after the last page are ignored, as in SQLite', async () => {
  const file = Buffer.concat([sample(), Buffer.from('\r\n')]);
  expect(await loadSqlite(await emptySql(), file)).toMatchObject({ rows: 300, warnings: [] });
});

test('a commit to two databases is undone if its super-journal exists', {
  tags: 'extended',
}, async () => {
  const directory = join(scratch(), 'Zoë');
  mkdirSync(directory);
  const script = 'BEGIN; DELETE FROM numbers WHERE n > 1; INSERT INTO log VALUES (1); COMMIT';
  const states = await crashStates(directory, 'DELETE', script);
  const last = states.findLastIndex((files) => [...files.keys()].join().includes('-mj'));
  const [unfinished, committed] = [states[last]!, states[last + 1]!];
  const load = async (path: string) =>
    JSON.parse((await cli([join(scratch(), 'data'), 'load', path, '--json'])).stdout);
  const warnings = [expect.stringContaining('super-journal')];

  expect(await load(restore(directory, unfinished))).toMatchObject({ rows: 30, warnings: [] });
  expect(await load(restore(directory, committed))).toMatchObject({ rows: 1, warnings });
  expect(await load(restore(scratch(), unfinished))).toMatchObject({ rows: 30, warnings });
  const journal = unfinished.get('in.db-journal');
  const result = await loadSqlite(await emptySql(), unfinished.get('in.db')!, { journal });
  expect(result).toMatchObject({ rows: 30, warnings });
});

test.each([
  ['.gz', '.gz'],
  ['.gz', ''],
  ['', '.gz'],
])('in.db%s is loaded with in.db-wal%s', { tags: 'extended' }, async (own, logs) => {
  const original = sqliteFile('PRAGMA journal_mode = WAL; CREATE TABLE t (a)');
  using writer = new DatabaseSync(original);
  writer.exec('INSERT INTO t VALUES (1), (2)');
  const path = join(scratch(), 'in.db');
  const copy = (suffix: string, gz: string) => {
    const bytes = readFileSync(original + suffix);
    writeFileSync(path + suffix + gz, gz ? gzipSync(bytes) : bytes);
  };
  const load = () => cli([join(scratch(), 'data'), 'load', path + own, '--json']);
  copy('', own);
  copy('-wal', logs);
  expect(JSON.parse((await load()).stdout)).toMatchObject({ rows: 2, warnings: [] });
  copy('', own ? '' : '.gz');
  expect((await load()).stderr).toMatch(own === logs ? /^$/ : /may belong to/);
});
