// Runs the setup on a machine whose downloaded Chromium lacks a library. The PATH has only stand-ins
// for the installers, so nothing is downloaded or installed.

import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { testLaunchOptions } from '../../scripts/chromium.mjs';
import { scratch } from '../cli/ferrisdb.ts';

const { executablePath } = await testLaunchOptions();
const WORKING = `PATH="${process.env.PATH}" exec "${executablePath}" "$@"`;
const BROKEN = 'echo "error while loading shared libraries: libnss3.so" >&2; exit 127';

function createMachine({ isRoot = false, hasDownload = true } = {}) {
  const home = scratch();
  const env = { PATH: home, HOME: home, NODE_OPTIONS: `--require "${home}/user.cjs"` };
  writeFileSync(join(home, 'user.cjs'), `process.getuid = () => ${isRoot ? 0 : 1000}`);
  symlinkSync(process.execPath, join(home, 'node'));
  const node = (args: string[], cwd = '.') =>
    spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  const program = (name: string, script: string) => {
    mkdirSync(dirname(resolve(home, name)), { recursive: true });
    writeFileSync(resolve(home, name), `#!/bin/sh\n${script}`, { mode: 0o755 });
  };
  const download = node(['-p', 'require("playwright").chromium.executablePath()']).stdout.trim();
  if (hasDownload) program(download, `[ -e "$HOME/libraries" ] && ${WORKING}\n${BROKEN}`);
  for (const name of ['apt-get', 'npx', 'sudo']) program(name, 'exit 1');
  return { home, download, node, program, setup: () => node(['scripts/setup.mjs', '--browser']) };
}

describe.skipIf(process.platform !== 'linux' || !executablePath)('the setup', () => {
  test('passes over broken browsers to one that launches', () => {
    const { home, download, program, setup } = createMachine();
    program('chromium-browser', 'echo "requires the chromium snap" >&2; exit 1');
    program('msedge', WORKING);
    const { stdout, stderr } = setup();
    expect(stdout).toBe(`Browser for the tests: ${home}/msedge\n`);
    expect(stderr).toContain(`Cannot use ${download}`);
  });

  test('installs the libraries as root', () => {
    const { download, program, setup } = createMachine({ isRoot: true });
    program('npx', '[ "$3" = install-deps ] && : > "$HOME/libraries"');
    const { stdout, stderr } = setup();
    expect(stderr).toContain('install-deps');
    expect(stdout).toContain(download);
  });

  test('names the system’s package if it has neither a download nor privileges', () => {
    const { status, stderr } = createMachine({ hasDownload: false }).setup();
    expect(stderr).toMatch(/sudo .*apt-get install chromium"\n$/);
    expect(status).toBe(1);
  });

  test('fails without privileges, but the tests that need no browser run', () => {
    const { home, node } = createMachine();
    for (const name of ['scripts', 'node_modules']) symlinkSync(resolve(name), join(home, name));
    mkdirSync(join(home, 'tests'));
    for (const name of ['a.test.ts', 'a.browser.test.ts'])
      writeFileSync(join(home, 'tests', name), 'test("a", () => expect(1).toBe(1))');
    writeFileSync(
      join(home, 'vitest.config.mjs'),
      `const project = (name, file) => ({ cacheDir: 'cache', test: { name, globals: true, include: [file] } });
      const projects = [project('node', 'tests/a.test.ts'), project('browser', 'tests/a.browser.test.ts')];
      export default { cacheDir: 'cache', test: { projects } }`,
    );
    const { status, stdout } = node(['scripts/test.ts'], home);
    expect(stdout).toMatch(
      /npx playwright install-deps chromium\n\nFinished.*\n1 passed, 1 failed\n$/,
    );
    expect(status).toBe(1);
  });
});
