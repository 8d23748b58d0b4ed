import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Transaction } from '../../engine/api/transaction.ts';
import { scratch } from './ferrisdb.ts';
import { cli, databaseWith } from './in-process.ts';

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

test('input that ends inside a transaction is an error, or on a terminal a warning', async () => {
  const input = 'transact\nput stock 0\n';
  const stderr = expect.stringContaining('the transaction was discarded');
  expect(await cli([scratch()], { input })).toMatchObject({ status: 2, stderr });
  vi.stubEnv('FERRISDB_HISTORY', join(scratch(), 'history'));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await cli([scratch()], { input, isTTY: true })).toMatchObject({ status: 0, stderr });
});

test.each([
  ['get a', 0],
  ['scan', 0],
  ['get missing', 1],
  ['get "a', 2],
  ['delete a', 2],
])('a piped transaction of %s without a commit exits with %i', async (line, status) => {
  const data = await databaseWith([['a', '1']]);
  const stderr = expect.stringContaining('the input ended before "commit"');
  expect(await typed(data, 'transact', line)).toMatchObject({ status, stderr });
});

test.each([
  ['transact', 'put b "unterminated'],
  ['transact', 'put b 50 --hex'],
  ['transact', 'compact'],
  ['transact', `put b ${'x'.repeat(100_001)}`],
  ['transact now', 'put b 50'],
  ['transact "', 'put b 50'],
])('a script writes nothing of a transaction that has a failed line: %#', async (begin, line) => {
  const data = scratch();
  const after = ['transact', 'put c 1', 'commit'];
  const { status, stderr } = await typed(
    data,
    begin,
    'put a 50',
    line,
    'put z 1',
    'commit',
    ...after,
  );
  expect([status, stderr]).toEqual([2, expect.stringContaining('nothing was written')]);
  expect((await cli([data, 'scan'])).stdout).toBe('c\t1\n');
});

test('a write does not replay the earlier lines', async () => {
  const put = vi.spyOn(Transaction.prototype, 'put');
  onTestFinished(() => put.mockRestore());
  const lines = Array.from({ length: 10 }, (_, n) => `put ${n} 1`);
  const { stdout } = await typed(scratch(), 'transact', ...lines, 'delete 3', 'commit', 'count');
  expect([stdout, put.mock.calls.length]).toEqual(['9\n', 20]);
});

test('a line past the limit ends a script', { tags: 'extended' }, async () => {
  function* input() {
    yield Buffer.from('put a 1\nput b ');
    for (let mebibytes = 0; mebibytes < 1000; mebibytes++) yield Buffer.alloc(1 << 20, 'x');
  }
  const data = scratch();
  const stderr = expect.stringContaining('a line is over the limit');
  expect(await cli([data], { input: input() })).toMatchObject({ status: 2, stderr });
  expect((await cli([data, 'scan'])).stdout).toBe('a\t1\n');
});
