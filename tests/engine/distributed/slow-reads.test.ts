// Reads on slow links, in virtual time. The swarm scenario `database-slow-reads` covers the rest.

import { expect, test } from 'vitest';
import type { PageResult } from '../../../engine/distributed/client/range-read.ts';
import { SimulatedCluster, TICKS_PER_MS } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { ALL_KEYS, MOMENT, ScriptedServers } from './scripted-servers.ts';

const RANGE = { ...ALL_KEYS, reverse: false, limit: 1 };

/** Starts a read that no replica responds to, and calls `each` every 100 ms until the read ends. */
function unansweredRead(each: (servers: ScriptedServers, node: number) => void) {
  const servers = new ScriptedServers();
  for (const node of servers.replicas) servers.kill(node);
  const results: PageResult[] = [];
  servers.client.read(RANGE, MOMENT, (result) => results.push(result));
  let ms = 0;
  for (; results.length === 0 && ms < 20_000; ms += 100) {
    servers.run(100);
    const last = servers.sent.findLast(({ message }) => message.type === 'read' && message.limit);
    each(servers, last!.to);
  }
  return { servers, result: results[0], ms };
}

test('a page that keeps arriving is requested once, and has no deadline', () => {
  const { servers, result } = unansweredRead(({ client }, node) =>
    client.calls.progress(client.nowTicks, node),
  );
  expect(result).toBeUndefined();
  expect(servers.destinations('read')).toHaveLength(1);
});

test('a page that always breaks off fails in the end', () => {
  const { result, ms } = unansweredRead(({ client }, node) => {
    client.calls.progress(client.nowTicks, node);
    client.unreachable(client.nowTicks, node);
  });
  expect(result?.outcome).toBe('no answer');
  expect(ms).toBeLessThan(15_000);
});

test('a read that its replica has skipped does not wait for the pages of later reads', () => {
  const servers = new ScriptedServers();
  const { client } = servers;
  servers.replicas = [11];
  servers.kill(11);
  client.read(RANGE, MOMENT, () => {});
  servers.run(10);
  const page = { type: 'page', outcome: 'ok', more: false, entries: new Batch().bytes } as const;
  const read = { ...RANGE, ...MOMENT, limit: 0, form: 'value' } as const;
  for (let i = 0; i < 7; i++) {
    const { request } = client.replicas.read(11, read, { responded() {}, failed() {} });
    servers.run(100);
    client.calls.progress(client.nowTicks, 11);
    client.receive(client.nowTicks, 11, { ...page, request });
  }
  const attempts = servers.sent.filter(({ message }) => message.type === 'read' && message.limit);
  expect(attempts).toHaveLength(2);
});

test('a scan keeps its version even if its first page outlasts the version window', {
  tags: 'extended',
}, async () => {
  const cluster = new SimulatedCluster({ seed: 1 });
  const db = cluster.open('utf8');
  await db.put('a', 'v'.repeat(1_000_000));
  await db.put('b', 'old');
  cluster.act({ do: 'run', ticks: 100 * TICKS_PER_MS });
  cluster.act({ do: 'network', options: { bandwidthBytesPerMs: 125 } });
  const scanning = db.scan({}).all();
  await db.put('c', 'first');
  await db.put('b', 'new');
  expect((await scanning)[1]).toEqual(['b', 'old']);
});
