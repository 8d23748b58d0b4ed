import {
  chmodSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { importCsv, sqlDatabase } from '../../engine/sql/index.ts';
import { nodeFiles, open, Subspace, tuple } from '../../package/node.ts';
import { scratch } from './ferrisdb.ts';
import { cli, databaseWith, type Entries, entriesOf, fileWith } from './in-process.ts';

const posixTest = test.skipIf(process.platform === 'win32');

test.each([
  ['csv', '{"id":"k","n":12345678901234567891}', 'id,n\r\nk,12345678901234567891\r\n'],
  ['csv', '{"country":"k","2023":"1"}', '"country","2023"\r\nk,1\r\n'],
  ['tsv', '{"id":"k","=a":"@b","c":"-5","d":"＋1"}', "id\t'=a\tc\td\r\nk\t'@b\t-5\t'＋1\r\n"],
  ['csv', '\r=1', 'key,value\r\nk,"\'\r=1"\r\n'],
  ['csv', '{"id":"k"," =a":" -5"}', '"id"," \'=a"\r\nk," -5"\r\n'],
  ['tsv', '{"id":"k","a":"\u3000@b","c":"d; =1"}', 'id\ta\tc\r\nk\t"\u3000\'@b"\t"d; =1"\r\n'],
  ['csv', '\n =1', 'key,"value"\r\nk,"\n \'=1"\r\n'],
  ['jsonl', '{"id":"k","a":"\\ud83d"}', '{"id":"k","a":"\\ud83d"}\n'],
  ['jsonl', '{\n  "id": "k"\n}', '{"id":"k"}\n'],
])('exports %s for the value %j', async (format, value, expected) => {
  const data = await databaseWith([['k', value]]);
  expect((await cli([data, 'export', '--format', format])).stdout).toBe(expected);
});

test('a missing field is empty even if objects inherit a property of that name', async () => {
  const data = await databaseWith([
    ['1', '{"id":"1","__proto__":"a"}'],
    ['2', '{"id":"2"}'],
  ]);
  const { stdout } = await cli([data, 'export', '--format', 'csv']);
  expect(stdout).toBe('id,__proto__\r\n1,a\r\n2,\r\n');
});

test('--layout rows restores a table that was imported with a key template', async () => {
  const data = scratch();
  const input = 'id,name\r\n1,José\r\n';
  await cli([data, 'import', '-', '--key', 'customer/{id}'], { input });
  expect((await cli([data, 'export', '--format', 'csv'])).stderr).toContain('--layout rows');
  const file = join(scratch(), 'out.csv');
  await cli([data, 'export', file, '--layout', 'rows']);
  expect(readFileSync(file, 'utf8')).toBe(`\ufeff${input}`);
  await cli([data, 'put', 'other', 'text']);
  expect((await cli([data, 'export', '--layout', 'rows'])).stderr).toContain('not a JSON object');
});

test('export explains why it did not write rows whose keys would change', async () => {
  const { stderr } = await cli([await databaseWith([[' a', '{"id":" a"}']]), 'export']);
  expect(stderr).toContain('--layout rows');
});

test('an unknown extension is an error', async () => {
  const file = join(scratch(), 'book.xlsx');
  const { stderr } = await cli([await databaseWith([['a', 'b']]), 'export', file]);
  expect(stderr).toContain('end it with .csv');
  expect(existsSync(file)).toBe(false);
});

test('the binary format reports true counts in both directions', async () => {
  const data = await databaseWith([['a', 'b']]);
  const file = join(scratch(), 'out.ferrisdb');
  expect((await cli([data, 'export', file])).stderr).toBe(`1 entry in ${file}\n`);
  const { stdout } = await cli([data, 'import', file, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ rows: 1, replaced: 1 });
});

test('a failed export keeps the previous file and leaves no other', async () => {
  const data = await databaseWith([['a', Uint8Array.of(0xff)]]);
  const file = fileWith('out.csv', 'previous');
  expect((await cli([data, 'export', file, '--force'])).stderr).toContain('--format jsonl');
  expect(readFileSync(file, 'utf8')).toBe('previous');
  expect(readdirSync(dirname(file))).toEqual(['out.csv']);
});

posixTest.each(['export', 'backup'])('%s --force keeps modes and symbolic links', async (name) => {
  const data = await databaseWith([['crab', 'orange']]);
  for (const mode of [0o600, 0o664]) {
    const file = fileWith('out.csv', '');
    const link = join(scratch(), 'link.csv');
    chmodSync(file, mode);
    symlinkSync(file, link);
    await cli([data, name, link, '--force']);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(statSync(file).mode & 0o777).toBe(mode);
    expect(statSync(file).size).toBeGreaterThan(0);
  }
});

test.each(['export --format csv', 'export', 'scan --json', 'get a --json'])(
  '%s escapes control characters on a terminal',
  async (command) => {
    const data = await databaseWith([['a', '\x1b[2J\x9b2J']]);
    const { stdout } = await cli([data, ...command.split(' ')], { isTTY: true });
    expect(stdout).toContain('\\u001b[2J\\u009b2J');
  },
);

test('messages escape control characters', async () => {
  const { stderr } = await cli([scratch(), 'import', '-'], {
    input: 'id,n\na,1\nTotal \x1b[2J,1\n',
  });
  expect(stderr).toMatch(/Total \\(x1b|u001b)\[2J/);
});

test('a formula after whitespace is escaped in a table, and imports unchanged', {
  tags: 'extended',
}, async () => {
  const data = await databaseWith([['a', 'b']]);
  const { stdout: input } = await cli([data, 'export', '--query', `SELECT ' =1' AS " @a"`]);
  expect(input).toBe(`" '@a"\r\n" '=1"\r\n`);
  await cli([data, 'import', '-', '--table', 't'], { input });
  expect((await cli([data, 'sql', '--json', 'SELECT * FROM t'])).stdout).toBe('{"@a":" =1"}\n');
});

test.each([
  ['key,value', " '=1"],
  ['"key","value"', " '=1"],
  ['key,"value"', ' =1'],
])('under the header %s, an apostrophe after a space imports as %j', async (header, value) => {
  const data = scratch();
  await cli([data, 'import', '-'], { input: `${header}\r\n' =1," '=1"\r\n` });
  expect(JSON.parse((await cli([data, 'scan', '--json'])).stdout)).toEqual({ key: "' =1", value });
});

test.each([
  ['"a":"\\ud83d"', true],
  ['"\\uDE00":"a"', true],
  ['"a":["\\ud83d"],"b":"\\ud800\\udc00","c":"\\\\ud83d"', false],
])('a table never replaces a surrogate in %s', async (fields, isUnpaired) => {
  const data = await databaseWith([['k', `{"id":"k",${fields}}`]]);
  const { stdout } = await cli([data, 'export', '--format', 'csv']);
  expect(stdout.startsWith('key,value')).toBe(isUnpaired);
  const { stderr } = await cli([data, 'export', '--format', 'tsv', '--layout', 'rows']);
  expect(/"k" has an unpaired surrogate/.test(stderr)).toBe(isUnpaired);
});

/** Creates an analyzed table in two subspaces. Its row resembles statistics in key and value. */
async function analyzedDatabase(): Promise<string> {
  const data = scratch();
  await using db = await open({ files: nodeFiles(data) });
  const rows = ['name,a,b', 'statistics,1,0'].map((line) => line.split(','));
  for (const subspace of [undefined, new Subspace(['shop', 7])])
    await importCsv(sqlDatabase(db, { subspace }), 't', rows, { primaryKey: ['name'] });
  return data;
}

test.each([
  ['csv', 2],
  ['tsv', 2],
  ['jsonl', 0],
  ['json', 0],
  ['ferrisdb', 0],
])('%s omits the statistics of %i tables, and imports back', async (format, omitted) => {
  const [data, copy] = [await analyzedDatabase(), scratch()];
  const all = await entriesOf(data);
  const file = join(scratch(), `out.${format}`);
  expect(JSON.parse((await cli([data, 'export', file, '--json'])).stdout)).toEqual({
    entries: all.length - omitted,
    warnings: omitted ? [expect.stringContaining('statistics of 2 SQL tables')] : [],
  });
  await cli([copy, 'import', file]);
  expect(all).toEqual(expect.arrayContaining([...(await entriesOf(copy))]));
  expect((await cli([copy, 'sql', '--json', 'SELECT a FROM t'])).stdout).toBe('{"a":1}\n');
});

test('an entry that only resembles statistics is not omitted', async () => {
  const all = await entriesOf(await analyzedDatabase());
  const key = Buffer.from(tuple.pack(['sql', 1, 'statistics']));
  const [, statistics] = all.find(([each]) => key.equals(each as Uint8Array))!;
  const similar: Entries = [
    [tuple.pack(['player', 255, 'statistics']), statistics],
    [tuple.pack(['sql', 9, 'statistics']), Uint8Array.of(0xff)],
  ];
  for (const entry of similar) {
    const data = await databaseWith([...all, entry]);
    expect((await cli([data, 'export', '--format', 'csv'])).stderr).toContain('binary data');
  }
});

posixTest('only its owner can read a new database, export or backup', async () => {
  const [shared, parent] = [scratch(), scratch()];
  chmodSync(shared, 0o750);
  const data = join(parent, 'data');
  for (const directory of [shared, data]) await cli([directory, 'put', 'crab', 'orange']);
  for (const name of ['export', 'backup']) await cli([data, name, join(parent, `${name}.jsonl`)]);
  const paths = [shared, data, join(parent, 'export.jsonl'), join(parent, 'backup.jsonl')];
  expect(paths.map((path) => statSync(path).mode & 0o777)).toEqual([0o750, 0o700, 0o600, 0o600]);
});
