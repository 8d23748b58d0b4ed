// The `timeoutMs` option of a cluster's client.

import { expect, test } from 'vitest';
import { connect, joinCluster } from '../../../package/node.ts';

const UNREACHABLE = {
  id: 100,
  coordinators: [1],
  network: { send() {}, listen() {}, close() {} },
  encoding: 'utf8',
} as const;

test('a call fails once the timeout has passed without a response', async () => {
  await using db = await joinCluster({ ...UNREACHABLE, timeoutMs: 10 });
  await expect(db.get('a')).rejects.toThrow('FERRIS_NO_QUORUM');
}, 9_900); // below the default timeout, so the test fails if the option is ignored

test.each([0, -1, Number.NaN, '10' as never])('timeoutMs rejects %o', async (timeoutMs) => {
  await expect(joinCluster({ ...UNREACHABLE, timeoutMs })).rejects.toThrow('timeoutMs must be');
  await expect(connect([], { timeoutMs })).rejects.toThrow('timeoutMs must be');
});
