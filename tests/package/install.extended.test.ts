// Installs the package as a user would, from a tarball or a git URL into an empty directory, and
// tests it on every supported Node version that is available.

import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { codeBlocks } from '../code-blocks.ts';
import { pack, ROOT, run } from './project.ts';

const TIMEOUT_MS = 600_000; // npm, on a slow network and a shared machine

const JOB = `
const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
await db.put('order 1', 'two coffees');
const second = await open({ files: nodeFiles('data') }).catch((error) => error);
await db.close();
const again = await open({ files: nodeFiles('data'), encoding: 'utf8' });
console.log(await again.get('order 1'), isFerrisError(second, 'FERRIS_LOCKED'));
await again.close();
`;

let scratch = '';

beforeAll(() => {
  scratch = realpathSync(mkdtempSync(join(tmpdir(), 'ferrisdb-')));
});

afterAll(() => rmSync(scratch, { recursive: true, force: true }), TIMEOUT_MS);

/** Installs the package into an empty folder. */
function install(name: string, what: string): string {
  const folder = join(scratch, name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{"private":true}');
  run('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', what], folder);
  return folder;
}

/** Returns every supported Node version on the PATH, including the current one. */
function nodes(): string[] {
  const found = new Map<string, string>();
  for (const folder of [dirname(process.execPath), ...process.env.PATH!.split(delimiter)]) {
    const node = join(folder, process.platform === 'win32' ? 'node.exe' : 'node');
    if (!existsSync(node)) continue;
    const version = run(node, ['-p', 'process.versions.node'], ROOT).trim();
    const [major = 0, minor = 0] = version.split('.').map(Number);
    if (major > 20 || (major === 20 && minor >= 19)) found.set(version, found.get(version) ?? node);
  }
  return [...found.values()];
}

function expectToWork(folder: string): void {
  const imported = `import { isFerrisError, nodeFiles, open } from 'ferrisdb';${JOB}`;
  const required = `const { isFerrisError, nodeFiles, open } = require('ferrisdb');
    (async () => {${JOB}})();`;
  writeFileSync(join(folder, 'job.mjs'), imported);
  writeFileSync(join(folder, 'job.cjs'), required);
  for (const node of nodes())
    for (const job of ['job.mjs', 'job.cjs'])
      expect(run(node, [job], folder)).toBe('two coffees true\n');
  expect(run('npx', ['--no-install', 'ferrisdb', 'data', 'get', 'order 1'], folder)).toBe(
    'two coffees\n',
  );
}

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
  for (const node of nodes())
    for (const file of ['level.mjs', 'level.cjs'])
      expect(run(node, [file], folder)).toBe('orange\n');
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
  for (const node of nodes())
    for (const file of ['sql.mjs', 'sql.cjs']) expect(run(node, [file], folder)).toBe('2\n');
}

/** Checks that the browser bundle has the package's exports, and that its two modules share them. */
function expectBundle(folder: string): void {
  const job = `
    import * as installed from 'ferrisdb';
    import * as bundled from './node_modules/ferrisdb/lib/browser/ferrisdb.js';
    import { sqlDatabase } from './node_modules/ferrisdb/lib/browser/ferrisdb-sql.js';
    const sql = sqlDatabase(await bundled.openLazy({ files: bundled.memoryFiles() }));
    const missing = Object.keys(installed).filter((name) => !(name in bundled));
    console.log(missing, await sql.query('SELECT FROM').catch(bundled.isFerrisError));`;
  writeFileSync(join(folder, 'bundle.mjs'), job);
  expect(run(process.execPath, ['bundle.mjs'], folder)).toBe('[] true\n');
}

/** A program that fails to compile where the types are missing, wrong, or `any`. */
const TYPED = `
import { type Database, FerrisError, isFerrisError, json, nodeFiles, open, type SyncMode } from 'ferrisdb';
import { sqlDatabase } from 'ferrisdb/sql';
export async function useSql(db: Database<'tuple', 'json'>): Promise<string[]> {
  const sql = sqlDatabase(db);
  // @ts-expect-error: undefined is not a parameter.
  await db.transact((tx) => sql.in(tx).query('SELECT ?', [undefined]));
  return (await sql<{ name: string }>\`SELECT name FROM users\`).map(({ name }) => name);
}
export async function use(sync: SyncMode): Promise<void> {
  const db: Database<'utf8'> = await open({ files: nodeFiles('data'), encoding: 'utf8', sync });
  const words: string | undefined = await db.get('crab');
  // @ts-expect-error: were the types any, this would compile.
  const wrong: number = await db.get('crab');
  const error: unknown = new FerrisError('FERRIS_IO', String(words) + wrong);
  if (isFerrisError(error, 'FERRIS_IO')) throw error;
}
export async function useJson(): Promise<() => void> {
  const valueEncoding = json<{ cups: number }>();
  const db = await open({ files: nodeFiles('data'), keyEncoding: 'tuple', valueEncoding });
  // @ts-expect-error: the value has the wrong type.
  await db.put(['order', 1], { cups: 'two' });
  return db.subscribe({ prefix: ['order'] }, (orders) => orders.map(([, { cups }]) => cups + 1));
}`;

/** Compiles the program under each module resolution mode, with the ES2022 libraries. */
function expectToCompile(folder: string): void {
  const tsc = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
  for (const file of ['typed.mts', 'typed.cts', 'typed.ts'])
    writeFileSync(join(folder, file), TYPED);
  for (const [module, moduleResolution, files] of [
    ['nodenext', 'nodenext', ['typed.mts', 'typed.cts']],
    ['node16', 'node16', ['typed.mts', 'typed.cts']],
    ['esnext', 'bundler', ['typed.ts']],
  ] as const) {
    const compilerOptions = {
      module,
      moduleResolution,
      target: 'es2022',
      strict: true,
      noEmit: true,
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
    expect(run(process.execPath, [tsc], folder), module).toBe('');
  }
}

test('installs from a tarball', { timeout: TIMEOUT_MS }, () => {
  const folder = install('packed', pack());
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

  // Tools that shrink node_modules delete license files.
  const installed = join(folder, 'node_modules/ferrisdb');
  rmSync(join(installed, 'LICENSE'));
  const args = [join(installed, 'lib/cli/main.js'), '--version'];
  const output = execFileSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 });
  expect(output).toMatch(/^\d+\.\d+\.\d+\n$/);
});

/** Copies the working tree, including uncommitted changes, into a new directory. */
function copyWorkingTree(name: string): string {
  const clone = join(scratch, name);
  const listed = run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], ROOT);
  for (const path of listed.split('\0').filter((path) => path && existsSync(join(ROOT, path))))
    cpSync(join(ROOT, path), join(clone, path));
  return clone;
}

test.skipIf(!existsSync(join(ROOT, '.git')) || process.platform === 'win32')(
  'the README’s installation commands and example work in a fresh clone',
  { timeout: TIMEOUT_MS },
  () => {
    const blocks = codeBlocks(readFileSync(join(ROOT, 'README.md'), 'utf8'));
    const start = blocks.findIndex(({ code }) => code.includes('npm pack'));
    const [commands, program, output] = blocks.slice(start).map(({ code }) => code);
    run('sh', ['-ec', commands!], copyWorkingTree('fresh'));
    const shop = join(scratch, 'shop');
    writeFileSync(join(shop, 'orders.mjs'), program!);
    expect(run(process.execPath, ['orders.mjs'], shop)).toBe(output);
  },
);

test.skipIf(!existsSync(join(ROOT, '.git')))(
  'installs from a git URL',
  { timeout: TIMEOUT_MS },
  () => {
    const clone = copyWorkingTree('clone');
    const git = (...args: string[]) =>
      run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...args], clone);
    git('init', '--quiet');
    git('add', '--all');
    git('commit', '--quiet', '--message', 'all');
    const folder = install('from-git', `git+${pathToFileURL(clone)}`);
    expectToWork(folder);
    expectBundle(folder);
  },
);
