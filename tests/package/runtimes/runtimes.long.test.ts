// Installs the packed package and runs scenarios.ts. The platforms workflow repeats this test on
// macOS and Windows.

import { execSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder } from '../installation.ts';
import { environment, pack } from '../project.ts';

const TIMEOUT_MS = 900_000;
const SCENARIOS = readFileSync(join(import.meta.dirname, 'scenarios.ts'), 'utf8');

test('the package and the CLI work on this system', { timeout: TIMEOUT_MS }, () => {
  const cwd = join(emptyFolder(), 'my app');
  const options = { cwd, env: environment(), encoding: 'utf8', timeout: TIMEOUT_MS } as const;
  mkdirSync(cwd);
  writeFileSync(join(cwd, 'package.json'), '{"private":true}');
  writeFileSync(join(cwd, 'scenarios.mts'), SCENARIOS);
  execSync(`npm install --prefer-offline --loglevel=error "${pack()}"`, options);
  const args = ['--test-reporter=tap', 'scenarios.mts'];
  const { stdout, stderr } = spawnSync(process.execPath, args, options);
  const count = SCENARIOS.match(/^test\(/gm)!.length;
  expect(stdout, stderr).toContain(`\n# pass ${count}\n# fail 0\n`);
});
