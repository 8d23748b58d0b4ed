// Every public name of every release still exists. A renamed export needs a deprecated alias.

import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ERROR_CODES } from '../../engine/base/errors.ts';
import manifest from '../../package.json';
import { cli } from '../cli/in-process.ts';
import { importFrom } from './checkout.ts';
import { readFixture, releasesWith } from './fixtures.ts';
import type { publicNames } from './write-interface.ts';

const ROOT = join(import.meta.dirname, '../..');

describe.each(releasesWith('interface.json'))('release %s', (release) => {
  const released: Awaited<ReturnType<typeof publicNames>> = readFixture(release, 'interface.json');

  test.each(Object.entries(released.exports))('exports and methods of %s', async (path, names) => {
    const module = await importFrom(ROOT, path);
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
    for (const [name, flags] of Object.entries(released.commands)) {
      const { stdout } = await cli(['help', name]);
      expect(stdout, name).toMatch(new RegExp(`^Usage: .*\\b${name}\\b`));
      expect(stdout.match(/--[\w-]+/g), name).toEqual(expect.arrayContaining(flags));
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
});

// List a deliberate addition to the public API here. The site has its own entry, src/kit/engine.ts.
const ADDED_TO_ENGINE: readonly string[] = [];

test('ferrisdb/engine gains no export by accident', async () => {
  const released: Awaited<ReturnType<typeof publicNames>> = readFixture(
    '0165111b',
    'interface.json',
  );
  const names = Object.keys(await importFrom(ROOT, 'engine/index.ts'));
  expect(names.filter((name) => !released.exports['engine/index.ts']?.includes(name))).toEqual(
    ADDED_TO_ENGINE,
  );
});
