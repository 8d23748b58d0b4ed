// Runs the launcher and the setup script in a small project, whose npm only simulates installation.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { scratch } from '../cli/ferrisdb.ts';

const FILES = {
  'package.json': '{}',
  'package-lock.json': '{}',
  'src/package.json': '{ "dependencies": { "astro": "1" } }',
  npm: `#!/bin/sh
    echo installing
    /bin/mkdir -p node_modules/astro`,
};

function createProject(name = 'a clone') {
  const root = join(scratch(), name);
  cpSync('scripts', join(root, 'scripts'), { recursive: true });
  for (const [path, contents] of Object.entries(FILES)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), contents, { mode: 0o755 });
  }
  const options = { cwd: root, env: { PATH: root }, encoding: 'utf8' } as const;
  const node = (...args: string[]) => spawnSync(process.execPath, args, options);
  return { root, options, node };
}

test('every npm script that needs the packages is one call of the launcher', () => {
  const others = Object.entries(manifest.scripts).filter(
    ([, command]) => !/^node scripts\/run\.mjs [^&|;]+$/.test(command),
  );
  expect(others.map(([name]) => name)).toEqual(['setup', 'prepare']);
});

test('the launcher refuses to start Vite in a path with #, before it installs anything', () => {
  const { status, stderr } = createProject('C#').node('scripts/run.mjs', 'scripts/site.mjs', 'dev');
  expect(stderr).toMatch(/^Vite cannot run in .*"#"/);
  expect(status).toBe(1);
});

test.each(['run', 'setup'])('%s.mjs refuses an older Node, before it installs anything', (name) => {
  const older = 'Object.defineProperty(process.versions, "node", { value: "24.9.0" })';
  const { node } = createProject();
  const { status, stderr } = node(`--import=data:text/javascript,${older}`, `scripts/${name}.mjs`);
  expect(stderr).toBe('FerrisDB requires Node 26 or later, but this is Node 24.9.0.\n');
  expect(status).toBe(1);
});

describe('the settings of the site', { tags: 'extended' }, () => {
  const preview = (settings: string[], env = {}) =>
    spawnSync(process.execPath, ['scripts/site.mjs', 'preview', 'OUT_DIR=missing', ...settings], {
      env: { ...process.env, ...env },
      encoding: 'utf8',
    }).stderr;

  test('an argument overrides the environment', () => {
    expect(preview([], { OUT_DIR: 'other' })).toContain('no built site in missing');
  });

  test.each(['C:/Program Files/Git/', 'c:\\Git\\docs'])('the base path %s is refused', (path) => {
    expect(preview([`BASE_PATH=${path}`])).toMatch(/^BASE_PATH .* omit the slash/);
    expect(preview([], { BASE_PATH: path })).toMatch(/^BASE_PATH .* omit the slash/);
  });
});

describe.skipIf(process.platform === 'win32')('in a fresh clone', () => {
  test('the launcher passes on arguments and the exit code, and adds nothing to stdout', {
    tags: 'extended',
  }, () => {
    const args = ['two words', '"$HOME"', '', '--json'];
    const program = 'process.exitCode = 7, JSON.stringify(process.argv.slice(1))';
    const { status, stdout } = createProject().node('scripts/run.mjs', '-p', program, ...args);
    expect([status, JSON.parse(stdout)]).toEqual([7, args]);
  });

  test('the launcher installs only missing or outdated packages', { tags: 'extended' }, () => {
    const { root, node } = createProject();
    const launch = () => node('scripts/run.mjs', '--version').stderr;
    expect(launch()).toContain('installing');
    expect(launch()).toBe('');
    rmSync(join(root, 'node_modules/astro'), { recursive: true });
    expect(launch()).toContain('installing');
    writeFileSync(join(root, 'package-lock.json'), '{ "version": "2" }');
    expect(launch()).toContain('installing');
  });

  test.each(['SIGINT', 'SIGTERM'] as const)(
    'the launcher forwards %s',
    { tags: 'extended' },
    async (signal) => {
      const program = `process.on('${signal}', () => process.exit(5)); process.stdin.resume(); console.log()`;
      const args = ['scripts/run.mjs', '-e', program];
      const child = spawn(process.execPath, args, createProject().options);
      await once(child.stdout, 'data');
      child.kill(signal);
      expect(await once(child, 'exit')).toEqual([5, null]);
    },
  );

  test.each([
    [['--webkit'], 0],
    [['--webkit', '--strict'], 1],
  ])(
    'setup reports a missing program, and %j exits with %i',
    { tags: 'extended' },
    (options, expected) => {
      const { status, stderr } = createProject().node('scripts/setup.mjs', ...options);
      expect(stderr).toContain('WebKitGTK is missing, so its tests cannot run');
      expect(status).toBe(expected);
    },
  );
});
