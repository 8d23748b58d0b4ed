// Checks the Command line page against the command.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from './ferrisdb.ts';
import { cli } from './in-process.ts';

const page = readFileSync(
  join(import.meta.dirname, '../../content/docs/start/command-line.mdx'),
  'utf8',
);

test('the page lists every command', async () => {
  const [, list = ''] = (await cli(['--help'])).stdout.split(/Commands:|Examples:/);
  const commands = [...list.matchAll(/^ {2}(\w+) /gm)].map(([, name]) => name);
  expect(commands.length).toBeGreaterThan(10);
  const rows = [...page.slice(page.indexOf('## Commands')).matchAll(/^\| `(\w+)/gm)].map(
    ([, name]) => name,
  );
  expect(rows).toEqual(commands);
});

test('the samples run in order', async () => {
  const folder = scratch();
  writeFileSync(
    join(folder, 'customers.csv'),
    'id,name,city,email\n1001,Ada Lovelace,London,ada@example.org\n',
  );
  const lines = [...page.matchAll(/^npx ferrisdb (.*)$/gm)].map(([, line = '']) => line);
  expect(lines).toHaveLength(11);
  for (const line of lines) {
    const words = [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)];
    const call = words.map(([, double, single, plain]) => double ?? single ?? plain ?? '');
    expect(await cli(call, { cwd: folder }), line).toMatchObject({ status: 0 });
  }
});

test.each(['restore', 'recover'])('the backup page mentions every flag of %s', async (command) => {
  const path = join(import.meta.dirname, '../../content/docs/start/backup-and-recovery.mdx');
  const { stdout } = await cli(['help', command]);
  const flags = [...stdout.matchAll(/--[a-z-]+/g)].map(([flag]) => flag);
  for (const flag of flags.filter((flag) => flag !== '--help'))
    expect(readFileSync(path, 'utf8')).toContain(flag);
});

test.each(['import', 'export', 'delete', 'sql'])(
  'the page mentions every flag of %s',
  async (command) => {
    const { stdout } = await cli(['help', command]);
    for (const [flag] of stdout.matchAll(/--[a-z-]+/g)) expect(page).toContain(flag);
  },
);
