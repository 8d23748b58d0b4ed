// A cluster in real processes, on real files: whatever happens to them, no money is lost or made.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkSerializable } from '../../../engine/check/serializable.ts';
import { connect } from '../../../engine/node.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { canMount, Processes } from './processes.ts';
import { SUM, Transfers } from './transfers.ts';

const SOON = { timeout: 60_000 };
const DISK_KIB = 400;

test('kill -9, a pause, a full disk, a machine that is gone: the sum holds', async (context) => {
  context.skip(process.platform === 'win32', 'Windows has no SIGSTOP or SIGCONT');
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  const [a, b, c, d, e] = (await freePorts(5)) as [number, number, number, number, number];
  const cluster = ['--cluster', [a, b, c].join()];
  const servers = new Processes(directory);
  onTestFinished(async () => {
    await servers.close();
    rmSync(directory, { recursive: true, force: true });
  });
  const numberOf = (port: number) => [a, b, c].map(String).sort().indexOf(`${port}`) + 1;
  await Promise.all([a, b, c].map((port) => servers.start(port, cluster)));
  const db = await connect([a, b].map(String), { encoding: 'utf8' });
  onTestFinished(() => db.close());
  await applyCommitPath(db);
  const transfers = new Transfers(db);
  onTestFinished(() => transfers.end());
  await transfers.begin(4);
  await transfers.untilGoingOn();

  for (const port of [a, b]) {
    await servers.kill(port);
    await transfers.untilGoingOn();
    await servers.start(port);
    expect(await transfers.sum()).toBe(SUM);
  }
  servers.pause(c);
  await transfers.untilGoingOn(30);
  servers.resume(c);
  expect(await transfers.sum()).toBe(SUM);

  // A machine is gone for good. The first one that comes in its place has too small a disk.
  await servers.start(d, ['--cluster', `${c}`], canMount() ? DISK_KIB : undefined);
  await servers.remove(a);
  for (let i = 0; i < 20; i++) await db.put(`filler/${i}`, 'x'.repeat(50_000));
  if (canMount()) await expect.poll(() => servers.log.join(''), SOON).toContain('quota is full');
  await transfers.untilGoingOn();
  await servers.kill(d);
  await servers.start(e, ['--cluster', `${b}`, '--coordinator']);
  await expect.poll(async () => replicaCounts(await db.status()), SOON).toEqual(new Set([3]));
  expect(await transfers.sum()).toBe(SUM);

  // The one that is gone has kept the log, too. With the new one in its place another may fail.
  const [, late] = /coordinator (\d+) is not a voter/.exec(servers.log.join('')) ?? [];
  await db.coordinate([...[b, c].map(numberOf), Number(late)]);
  await servers.kill(b);
  await transfers.untilGoingOn();
  expect(await transfers.sum()).toBe(SUM);

  await transfers.end();
  const { verdict, anomaly } = checkSerializable(transfers.history);
  expect(anomaly).toBeUndefined();
  expect(verdict).toBe('strictly serializable');
});

/** Returns the distinct numbers of live replicas per range. On a fast machine, ranges split. */
function replicaCounts({ ranges, servers }: Awaited<ReturnType<Status>>): Set<number> {
  const present = new Set(servers.flatMap((one) => (one.state === 'silent' ? [] : [one.server])));
  const counts = ranges.map(
    ({ copies }) => copies.filter(({ server, serves }) => serves && present.has(server)).length,
  );
  return new Set(counts);
}

type Status = Awaited<ReturnType<typeof connect>>['status'];
