// Runs `npm start` as a new reader does: in a fresh clone.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { freshClone, withNpm } from '../package/clone.ts';

export const TIMEOUT_MS = 900_000;
const IS_WINDOWS = process.platform === 'win32';

/** Starts the server and returns its address. The server is killed when the test finishes. */
async function npmStart(cwd: string, env: NodeJS.ProcessEnv): Promise<string> {
  const [port] = await freePorts(1);
  // Without --ignore-lock, Astro may move itself to the background.
  const child = spawn(`npm start -- --ignore-lock --port ${port}`, {
    cwd,
    env,
    shell: true,
    detached: !IS_WINDOWS, // creates a process group
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const closed = once(child, 'close');
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.error(output);
    if (child.exitCode !== null) return;
    if (IS_WINDOWS) execFileSync('taskkill', ['/T', '/F', '/PID', `${child.pid}`]);
    else process.kill(-child.pid!, 'SIGKILL');
    await closed;
  });
  const hasSettled = () => output.includes('localhost:') || child.exitCode !== null;
  await expect.poll(hasSettled, { timeout: TIMEOUT_MS, interval: 500 }).toBe(true);
  expect(child.exitCode).toBe(null);
  return `http://localhost:${port}/ferrisdb/`;
}

export async function expectPage(url: string, content: string): Promise<void> {
  const response = await fetch(url);
  expect(response.status, url).toBe(200);
  expect(await response.text(), url).toContain(content);
}

/** Checks that this version of npm serves the home page, and leaves the lock file unchanged. */
export async function startFreshClone(major: 11 | 12) {
  const clone = freshClone();
  const home = await npmStart(clone, withNpm(major));
  await expectPage(home, 'data-figure=');
  // Astro records its check for updates here. The advice that it prints would unpin the packages.
  expect(existsSync(join(clone, '.astro/settings.json'))).toBe(false);
  const lockIn = (directory: string) => readFileSync(join(directory, 'package-lock.json'), 'utf8');
  expect(lockIn(clone)).toBe(lockIn('.'));
  return { clone, home };
}
