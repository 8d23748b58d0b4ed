// Tests the load command, piped dumps, the flags for limits, and the export of rows as CSV.

import { existsSync, readFileSync, utimesSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { gzipSync } from 'node:zlib';
import { describe, expect, test, vi } from 'vitest';
import { SpillFile } from '../../cli/import/spill-file.ts';
import { Database } from '../../engine/api/database.ts';
import { DUMP, numbers, sqliteFile } from '../engine/sql/api/sqlite-sample.ts';
import { scratch } from './ferrisdb.ts';
import { cli, fileWith } from './in-process.ts';
import { fingerprintOf } from './servers.ts';

const DUMP_HEADER = 'PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n';

const newDirectory = () => join(scratch(), 'data');
const csvOf = async (directory: string, query: string) =>
  (await cli([directory, 'export', '--query', query])).stdout;

describe('load', () => {
  test.each(['WAL', 'DELETE'])(
    'reads only the commits of an open database in %s mode',
    async (mode) => {
      const path = sqliteFile(
        `PRAGMA page_size = 512; PRAGMA journal_mode = ${mode}; ${numbers(300)}`,
      );
      using writer = new DatabaseSync(path);
      // With a small cache, the open transaction's pages reach the files.
      writer.exec(
        `PRAGMA cache_size = 1; UPDATE numbers SET n = 2; BEGIN; UPDATE numbers SET n = 3`,
      );
      const before = fingerprintOf(dirname(path));
      const directory = newDirectory();
      const { stdout } = await cli([directory, 'load', path, '--json']);
      expect(JSON.parse(stdout)).toMatchObject({ rows: 300, warnings: [] });
      expect(await csvOf(directory, 'SELECT DISTINCT n FROM numbers')).toBe('n\r\n2\r\n');
      expect(fingerprintOf(dirname(path))).toEqual(before);
    },
  );

  test('rejects a file that changes while it is read', async () => {
    const path = sqliteFile(numbers(1));
    using spy = vi.spyOn(SpillFile.prototype, 'write');
    spy.mockImplementationOnce(() => utimesSync(path, 1, 1));
    const directory = newDirectory();
    expect((await cli([directory, 'load', path])).stderr).toContain(
      'changed while it was being read',
    );
    expect(existsSync(directory)).toBe(false);
  });

  test('names the flag that loads a mismatched value', async () => {
    const file = fileWith(
      'a.sql.gz',
      gzipSync("CREATE TABLE t (a INT); INSERT INTO t VALUES ('')"),
    );
    const words = [newDirectory(), 'load', file];
    expect((await cli(words)).stderr).toMatch(/row 1.*pass --flexible-types.*nothing was loaded/);
    expect(await cli([...words, '--flexible-types'])).toMatchObject({ status: 0 });
  });

  test.each([[['load', '-']], [['import', '-']], [['sql']]])(
    '%s recognizes pg_dump',
    async (words) => {
      const input = '--\n-- PostgreSQL database dump\n--\n\n\\restrict abc\nSET a = 0;\n';
      expect((await cli([newDirectory(), ...words], { input })).stderr).toContain(
        'import each table',
      );
      const archive = `PGDMP\x01${'\0'.repeat(60)}`;
      expect((await cli([newDirectory(), ...words], { input: archive })).stderr).toContain(
        'pg_restore',
      );
    },
  );
});

describe('a NUL in the first line', () => {
  const script = 'CREATE TABLE t (a); INSERT INTO t VALUES (1);\n';

  test.each([
    [['load', '-'], script],
    [['sql'], script],
    [['import', '-'], '{"id":"a"}\n'],
  ])('makes %s ask for the encoding', async (words, text) => {
    const input = [Buffer.from(text, 'utf16le')];
    const command = [newDirectory(), ...words];
    expect((await cli(command, { input })).stderr).toContain('pass --encoding utf-16le');
    expect((await cli([...command, '--encoding=utf-16le'], { input })).status).toBe(0);
  });

  // The first byte of 名 is a carriage return, and that of 上 is a line feed.
  test.each(['名前,年\r\n山田,3\r\n', '名前\n山田\n', '上下,年\r山田,3\r'])(
    'is found after the bytes of a line ending: %j',
    async (text) => {
      const little = Buffer.from(text, 'utf16le');
      const inputs = { 'utf-16le': little, 'utf-16be': Buffer.from(little).swap16() };
      for (const [encoding, bytes] of Object.entries(inputs)) {
        const words = [newDirectory(), 'import', '-', '--table=t', '--header=1'];
        const input = [bytes];
        expect((await cli(words, { input })).stderr).toContain(`pass --encoding ${encoding}`);
        await cli([...words, '--encoding', encoding], { input });
        expect((await cli([words[0]!, 'sql', 'SELECT * FROM t'])).stdout).toContain('山田');
      }
    },
  );

  test.each(['k,v\r\n\0a,"\n\0"\r\n', 'k,v\na,b\0c\n'])('is not a later NUL: %j', async (input) => {
    expect((await cli([newDirectory(), 'import', '-'], { input })).status).toBe(0);
  });

  test.each([
    ['csv', ['import', '-', '--table=t']],
    ['sql', ['sql']],
  ])('is accepted in a piped %s export', async (format, words) => {
    const [source, copy] = [newDirectory(), newDirectory()];
    await cli([source, 'sql', 'CREATE TABLE t ("a\0b" TEXT); INSERT INTO t VALUES (char(0))']);
    const exportOf = (data: string) => cli([data, 'export', '--table=t', '--format', format]);
    const { stdout: input } = await exportOf(source);
    expect(input).toContain('a\0b');
    expect((await cli([copy, ...words], { input })).status).toBe(0);
    expect((await exportOf(copy)).stdout).toContain(format === 'sql' ? input : '\r\n\0\r\n');
  });
});

describe('sql', () => {
  test('loads a piped dump that exceeds one transaction', async () => {
    const inserts = `INSERT INTO notes VALUES(NULL,'${'x'.repeat(500)}');\n`.repeat(50);
    const input = DUMP.replace('PRAGMA writable', `${inserts}$&`);
    const words = [newDirectory(), 'sql', '--transaction-bytes-max', '10K'];
    expect((await cli(words, { input })).stderr).toMatch(/"touch".*and 52 rows/s);
  });

  test('runs a migration that starts like a dump in one transaction', async () => {
    const directory = newDirectory();
    await cli([directory, 'sql', 'CREATE TABLE t (a INT UNIQUE)']);
    const migrate = (last: number) =>
      cli([directory, 'sql'], {
        input: `${DUMP_HEADER}CREATE TABLE u (a);\nINSERT INTO t VALUES(1);\nINSERT INTO t VALUES(${last});\nCOMMIT;\n`,
      });
    expect((await migrate(1)).stderr).toContain('rolled back');
    expect(await migrate(2)).toMatchObject({ status: 0, stderr: '' });
  });

  test('keeps a PRAGMA, and runs savepoints and deferred checks', async () => {
    const directory = newDirectory();
    const run = (input: string) => cli([directory, 'sql'], { input });
    await run(
      'CREATE TABLE t (a INT PRIMARY KEY, b INT REFERENCES t DEFERRABLE INITIALLY DEFERRED)',
    );
    const script =
      'BEGIN; INSERT INTO t VALUES (1, 2); SAVEPOINT s; DELETE FROM t; ROLLBACK TO s; COMMIT';
    expect((await run(script)).stderr).toContain('FOREIGN KEY');
    await run(`PRAGMA foreign_keys = OFF; ${script}`);
    expect(await csvOf(directory, 'SELECT * FROM t')).toBe('a,b\r\n1,2\r\n');
  });

  test('shows an index whose build was interrupted', async () => {
    const directory = newDirectory();
    await cli([directory, 'sql', 'CREATE TABLE t (a INT); INSERT INTO t VALUES (1)']);
    const { transact } = Database.prototype;
    using spy = vi.spyOn(Database.prototype, 'transact');
    spy.mockImplementationOnce(transact).mockRejectedValue(new Error('power failure'));
    await cli([directory, 'sql', 'CREATE UNIQUE INDEX i ON t (a)']);
    expect((await cli([directory, 'sql', '.schema'])).stdout).toMatch(
      /INDEX "i" .*; -- unfinished/,
    );
  });

  test.each(['%', 'BEGIN; %; COMMIT'])(
    'EXPLAIN gives advice only on a terminal: %s',
    async (form) => {
      const directory = newDirectory();
      await cli([directory, 'sql', 'CREATE TABLE t (a INT)']);
      const words = [directory, 'sql', form.replace('%', 'EXPLAIN SELECT * FROM t WHERE a = 1')];
      const { stdout, stderr } = await cli(words, { isTTY: true });
      expect(stderr).toMatch(/^hint: .*\n {2}CREATE INDEX .*;\n$/);
      expect(await cli(words)).toEqual({ status: 0, stdout, stderr: '' });
      expect((await cli([...words, '--json'], { isTTY: true })).stderr).toBe('');
    },
  );

  test('lists views', async () => {
    const input = 'CREATE VIEW v AS SELECT 1;\n.tables\n.schema v\n';
    const { stdout } = await cli([newDirectory(), 'sql'], { input });
    expect(stdout).toBe('v\nCREATE VIEW "v" AS SELECT 1;\n');
  });

  test.each(['memory', 'write', 'value', 'transaction'])(
    'an error names --%s-bytes-max',
    async (name) => {
      const flag = `--${name}-bytes-max`;
      const script =
        'CREATE TABLE t (a TEXT); INSERT INTO t VALUES (hex(zeroblob(30000))) RETURNING *';
      expect((await cli([newDirectory(), 'sql', script, flag, '50K'])).stderr).toContain(
        `raise ${flag}`,
      );
      expect(await cli([newDirectory(), 'sql', script, flag, '1M'])).toMatchObject({ status: 0 });
    },
  );
});

test('a CSV export escapes formulas in names and text, but not numbers', async () => {
  const directory = newDirectory();
  const script = `CREATE TABLE t ("=a", b);
    INSERT INTO t VALUES ('=1+1', -1e-7), ('x;@y', 2.0), ('', NULL), (X'0A', -9007199254740993)`;
  await cli([directory, 'sql', script]);
  const file = join(scratch(), 't.csv');
  expect((await cli([directory, 'export', file, '--table', 't'])).stderr).toContain('4 rows');
  expect(readFileSync(file, 'utf8')).toBe(
    `\ufeff'=a,b\r\n'=1+1,-1e-7\r\n"x;@y",2.0\r\n"",\r\nX'0A',-9007199254740993\r\n`,
  );
  expect(await csvOf(directory, 'SELECT b FROM t LIMIT 0')).toBe('b\r\n');
  expect((await cli([directory, 'export', '--query', 'DELETE FROM t'])).stderr).toContain(
    'one SELECT',
  );
});
