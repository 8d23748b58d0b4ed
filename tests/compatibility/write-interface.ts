// Lists a release's public names for interface.json; write.ts calls it.

import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { importFrom } from './checkout.ts';

const ENTRY_POINTS = [
  'package/browser.ts',
  'package/node.ts',
  'engine/index.ts',
  'engine/level.ts',
  'engine/node.ts',
  'engine/sql/adapters/drizzle.ts',
  'engine/sql/adapters/kysely.ts',
  'engine/sql/index.ts',
  'engine/sql/transfer/load/index.ts',
];
const STANDALONE_COMMANDS = ['archive', 'cluster', 'recover', 'serve'];
const BUILT_IN_MEMBERS = ['constructor', 'length', 'name', 'prototype'];

export async function publicNames(checkout: string) {
  const load = (path: string) => importFrom(checkout, path);
  const read = (path: string) => readFileSync(join(checkout, path), 'utf8');
  const manifest = JSON.parse(read('package.json'));

  const exports: Record<string, string[]> = {};
  for (const path of ENTRY_POINTS) exports[path] = namesIn(await load(path));

  const commands: Record<string, string[]> = {};
  for (const name of [...(await load('cli/commands.ts')).COMMANDS, ...STANDALONE_COMMANDS].sort()) {
    const help = execFileSync(process.execPath, [join(checkout, 'cli/main.ts'), 'help', name]);
    commands[name] = [...new Set(String(help).match(/(?<=^ {2}(-\w, )?)--[\w-]+/gm))].sort();
  }

  const events = globSync('engine/trace/events*.ts', { cwd: checkout }).flatMap(
    (path) => read(path).match(/(?<=type: ')[^']+/g) ?? [],
  );
  return {
    exports,
    commands,
    scripts: Object.keys(manifest.scripts).sort(),
    pages: globSync('**/*.mdx', { cwd: join(checkout, 'content/docs') }).sort(),
    importPaths: Object.keys(manifest.exports),
    errorCodes: Object.keys((await load('engine/base/errors.ts')).ERROR_CODES).sort(),
    events: [...new Set(events)].sort(),
  };
}

/** Returns `name` for each export, and `Class.staticMember` and `Class#member` for a class. */
function namesIn(module: Record<string, unknown>): string[] {
  const names = Object.entries(module).flatMap(([name, value]) => {
    if (typeof value !== 'function' || value.prototype === undefined) return [name];
    const statics = Object.getOwnPropertyNames(value).filter((m) => !BUILT_IN_MEMBERS.includes(m));
    const members = Object.getOwnPropertyNames(value.prototype).filter((m) => m !== 'constructor');
    return [name, ...statics.map((m) => `${name}.${m}`), ...members.map((m) => `${name}#${m}`)];
  });
  return names.sort();
}
