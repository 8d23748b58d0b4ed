// Import of files in the forms that editors, spreadsheets and other programs produce.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { oneIn } from '../support/tiers.ts';
import { CLEAN, CSV_FORMS, ROWS } from './csv-forms.ts';
import { type Ended, scratch } from './ferrisdb.ts';
import { cli, contentsOf, databaseWith, fileWith, numberedRows } from './in-process.ts';

interface Imported extends Ended {
  readonly data: string;
  readonly entries: Record<string, string>;
}

/** Imports into a new database. `command` is a file name followed by flags. */
async function imported(command: string, contents: string | Buffer): Promise<Imported> {
  const [name = '', ...flags] = command.split(' ');
  const data = join(scratch(), 'data');
  const result = await cli([data, 'import', fileWith(name, contents), ...flags]);
  const lines = (await contentsOf(data)).split('\n').filter(Boolean);
  const entries = Object.fromEntries(lines.map((line) => Object.values(JSON.parse(line))));
  return { ...result, data, entries };
}

const FORMS: Record<string, string | Buffer> = {
  ...CSV_FORMS,
  'compressed.csv.gz': gzipSync(CLEAN),
  compressed: gzipSync(JSON.stringify(ROWS)),
  'leading-space.json': ' '.repeat(100) + JSON.stringify(ROWS),
  'lines.jsonl': ROWS.map((row) => JSON.stringify(row)).join('\n'),
  'list.json': JSON.stringify(ROWS),
  'indented.json': `\ufeff${JSON.stringify(ROWS, undefined, 2)}\n`,
  'one-after-the-other.json': ROWS.map((row) => JSON.stringify(row, undefined, 2)).join('\n'),
};

test.each(oneIn(4, Object.entries(FORMS)))(
  'imports %s from a file and a pipe',
  async (name, contents) => {
    const { entries, data } = await imported(name, contents);
    expect(entries).toEqual(Object.fromEntries(ROWS.map((row) => [row.id, JSON.stringify(row)])));
    const piped = scratch();
    await cli([piped, 'import', '-'], { input: singleBytes(contents) });
    expect(await contentsOf(piped)).toBe(await contentsOf(data));
  },
);

function singleBytes(contents: string | Buffer): Uint8Array[] {
  return Array.from(Buffer.from(contents), (byte) => Uint8Array.of(byte));
}

test.each(['\r\n', '\r'])('%j ends a row and is preserved inside quotes', async (ending) => {
  const { entries } = await imported('a.csv --value note', CLEAN.replaceAll('\n', ending));
  expect(entries).toEqual({ '007': `two${ending}coffees`, 8: 'said "soon"' });
});

test.each([
  ['csv', numberedRows(20_000).replace('id,text', 'key,value'), 'a,b\r"é","1\r\n""\\\r"\r\n', []],
  [
    'json',
    ' '.repeat(2000),
    '{"n":-1.5,"s":"]","r":[{"key":"é","value":"1\\r\\n\\"\\\\\\r"}]}',
    ['--path', 'r'],
  ],
])(
  '%s can be split between chunks at any byte',
  { tags: 'extended' },
  async (format, start, rest, flags) => {
    const data = scratch();
    const input = [Buffer.from(start), ...singleBytes(rest)];
    await cli([data, 'import', '-', '--format', format, ...flags], { input });
    expect((await cli([data, 'get', 'é', '--raw'])).stdout).toBe('1\r\n"\\\r');
  },
);

const WRAPPED = '{"count":2,"results":[{"id":"a"},{"id":"b"}],"next":null}';
const GEOJSON = '{"type":"FeatureCollection","features":[{"type":"F","properties":{"id":"a"}}]}';

const KEYS: [command: string, contents: string, keys: string[], message: string][] = [
  ['years.json', '[{"country":"FR","2023":10}]', ['FR'], '(key "country")'],
  ['places.tsv', 'city, state\tn\nAustin, TX\t1\n', ['Austin, TX'], 'delimiter "\\t"'],
  ['places --format tsv', 'a,b\tn\nc,d\t1\n', ['c,d'], 'key "a,b"'],
  ['one --format tsv', 'a,b\nc,d\n', ['c,d'], "pass --delimiter ','"],
  ['places --delimiter tab', 'a,b\tn\nc,d\t1\n', ['c,d'], 'delimiter "\\t"'],
  ['prices.csv', 'Name;Preis, netto\nTee;1,50\n', ['Tee'], 'delimiter ";"'],
  ['ragged.csv', 'id,tags,n\n1,a;b\n2,a;b,1\n3,a;b\n', ['1', '2', '3'], 'first on line 2'],
  ['series.csv', ',price\n0,12\n1,13\n', ['0', '1'], '2 rows'],
  ['names.csv', 'name\nA\nB\nC, Jr.\nD\n', ['A', 'B', 'C, Jr.', 'D'], 'line 4 contains ","'],
  ['last.csv', 'name\nA\nB\nC,D\n', ['A', 'B', 'C,D'], 'read as one column'],
  ['names.csv --delimiter none', 'a,b\nc,d\n', ['c,d'], 'key "a,b"'],
  ['notes.csv --header 4', 'a,b\na,b\na,b\nid;n\n1;2\n', ['1'], 'delimiter ";"'],
  ['title.csv', ',Report\nid,name\n1,a\n', ['1'], 'skipped 1 line'],
  ['years.csv', ',Sales\ncountry,2023\nFR,1\n', ['FR'], 'skipped 1 line'],
  ['short.csv', 'Title\nid,n\n1\n2,a\n3,b\n4\n', ['1', '2', '3', '4'], 'skipped 1 line'],
  ['report.csv', 'Title\nDate\n"id","n"\n', [], 'skipped 2 lines'],
  ['dynamo.csv', 'PK,SK,name\nu1,p,tea\n', ['u1'], '(key "PK", delimiter ",")'],
  ['units', '名前[x],n\na,1\n', ['a'], 'delimiter ","'],
  ['quotes.tsv --no-quotes', 'title\tn\n"Best" of 2024\t1\n', ['"Best" of 2024'], '1 row'],
  ['padding.csv', 'key,value\na,1\n,\n"",""\n', ['a'], '1 row'],
  ['headless.csv', '1,Ada\n2,Bo\n', ['1', '2'], 'the columns are numbered'],
  ['scan', 'a\t{"n":1}\nb\t{"m":2}\n', ['a', 'b'], '2 rows'],
  ['r.tsv --header 1', 'a\tb\nx\t1\t2\ny\t3\t4\n', ['x', 'y'], '2 rows'],
  ['header.csv', 'id,name\n', [], 'the table has no rows'],
  ['wrapped.json --path results', WRAPPED, ['a', 'b'], '2 rows'],
  ['pages.json --path d.1', '{"d":[0,[{"id":1}]]}{"d":[0,[{"id":2}]]}', ['1', '2'], '2 rows'],
  ['a.geojson --path features --key properties.id', GEOJSON, ['a'], 'key "properties.id"'],
  ['mongo.jsonl --key u/{_id.$oid}', '{"_id":{"$oid":"5f"}}', ['u/5f'], '1 row'],
  ['dotted.jsonl --key a.b', '{"a":{"b":1},"a.b":2}', ['2'], '1 row'],
  ['order.jsonl', '{"id":1,"n":"a"}\n{"n":"b","id":2}', ['1', '2'], 'key "id"'],
  ['long.json', '[{"id":12345678901234567890}]', ['12345678901234567890'], '1 row'],
  ['flags.jsonl --header 2', '{"id":1}', ['1'], '--header is ignored'],
];

test.each(KEYS)('chooses and reports the keys of %s', async (command, contents, keys, message) => {
  const { status, stderr, entries } = await imported(command, contents);
  expect(Object.keys(entries), stderr).toEqual(keys);
  expect(status).toBe(0);
  expect(stderr).toContain(message);
});

const NUMBERS = '{"id":"k","n":[1234567890.123456789012,1e400,1e-400,-0,12345678901234567891]}';

test.each([
  ['numbers.jsonl', NUMBERS, NUMBERS],
  ['spelling.jsonl', '{"id": "k", "n": [1.50, 1e3, "\\u00e9"]}', '{"id":"k","n":[1.5,1000,"é"]}'],
  ['accent.jsonl', '{"id":"k","s":"\\n\u0303"}', '{"id":"k","s":"\\n\u0303"}'],
  ['color.jsonl', '{"key":"k","value":{"hex":"ff0000","n":1}}', '{"hex":"ff0000","n":1}'],
  ['nested.jsonl --value doc', '{"id":"k","doc":{"b":1,"2":[]}}', '{"b":1,"2":[]}'],
  ['map.json --map', '{"k":{"hex":"ff"}}', '{"hex":"ff"}'],
  ['map.json --map --key value.id', '{"a":{"id":"k"}}', '{"id":"k"}'],
  ['spaces.csv', 'id,a,b\nk, x ," y "\n', '{"id":"k","a":"x","b":" y "}'],
  ['swapped.csv', 'value,key\norange,k\n', 'orange'],
  ['frame.csv', ',0,1\nk,a,b\n', '{"_1":"k","0":"a","1":"b"}'],
  ['a.csv --verbatim', "id,a,b\nk, e\u0301,'=1\n", '{"id":"k","a":" e\u0301","b":"\'=1"}'],
  ['a.jsonl --verbatim', '{"id": "k", "n": 1.50}', '{"id": "k", "n": 1.50}'],
])('stores the value of %s', async (command, contents, value) => {
  expect((await imported(command, contents)).entries).toEqual({ k: value });
});

const REJECTED: [command: string, contents: string | Buffer, message: string][] = [
  ['unclosed.csv', 'id,name\n1,a\n2,"b\n3,c\n', 'line 3: a quoted cell is never closed'],
  ['quotes.csv', 'id,name\n1,"a" b\n', 'line 2: text follows a closing quote'],
  ['wide.csv', 'id,name\n1,a\n2,b,c\n3,d\n', 'line 3: the row has 3 cells but the header has 2'],
  ['tie.csv', 'id,a|b\n1,x|y\n', "pass --delimiter '|'"],
  ['groups.csv', 'Goods,,Money\nsku,name,price\n7,a,1\n', 'pass --header 2'],
  ['total.csv', 'id,n\n1,5\nTotal,5\n', 'pass --footer skip'],
  ['keyless.csv', 'id,name\n1,a\n,b\n', 'line 3: the key column "id" is empty'],
  ['twice.csv', 'id,name,name\n1,a,b\n', 'line 1: two columns are named "name"'],
  ['windows.csv', Buffer.from('id,n\n1,José\n', 'latin1'), 'line 2: the text is not valid UTF-8'],
  ['book.xlsx', 'PK\u0003\u0004', 'save it as "CSV UTF-8"'],
  ['empty.csv', '', 'is empty'],
  ['cut.csv.gz', gzipSync(numberedRows(5000)).subarray(0, -4), 'truncated or damaged gzip'],
  ['comma.jsonl', '{"id":1}\n{"id":2 "name":"b"}\n', 'line 2: invalid JSON'],
  ['open.jsonl', '{"id":1}\n{"id":2\n{"id":3}\n', 'line 2: the object that starts here is never'],
  ['text.jsonl', '{"id":1}\n{"id":"2}\n{"id":3}\n', 'line 2: a string has no closing quote'],
  ['nested.json', '{"orders":[{"id":1}]}', 'pass --path orders'],
  ['mongo.jsonl', '{"_id":{"$oid":"5f"}}', "--key '_id.$oid'"],
  ['typo.json --path rows', WRAPPED, 'the fields are "count", "results", "next"'],
  ['inherited.jsonl --key constructor', '{"id":1}', '"constructor" is missing'],
  ['hex.jsonl', '\n{"key":"a","value":{"hex":"f"}}', 'line 2: "f" is not hexadecimal'],
];

test.each(REJECTED)('rejects %s and creates no database', async (command, contents, message) => {
  const { status, stderr, data } = await imported(command, contents);
  expect(status).toBe(2);
  expect(stderr).toContain(command.split(' ')[0]);
  expect(stderr).toContain(message);
  expect(existsSync(data)).toBe(false);
});

test.each([
  ['[{"id":1},\n{"id":2}]', []],
  [WRAPPED, ['--path', 'results']],
  ['{"a":12,"b":"c"}', ['--map']],
])('rejects every truncation of %j', async (json, flags) => {
  const data = join(scratch(), 'data');
  for (let length = 0; length < json.length; length++) {
    const input = json.slice(0, length);
    const { stderr } = await cli([data, 'import', '-', '--json', ...flags], { input });
    expect(JSON.parse(stderr).error.code, input).toBe('FERRIS_INVALID_ARGUMENT');
  }
  expect(existsSync(data)).toBe(false);
});

test('warns about a piped table that ends within a line', async () => {
  const { stderr } = await cli([scratch(), 'import', '-'], { input: 'id,name\n1,Ad' });
  expect(stderr).toContain('not truncated');
});

test.each([
  ['the key is', 2e6, 1, 'FERRIS_TOO_LARGE'],
  ['the value is', 1, 11e6, 'FERRIS_TOO_LARGE'],
  ['the row exceeds the limit', 1, 25e6, 'FERRIS_INVALID_ARGUMENT'],
])(
  'an oversized row writes nothing: %s',
  { tags: 'extended' },
  async (message, keyBytes, valueBytes, code) => {
    const table = `${numberedRows(2500)}${'k'.repeat(keyBytes)},${'v'.repeat(valueBytes)}\n`;
    const { stderr, data } = await imported('large.csv --json', table);
    expect(existsSync(data)).toBe(false);
    expect(JSON.parse(stderr).error).toMatchObject({ code, written: 0, uncertain: 0 });
    expect(stderr).toContain(`line 2502: ${message}`);
    expect(stderr).not.toContain('quote');
  },
);

test('supports templates, a code page and a table without a header', async () => {
  const { stdout, entries } = await imported(
    'people --header 0 --encoding windows-1252 --json --key user/{1} --value {2}({3})',
    Buffer.from('1;José;Málaga\n2;Zoë;Zürich\n2;Zoë;Bern\n', 'latin1'),
  );
  expect(entries).toEqual({ 'user/1': 'José(Málaga)', 'user/2': 'Zoë(Bern)' });
  expect(JSON.parse(stdout)).toEqual({
    rows: 3,
    replaced: 1,
    written: 2,
    format: 'csv',
    key: 'user/{1}',
    delimiter: ';',
    header: 0,
    warnings: [expect.stringContaining('1 row replaced an earlier row')],
  });
});

test('counts existing keys and repeated keys as replaced', async () => {
  const data = await databaseWith([
    ['7', 'old'],
    ['70x', 'kept'],
  ]);
  const input = `${numberedRows(2500)}7,last\n`;
  const { stdout } = await cli([data, 'import', '-', '--json', '--key=id', '--value=text'], {
    input,
  });
  expect(JSON.parse(stdout)).toMatchObject({ rows: 2501, replaced: 2, written: 2500 });
  expect((await cli([data, 'get', '7'])).stdout).toBe('last\n');
  expect((await cli([data, 'count'])).stdout).toBe('2501\n');
});

test('import and export do not format a progress count for each row', async () => {
  const format = vi.spyOn(Number.prototype, 'toLocaleString');
  onTestFinished(() => format.mockRestore());
  const { data } = await imported('rows.csv', numberedRows(200));
  await cli([data, 'export']);
  expect(format.mock.calls.length).toBeLessThan(10);
});

test('repeated imports do not accumulate tables in level 0', { tags: 'extended' }, async () => {
  const data = scratch();
  for (let run = 0; run < 24; run++) await cli([data, 'import', '-'], { input: numberedRows(2) });
  const { levels } = JSON.parse((await cli([data, 'stats', '--json'])).stdout);
  expect(levels[0].tables).toBeLessThan(12);
});
