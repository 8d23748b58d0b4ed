// Tests how a CSV import reads decimal marks, thousands separators and missing values.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { type ImportCsvOptions, importCsv } from '../../../../engine/sql/index.ts';
import { planImport } from '../../../../engine/sql/transfer/import-plan.ts';
import { emptySql } from './transfer-sample.ts';

/** Splits rows at `|` and cells at `;`, and adds the header. */
function rowsOf(text: string): string[][] {
  return `a;b|${text}`.split('|').map((line) => line.split(';'));
}

const NONE = /^$/;

test.each<[text: string, options: ImportCsvOptions, columnA: unknown[], warnings: RegExp]>([
  ['9,50|12,25', {}, [9.5, 12.25], NONE],
  ['3;9,50|1.500;12,25', {}, [3, 1500], NONE],
  ['1,500;9.50', {}, [1500], NONE],
  ['1 500|7', {}, [1500, 7], NONE],
  ['9,007,199,254,740,993', {}, [9007199254740993n], NONE],
  ['1.125|3', {}, [1.125, 3], NONE],
  ['-.17|.04|***', {}, [-0.17, 0.04, null], /"\*{3}" was read as NULL/],
  ['+12|-5|+0', {}, [12, -5, 0], NONE],
  ['+5257,28|+50,00', {}, [5257.28, 50], NONE],
  ['+12', { types: { a: 'INTEGER' } }, [12], NONE],
  ['+4420794600|+15551234', {}, ['+4420794600', '+15551234'], NONE],
  ['+33 612 345 678', {}, ['+33 612 345 678'], NONE],
  ['+07|-5', {}, ['+07', '-5'], NONE],
  ['9.5|9.50', {}, [9.5, 9.5], NONE],
  ['9.1|9.10|4.99', {}, [9.1, 9.1, 4.99], NONE],
  ['1.1|1.10|1.2', {}, ['1.1', '1.10', '1.2'], /1.10 differs from 1.1.*set decimal/],
  ['3.9|3.10', {}, ['3.9', '3.10'], /3.10 differs/],
  ['1.1|1.10', { decimal: '.' }, [1.1, 1.1], NONE],
  ['9007199254740993|0.5', {}, ['9007199254740993', '0.5'], /"0.5" is a number, but REAL cannot/],
  ['0,1234567890123456789', {}, ['0,1234567890123456789'], /is a number, but REAL cannot/],
  ['1e-400', {}, ['1e-400'], /is a number, but REAL cannot/],
  ['1.5|02.5', {}, ['1.5', '02.5'], /is not a plain number/],
  ['1.500', { decimal: ',' }, [1500], NONE],
  ['1.500', { decimal: '.' }, [1.5], NONE],
  ['1.500|0.25', {}, [1.5, 0.25], NONE],
  ['1.500;0.25', {}, [1.5], NONE],
  ['52.52;9,50', { decimal: ',' }, [52.52], /"52.52" has a decimal point.*as text/],
  ['1.234,50;1.10', {}, [1234.5], NONE],
  ['1,2;0.25', {}, ['1,2'], /if it is a number, set decimal: ","/],
  ['1.500;1,2', { delimiter: ',' }, [1.5], /"1,2" may be a code or a list/],
  ['1,5|2.5', {}, ['1,5', '2.5'], /row 2.*one format/],
  ['$5|$1,200.50', {}, ['$5', '$1,200.50'], /without units/],
  ['600 123 456', {}, ['600 123 456'], /may be a code/],
  ['02134;01.02.2024|10001;10.0.0.1', {}, ['02134', '10001'], NONE],
  ['n/a|15.75|-', {}, [null, 15.75, null], /"n\/a" was read as NULL/],
  ['NA;NA|DE;NA', {}, ['NA', 'DE'], NONE],
  ['1|2|tbd', {}, ['1', '2', 'tbd'], /row 3.*set missing: \["tbd"\]/],
  ['1|x|x|x', {}, ['1', 'x', 'x', 'x'], /set missing/],
  ['1|#DIV/0!', {}, ['1', '#DIV/0!'], /set missing/],
  ['1|NA', { missing: [] }, ['1', 'NA'], /not a number/],
  ['1|-999', { missing: ['-999'] }, [1, null], NONE],
  ['NA|DE', { missing: ['NA'] }, [null, 'DE'], NONE],
  ['NA|DE', { missing: ['NA'], types: { a: 'TEXT' } }, ['NA', 'DE'], NONE],
  ['1|NA', { primaryKey: ['a'] }, ['1', 'NA'], /"NA" cannot be NULL in a key/],
  ['1,1|1,10', { primaryKey: ['a'] }, ['1,1', '1,10'], /may be a code/],
])('%s with the options %j', async (text, options, columnA, expected) => {
  const sql = await emptySql();
  const { warnings = [] } = await importCsv(sql, 't', rowsOf(text), options);
  expect((await sql.query('SELECT a FROM t')).rows.flat()).toEqual(columnA);
  expect(warnings.join('\n')).toMatch(expected);
});

test.each<[text: string, options: ImportCsvOptions]>([
  ['3|1.500', {}],
  ['3|1,500', {}],
  ['1.125', { delimiter: ';' }],
  ['1.250;3,4', { delimiter: ';' }],
  ['1,250;3.4', { delimiter: ';' }],
  ['1.500;9,50', { types: { b: 'TEXT' } }],
  ['1.000|007', { types: { a: 'INTEGER' } }],
])('%s with the options %j is ambiguous, and creates no table', async (text, options) => {
  const sql = await emptySql();
  await expect(importCsv(sql, 't', rowsOf(text), options)).rejects.toThrow(
    /^FERRIS_INVALID_ARGUMENT.*is ambiguous; .*set decimal: ","/,
  );
  await expect(sql`SELECT * FROM t`).rejects.toThrow('no such table');
});

test.each(['en-US', 'en-IN', 'de-DE', 'de-CH', 'fr-FR', 'sv-SE'])(
  'numbers formatted for %s are read correctly or reported as ambiguous',
  (locale) => {
    const random = new Random(1);
    const { format } = new Intl.NumberFormat(locale);
    const decimal = format(0.5).includes(',') ? ',' : '.';
    const next = (): number => random.between(-99, 10 ** random.below(10)) / 10 ** random.below(4);
    for (let count = 0; count < 200; count++) {
      const numbers = Array.from({ length: random.between(1, 3) }, () => [next(), next()]);
      const rows = [['a', 'b'], ...numbers.map((row) => row.map(format))];
      const settled = planImport('t', rows, { decimal });
      expect(settled.inserts[0]!.parameters.map(Number)).toEqual(numbers.flat());
      expect(settled.warnings).toEqual([]);
      let guessed = settled;
      try {
        guessed = planImport('t', rows, { delimiter: ';' });
      } catch (error) {
        expect(String(error)).toContain('is ambiguous');
      }
      if (guessed.warnings.length === 0) expect(guessed.inserts).toEqual(settled.inserts);
    }
  },
);

test('append reads the same formats, and rejects an ambiguous cell', async () => {
  const sql = await emptySql();
  await sql`CREATE TABLE t (a INTEGER, b REAL)`;
  await importCsv(sql, 't', rowsOf('1.000;9,50|NA;1,00'), { append: true });
  expect(await sql`SELECT * FROM t`).toEqual([
    { a: 1000, b: 9.5 },
    { a: null, b: 1 },
  ]);
  await expect(importCsv(sql, 't', rowsOf('1,500'), { append: true })).rejects.toThrow(
    /"1,500" is ambiguous; for 1500, set decimal/,
  );
});

test.each([{ decimal: 'comma' }, { missing: 'NA' }, { missing: [0] }, { delimiter: 1 }])(
  'the option %j is rejected',
  async (options) => {
    const result = importCsv(await emptySql(), 't', rowsOf('1'), options as never);
    await expect(result).rejects.toThrow('FERRIS_INVALID_ARGUMENT');
  },
);

test('an import that a signal cancels fails with the AbortError', async () => {
  const onProgress = () => AbortSignal.abort().throwIfAborted();
  const importing = importCsv(await emptySql(), 't', rowsOf('1;2'), { onProgress });
  await expect(importing).rejects.toMatchObject({ name: 'AbortError' });
});

test.each([
  ['DECIMAL(10, 2)', '', null],
  ['BOOLEAN', 'true', null],
  ['DATETIME', '2024-05-01', null],
  ['DATETIME NOT NULL', '2024-05-01', ''],
  ['DATETIME PRIMARY KEY', '2024-05-01', ''],
  ['NVARCHAR', 'x', ''],
  ['', 'x', ''],
])('an empty cell appended to a %j column before %j is %j', async (type, other, b) => {
  const sql = await emptySql();
  await sql.exec(`CREATE TABLE t (a INTEGER, b ${type})`);
  await importCsv(sql, 't', rowsOf(`1;|2;${other}`), { append: true });
  expect(await sql`SELECT b FROM t WHERE a = 1`).toEqual([{ b }]);
});
