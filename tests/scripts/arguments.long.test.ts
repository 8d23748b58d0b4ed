// Invalid arguments of an npm script produce its usage text instead of a stack trace.

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const npmRun = (command: string, env = process.env) =>
  spawnSync(`npm run --silent ${command}`, { shell: true, encoding: 'utf8', env });

test.each([
  'bench -- --unknown',
  'bench -- --rounds many',
  'bench:scaling -- --unknown',
  'bench:soak -- --unknown',
  'build:library -- --unknown',
  'dump',
  'format -- "missing file"',
  'raft-workshop:mutants -- --file missing',
  'raft-workshop:mutants -- --in unknown',
  'setup -- --unknown',
  'sim -- --replay missing',
  'sim -- --replay package.json',
  'sim -- --threads 0',
  'sim:mutants -- --seeds many',
  'sqllogictest',
  'workshop:mutants -- 99',
])('npm run %s', (command) => {
  const { status, stdout, stderr } = npmRun(command);
  expect(stderr).toMatch(/^.+\n\nUsage: \w/m);
  expect([status, stdout]).toEqual([2, '']);
});

test('npm run preview asks for a build', () => {
  const { status, stderr } = npmRun('preview', { ...process.env, OUT_DIR: 'missing' });
  expect(stderr).toContain('Run `npm run build` first');
  expect(status).toBe(1);
});
