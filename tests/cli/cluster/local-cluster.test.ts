// `ferrisdb cluster DIR`, run as a process.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { planCluster } from '../../../cli/local-cluster-plan.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { scratch } from '../ferrisdb.ts';
import { cli, databaseWith, fileWith } from '../in-process.ts';
import { freeFirstPort, launch, POLL } from './launcher.ts';

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test('the cluster survives a killed server, and stops on SIGINT', {
  tags: 'extended',
}, async () => {
  const directory = join(scratch(), 'demo');
  const port = await freeFirstPort();
  const flag = `--cluster=${port},${port + 1},${port + 2}`;
  const http = await freeFirstPort();
  const cluster = await launch(directory, '--port', `${port}`, '--http', `${http}`);
  expect(cluster.pids).toHaveLength(3);
  await expect.poll(async () => (await cli([flag, 'put', 'a', '1'])).status, POLL).toBe(0);
  await applyCommitPath(`${port}`);
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${http + 2}/health`)).ok).toBe(true);
  expect((await cli(['cluster', directory])).stderr).toContain('already in use');

  process.kill(cluster.pids[2]!, 'SIGKILL');
  await expect.poll(() => cluster.output.stderr, POLL).toMatch(/Server c .* ferrisdb serve /);
  await expect.poll(async () => (await cli([flag, 'get', 'a'])).stdout, POLL).toBe('1\n');
  cluster.child.kill('SIGINT');
  const ended = await once(cluster.child, 'close');
  if (process.platform === 'win32') {
    // Windows kills the process instead of delivering the signal, and the servers follow.
    await expect.poll(() => cluster.pids.filter(isRunning), POLL).toEqual([]);
  } else {
    expect(ended).toEqual([0, null]);
    expect(cluster.pids.filter(isRunning)).toEqual([]);
  }
});

test('a port in use is skipped by default, and is an error if it was requested', async () => {
  const [taken, free] = [await freeFirstPort(), await freeFirstPort()];
  const listener = createServer().listen(taken + 1, '127.0.0.1');
  await once(listener, 'listening');
  onTestFinished(() => void listener.close());
  const directory = join(scratch(), 'demo');
  expect((await planCluster(directory, [taken, free]))[0]?.address).toBe(`127.0.0.1:${free}`);
  const { status, stderr } = await cli(['cluster', directory, '--port', `${taken}`]);
  expect(status).toBe(2);
  expect(stderr).toContain(`${taken + 1} is already in use; choose other ports with --port`);
  for (const http of [taken, free]) {
    const { stderr } = await cli(['cluster', directory, '--port', `${free}`, '--http', `${http}`]);
    expect(stderr).toContain('choose other ports with --http');
  }
  expect(existsSync(directory)).toBe(false);
});

test('a file or an embedded database is refused', async () => {
  await expect(planCluster(fileWith('file', ''), [])).rejects.toThrow('is a file');
  const database = await databaseWith([['a', '1']]);
  await expect(planCluster(database, [])).rejects.toThrow('contains an embedded database');
});
