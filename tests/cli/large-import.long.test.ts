import { expect, test } from 'vitest';
import { ferrisdb, scratch } from './ferrisdb.ts';
import { cli, fileWith } from './in-process.ts';

const ROWS = 1_000_000;
/** Coprime to ROWS, so multiplying by it permutes the keys. */
const STRIDE = 618_031;

test('imports a million unsorted rows with a heap smaller than the file', async () => {
  const text = 'x'.repeat(80);
  const rows = Array.from({ length: ROWS }, (_, index) => `${(index * STRIDE) % ROWS},${text}\n`);
  const file = fileWith('rows.csv', `id,text\n${rows.join('')}0,last\n`);
  const data = scratch();
  const { status, stdout, stderr } = ferrisdb([data, 'import', file, '--key=id', '--json'], {
    env: { ...process.env, NODE_OPTIONS: '--max-old-space-size=64' },
  });
  expect(status, stderr).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ rows: ROWS + 1, written: ROWS, replaced: 1 });
  expect(ferrisdb([data, 'count']).stdout).toBe(`${ROWS}\n`);
  expect((await cli([data, 'get', '0'])).stdout).toBe('{"id":"0","text":"last"}\n');
});
