// Every public name of release 11223b8 still exists. A renamed export needs a deprecated alias.

import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { ERROR_CODES } from '../../engine/base/errors.ts';
import manifest from '../../package.json';
import released from '../fixtures/released/11223b8/interface.json';

const ROOT = join(import.meta.dirname, '../..');
const load = (path: string) => import(join(ROOT, path));

test.each(Object.entries(released.exports))('exports and methods of %s', async (path, names) => {
  const module = await load(path);
  /** Accepts `name`, `Class.staticMember` and `Class#member`. */
  const exists = (name: string) => {
    const [exported = '', member] = name.split(/[#.]/);
    if (!(exported in module)) return false;
    const owner = name.includes('#') ? module[exported].prototype : module[exported];
    return member === undefined || member in owner;
  };
  expect(names.filter((name) => !exists(name))).toEqual([]);
});

test('commands and their flags', async () => {
  const { programOf } = await load('cli/commands.ts');
  const { serveCommand } = await load('cli/serve.ts');
  const commands: Command[] = [serveCommand().name('serve'), ...programOf().commands];
  for (const [name, flags] of Object.entries(released.commands)) {
    const help = commands.find((command) => command.name() === name)?.helpInformation();
    expect(help?.match(/--[\w-]+/g), name).toEqual(expect.arrayContaining(flags));
  }
});

test('import paths, npm scripts and error codes', () => {
  expect(released.importPaths.filter((path) => !(path in manifest.exports))).toEqual([]);
  expect(released.scripts.filter((name) => !(name in manifest.scripts))).toEqual([]);
  expect(released.errorCodes.filter((code) => !(code in ERROR_CODES))).toEqual([]);
});

test('event names', () => {
  const declarations = globSync('engine/trace/events*.ts', { cwd: ROOT })
    .map((path) => readFileSync(join(ROOT, path), 'utf8'))
    .join('\n');
  expect(released.events.filter((name) => !declarations.includes(`type: '${name}'`))).toEqual([]);
});

test('page URLs', () => {
  const missing = released.pages.filter((page) => !existsSync(join(ROOT, 'content/docs', page)));
  expect(missing).toEqual([]);
});
