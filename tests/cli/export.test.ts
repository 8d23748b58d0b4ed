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
import { scratch } from './ferrisdb.ts';
import { cli, databaseWith, fileWith } from './in-process.ts';

const posixTest = test.skipIf(process.platform === 'win32');

test.each([
  ['csv', '{"id":"k","n":12345678901234567891}', 'id,n\r\nk,12345678901234567891\r\n'],
  ['csv', '{"country":"k","2023":"1"}', 'country,2023\r\nk,1\r\n'],
  ['tsv', '{"id":"k","=a":"@b","c":"-5","d":"＋1"}', "id\t'=a\tc\td\r\nk\t'@b\t-5\t'＋1\r\n"],
  ['csv', '\r=1', 'key,value\r\nk,"\'\r=1"\r\n'],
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

test('warnings escape control characters', async () => {
  const { stderr } = await cli([scratch(), 'import', '-'], { input: 'id,n\nTotal \x1b[2J,1\n' });
  expect(stderr).toContain('Total \\x1b[2J');
});
