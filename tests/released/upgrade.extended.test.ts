// Runs the released source, taken from git history, against this version over real sockets.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '../../engine/node.ts';
import { Processes } from '../cluster/processes.ts';
import { freePorts } from '../conformance/drivers/free-ports.ts';
import { Subscriber } from '../unit/api/subscriber.ts';

const ROOT = join(import.meta.dirname, '../..');
const RELEASE = '11223b8';

test(`a rolling upgrade from ${RELEASE} serves old and new clients at every step`, async (context) => {
  const checkout = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  const sources = ['LICENSE', 'package.json', 'package', 'cli', 'engine'];
  const archive = ['archive', '--output', join(checkout, 'release.tar'), RELEASE, ...sources];
  const { status } = spawnSync('git', archive, { cwd: ROOT });
  context.skip(status !== 0, `the git history does not contain ${RELEASE}`);
  execFileSync('tar', ['-xf', 'release.tar'], { cwd: checkout });
  symlinkSync(join(ROOT, 'node_modules'), join(checkout, 'node_modules'), 'junction');

  const ports = await freePorts(3);
  const cluster = ['--cluster', ports.join()];
  const released = new Processes(join(checkout, 'data'), checkout);
  const current = new Processes(join(checkout, 'data'));
  onTestFinished(() => released.close());
  onTestFinished(() => current.close());
  const client = (source: string, ...args: string[]) =>
    String(execFileSync(process.execPath, [join(source, 'cli/main.ts'), ...cluster, ...args]));

  await Promise.all(ports.map((port) => released.start(port, cluster)));
  const db = await connect(ports.map(String), { encoding: 'utf8', patienceMs: 50_000 });
  onTestFinished(() => db.close());
  const list = new Subscriber(db, { prefix: 'old/' });
  await list.sees('');
  for (const port of ports) {
    client(checkout, 'put', `old/${port}`, 'from the old client');
    await expect.poll(() => list.texts.at(-1)).toContain(`old/${port}=`);
    client(ROOT, 'put', `new/${port}`, 'from the new client');
    await released.kill(port);
    await current.start(port);
    expect(client(ROOT, 'get', `old/${port}`)).toBe('from the old client\n');
    expect(client(checkout, 'get', `new/${port}`)).toBe('from the new client\n');
  }
  expect(client(checkout, 'count')).toBe('6\n');

  // An upgraded directory can be rolled back.
  const [a, b] = ports as [number, number];
  await current.kill(a);
  await released.start(a);
  await current.kill(b);
  client(ROOT, 'put', 'rolled back', 'yes');

  // Both releases know that b has run before, so an empty directory cannot take its place.
  await current.remove(b);
  await expect(current.start(b, cluster)).rejects.toThrow('the directory is new');
}, 300_000);
