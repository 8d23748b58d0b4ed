// Interrupts, overlaps and repeats installations. The real launcher and the real npm run in a small
// project, against a registry in this process.

import { execFileSync, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { scratch } from '../cli/ferrisdb.ts';

const version = '1.0.0';
const PACKAGES = {
  tool: {},
  native: { optional: true, os: [process.platform], cpu: [process.arch] },
  foreign: { optional: true, os: ['aix'] },
};
const WAITING = 'Waiting for another command';

function write(path: string, contents: string | object): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, typeof contents === 'string' ? contents : JSON.stringify(contents));
}

function tarballOf(name: string): Buffer {
  const cwd = scratch();
  write(join(cwd, 'package/package.json'), { name, version });
  write(join(cwd, 'package/index.js'), '');
  return execFileSync('tar', ['-cz', 'package'], { cwd });
}

async function createProject() {
  const root = join(scratch(), 'a clone');
  const tarballs = new Map(Object.keys(PACKAGES).map((name) => [name, tarballOf(name)]));
  const registry = { serves: async (_name: string) => true };
  const server = createServer(async ({ url = '' }, response) => {
    const name = url.split('/')[1]!;
    response.writeHead((await registry.serves(name)) ? 200 : 503).end(tarballs.get(name));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

  const manifest = { name: 'project', workspaces: ['src'] };
  const optionalDependencies = { native: version, foreign: version };
  const src = { name: 'site', version, dependencies: { tool: version }, optionalDependencies };
  const packages: Record<string, object> = { '': manifest, src };
  packages['node_modules/site'] = { resolved: 'src', link: true };
  for (const [name, fields] of Object.entries(PACKAGES)) {
    const resolved = `${address}${name}/-/${name}-${version}.tgz`;
    const integrity = `sha512-${hash('sha512', tarballs.get(name)!, 'base64')}`;
    packages[`node_modules/${name}`] = { version, resolved, integrity, ...fields };
  }
  write(join(root, 'package.json'), manifest);
  write(join(root, 'src/package.json'), src);
  write(join(root, 'package-lock.json'), { lockfileVersion: 3, packages });
  write(join(root, '.npmrc'), `registry=${address}\nfetch-retries=0\nupdate-notifier=false`);
  cpSync('scripts', join(root, 'scripts'), { recursive: true });

  /** Starts a command that exits with 0 only if the packages work. */
  function launch(variables = {}) {
    const args = ['scripts/run.mjs', '-e', 'require("tool"), require("native")'];
    const env = { PATH: process.env.PATH, HOME: root, ...variables };
    const child = spawn(process.execPath, args, { cwd: root, env, detached: true });
    // The pipes close only when npm has ended too.
    const command = { child, output: '', status: once(child, 'close').then(([status]) => status) };
    child.stderr.on('data', (text) => (command.output += text));
    return command;
  }

  /** Starts a command, and holds back its download of `tool` until `release` is called. */
  async function launchStalled() {
    const requested = new Promise<() => void>((onRequest) => {
      registry.serves = async (name) =>
        name !== 'tool' || new Promise((respond) => onRequest(() => respond(true)));
    });
    const command = launch();
    const release = await requested;
    registry.serves = async () => true;
    return Object.assign(command, { release });
  }
  return { root, registry, launch, launchStalled };
}

describe.skipIf(process.platform === 'win32')('an installation', () => {
  test.each(['native', 'tool'])('is repeated after the download of %s fails', async (failing) => {
    const { registry, launch } = await createProject();
    registry.serves = async (name) => name !== failing;
    const first = launch();
    expect(await first.status).toBe(1);
    expect(first.output).toMatch(/could not download native\.|Could not install/);
    registry.serves = async () => true;
    expect(await launch().status).toBe(0);
    const third = launch();
    expect([await third.status, third.output]).toEqual([0, '']);
  });

  test('includes the native packages, even if npm is configured to omit them', async () => {
    const { launch } = await createProject();
    expect(await launch({ npm_config_omit: 'optional' }).status).toBe(0);
  });

  test('runs once if several commands start together', async () => {
    const { root, launch } = await createProject();
    const commands = [launch(), launch(), launch(), launch()];
    expect(await Promise.all(commands.map(({ status }) => status))).toEqual([0, 0, 0, 0]);
    expect(commands.filter(({ output }) => output.includes('> npm install'))).toHaveLength(1);
    expect(readdirSync(join(root, 'node_modules/.setup-lock'))).toEqual([]);
  });

  test.each(['SIGINT', 'SIGTERM', 'SIGKILL'] as const)(
    'waits for the npm of a command that received %s',
    async (signal) => {
      const { launch, launchStalled } = await createProject();
      const first = await launchStalled();
      first.child.kill(signal);
      const second = launch();
      await expect.poll(() => second.output).toContain(WAITING);
      first.release();
      expect(await first.status).not.toBe(0);
      expect(await second.status).toBe(0);
    },
  );

  test('replaces a package that a killed npm had partly extracted', async () => {
    const { root, launch, launchStalled } = await createProject();
    const first = await launchStalled();
    process.kill(-first.child.pid!, 'SIGKILL');
    await first.status;
    write(join(root, 'node_modules/tool/package.json'), { name: 'tool', version });
    expect(await launch().status).toBe(0);
  });

  test('is not blocked by a claim whose process ID has been reused', async () => {
    const { root, launch } = await createProject();
    write(join(root, `node_modules/.setup-lock/${process.pid}`), '');
    // Without its delay, the launcher reaches the last poll at once.
    write(join(root, 'no-delay.cjs'), 'require("timers/promises").setTimeout = async () => {}');
    const command = launch({ NODE_OPTIONS: '--require ./no-delay.cjs' });
    expect(await command.status).toBe(0);
    expect(command.output).toContain(WAITING);
  });
});
