import { expect, onTestFinished, test } from 'vitest';
import { memoryFiles, open } from '../../../../engine/index.ts';
import { importCsv, type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { columnNames, planImport } from '../../../../engine/sql/transfer/import-plan.ts';
import { emptySql } from './transfer-sample.ts';

const numbered = (count: number) => [['id'], ...Array.from({ length: count }, (_, i) => [`${i}`])];

test.each([
  [['1', '-20', '', '9223372036854775807', '-9223372036854775808'], 'INTEGER'],
  [
    ['1', '1.50', '-0.25', '6.02e+23', '1E-05', '0.30000000000000004', '0.10000000000000001'],
    'REAL',
  ],
  [['1', '007'], 'TEXT'],
  [['9223372036854775808'], 'TEXT'],
  [['9007199254740993', '0.5'], 'TEXT'],
  [['0.1234567890123456789'], 'TEXT'],
  [['', ''], 'TEXT'],
  ...['+1', '2E10', '1e+999', '1e-999', '00.5', '0x10', 'NaN'].map((cell): [string[], string] => [
    [cell],
    'TEXT',
  ]),
])('the cells %j make a column of type %s', (cells, type) => {
  const { columns } = planImport('t', [['a'], ...cells.map((cell) => [cell])]);
  expect(columns).toEqual([{ name: 'a', type }]);
});

test('a header with too many columns is refused as such', async () => {
  const header = Array.from({ length: 2001 }, (_, index) => `c${index}`);
  await expect(importCsv(await emptySql(), 't', [header])).rejects.toThrow(
    /FERRIS_TOO_LARGE.*2001 columns.*at most 2000/,
  );
  expect(planImport('t', [header.slice(1)]).columns).toHaveLength(2000);
});

test('every column gets a distinct name, and a name that is given is never taken away', () => {
  const header = ['\ufeffa', 'A', 'a_2', '', 'column4', 'two\r\nlines', 'a'];
  expect(columnNames(header)).toEqual([
    'a',
    'A_3',
    'a_2',
    'column4_2',
    'column4',
    'two lines',
    'a_4',
  ]);
});

test('odd names and cells arrive unchanged', async () => {
  const sql = await emptySql();
  const header = ['zip', 'select', 'a"); DROP TABLE t; --', '__proto__', 'rowid'];
  await importCsv(sql, 'my "table"', [
    header,
    ['02134', '9007199254740993', "'); DROP TABLE t; --", '1.50', 'a\0b'],
    ['', '', '', '2', '', ''],
    ['10001'],
  ]);
  expect(await sql.query('SELECT * FROM "my ""table"""')).toMatchObject({
    columns: header,
    rows: [
      ['02134', 9007199254740993n, "'); DROP TABLE t; --", 1.5, 'a\0b'],
      ['', null, '', 2, ''],
      ['10001', null, '', null, ''],
    ],
  });
});

test('the last row of a long source decides the type too', async () => {
  const sql = await emptySql();
  const result = await importCsv(sql, 't', async function* () {
    yield* numbered(1200);
    yield ['007'];
  });
  expect(result).toEqual({ columns: [{ name: 'id', type: 'TEXT' }], rows: 1201 });
  expect(await sql`SELECT count(DISTINCT id) AS n FROM t`).toEqual([{ n: 1201 }]);
});

test('a wide table and large cells fit in their batches', { tags: 'extended' }, async () => {
  const sql = await emptySql();
  const wide = Array.from({ length: 1000 }, (_, index) => `${index}`);
  expect(await importCsv(sql, 'wide', new Array(8).fill(wide))).toMatchObject({ rows: 7 });
  const large = [['text'], ...new Array(120).fill(['x'.repeat(90_000)])];
  expect(await importCsv(sql, 'large', large)).toMatchObject({ rows: 120 });
});

test('a failed import leaves no table', async () => {
  const sql = await emptySql();
  const once = numbered(3).values();
  await expect(
    importCsv(sql, 't', [...numbered(700), ['5']], { primaryKey: ['id'] }),
  ).rejects.toThrow(/^FERRIS_SQL_CONSTRAINT: in rows 501 to 701: .*\(nothing was imported\)$/);
  await expect(importCsv(sql, 't', [['a'], ['1', '2']])).rejects.toThrow('row 1 has 2 cells');
  await expect(importCsv(sql, 't', [['a'], [1 as never]])).rejects.toThrow('array of strings');
  await expect(importCsv(sql, 't', 'a,b' as never)).rejects.toThrow('array of rows');
  await expect(importCsv(sql, 't', [])).rejects.toThrow('no header');
  await expect(importCsv(sql, 't', () => once)).rejects.toThrow('3 rows at first, and then 0');
  await expect(importCsv(sql, 't', [['a']], { types: { b: 'TEXT' } })).rejects.toThrow('no column');
  await expect(sql`SELECT * FROM t`).rejects.toThrow('no such table');
});

test('an existing table is changed only by append, which reports how far it got', async () => {
  const sql = await emptySql();
  await sql`CREATE TABLE t (note TEXT DEFAULT 'none', ID INTEGER PRIMARY KEY)`;
  await expect(importCsv(sql, 't', numbered(1))).rejects.toThrow('already exists');
  await expect(importCsv(sql, 't', [['x']], { append: true })).rejects.toThrow('no column "x"');
  await expect(importCsv(sql, 't', [...numbered(700), ['x']], { append: true })).rejects.toThrow(
    '(the first 500 rows were appended)',
  );
  expect(await sql`SELECT count(*) AS n, max(note) AS note FROM t`).toEqual([
    { n: 500, note: 'none' },
  ]);
});

test('the table of an import that never finishes rejects queries until it is dropped', async () => {
  const db = await open({ files: memoryFiles() });
  onTestFinished(() => db.close());
  await new Promise<void>((resolve) => {
    const onProgress = () => new Promise<void>(() => resolve());
    void importCsv(sqlDatabase(db), 't', numbered(501), { onProgress });
  });
  const sql = sqlDatabase(db);
  const incomplete = /is incomplete.*DROP TABLE "t"/;
  await expect(sql`SELECT count(*) FROM t`).rejects.toThrow(incomplete);
  for (const append of [false, true])
    await expect(importCsv(sql, 't', numbered(1), { append })).rejects.toThrow(incomplete);
  await sql`DROP TABLE t`;
  await importCsv(sql, 't', numbered(1));
  expect(await sqlDatabase(db)`SELECT * FROM t`).toEqual([{ id: 0 }]);
});

test('an import through a connection stays in its transaction', async () => {
  const connection = (await emptySql()).connect();
  await connection`BEGIN`;
  await importCsv(connection as unknown as SqlDatabase, 't', numbered(1));
  await connection`ROLLBACK`;
  await expect(connection`SELECT * FROM t`).rejects.toThrow('no such table');
});
