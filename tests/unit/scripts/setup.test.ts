// scripts/setup.mjs on a machine where a program is missing and cannot be installed.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from '../../cli/ferrisdb.ts';

/** Runs a copy of the script. Its PATH has only a node and an npm that print a version. */
function setUp(...options: string[]) {
  const root = scratch();
  for (const path of ['scripts', 'package-lock.json'])
    cpSync(path, join(root, path), { recursive: true });
  mkdirSync(join(root, 'node_modules'));
  for (const name of ['node', 'npm']) {
    writeFileSync(join(root, name), '#!/bin/sh\necho 26.0.0\n', { mode: 0o755 });
    writeFileSync(join(root, `${name}.cmd`), '@echo 26.0.0\r\n');
  }
  const args = [join(root, 'scripts/setup.mjs'), ...options];
  return spawnSync(process.execPath, args, { env: { PATH: root }, encoding: 'utf8' });
}

test.each([
  [['--webkit'], 0],
  [['--webkit', '--strict'], 1],
])('a missing program is reported, and %j exits with %i', (options, expected) => {
  const { status, stderr } = setUp(...options);
  expect(stderr).toContain('WebKitGTK is missing, so its tests cannot run');
  expect(status).toBe(expected);
});
