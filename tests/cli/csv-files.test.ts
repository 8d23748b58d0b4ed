// The SQL lab and the command line read the same CSV files alike, and both exports protect formulas.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { crc32 } from '../../engine/base/crc32.ts';
import type { ImportAction } from '../../src/labs/sql/actions.ts';
import type { CsvSettings } from '../../src/labs/sql/csv-settings.ts';
import { checksumsOf, readFiles } from '../../src/labs/sql/files.ts';
import { planCsv } from '../../src/labs/sql/run/csv.ts';
import { Sqlite } from '../support/sqlite.ts';
import { CLEAN, CSV_FORMS, ROWS } from './csv-forms.ts';
import { scratch } from './ferrisdb.ts';
import { cli, databaseWith, fileWith } from './in-process.ts';

type Contents = string | Buffer;

interface Outcome {
  /** Absent if the file was rejected. */
  readonly rows?: unknown[];
  readonly messages: string;
}

const choose = (name: string, contents: Contents) =>
  readFiles([new File([Buffer.from(contents)], name)], []);

/** SQLite runs the lab's statements, because the lab's cluster is slow to start. */
async function inLab(name: string, file: Contents, settings: CsvSettings = {}): Promise<Outcome> {
  using sqlite = new Sqlite();
  try {
    const { action, contents } = await choose(name, file);
    const plan = planCsv('t', contents as Uint8Array, { ...(action as ImportAction), ...settings });
    sqlite.exec(plan.create);
    for (const { text, parameters } of plan.inserts) sqlite.query(text, parameters);
    return { rows: sqlite.objects('SELECT * FROM t'), messages: plan.warnings.join('\n') };
  } catch (error) {
    return { messages: (error as Error).message };
  }
}

async function inCli(name: string, file: Contents, settings: CsvSettings = {}): Promise<Outcome> {
  const flags = Object.entries(settings).map(([flag, value]) =>
    value === false ? `--no-${flag}` : `--${flag}=${value}`,
  );
  const data = join(scratch(), 'data');
  const result = await cli([data, 'import', fileWith(name, file), '--table=t', '--json', ...flags]);
  if (result.status !== 0) return { messages: JSON.parse(result.stderr).error.message };
  const { stdout } = await cli([data, 'sql', 'SELECT * FROM t', '--json']);
  const rows = stdout
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
  return { rows, messages: JSON.parse(result.stdout).warnings.join('\n') };
}

const latin1 = (text: string) => Buffer.from(text, 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const ONE_ROW = [{ a: 1, b: 2 }];

const FILES: [name: string, file: Contents, rows: unknown[] | undefined, message: RegExp][] = [
  ['spaces.csv', 'a, b\n1, 2\n', ONE_ROW, /^$/],
  ['padded.csv', 'a,b,,\n1,2,,\n\n', ONE_ROW, /^$/],
  ['formula.csv', "'=a\n'=1+1\n", [{ '=a': '=1+1' }], /^$/],
  ['title.csv', 'Report\na,b\n1,2\n', ONE_ROW, /skipped 1 line above the table/],
  [
    'cyrillic.csv',
    utf16('имя\nИван\n'),
    undefined,
    /line 1: the text has a NUL.*encoding.*utf-16le;/i,
  ],
  ['zero.csv', 'a,b\r\n\0,\0\0\r\n', [{ a: '\0', b: '\0\0' }], /^$/],
  ['empty-rows.csv', 'a,b\n,\n1,2\n,\n', ONE_ROW, /skipped 2 empty rows, first on line 2/],
  ['short.csv', 'a,b\n1,2\n3\n', [...ONE_ROW, { a: 3, b: null }], /fewer cells.*line 3/],
  ['twice.csv', 'a,a\n1,2\n', [{ a: 1, a_2: 2 }], /is named "a_2"/],
  ['sum.csv', 'a,b\nTotal,2\n', [{ a: 'Total', b: 2 }], /^$/],
  ['commas.tsv', 'a,b\tc\nx,y\t1\n', [{ 'a,b': 'x,y', c: 1 }], /^$/],
  ['spaced-quote.csv', 'a,b\n1, "x, ""y"""\n', [{ a: 1, b: 'x, "y"' }], /^$/],
  ['inner-quote.csv', 'a,b\n1, "x" y\n', [{ a: 1, b: '"x" y' }], /^$/],
  ['quoted-spaces.csv', 'a,b\n" 1 "," pw "\n', [{ a: 1, b: ' pw ' }], /^$/],
  ['quoted-blank.csv', 'a\nx\n""\n', [{ a: 'x' }, { a: '' }], /^$/],
  ['comments.csv', `${'# wind, rain\n'.repeat(600)}a,b\n1,2\n`, ONE_ROW, /skipped 600 lines/],
  ['preamble.csv', `${'note\n'.repeat(60)}a,b\n1,2\n`, ONE_ROW, /skipped 60 lines/],
  ['numpy.csv', '# a,b\n1,2\n', [{ '# a': 1, b: 2 }], /^$/],
  ['comma-title.csv', 'Visitors, all shops\n\na,b\n1,2\n', ONE_ROW, /skipped 2 lines/],
  ['account.csv', 'Account,12345\n\na,b\n1,2\n', ONE_ROW, /skipped 2 lines/],
  ['gap.csv', 'a,b\n\n1,2\n', ONE_ROW, /^$/],
  ['titled-rows.csv', 'Log\n7,x\n', [{ column1: 7, column2: 'x' }], /skipped 1 line/],
  [
    'two-tables.csv',
    `a,b\n${'1,2\n'.repeat(3)}\nc,d,e\n${'1,2,3\n'.repeat(5)}`,
    undefined,
    /line 6/,
  ],
  ['narrow-header.csv', 'a,b\nx,y,1\nz,w,2\n', undefined, /could start here or on line 2/],
  ['bank.csv', 'a,b\nx,"-2,56"\n', [{ a: 'x', b: -2.56 }], /^$/],
  ['thousands.csv', 'a,b\n"1,500",1.250\n', [{ a: 1500, b: 1.25 }], /^$/],
  ['marked.csv', 'a;b\n"1.500";2\n', [{ a: '1.500', b: 2 }], /is ambiguous, so the column is TEXT/],
  ['all-quoted.csv', '"a";"b"\n"1.500";"2"\n', undefined, /is ambiguous; for 1.5/],
  ['utf32.csv', latin1('\xff\xfe\0\0a\0\0\0'), undefined, /is UTF-32 text/],
  ['unclosed.csv', 'a,b\n1,"2\n', undefined, /line 2: a quoted cell is never closed/],
  ['wide.csv', 'a,b\n1,2\n1,2\n1,2,3\n', undefined, /line 4: the row has 3 cells/],
  ['blank.csv', ',,\n', undefined, /no header/],
  ['book.xlsx', 'PK\x03\x04\0\0', undefined, /save it as "CSV UTF-8"/],
  ['rows.json', '[{"a":1,"b":2}]', undefined, /is json; convert it/i],
];

const DOUBTFUL: [kind: string, file: Contents, CsvSettings, message: RegExp][] = [
  [
    'UTF-16 lines after UTF-8',
    Buffer.concat([latin1(`a,b\r\n1,${'x'.repeat(60)}\r\n`), utf16('2,y\r\n3,z\r\n')]),
    {},
    /^line 3 may be garbled.*convert each part/,
  ],
  [
    'UTF-8 lines after UTF-16',
    Buffer.concat([utf16('\ufeffa\r\nx\r\n'), latin1('yy\r\n')]),
    {},
    /^line 3 may be garbled.*convert each part/,
  ],
  // Node's decoders lack the extensions of these two encodings.
  ['extended Korean', latin1('a\n\x8c\x63\n'), { encoding: 'euc-kr' }, /^line 2 may be garbled/],
  ['Hong Kong characters', latin1('a\n\x9d\xcc\n'), { encoding: 'big5' }, /^line 2 may be garbled/],
  [
    'rejected Korean',
    latin1('a\n\x98\xde\n'),
    { encoding: 'euc-kr' },
    /EUC-KR; save the file as UTF-8/,
  ],
];

const REMEDIES: [file: Contents, lab: string, cli: string, CsvSettings, rows: unknown[]][] = [
  [
    latin1('a\nZoë \x80\n'),
    'set Encoding to Windows-1252',
    'pass --encoding windows-1252',
    { encoding: 'windows-1252' },
    [{ a: 'Zoë €' }],
  ],
  [
    utf16('a\nZoë\n'),
    'set Encoding to UTF-16LE',
    'pass --encoding utf-16le',
    { encoding: 'utf-16le' },
    [{ a: 'Zoë' }],
  ],
  [
    utf16('a\nx\n').swap16(),
    'set Encoding to UTF-16BE',
    'pass --encoding utf-16be',
    { encoding: 'utf-16be' },
    [{ a: 'x' }],
  ],
  ['a\n"x" y\n', 'set Quotes to Off', 'pass --no-quotes', { quotes: false }, [{ a: '"x" y' }]],
  [
    'a,b|c\nx,y|1\n',
    'set Delimiter to Vertical bar',
    "pass --delimiter '|'",
    { delimiter: '|' },
    [{ 'a,b': 'x,y', c: 1 }],
  ],
  [
    'Rent,2000\nFood,5\n',
    'set Header line to 1',
    'pass --header 1',
    { header: 1 },
    [{ Rent: 'Food', 2000: 5 }],
  ],
  [
    'Account:,Checking\na,b\n1,2\n',
    'set Header line to 2',
    'pass --header 2',
    { header: 2 },
    ONE_ROW,
  ],
  [
    'a,b\nx,1\nTotal,1\n',
    'set Totals and notes to Keep',
    'pass --footer keep',
    { footer: 'keep' },
    [
      { a: 'x', b: 1 },
      { a: 'Total', b: 1 },
    ],
  ],
  [
    'a\n1.500\n',
    'set Decimal mark to Comma',
    'pass --decimal ","',
    { decimal: ',' },
    [{ a: 1500 }],
  ],
];

const HEADERLESS = [
  '1001,2024-03-04,12.50\n1002,2024-03-05,8.25\n',
  '03.02.2025;Bakery;03.02.2025;-4,20\n04.02.2025;Books;03.02.2025;-18,90\n',
  '1001,Ada,36\n1002,Alan,41\n',
  'k1,v1\nk2,v2\n',
  '7\n8\n9\n',
  'Ada,-36\nBo,41\n',
  'Ada,12.0\nBo,8.25\nCy,3\n',
  '2019,Ada\n2020,Bo\n',
  '1,NA,,x\n2,5,6,y\n3,7,8,z\n',
  'Ada;1,50\nBo;2,25\n',
  'user/bo,x\nuser/ada,y\n',
  'Bo,bo@example.org\nAda,ada@example.org\n',
];

const HEADER_OR_ROW = [
  '1,2,3\n4,5,6\n',
  'size,10,20,50,100\nsmall,5,3,4,1\n',
  '0,1\n0.53,0.22\n0.11,0.97\n',
  'Pending,-4.20\n2024-03-04,-8.25\n2024-03-05,1.00\n',
  'apple\tred\nlime\tgreen\nplum\tblue\n',
];

const FOOTERS = [
  'Total,2\n',
  ',\nGrand total,2\nSource: a survey,\n',
  '\nNotes\n1) Provisional, rounded, revised\n',
  'Source: a survey\n',
];

const WITH_HEADER = [
  'name,city\nAda,London\n',
  'q1,q2\n1,2\n',
  'country,2019,2020\nFR,5,1987\nDE,7,8\nIT,1,2\n',
  '2019,2020\n5,6\n',
  'name,2024-01,2024-02\nAda,5,6\n',
  'id,10,5\n1,7,8\n2,9,3\n',
  'name,1,2,3\nAda,5,3,4\nBo,1,2,9\nCy,4,4,4\n',
  'shop,2020,2015\nNorth,5,3\n',
  'country,2023\nFR,1\n',
  'team,1,2,3,4,5,6\nHawks,7,2,5,1,1,8\n',
  '"size","10","20"\nsmall,5,3\n',
  '#,Name\n1,Ada\n',
  '0,1,2\n5,3,4\n',
  ',0,1\n0,5,3\n1,2,7\n',
  'key\tvalue\nlime\tgreen\nplum\tblue\n',
  'Name\tAge\nada\t36\nbo\t41\n',
  'fruit\tcolor\napple\tred\nlime\tgreen\n',
];

/** R's `write.table` omits the name of the column of row names. */
const FROM_R = '"a"\t"b"\n"x"\t1\t2\n"y"\t3\t\n"z"\t5\t6\n"w"\t7\t8\n';

for (const read of [inLab, inCli]) {
  describe(read.name, { tags: read === inCli ? ['extended'] : [] }, () => {
    test.each(Object.entries(CSV_FORMS))('reads the form %s', async (name, file) => {
      expect((await read(name, file)).rows).toEqual(ROWS);
    });

    test.each(FILES)('reports how it read %s', async (name, file, rows, message) => {
      expect(await read(name, file)).toEqual({ rows, messages: expect.stringMatching(message) });
    });

    test.each(DOUBTFUL)('warns about %s', async (_, file, settings, message) => {
      expect((await read('a.csv', file, settings)).messages).toMatch(message);
    });

    test.each(HEADERLESS)('keeps every row of %j', async (file) => {
      expect((await read('a.csv', file)).rows).toHaveLength(file.split('\n').length - 1);
    });

    test.each(HEADER_OR_ROW)('asks whether %j has a header', async (file) => {
      const remedy = read === inLab ? 'set Header line to 0' : 'pass --header 0';
      expect(await read('a.csv', file)).toEqual({ messages: expect.stringContaining(remedy) });
      const { rows } = await read('a.csv', file, { header: 1 });
      expect((await read('a.csv', file, { header: 0 })).rows).toHaveLength(rows!.length + 1);
    });

    test.each(FOOTERS)('skips the footer %j only on request', async (footer) => {
      const file = `a,b\n1,2\n${footer}`;
      expect(await read('a.csv', file)).toEqual({
        messages: expect.stringContaining('may be a total or a note'),
      });
      expect((await read('a.csv', file, { footer: 'skip' })).rows).toEqual(ONE_ROW);
    });

    test.each([
      'a,b\nx,1\nTotal,1\ny,2\n',
      'a,b\nx,1\ny,2\nAda Lovelace,\n',
      'a,b\nx,1\ny,2\n\nAda Lovelace,3\n',
      'key,value\na,1\nb,2\ntotal,3\n',
    ])('%j has no footer', async (file) => {
      expect((await read('a.csv', file)).rows).toHaveLength(3);
    });

    test.each(WITH_HEADER)('accepts the header of %j', async (file) => {
      expect((await read('a.csv', file)).rows).toHaveLength(file.split('\n').length - 2);
    });

    test('a header can lack the name of the first column', async () => {
      const { rows } = await read('a.tsv', FROM_R);
      expect([rows?.length, rows?.[0]]).toEqual([4, { column1: 'x', a: 1, b: 2 }]);
      expect((await read('a.tsv', FROM_R.replaceAll('"', ''), { header: 1 })).rows).toEqual(rows);
      const padded = await read('a.csv', 'a,b\n1,2,\n', { header: 1 });
      expect(padded).toEqual({ rows: ONE_ROW, messages: '' });
      const ragged = await read('a.csv', 'a,b\n1,2,3\n1,2\n', { header: 1 });
      expect(ragged.messages).toContain('the row has 3 cells');
    });

    test('a byte-order mark overrides a legacy encoding', async () => {
      const outcome = await read('a.csv', '\ufeffa\nZoë\n', { encoding: 'windows-1252' });
      expect(outcome).toEqual({ rows: [{ a: 'Zoë' }], messages: '' });
    });

    test.each(REMEDIES)('remedy %# settles the file', async (file, field, flag, settings, rows) => {
      expect((await read('a.csv', file)).messages).toContain(read === inLab ? field : flag);
      expect(await read('a.csv', file, settings)).toEqual({ rows, messages: '' });
    });
  });
}

test.each([
  ['SELECT 1 AS "1", 2 AS "2"', ','],
  [`SELECT 'k2' AS k1, 'v2' AS v1`, ','],
  [`SELECT 'x|y' AS "a|b", 'z' AS c`, ','],
  [`SELECT 'x' AS a, 1 AS "2023" UNION ALL SELECT 'Total', 1`, ','],
  [`SELECT ' pw' AS a, char(9) || 'x' || char(160) AS b UNION ALL SELECT '', ''`, ','],
  ['SELECT 1 AS qty, 2 AS "2023" WHERE 0', ','],
  ['SELECT 1.125 AS a', ','],
  ['SELECT 1.125 AS a, 2 AS b', ';'],
  ['SELECT 1.125 AS a, 2 AS b', '\t'],
  [`SELECT '1.500' AS a UNION ALL SELECT '2.500'`, ','],
  [`SELECT '1,500' AS a`, ','],
  [`SELECT '1.125' AS a, 2 AS b UNION ALL SELECT 'Total', 2`, ';'],
  [`SELECT '1.125' AS a, 2 AS b`, ';'],
  [`SELECT '+1.500' AS a, '1,500' AS b`, '\t'],
  [`SELECT '# 1' AS "#", 'x' AS b UNION ALL SELECT '2', 'y'`, ','],
  [`SELECT '#' AS "# of items" UNION ALL SELECT 'y'`, ','],
])('the export of %s with %j imports without options', async (query, delimiter) => {
  const data = await databaseWith([['a', 'b']]);
  const { stdout, stderr } = await cli([
    data,
    'export',
    '--query',
    query,
    '--delimiter',
    delimiter,
  ]);
  using sqlite = new Sqlite();
  expect((await inLab('a.csv', stdout)).rows, stderr).toEqual(sqlite.objects(query));
});

test('the lab keeps the checksums of released links, and distinguishes legacy files', async () => {
  const checksum = async (file: Contents) => (await choose('a.csv', file)).action.checksum;
  for (const name of ['clean.csv', 'byte-order-mark.csv', 'utf16.csv'])
    expect(await checksum(CSV_FORMS[name]!)).toBe(crc32(Buffer.from(CLEAN)));
  expect(await checksum(latin1('a\né\n'))).not.toBe(await checksum(latin1('a\në\n')));
  const released = crc32(Buffer.from('a\n\uFFFD\n'));
  expect(checksumsOf(await choose('a.csv', latin1('a\né\n')))).toContain(released);
});

test('both exports protect formulas alike, and the lab restores the text', async () => {
  const values = ['=1+1', 'x;=1+1', 'x\t@y', 'x|-y', "'=1", '-5'];
  const entries = values.map((value, index) => [`k${index}`, value] as const);
  const data = await databaseWith(entries);
  const { stdout } = await cli([data, 'export', '--format', 'csv']);
  expect(stdout).toContain(`k0,'=1+1\r\nk1,"x;=1+1"\r\n`);
  await cli([data, 'import', '-', '--table', 't'], { input: stdout });
  expect((await cli([data, 'export', '--query', 'SELECT * FROM t'])).stdout).toBe(stdout);
  expect((await inLab('a.csv', stdout)).rows).toEqual(
    entries.map(([key, value]) => ({ key, value })),
  );
});
