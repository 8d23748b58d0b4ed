// An export keeps expiry times, or fails.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Database, nodeFiles, open } from '../../package/node.ts';
import { scratch } from './ferrisdb.ts';
import { cli, databaseWith } from './in-process.ts';

const HOUR_MS = 3_600_000;

async function withSession(then?: (db: Database) => Promise<void>): Promise<string> {
  const data = await databaseWith([['a', '{"id":"a"}']]);
  await using db = await open({ files: nodeFiles(data) });
  await db.put('session', '{"id":"session"}', { ttlMs: HOUR_MS });
  await then?.(db);
  return data;
}

async function keysAfter(hours: number, directory: string): Promise<string[]> {
  const clock = { nowMs: () => Date.now() + hours * HOUR_MS };
  await using db = await open({ files: nodeFiles(directory), encoding: 'utf8', clock });
  return (await db.scan().all()).map(([key]) => key);
}

test.each(['jsonl', 'json', 'ferrisdb'])('a key expires in a copy made with %s', async (format) => {
  const [data, file, copy] = [await withSession(), join(scratch(), `all.${format}`), scratch()];
  expect((await cli([data, 'export', file])).status).toBe(0);
  expect((await cli([copy, 'import', file])).stderr).not.toContain('warning');
  expect((await cli([copy, 'get', 'session'])).stdout).toBe('{"id":"session"}\n');
  expect(await keysAfter(2, copy)).toEqual(['a']);
});

test.each([
  ['all.csv', []],
  ['all.tsv', ['--layout', 'entries']],
  ['all.jsonl', ['--layout', 'rows']],
])('%s with %j needs --drop-expiry', async (name, flags) => {
  const [data, file, copy] = [await withSession(), join(scratch(), name), scratch()];
  const { stderr } = await cli([data, 'export', file, ...flags]);
  expect(stderr).toMatch(/expiry time of "session".*--drop-expiry/);
  expect(existsSync(file)).toBe(false);
  await cli([data, 'export', file, ...flags, '--drop-expiry']);
  await cli([copy, 'import', file]);
  expect(await keysAfter(2, copy)).toEqual(['a', 'session']);
});

test('only the binary format holds merges over an expiring value', async () => {
  const data = await withSession(async (db) => {
    await db.put('hits', new Uint8Array(8), { ttlMs: HOUR_MS });
    await db.add('hits', 1);
  });
  expect((await cli([data, 'export'])).stderr).toContain('export to a .ferrisdb file');
  const file = join(scratch(), 'all.ferrisdb');
  expect((await cli([data, 'export', file, '--json'])).stdout).toContain('"entries":3');
  expect((await cli([scratch(), 'import', file, '--json'])).stdout).toContain('"written":3');
});

test("an application's field is not mistaken for an expiry time", async () => {
  const data = await databaseWith([['a', '{"id":"a","ferrisdbExpiresMs":1}']]);
  const copy = scratch();
  await cli([copy, 'import', '-'], { input: (await cli([data, 'export'])).stdout });
  expect(await keysAfter(0, copy)).toEqual(['a']);
});
