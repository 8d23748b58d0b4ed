// Directory locks on a system without /proc. The test hides /proc, reports the platform as macOS
// and uses the real `ps`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { DirectoryLock, throwIfLocked } from '../../../engine/env/node/directory-lock.ts';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const hide = (path: string) => path.replace(/^\/proc\//, '/no-proc/');
  return {
    ...fs,
    readFileSync: (path: string, encoding: 'utf8') => fs.readFileSync(hide(path), encoding),
    readlinkSync: (path: string) => fs.readlinkSync(hide(path)),
  };
});

const LAST_YEAR_MS = Date.now() - 365 * 86_400_000;
let directory = '';

beforeEach((context) => {
  if (process.platform !== 'win32') {
    context.skip(!existsSync('/bin/ps'), 'ps is not installed');
    Object.defineProperty(process, 'platform', { value: 'darwin' });
  }
  directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  return () => rmSync(directory, { recursive: true });
});

function writeLock(pid: number, content: string): void {
  writeFileSync(join(directory, `=lock.${pid}.0.token___0`), content);
}

test('a lock file records when its process started', () => {
  const lock = new DirectoryLock(directory);
  const content = readFileSync(join(directory, readdirSync(directory)[0]!), 'utf8');
  expect(content).toBe(`${Math.floor(performance.timeOrigin)}\n`);
  expect(() => new DirectoryLock(directory)).toThrow('is open in this process');
  lock.release();
});

test.each([
  ['another process', process.ppid],
  ['this process', process.pid],
])('a stale lock is removed when %s has reused its process ID', (_name, pid) => {
  writeLock(pid, `${LAST_YEAR_MS}\n`);
  throwIfLocked(directory);
  new DirectoryLock(directory).release();
  expect(readdirSync(directory)).toEqual([]);
});

test('a live owner keeps its lock, in any time zone', async () => {
  const program =
    "console.log('%s', String(Math.floor(performance.timeOrigin))); process.stdin.resume()";
  const owner = spawn(process.execPath, ['-e', program]);
  onTestFinished(() => {
    owner.kill();
    vi.unstubAllEnvs();
  });
  writeLock(owner.pid!, String(await once(owner.stdout, 'data')));
  for (const zone of ['Pacific/Auckland', 'America/Los_Angeles']) {
    vi.stubEnv('TZ', zone);
    expect(() => new DirectoryLock(directory)).toThrow(`is open in process ${owner.pid}`);
  }
});

test.each(['', '17', 'not a time\n'])(
  'a lock that contains %j is kept, and the error explains when to delete it',
  (content) => {
    writeLock(process.ppid, content);
    expect(() => new DirectoryLock(directory)).toThrow(/FERRIS_LOCKED.*delete the lock file/);
  },
);
