// Installation on a machine where programs are missing.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { scratch } from '../cli/ferrisdb.ts';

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

const INSTALLING_SCRIPTS = Object.entries(manifest.scripts).filter(([, command]) =>
  /setup.*&&/.test(command),
);

// A POSIX shell remembers where it found a command, even if another appears earlier on the PATH.
test.skipIf(process.platform === 'win32').each(INSTALLING_SCRIPTS)(
  'npm run %s continues with the Node that it has just installed',
  (_, command) => {
    const [system, pinned] = [scratch(), scratch()];
    const programs = {
      npm: 'node',
      node: `echo system; /bin/cp "${system}/download" "${pinned}/node"`,
      download: 'echo pinned',
    };
    for (const [name, body] of Object.entries(programs))
      writeFileSync(join(system, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    const env = { PATH: `${pinned}:${system}` };
    const { stdout } = spawnSync(command, { shell: true, env, encoding: 'utf8' });
    expect(stdout).toBe('system\npinned\n');
  },
);
