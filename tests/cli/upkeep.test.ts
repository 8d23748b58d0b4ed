import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from './ferrisdb.ts';
import { cli } from './in-process.ts';

/** A database with a hundred keys in a table. */
async function filled(folder: string): Promise<string> {
  const data = join(folder, 'data');
  const puts = Array.from({ length: 100 }, (_, at) => `put key/${1000 + at} ${'x'.repeat(100)}\n`);
  expect((await cli([data], { input: `${puts.join('')}compact\n` })).status).toBe(0);
  return data;
}

test('a backup is restored elsewhere; neither command overwrites anything', async () => {
  const folder = scratch();
  const data = await filled(folder);
  const [file, copy] = [join(folder, 'today.bak'), join(folder, 'copy')];
  expect(JSON.parse((await cli([data, 'backup', file, '--json'])).stdout).bytes).toBeGreaterThan(
    10_000,
  );
  expect((await cli([data, 'backup', file])).stderr).toContain('--force to replace it');
  expect((await cli([copy, 'restore', file])).status).toBe(0);
  expect((await cli([copy, 'count'])).stdout).toBe('100\n');
  expect((await cli([copy, 'restore', file])).status).toBe(2);
  expect((await cli([copy, 'import', file])).stderr).toContain('is a backup: ferrisdb DIR restore');
});

test('damage is found without opening the database, and repaired as far as it can be', async () => {
  const folder = scratch();
  const data = await filled(folder);
  expect((await cli([data, 'verify'])).status).toBe(0);
  const table = readdirSync(data).find((name) => name.endsWith('.sst'))!;
  const bytes = readFileSync(join(data, table));
  bytes[200]! ^= 0xff;
  writeFileSync(join(data, table), bytes);
  const found = await cli([data, 'verify', '--json']);
  expect(found.status).toBe(1);
  expect(JSON.parse(found.stdout).problems[0].file).toBe(table);
  const { stdout, stderr } = await cli([data, 'repair']);
  expect(stderr).toContain(`${table}: salvaged`);
  expect(stdout + stderr).toContain('deleted keys and older values may have reappeared');
  expect((await cli([data, 'verify'])).status).toBe(0);
  const left = Number((await cli([data, 'count'])).stdout);
  expect(left).toBeGreaterThan(0);
  expect(left).toBeLessThan(100);
});

test('dump lists the files of a folder, and names the bytes of one', async () => {
  const data = await filled(scratch());
  const lines = (await cli([data, 'dump'])).stdout;
  expect(lines).toMatch(/^\d{6}\.sst +a sorted table, [\d,]+ bytes$/m);
  const [table] = /\d{6}\.sst/.exec(lines)!;
  expect((await cli([data, 'dump', table!, '--blocks'])).stdout).toContain('a sorted table');
  expect((await cli([data, 'dump', 'none'])).status).toBe(2);
});
