// Tests the sql command, and the import and export of tables.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { DUMP } from '../engine/sql/api/sqlite-sample.ts';
import { scratch } from './ferrisdb.ts';
import { cli, fileWith, numberedRows } from './in-process.ts';
import { fingerprintOf, startCluster } from './servers.ts';

const SHOP = `CREATE TABLE items (id INTEGER PRIMARY KEY, name TEXT UNIQUE, price REAL);
  INSERT INTO items (name, price) VALUES ('tea', 2), ('緑茶', NULL)`;

const newDirectory = () => join(scratch(), 'data');

async function shop(): Promise<string> {
  const directory = newDirectory();
  expect(await cli([directory, 'sql', SHOP])).toMatchObject({ stderr: 'ok\n2 rows changed\n' });
  return directory;
}

async function rowsOf(database: string, query: string): Promise<unknown[]> {
  const { stdout, stderr } = await cli([database, 'sql', query, '--json']);
  expect(stderr).toBe('');
  return stdout
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

describe('sql', () => {
  test('prints an aligned table, and a query does not modify the directory', async () => {
    const directory = await shop();
    const before = fingerprintOf(directory);
    expect((await cli([directory, 'sql', 'SELECT * FROM items'])).stdout).toBe(
      'id  name  price\n--  ----  -----\n1   tea   2.0\n2   緑茶  NULL\n',
    );
    expect((await cli([directory, 'sql', 'SELECT id FROM items LIMIT 0'])).stdout).toBe('id\n--\n');
    expect(fingerprintOf(directory)).toEqual(before);
  });

  test('a query does not create a database, but a directory may be named sql or load', async () => {
    const cwd = scratch();
    expect(await cli(['data', 'sql', 'SELECT 1'], { cwd })).toMatchObject({ status: 2 });
    expect(existsSync(join(cwd, 'data'))).toBe(false);
    for (const name of ['sql', 'load'])
      expect(await cli([name, 'put', 'a', '1'], { cwd })).toMatchObject({ status: 0 });
  });

  test('--json prints every value exactly', async () => {
    const script = `SELECT 9007199254740993 AS a, -9e999 AS a, X'00FF' AS "1", NULL AS n;
      INSERT INTO items (name) VALUES ('jam')`;
    expect((await cli([await shop(), 'sql', script, '--json'])).stdout).toBe(
      '{"a":9007199254740993,"a_2":-9e999,"1":{"hex":"00ff"},"n":null}\n{"changes":1,"lastInsertId":3}\n',
    );
  });

  test('a piped script stops at its first error, and marks the place', async () => {
    const directory = await shop();
    const input = `-- it's a comment;\nUPDATE items SET name = 'a;\r\n.b' /* ; */ WHERE id = 1;
      SELECT 1; SELECT '茶', nme FROM items;\nDELETE FROM items;`;
    const { status, stderr } = await cli([directory, 'sql'], { input });
    expect(status).toBe(2);
    expect(stderr).toMatch(/\(line 4, column 29\)\n {2}SELECT '茶', nme FROM items\n {15}\^\n$/);
    expect(await rowsOf(directory, 'SELECT name FROM items WHERE id = 1')).toEqual([
      { name: 'a;\r\n.b' },
    ]);
    const json = await cli([directory, 'sql', '\nSELEC', '--json']);
    expect(JSON.parse(json.stderr).error).toMatchObject({
      code: 'FERRIS_SQL_SYNTAX',
      line: 2,
      column: 1,
    });
  });

  test('control characters in values, names and errors do not reach a terminal', async () => {
    const script = `CREATE TABLE "\x1b[2J" ("\x07" TEXT DEFAULT '\x1b]0;x\x9b');
      INSERT INTO "\x1b[2J" DEFAULT VALUES RETURNING *;\n.tables\n.schema\nSELECT "\x1b[31m" FROM x\x9b`;
    for (const flags of [[], ['--json']]) {
      const { stdout, stderr } = await cli([newDirectory(), 'sql', script, ...flags], {
        isTTY: true,
      });
      expect(stdout).toContain('[2J');
      expect(stdout + stderr).not.toMatch(/[^\P{Cc}\n]/u);
    }
  });

  test('the statements between BEGIN and COMMIT take effect together or not at all', async () => {
    const directory = await shop();
    const run = (input: string) => cli([directory, 'sql'], { input });
    const update = 'BEGIN; UPDATE items SET price = 9;';
    expect((await run(`${update}\nUPDATE items SET name = 'x'; COMMIT;`)).stderr).toMatch(
      /line 2.*rolled back/,
    );
    expect((await run(update)).stderr).toContain('ended before COMMIT');
    expect(await run(`${update} ROLLBACK;`)).toMatchObject({ status: 0 });
    expect(await rowsOf(directory, 'SELECT sum(price) AS n FROM items')).toEqual([{ n: 2 }]);
    expect(await rowsOf(directory, `${update} SELECT sum(price) AS n FROM items; COMMIT`)).toEqual([
      { changes: 2 },
      { n: 18 },
    ]);
  });

  test('the prompt joins lines, continues after an error, and never commits half a transaction', async () => {
    vi.stubEnv('FERRISDB_HISTORY', join(scratch(), 'history'));
    onTestFinished(() => void vi.unstubAllEnvs());
    const lines = ['.tables', '.nope', 'BEGIN;', 'DELETE FROM items;', 'oops;', 'COMMIT;'];
    const input = [...lines, 'SELECT name', 'FROM items;', '.schema items', '.quit', ''].join('\n');
    const { status, stdout, stderr } = await cli([await shop(), 'sql'], { input, isTTY: true });
    expect(status).toBe(0);
    expect(stdout).toMatch(/items\n.*\ntea\n.*CREATE TABLE "items"/s);
    expect(stderr).toMatch(/unknown command ".nope".*nothing was written/s);
  });
});

describe('import --table', () => {
  test('reads what a spreadsheet saves', async () => {
    const text =
      '\ufeffOrders;;;;\r\nid;zip;total;Total;\r\n1;02134;1.50;1,50;\r\n;;;;\r\n2;;;"a\r\nb";\r\n';
    const directory = newDirectory();
    const file = fileWith('orders.csv', Buffer.from(text, 'utf16le'));
    const { stderr } = await cli([directory, 'import', file, '--table', 'orders']);
    expect(stderr).toContain('(id INTEGER, zip TEXT, total REAL, Total_2 TEXT)');
    expect(stderr).toContain('column 4, "Total", is named "Total_2"');
    expect(await rowsOf(directory, 'SELECT * FROM orders')).toEqual([
      { id: 1, zip: '02134', total: 1.5, Total_2: '1,50' },
      { id: 2, zip: '', total: null, Total_2: 'a\r\nb' },
    ]);
  });

  test('names the flags that settle a number format, and follows them', async () => {
    const directory = newDirectory();
    const input = 'item;qty;price\na;3;k.A.\nb;1.500;12\n';
    const { stderr } = await cli([directory, 'import', '-', '--table', 'guess'], { input });
    expect(stderr).toMatch(/row 2, column "qty": "1.500" is ambiguous.*1500, pass --decimal ","/);
    const words = [directory, 'import', '-', '--table', 'guess', '--decimal', ','];
    expect((await cli(words, { input })).stderr).toMatch(
      /row 1, column "price": .* pass --missing k.A./,
    );
    const flags = ['--table', 't', '--decimal', ',', '--missing', 'k.A.'];
    const settled = await cli([directory, 'import', '-', ...flags], { input });
    expect(settled.stderr).not.toContain('warning');
    expect(await rowsOf(directory, 'SELECT qty, price FROM t')).toEqual([
      { qty: 3, price: null },
      { qty: 1500, price: 12 },
    ]);
  });

  test('takes a pipe without a header, column types and more rows', async () => {
    const directory = newDirectory();
    const words = [directory, 'import', '-', '--table', 't', '--header', '0'];
    await cli([...words, '--text', 'column2'], { input: '1,1.10\n2,1.1\n' });
    await cli([...words, '--append'], { input: '3,1.20\n' });
    expect(await rowsOf(directory, 'SELECT column2 AS v FROM t')).toEqual(
      ['1.10', '1.1', '1.20'].map((v) => ({ v })),
    );
  });

  test.each([
    ['a,b\n1,2\n3,4\n5,6,7\n', [], 'line 4: the row has 3 cells'],
    [`${numberedRows(600)}5,x\n`, ['--primary-key', 'id'], 'nothing was imported'],
    ['[{"a":1}]', [], '--table needs CSV or TSV'],
    ['a,b\n1,2\n', ['--key', 'a'], 'cannot be used with'],
  ])('failure %# leaves no table', async (input, flags, message) => {
    const directory = await shop();
    const { stderr } = await cli([directory, 'import', '-', '--table', 't', ...flags], { input });
    expect(stderr).toContain(message);
    expect((await cli([directory, 'sql', '.tables'])).stdout).toBe('items\n');
  });
});

test('a dump of a directory loads into a cluster, which dumps the same script', {
  tags: 'extended',
}, async () => {
  const directory = await shop();
  const file = join(scratch(), 'shop.sql');
  await cli([directory, 'import', '-', '--table', 'rows'], { input: numberedRows(1200) });
  expect(await cli([directory, 'export', file])).toMatchObject({ status: 0 });
  const input = readFileSync(file, 'utf8');
  const { flag } = await startCluster(1);
  expect(await cli([flag, 'sql'], { input })).toEqual({ status: 0, stdout: '', stderr: '' });
  expect((await cli([flag, 'export', '--format', 'sql'])).stdout).toBe(input);
  await cli([flag, 'import', '-', '--table', 'rows', '--append'], { input: numberedRows(3) });
  expect(await rowsOf(flag, 'SELECT id FROM "rows"')).toHaveLength(1203);
  expect((await cli([flag, 'load', '-'], { input: DUMP })).stderr).toContain('and 2 rows');
  expect((await cli([flag, 'export', '--dialect', 'postgresql'])).stdout).toContain('bigint');
  expect((await cli([flag, 'export', 'x.csv', '--dialect', 'sqlite'])).stderr).toContain(
    '--format sql',
  );
});
