// A subscription on real servers, over TCP.

import { expect, test } from 'vitest';
import { serve } from '../../../engine/drivers/tcp/serve.ts';
import { Subscriber } from '../../engine/api/subscriber.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { startCluster } from '../servers.ts';

test('a subscription follows a cluster through a rolling restart', { tags: 'extended' }, async ({
  onTestFinished,
}) => {
  const { db, servers } = await startCluster(3);
  await applyCommitPath(db);
  const list = new Subscriber(db, { prefix: 'round' });
  await list.sees('');
  for (const [round, { directory, stop }] of servers.entries()) {
    await stop();
    await db.put('round', `${round}`);
    await list.sees(`round=${round}`);
    const restarted = await serve({ directory, electionTimeoutMs: 200 });
    onTestFinished(() => restarted.stop());
  }
  expect(list.results).toHaveLength(4);
  expect(list.errors).toEqual([]);
});
