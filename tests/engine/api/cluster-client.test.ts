// The path from a database handle to its client: typed requests, and their JSON form.

import { expect, onTestFinished, test } from 'vitest';
import { ClusterBackend } from '../../../engine/api/cluster/cluster-backend.ts';
import type { ClusterClient } from '../../../engine/api/cluster/cluster-client.ts';
import { ClusterDatabase } from '../../../engine/api/cluster/cluster-database.ts';
import { SimulatedCluster } from '../../../engine/console/simulated-cluster.ts';
import {
  fromJsonRequest,
  toJsonRequest,
} from '../../../engine/distributed/client/json-requests.ts';
import type { ClientRequest } from '../../../engine/distributed/client/requests.ts';
import { drive } from '../../../engine/drivers/driver.ts';
import {
  coordinator,
  joinCluster,
  memoryFiles,
  storageServer,
  TICKS_PER_MS,
  utf8,
} from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { connect } from '../../../examples/three-workers/channels.ts';
import { Lender } from '../../support/lent-bytes.ts';

const MOMENT = { version: 7, timeMs: 0 };
const DONE = { outcome: 'done', version: 8, key: new Uint8Array(0) };
const SPAN = { start: utf8('a'), end: utf8('b') };

test('joinCluster commits, reads, holds and watches through the production client', {
  tags: 'extended',
}, async () => {
  const ports = connect([1, 11, 12, 13, 100]);
  const configuration = {
    voters: [1],
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  };
  const raft = {
    configuration,
    electionTicksMin: 300 * TICKS_PER_MS,
    electionTicksMax: 600 * TICKS_PER_MS,
    heartbeatTicks: 50 * TICKS_PER_MS,
  };
  for (const id of [1, 11, 12, 13]) {
    const program = id === 1 ? coordinator({ raft }) : storageServer({ coordinators: [1] });
    const volume = await memoryFiles().mount();
    const server = drive(program, { id, volume, channels: ports.get(id)! });
    onTestFinished(() => server.stop());
  }
  const channels = ports.get(100)!;
  await using db = await joinCluster({ id: 100, coordinators: [1], channels, encoding: 'utf8' });

  await new Lender().during((lender) => db.put(lender.lend('a'), lender.lend('1')));
  const snapshot = await db.snapshot();
  await db.transact(async (tx) => tx.put('b', `${await tx.get('a')}+1`));
  expect(await db.scan().all()).toEqual([
    ['a', '1'],
    ['b', '1+1'],
  ]);
  expect(await snapshot.get('b')).toBeUndefined();
  expect((await db.status()).leader).toBe(1);

  let hasChanged = false;
  const watch = db.watch('a').then(() => (hasChanged = true));
  for (let i = 2; !hasChanged; i++) await db.put('a', `${i}`);
  await watch;
});

test('a commit is not affected by a caller that reuses its buffer', async () => {
  const requests: ClientRequest[] = [];
  const client: ClusterClient = {
    async request(request) {
      requests.push(request);
      return DONE as never;
    },
  };
  const backend = new ClusterBackend('a cluster', client);
  const writes = new Batch().put(utf8('a'), utf8('1')).bytes;
  await new Lender().during((lender) => backend.write(lender.lend(writes), undefined, undefined));
  expect(requests.map(toJsonRequest)).toMatchObject([{ ask: 'commit', writes: writes.toHex() }]);
});

test.each(['watch', 'snapshot'])('a %s precedes a write that is called after it', async (call) => {
  const commands: { ask: string; seen?: unknown }[] = [];
  const cluster = new SimulatedCluster({
    seed: 1,
    onAct(action) {
      if (action.do === 'command') commands.push(action.command as never);
    },
  });
  await using db = cluster.open('utf8');
  for (const key of 'abcdefgh') {
    // The request for a version waits for that of this read, so a commit could overtake it.
    const read = db.get('other');
    const snapshot = call === 'snapshot' ? db.snapshot() : undefined;
    const changed = call === 'watch' ? db.watch(key) : undefined;
    await Promise.all([read, db.put(key, '1')]);
    expect(await (await snapshot)?.get(key)).toBeUndefined();
    if (changed)
      await expect.poll(() => commands.at(-1), { interval: 1 }).toMatchObject({ seen: null });
    await changed;
  }
  commands.length = 0;
  await db.put('a', '2');
  expect(commands).toMatchObject([{ ask: 'commit' }]);
});

test('ClusterDatabase accepts a function that performs JSON requests', async () => {
  const requests: unknown[] = [];
  const transport = async (request: unknown) => {
    requests.push(request);
    return DONE;
  };
  await using db = new ClusterDatabase('utf8', transport, async () => {});
  await db.put('a', '1');
  const writes = new Batch().put(utf8('a'), utf8('1')).bytes.toHex();
  expect(requests).toEqual([
    { ask: 'commit', readVersion: 0, stamps: [], openEnded: [], reads: '', touched: '', writes },
  ]);
});

test('every request survives its JSON form', () => {
  const body = {
    readVersion: 7,
    stamps: [13],
    openEnded: [0],
    reads: utf8('r'),
    touched: utf8('t'),
    writes: utf8('w'),
  };
  const requests: ClientRequest[] = [
    { type: 'begin' },
    {
      type: 'read',
      span: SPAN,
      reverse: true,
      limit: 3,
      readPoint: MOMENT,
      form: 'value',
      hold: 2,
    },
    { type: 'commit', body },
    { type: 'watch', key: utf8('a'), seen: undefined, readPoint: MOMENT },
    { type: 'watch', key: utf8('a'), seen: utf8(''), readPoint: MOMENT },
    { type: 'watch', span: { start: utf8('a'), end: undefined }, readPoint: MOMENT },
    { type: 'hold', hold: 1, span: { start: utf8(''), end: undefined } },
    { type: 'hold later', hold: 2, span: SPAN, readPoint: MOMENT },
    { type: 'hold now', hold: 2 },
    { type: 'release', hold: 2 },
    { type: 'inspect' },
    { type: 'administer', call: { admin: 'split', at: 'm' } },
  ];
  for (const request of requests)
    expect(fromJsonRequest(JSON.parse(JSON.stringify(toJsonRequest(request))))).toEqual(request);
});

test('a cluster reports its kind and location', async () => {
  await using real = new ClusterDatabase(
    'utf8',
    async () => undefined,
    async () => {},
  );
  await using simulated = new SimulatedCluster({ seed: 1 }).open('utf8');
  expect([real.kind, real.runsIn]).toEqual(['cluster', 'a cluster']);
  expect([simulated.kind, simulated.runsIn]).toEqual(['cluster', 'a simulated cluster']);
  expect(real.report).toMatchObject({ logs: [], records: 0, lossy: false });
});

test('a timeout quotes the reason for which a server refused the client', async () => {
  let reason: string | undefined;
  await using db = await joinCluster({
    id: 100,
    coordinators: [1],
    network: { send() {}, listen() {}, close() {} },
    encoding: 'utf8',
    timeoutMs: 10,
    rejection: () => reason,
  });
  await expect(db.get('a')).rejects.toThrow('check that a majority');
  reason = 'it belongs to another cluster';
  const error = { code: 'FERRIS_NO_QUORUM', message: expect.stringContaining(reason) };
  const calls = [db.get('a'), db.put('a', '1'), db.snapshot(), db.status(), db.drain(11)];
  await Promise.all(calls.map((call) => expect(call).rejects.toMatchObject(error)));
});
