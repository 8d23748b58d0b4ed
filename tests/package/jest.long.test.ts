// Uses the installed package from Jest, whose module loader cannot `require` an ES module.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { expect, test } from 'vitest';
import { install, TIMEOUT_MS } from './installation.ts';
import { pack, ROOT, run } from './project.ts';

const SUITE = `
import { FerrisError, memoryFiles, nodeFiles, open, openLazy } from 'ferrisdb';
import { drizzle, migrate } from 'ferrisdb/drizzle';
import * as engine from 'ferrisdb/engine';
import { FerrisDialect } from 'ferrisdb/kysely';
import { sqlDatabase } from 'ferrisdb/sql';
import { loadSqlite } from 'ferrisdb/sql/load';
import { Kysely } from 'kysely';

afterEach(() => jest.useRealTimers());

test('keys and values, with fake timers', async () => {
  jest.useFakeTimers();
  const db = await open({ files: nodeFiles('data') });
  await db.transact((tx) => tx.put('key', 'a'));
  const copy = await openLazy({ files: memoryFiles() });
  await copy.import(db.export());
  expect(await copy.get('key')).toStrictEqual(Uint8Array.of(97));
  await Promise.all([db.close(), copy.close()]);
});

test('Level, whose base class needs the text globals', async () => {
  const { TextDecoder, TextEncoder } = require('node:util');
  Object.assign(globalThis, { TextDecoder, TextEncoder });
  const { FerrisLevel } = require('ferrisdb/level');
  jest.useFakeTimers({ doNotFake: ['queueMicrotask'] });
  const level = new FerrisLevel(memoryFiles());
  await level.put('key', 'a');
  expect(await level.get('key')).toBe('a');
  await level.close();
});

test('SQL and the adapters share one engine', async () => {
  const db = await engine.open({ files: memoryFiles() });
  const sql = sqlDatabase(db);
  await expect(sql.query('SELECT FROM')).rejects.toThrow(FerrisError);
  const { rows } = await sql.query("SELECT b, quote(b) FROM (SELECT CAST('é' AS BLOB) b)");
  expect(rows).toStrictEqual([[Uint8Array.of(0xc3, 0xa9), "X'C3A9'"]]);
  await migrate(drizzle(sql), { migrationsFolder: ${JSON.stringify(join(ROOT, 'tests/fixtures/drizzle'))} });
  const kysely = new Kysely({ dialect: new FerrisDialect(sql) });
  expect(await kysely.introspection.getTables()).toHaveLength(3);
  await db.close();
});

test('loadSqlite works with the flag, and otherwise names it', async () => {
  const db = await open({ files: memoryFiles() });
  const loading = loadSqlite(sqlDatabase(db), 'CREATE TABLE t (x);');
  const flag = '--experimental-vm-modules';
  await (process.execArgv.includes(flag) ? loading : expect(loading).rejects.toThrow(flag));
  await db.close();
});
`;

const PACKAGES = [
  ...['jest@30', 'jest-environment-jsdom@30', 'ts-jest@29', 'typescript@6', '@types/jest@30'],
  ...['abstract-level@3', 'drizzle-orm@0.45', 'kysely@0.28'],
];

test('Jest needs no configuration', { timeout: TIMEOUT_MS }, () => {
  const folder = install(pack());
  run('npm', ['install', '--no-audit', '--no-fund', ...PACKAGES], folder);
  const required = SUITE.replace(/import (?:\* as )?(.*) from (.*);/g, 'const $1 = require($2);');
  writeFileSync(join(folder, 'plain.test.js'), required);
  writeFileSync(join(folder, 'typed.test.ts'), SUITE);
  const compilerOptions = {
    target: 'es2022',
    module: 'commonjs',
    strict: true,
    types: ['jest', 'node'],
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  const jest = ['node_modules/jest/bin/jest.js', '--json', `--testTimeout=${TIMEOUT_MS}`];
  const expectToPass = (args: string[]): void =>
    expect(JSON.parse(run(process.execPath, args, folder))).toMatchObject({ numPassedTests: 4 });
  expectToPass([...jest, 'plain']);
  expectToPass([...jest, 'plain', '--env=jsdom']);
  expectToPass([...jest, 'typed', '--preset=ts-jest']);
  run('npm', ['install', '--no-audit', '--no-fund', 'kysely@0.29'], folder);
  expectToPass(['--experimental-vm-modules', ...jest, 'plain']);
});

test('Node and bundlers do not use the fallback', { timeout: TIMEOUT_MS }, async () => {
  const folder = install(pack());
  const input = join(folder, 'app.cjs');
  writeFileSync(
    input,
    `const { open } = require('ferrisdb');
    import('ferrisdb').then((imported) => console.log(String(imported.open === open)));`,
  );
  expect(run(process.execPath, [input], folder)).toBe('true\n');
  for (const platform of ['node', 'browser'] as const) {
    const { output } = await build({ input, platform, write: false, logLevel: 'silent' });
    const modules = output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : [])).join();
    expect(modules).toContain(`${platform}.js`);
    expect(modules).not.toMatch(/require.fallback/);
  }
});
