// Client timeouts when the cluster does not respond.

import { expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { DatabaseClient } from '../../../engine/distributed/client/database-client.ts';
import { TICKS_PER_MS } from '../../../engine/env/program.ts';

test('each transaction gets its full timeout for a read version, regardless of earlier requests', () => {
  const client = new DatabaseClient({ coordinators: [1, 2, 3] }, new Random(1), { send() {} });
  const waitedMs: number[] = [];
  for (let ms = 0; ms <= 30_000; ms += 50) {
    client.work(ms * TICKS_PER_MS);
    if ([0, 100, 6_000, 9_950].includes(ms))
      client.begin((moment) => {
        expect(moment).toBeUndefined();
        waitedMs.push(client.nowTicks / TICKS_PER_MS - ms);
      });
  }
  expect(waitedMs).toHaveLength(4);
  for (const ms of waitedMs) expect(ms).toBeCloseTo(10_000, -3);
});
