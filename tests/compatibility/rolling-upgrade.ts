// Runs a release's servers and clients against this version over real sockets.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { connect } from '../../engine/node.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { Subscriber } from '../engine/api/subscriber.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { switchToLogServers } from '../support/commit-path.ts';
import { compiled } from '../support/compiled.ts';
import { ROOT } from './checkout.ts';

/** Follows the procedure in the manual's Upgrading page, starting from the release in `checkout`. */
export async function upgrade(checkout: string, { hasLogServers = false } = {}): Promise<void> {
  const ports = await freePorts(3);
  const cluster = ['--cluster', ports.join()];
  const released = new Processes(join(checkout, 'data'), checkout);
  const current = new Processes(join(checkout, 'data'));
  onTestFinished(() => released.close());
  onTestFinished(() => current.close());
  const client = (source: string, ...args: string[]) =>
    String(execFileSync(process.execPath, [compiled('cli/main.ts', source), ...cluster, ...args]));

  await Promise.all(ports.map((port) => released.start(port, cluster)));
  const db = await connect(ports.map(String), { encoding: 'utf8', timeoutMs: 50_000 });
  onTestFinished(() => db.close());
  if (hasLogServers) await switchToLogServers(db);
  const list = new Subscriber(db, { prefix: 'old/' });
  await list.sees('');
  for (const port of ports) {
    client(checkout, 'put', `old/${port}`, 'from the old client');
    await expect.poll(() => list.texts.at(-1)).toContain(`old/${port}=`);
    client(ROOT, 'put', `new/${port}`, 'from the new client');
    await db.add('visits', -1);
    await expect(db.max('visits', 0)).rejects.toThrow('FERRIS_UNSUPPORTED');
    await released.kill(port);
    await current.start(port);
    expect(client(ROOT, 'get', `old/${port}`)).toBe('from the old client\n');
    expect(client(checkout, 'get', `new/${port}`)).toBe('from the new client\n');
  }
  expect(client(checkout, 'count')).toBe('7\n');
  await expect.poll(() => db.max('visits', -2).catch(String)).toBeUndefined();
  expect(await db.getNumber('visits')).toBe(-2n);

  // The cluster knows that b has run before, so an empty directory cannot take its place.
  const b = ports[1] as number;
  await current.kill(b);
  await current.remove(b);
  await expect(current.start(b, cluster)).rejects.toThrow('the directory is new');
}
