// The change log of a simulated cluster, through the backend that applications use.

import { expect, test } from 'vitest';
import { ClusterBackend } from '../../../engine/api/cluster/cluster-backend.ts';
import { utf8 } from '../../../engine/base/bytes.ts';
import { SimulatedCluster } from '../../../engine/console/simulated-cluster.ts';
import { HEADER_KEY, partKey } from '../../../engine/distributed/change-log/keys.ts';
import type { ClientRequest } from '../../../engine/distributed/client/requests.ts';
import { userKey } from '../../../engine/distributed/storage/keys.ts';
import type { StorageView } from '../../../engine/distributed/storage/view.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import type { Store } from '../../../engine/lsm/store.ts';
import { programOf } from '../../../engine/sim/database/database-world.ts';
import { AMPLE, LoggingCluster } from './logging-cluster.ts';

/** Time does not advance for a request that waits for commits, so only `close` can end it. */
function backendOf(cluster: LoggingCluster): ClusterBackend {
  const request = (request: ClientRequest, signal?: AbortSignal): Promise<never> =>
    request.type === 'changes' && request.waitMs > 0
      ? new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason)))
      : Promise.resolve(cluster.ask(request) as never);
  return new ClusterBackend('a simulated cluster', { request });
}

test('a snapshot and a backup have the position of their version', async () => {
  const cluster = new LoggingCluster();
  const backend = backendOf(cluster);
  const early = await backend.snapshot();
  await backend.admin.retainChanges(AMPLE);
  cluster.put('a', '1');
  const { newest } = (await backend.admin.changeLog())!;
  const snapshot = await backend.snapshot();
  expect((await backend.admin.openBackup()).position).toEqual(newest);
  cluster.put('b', '2');
  cluster.run(7_000); // beyond the version window
  expect(await backend.positionOf(snapshot)).toEqual(newest);
  await expect(backend.positionOf(early)).rejects.toMatchObject({ code: 'FERRIS_NOT_FOUND' });
  await backend.close();
});

test('each failure of a read has its own code, and close ends a read that waits', async () => {
  const cluster = new LoggingCluster();
  const backend = backendOf(cluster);
  const { admin } = backend;
  const start = cluster.retain({ ...AMPLE, bytesMax: 1 });
  await backend.write(new Batch().put(utf8('a'), utf8('1')).bytes, undefined, undefined);
  await backend.write(new Batch().put(utf8('b'), utf8('2')).bytes, undefined, undefined);
  cluster.run(300);
  const codeOf = (read: Promise<unknown>) => read.catch(({ code }) => code);
  expect(await codeOf(admin.readChanges(start, 0))).toBe('FERRIS_POSITION_EXPIRED');
  expect(await codeOf(admin.readChanges({ ...start, log: 1 }, 0))).toBe('FERRIS_POSITION_UNKNOWN');
  await admin.retainChanges(undefined);
  expect(await codeOf(admin.readChanges(start, 0))).toBe('FERRIS_NOT_FOUND');
  const waiting = codeOf(admin.readChanges(start, 60_000));
  await backend.close();
  expect(await waiting).toBe('FERRIS_CLOSED');
});

test('verify compares the replicas of the log, and does not count its entries', async () => {
  const cluster = new LoggingCluster();
  cluster.retain();
  cluster.put('a', '1');
  const { admin } = backendOf(cluster);
  expect(await admin.verify()).toMatchObject({ valid: true, entries: 1 });
  const store = programOf<StorageView>(cluster.world, 11)!.store as Store;
  store.write(new Batch().put(userKey(partKey(1)), utf8('stray')), 'none');
  cluster.put('b', '2');
  expect((await admin.verify()).problems).toMatchObject([
    { file: 'change log', code: 'FERRIS_CORRUPTION' },
  ]);
});

test('a write to a reserved key is rejected instead of being lost', async () => {
  await using db = new SimulatedCluster({ seed: 1 }).open('bytes');
  await expect(db.put(HEADER_KEY, 'v')).rejects.toMatchObject({ code: 'FERRIS_INVALID_ARGUMENT' });
});
