// Installs the package from its tarball, and tests every entry point.

import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  expectBundle,
  expectToCompile,
  expectToWork,
  install,
  TIMEOUT_MS,
} from './installation.ts';
import { pack, run } from './project.ts';

/** Checks the Level API, which needs its peer dependency, and the worker entry for bundlers. */
function expectOtherEntryPoints(folder: string): void {
  run('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', 'abstract-level'], folder);
  const job = `
    const shop = new FerrisLevel('shop');
    await shop.put('crab', 'orange');
    console.log(await shop.get('crab'));
    await shop.close();`;
  const imported = `import 'ferrisdb/worker'; import { FerrisLevel } from 'ferrisdb/level';${job}`;
  const required = `require('ferrisdb/worker'); const { FerrisLevel } = require('ferrisdb/level');
    (async () => {${job}})();`;
  writeFileSync(join(folder, 'level.mjs'), imported);
  writeFileSync(join(folder, 'level.cjs'), required);
  for (const file of ['level.mjs', 'level.cjs'])
    expect(run(process.execPath, [file], folder)).toBe('orange\n');
}

/** Checks `ferrisdb/sql`, which must accept a database from either kind of module. */
function expectSql(folder: string): void {
  const job = `(async () => {
    const sql = sqlDatabase(await open({ files: memoryFiles() }));
    console.log((await sql.query('SELECT ? + 1', [1])).rows[0][0]);
  })();`;
  const imported = `import { memoryFiles, open } from 'ferrisdb'; import { sqlDatabase } from 'ferrisdb/sql';`;
  const required = `const { memoryFiles, open } = require('ferrisdb'); const { sqlDatabase } = require('ferrisdb/sql');`;
  writeFileSync(join(folder, 'sql.mjs'), imported + job);
  writeFileSync(join(folder, 'sql.cjs'), required + job);
  for (const file of ['sql.mjs', 'sql.cjs'])
    expect(run(process.execPath, [file], folder)).toBe('2\n');
}

/** Bundling must neither copy nor rename a class, and must keep the names in a stack trace. */
function expectReadableModules(folder: string): void {
  const lib = join(folder, 'node_modules/ferrisdb/lib');
  const code = globSync('{cli,engine,package}/**/*.js', { cwd: lib })
    .map((path) => readFileSync(join(lib, path), 'utf8'))
    .join('\n');
  const classes = [...code.matchAll(/^(?:var ([\w$]+) = class|class ([\w$]+))/gm)].map(
    ([, assigned, declared]) => assigned ?? declared!,
  );
  expect(classes.filter((name) => /^(FerrisError|Database)$|\$/.test(name)).sort()).toEqual([
    'Database',
    'FerrisError',
  ]);
  const job = `import { memoryFiles, open } from 'ferrisdb';
    await (await open({ files: memoryFiles() })).put(1, '').catch(({ stack }) => console.log(stack));`;
  writeFileSync(join(folder, 'stack.mjs'), job);
  expect(run(process.execPath, ['stack.mjs'], folder)).toMatch(/encodeKey.*Database\.put /s);
}

test('installs from a tarball', { timeout: TIMEOUT_MS }, () => {
  const folder = install(pack());
  expectToWork(folder);
  expectToCompile(folder);
  const packages = readdirSync(join(folder, 'node_modules')).filter(
    (name) => !name.startsWith('.'),
  );
  expect(packages).toEqual(['@sqlite.org', 'commander', 'ferrisdb', 'fflate', 'idb', 'papaparse']);
  expect(existsSync(join(folder, 'node_modules/.bin/node'))).toBe(false);
  expectOtherEntryPoints(folder);
  expectSql(folder);
  expectBundle(folder);
  expectReadableModules(folder);

  // Tools that shrink node_modules delete license files.
  const installed = join(folder, 'node_modules/ferrisdb');
  rmSync(join(installed, 'LICENSE'));
  const args = [join(installed, 'lib/cli/main.js'), '--version'];
  const output = execFileSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 });
  expect(output).toMatch(/^\d+\.\d+\.\d+\n$/);
});
