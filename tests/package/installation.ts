// Installs the package as a user would, and checks it.

import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { ROOT, run } from './project.ts';

export const TIMEOUT_MS = 600_000; // npm, on a slow network and a shared machine

const JOB = `
const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
await db.put('order 1', 'two coffees');
const second = await open({ files: nodeFiles('data') }).catch((error) => error);
await db.close();
const again = await open({ files: nodeFiles('data'), encoding: 'utf8' });
console.log(await again.get('order 1'), isFerrisError(second, 'FERRIS_LOCKED'));
await again.close();
`;

/** Creates a directory that is removed after the test. */
export function emptyFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'ferrisdb-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }), TIMEOUT_MS);
  return folder;
}

/** Installs the package into an empty folder. */
export function install(what: string): string {
  const folder = emptyFolder();
  writeFileSync(join(folder, 'package.json'), '{"private":true}');
  run('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', what], folder);
  return folder;
}

export function expectToWork(folder: string): void {
  const imported = `import { isFerrisError, nodeFiles, open } from 'ferrisdb';${JOB}`;
  const required = `const { isFerrisError, nodeFiles, open } = require('ferrisdb');
    (async () => {${JOB}})();`;
  writeFileSync(join(folder, 'job.mjs'), imported);
  writeFileSync(join(folder, 'job.cjs'), required);
  for (const job of ['job.mjs', 'job.cjs'])
    expect(run(process.execPath, [job], folder)).toBe('two coffees true\n');
  expect(run('npx', ['--no-install', 'ferrisdb', 'data', 'get', 'order 1'], folder)).toBe(
    'two coffees\n',
  );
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
export function expectToCompile(folder: string): void {
  const tsc = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
  const typeRoots = [join(ROOT, 'node_modules/@types')];
  for (const file of ['typed.mts', 'typed.cts', 'typed.ts'])
    writeFileSync(join(folder, file), TYPED);
  for (const [module, moduleResolution, files] of [
    ['nodenext', 'nodenext', ['typed.mts', 'typed.cts']],
    ['node20', 'node16', ['typed.mts', 'typed.cts']],
    ['esnext', 'bundler', ['typed.ts']],
  ] as const) {
    const compilerOptions = {
      module,
      moduleResolution,
      target: 'es2022',
      // A project for Node may omit the DOM library.
      ...(module === 'nodenext' && { lib: ['esnext'], types: ['node'], typeRoots }),
      strict: true,
      noEmit: true,
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
    expect(run(process.execPath, [tsc], folder), module).toBe('');
  }
}

/** Checks that the browser bundle has the package's exports, and that its two modules share them. */
export function expectBundle(folder: string): void {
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

/** Returns the code blocks of a page, starting at the first that contains the text. */
export function blocksFrom(page: string, text: string): string[] {
  const blocks = codeBlocks(readFileSync(join(ROOT, page), 'utf8')).map(({ code }) => code);
  return blocks.slice(blocks.findIndex((code) => code.includes(text)));
}
