// An unavailable cluster reports the actual cause, under the released error code.

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../../engine/console/simulated-cluster.ts';
import { TICKS_PER_MS } from '../../../engine/env/program.ts';

function unavailable(cause: string): object {
  return { code: 'FERRIS_NO_QUORUM', message: expect.stringContaining(cause) };
}

test('a cluster that lacks storage servers says that it is starting', async () => {
  const cluster = new SimulatedCluster({ seed: 1, storage: 3 });
  cluster.act({ do: 'crash', node: 11 });
  const db = cluster.open('utf8');
  const results = await Promise.allSettled([db.get('a'), db.put('a', '1'), db.snapshot()]);
  expect(results).toMatchObject(Array(3).fill({ reason: unavailable('still starting') }));
});

test('without storage servers, reads name the replicas and writes name back-pressure', async () => {
  const cluster = new SimulatedCluster({
    seed: 1,
    storage: 3,
    coordinator: { tailBytesMax: 1_000 },
  });
  const db = cluster.open('utf8');
  await db.put('a', '1');
  for (const node of [11, 12, 13]) cluster.act({ do: 'crash', node });
  await db.put('a', 'x'.repeat(5_000));
  // The simulated network may duplicate messages, so only a commit that is never sent is certain to
  // have no effect. A restarted client has no session, and cannot open one.
  cluster.act({ do: 'crash', node: 100 });
  cluster.act({ do: 'restart', node: 100 });
  cluster.act({ do: 'run', ticks: 100 * TICKS_PER_MS });
  expect(await Promise.allSettled([db.get('a'), db.put('a', '2')])).toMatchObject([
    { reason: unavailable('no replica of the key range') },
    { reason: unavailable('until the storage servers catch up') },
  ]);
});
