// Checks the Command line page against the command.

import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { scratch } from './ferrisdb.ts';
import { cli } from './in-process.ts';

const page = readFileSync(
  join(import.meta.dirname, '../../content/docs/start/command-line.mdx'),
  'utf8',
);

test('the page lists every command', async () => {
  const [, list = ''] = (await cli(['--help'])).stdout.split(/Commands:|Examples:/);
  const commands = [...list.matchAll(/^ {2}([\w-]+) /gm)].map(([, name]) => name);
  expect(commands.length).toBeGreaterThan(10);
  const rows = [...page.slice(page.indexOf('## Commands')).matchAll(/^\| `([\w-]+)/gm)].map(
    ([, name]) => name,
  );
  expect(rows).toEqual(commands);
});

test('the samples run in order, print their output and leave the sample file unchanged', async () => {
  const folder = scratch();
  const blocks = codeBlocks(page);
  const sample = blocks.find(({ language }) => language === 'csv')!;
  writeFileSync(join(folder, sample.title!), sample.code);
  const scripts = blocks.filter(({ language }) => language === 'sh');
  expect(scripts.filter(({ output }) => output !== undefined)).not.toEqual([]);
  for (const { code, output } of scripts) {
    let printed = '';
    for (const line of code.trim().split('\n')) {
      const words = [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)];
      const [npx, name, ...call] = words.map(([, ...forms]) => forms.join(''));
      expect([npx, name]).toEqual(['npx', 'ferrisdb']);
      const { status, stdout, stderr } = await cli(call, { cwd: folder });
      expect(status, `${line}\n${stderr}`).toBe(0);
      if (call[1] === 'get') printed += stdout;
    }
    if (output !== undefined) expect(printed).toBe(output);
  }
  expect(readFileSync(join(folder, sample.title!), 'utf8')).toBe(sample.code);
});

test('no shell example in the documentation replaces or deletes a file', () => {
  const paths = globSync(['*.md', 'docs/*.md', 'content/docs/**/*.mdx']);
  const lines = paths
    .flatMap((path) => codeBlocks(readFileSync(path, 'utf8')))
    .flatMap(({ language, code }) => (language === 'sh' ? code.split('\n') : []));
  expect(lines.length).toBeGreaterThan(50);
  // `set -C` makes a redirection fail if its file exists.
  const isDestructive = (line: string) =>
    /--force|--all\b|\b(rm|mv) /.test(line) || (/ > /.test(line) && !line.includes('set -C'));
  expect(lines.filter(isDestructive)).toEqual([]);
});

test.each(['restore', 'recover'])('the backup page mentions every flag of %s', async (command) => {
  const path = join(import.meta.dirname, '../../content/docs/start/backup-and-recovery.mdx');
  const { stdout } = await cli(['help', command]);
  const flags = [...stdout.matchAll(/--[a-z-]+/g)].map(([flag]) => flag);
  for (const flag of flags.filter((flag) => flag !== '--help'))
    expect(readFileSync(path, 'utf8')).toContain(flag);
});

test.each(['import', 'export', 'delete', 'sql', 'load'])(
  'the page mentions every flag of %s',
  async (command) => {
    const { stdout } = await cli(['help', command]);
    for (const [flag] of stdout.matchAll(/--[a-z-]+/g)) expect(page).toContain(flag);
  },
);
