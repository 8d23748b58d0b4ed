// A mistaken argument fails the command, and changes nothing.

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, contentsOf, databaseWith, fileWith } from './in-process.ts';

const ENTRIES = [
  ['a', '1'],
  ['m', '2'],
] as const;

test.each<[words: string[], cause: string]>([
  [['delete', '--prefix', ''], 'use delete --all'],
  [['delete', '--from', ''], 'use delete --all'],
  [['delete', '--from', '', '--to', 'z'], '--from is empty'],
  [['delete', '--prefix=', '--from', 'a'], '--prefix is empty'],
  [['delete', '--from', 'a', '--to', ''], '--to is empty'],
  [['delete', '--prefix', 'a', '--prefix', 'm'], '--prefix takes one value'],
  [['delete', 'a', ''], 'the key is empty'],
  [['put', '', 'x'], 'the key is empty'],
  [['put', 'a'], 'standard input is empty'],
  [['put', 'a', 'two', 'words'], 'too many arguments'],
  [['put', 'a', 'x', '--ttl', ''], '--ttl'],
  [['count', '--from', 'z', '--to', 'a'], '--from is after --to'],
  [['import', 'in.csv', '--header', ''], '--header is empty'],
  [['import', 'in.csv', '--table', ''], '--table is empty'],
  [['import', 'in.csv', '--path', 'rows'], '--path does not apply to csv'],
  [['import', 'in.csv', '--delimiter', '"'], 'quote'],
  [['export', 'out.csv', '--prefix', ''], '--prefix is empty'],
  [['export', 'out.tsv', '--delimiter', ';'], '--delimiter does not apply to tsv'],
  [['export', '', '--format', 'csv'], 'the file argument is empty'],
  [['backup', 'data/superblock-0', '--force'], "a database's file"],
  [['backup', 'data/000900.sst'], "a database's file"],
])('%j fails', async (words, cause) => {
  const data = await databaseWith(ENTRIES);
  const before = await contentsOf(data);
  const csv = fileWith('in.csv', 'id,name\n1,Ada\n');
  const given = words.map((word) => (word === 'in.csv' ? csv : word));
  const { status, stderr } = await cli([data, ...given], { cwd: dirname(data) });
  expect([status, stderr]).toEqual([2, expect.stringContaining(cause)]);
  expect(await contentsOf(data)).toBe(before);
  expect(readdirSync(dirname(data))).toEqual(['data']);
});

test.each([
  [['scan', '--prefix', '', '--keys'], 'a\nm\n'],
  [['count', '--from', '', '--to', 'm'], '1\n'],
  [['count', '--prefix', 'a', '--prefix', 'a'], '1\n'],
  [['put', 'a', ''], ''],
  [['put', '', '00', '--hex'], ''],
])('%j succeeds', async (words, stdout) => {
  expect(await cli([await databaseWith(ENTRIES), ...words])).toMatchObject({ status: 0, stdout });
});

test('an empty directory name or secret is rejected', async () => {
  const cwd = dirname(fileWith('other', ''));
  for (const words of [
    ['', 'put', 'a', '1'],
    ['--cluster', '127.0.0.1:0', '--secret', '', 'count'],
    ['serve', 'a', '--secret', ''],
    ['serve', ''],
  ])
    expect((await cli(words, { cwd })).stderr, String(words)).toContain('is empty');
  expect(existsSync(join(cwd, 'a'))).toBe(false);
});

test('an empty bound aborts a piped transaction', async () => {
  const data = await databaseWith(ENTRIES);
  const { status } = await cli([data], { input: 'transact\ndelete --prefix ""\ncommit\n' });
  expect([status, (await cli([data, 'count'])).stdout]).toEqual([2, '2\n']);
});
