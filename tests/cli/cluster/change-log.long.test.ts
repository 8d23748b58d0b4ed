// The change log of real server processes that are killed while clients write and a stream reads.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { isFerrisError } from '../../../engine/index.ts';
import { connect } from '../../../engine/node.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { switchToLogServers } from '../../support/commit-path.ts';
import { scratch } from '../ferrisdb.ts';
import { Processes } from './processes.ts';

const POLL = { timeout: 90_000, interval: 100 };

test.each(['direct', 'log-servers'])('a stream on %s has each commit once', async (path) => {
  const root = scratch();
  const ports = await freePorts(3);
  const servers = new Processes(root);
  onTestFinished(() => servers.close());
  await Promise.all(ports.map((port) => servers.start(port, ['--cluster', ports.join()])));
  await using db = await connect(ports.join(), { encoding: 'utf8', timeoutMs: 60_000 });
  await db.delete('founded');
  if (path === 'log-servers') await switchToLogServers(db);
  await db.retainChanges({});
  const { oldest } = (await db.changeLog())!;

  const acknowledged: string[] = [];
  let isOver = false;
  const writers = [1, 2, 3, 4].map(async (writer) => {
    for (let i = 0; !isOver; i++) {
      const key = `${writer}/${i}`;
      await db.put(key, key).then(
        () => acknowledged.push(key),
        (error) => expect(isFerrisError(error)).toBe(true),
      );
      await sleep(2);
    }
  });
  const seen: string[] = [];
  const reader = (async () => {
    for await (const { changes } of db.changes({ after: oldest })) {
      for (const change of changes) if (change.type === 'put') seen.push(change.key);
      if (seen.at(-1) === 'last') return;
    }
  })();

  const expectProgress = async () => {
    const { length } = seen;
    await expect.poll(() => seen.length, POLL).toBeGreaterThan(length + 200);
  };
  const crash = async (victims: readonly number[], whileDown?: () => unknown) => {
    await Promise.all(victims.map((port) => servers.kill(port)));
    await whileDown?.();
    await Promise.all(victims.map((port) => servers.start(port)));
    await expectProgress();
  };
  await expectProgress();
  for (const port of ports) await crash([port], expectProgress);
  await crash(ports);
  await crash([ports[0]!], () => rmSync(join(root, `${ports[0]}`, 'storage'), { recursive: true }));
  isOver = true;
  await Promise.all(writers);
  await db.put('last', 'last');
  await reader;

  const stored = (await db.scan().all()).map(([key]) => key);
  expect(seen.toSorted()).toEqual(stored);
  expect(acknowledged.filter((key) => !stored.includes(key))).toEqual([]);
  await expect.poll(() => db.verify(), POLL).toMatchObject({ valid: true, entries: stored.length });
});
