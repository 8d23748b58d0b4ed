import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from './ferrisdb.ts';
import { cli } from './in-process.ts';

/** Runs lines at the prompt. */
function typed(data: string, ...lines: string[]) {
  return cli([data], { input: `${lines.join('\n')}\n` });
}

test('commit applies a transaction atomically, and cancel discards it', async () => {
  const data = join(scratch(), 'data');
  await cli([data, 'put', 'stock', '12']);
  const sold = await typed(
    data,
    'transact',
    'get stock',
    'put stock 11',
    'get stock',
    'get absent',
    'commit',
  );
  expect(sold.stdout).toBe('12\n11\n');
  expect(sold.stderr.match(/there is no key absent/g)).toHaveLength(1);
  await typed(data, 'transact', 'put stock 0', 'delete stock', 'cancel');
  expect((await cli([data, 'get', 'stock'])).stdout).toBe('11\n');
  expect((await typed(data, 'transact', 'compact')).stderr).toContain(
    'can’t be part of a transaction',
  );
});

test('input that ends inside a transaction produces a warning', async () => {
  const { stderr } = await typed(scratch(), 'transact', 'put stock 0');
  expect(stderr).toContain('the transaction was discarded');
});
