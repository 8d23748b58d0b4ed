// An import fails if a guess would drop or change data, and names the flags that settle it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from './ferrisdb.ts';
import { cli, fileWith } from './in-process.ts';

const ORDERS = 'customer,order\nAda,a\nAlan,b\nAda,c\n';
const WRAPPED = '{"page":1,"results":[{"id":"a"},{"id":"b"}]}';

test.each([
  ['orders.csv', ORDERS, '"customer" has "Ada" more than once', '--key order', 3],
  ['orders.csv', ORDERS, '--key "customer" to keep the last', '--key customer', 2],
  ['tags.csv', 'key,value\na,x\na,y\n', '--key key --value value', '--key key --value value', 1],
  ['rows.jsonl', '{"id":1,"n":1}\n{"id":1,"n":2}', 'more than once', '--key n', 2],
  ['wrapped.json', WRAPPED, 'pass --path results', '--path results', 2],
  ['wrapped', WRAPPED.replace(',', ',\n'), 'or --key', '--key page', 1],
  ['map.json', '{"crab":"orange","eel":"gray"}', 'pass --map', '--map', 2],
  ['mixed.jsonl', '{"key":1,"value":1}\n{"key":2,"value":1,"n":1}', '--key', '--key key', 2],
  ['half.jsonl', '{"id":"\\ud800","n":1}', 'unpaired surrogate', '--key n', 1],
])('%s with %j fails: %s', async (name, contents, cause, flags, keys) => {
  const [data, file] = [join(scratch(), 'data'), fileWith(name, contents)];
  const { status, stderr } = await cli([data, 'import', file]);
  expect([status, stderr]).toEqual([2, expect.stringContaining(cause)]);
  expect(existsSync(data)).toBe(false);
  await cli([data, 'import', file, ...flags.split(' ')]);
  expect((await cli([data, 'count'])).stdout).toBe(`${keys}\n`);
});

test('one piped line is a row, because it may be an export', async () => {
  const data = scratch();
  await cli([data, 'import', '-'], { input: `${WRAPPED}\n` });
  expect((await cli([data, 'export'])).stdout).toContain('"results":[');
});
