// Large commits between real servers whose connections carry 10 Mbit/s with 50 ms of latency.

import { once } from 'node:events';
import { type AddressInfo, createServer, connect as dial, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { COMMIT_BYTES_MAX } from '../../../engine/distributed/records.ts';
import { connect, memoryFiles, nodeFiles, open } from '../../../package/node.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { Servers } from './servers.ts';

const BYTES_PER_MS = 1_250;
const LATENCY_MS = 50;
const VALUE = 'x'.repeat(50_000);
const SETTLED = { timeout: 120_000, interval: 500 };
/** One heartbeat interval. */
const STALL_MS_MAX = 100;

/**
 * Stops the monotonic clock while the event loop is stalled, until the end of the test. The servers,
 * clients and links share one thread, so no heartbeat travels while any of them processes a large
 * commit, which can take longer than an election timeout on a busy machine. The time that a message
 * waits for a link still counts, because the event loop runs meanwhile.
 */
function excludeStallsFromClock(): void {
  const realNow = performance.now.bind(performance);
  let sample = { realMs: realNow(), clockMs: realNow() };
  const now = (): number => sample.clockMs + Math.min(realNow() - sample.realMs, STALL_MS_MAX);
  const timer = setInterval(() => {
    sample = { clockMs: now(), realMs: realNow() };
  }, STALL_MS_MAX / 4);
  const clock = vi.spyOn(performance, 'now').mockImplementation(now);
  onTestFinished(() => {
    clearInterval(timer);
    clock.mockRestore();
  });
}

/** Proxies with unlimited buffers, so that only the sender can keep their queues short. */
class SlowLinks {
  forwardedBytes = 0;

  /** Returns the address of a proxy for a port. */
  async front(port: string): Promise<string> {
    const proxy = createServer({ noDelay: true }, (caller) => {
      const callee = dial({ port: Number(port), host: '127.0.0.1', noDelay: true });
      this.#forward(caller, callee);
      this.#forward(callee, caller);
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void proxy.close());
    await once(proxy, 'listening');
    return `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  }

  #forward(source: Socket, sink: Socket): void {
    let idleAtMs = 0;
    let delivered = Promise.resolve();
    const schedule = (sizeBytes: number, deliver: () => void): void => {
      idleAtMs = Math.max(idleAtMs, performance.now()) + sizeBytes / BYTES_PER_MS;
      const delayMs = idleAtMs + LATENCY_MS - performance.now();
      const due = sleep(delayMs);
      delivered = Promise.all([delivered, due]).then(deliver);
      this.forwardedBytes += sizeBytes;
    };
    source.on('error', () => {});
    source.on('data', (chunk) => schedule(chunk.length, () => sink.write(chunk)));
    source.on('close', () => schedule(0, () => sink.destroy()));
  }
}

async function slowCluster(timeoutMs?: number) {
  excludeStallsFromClock();
  const servers = await Servers.create();
  const links = new SlowLinks();
  const ports = servers.ports.slice(0, 3);
  const cluster = await Promise.all(ports.map((port) => links.front(port)));
  const options = { cluster, electionTimeoutMs: 1_000 };
  await Promise.all(
    ports.map((listen, i) => servers.start(`${i}`, { ...options, listen, advertise: cluster[i] })),
  );
  const first = await servers.connect(cluster);
  await expect.poll(async () => (await first.status()).ranges.length, SETTLED).toBe(1);
  await applyCommitPath(first);
  const client = async () => {
    const db = await connect(cluster, { encoding: 'utf8', timeoutMs });
    onTestFinished(() => db.close());
    return db;
  };
  return { servers, links, client, term: (await first.status()).term };
}

test('the largest commit is sent once and disturbs nothing', async () => {
  const { links, client, term } = await slowCluster();
  const [db, bystander] = await Promise.all([client(), client()]);
  const count = Math.floor(COMMIT_BYTES_MAX / (VALUE.length + 50));
  const commit = db.transact(
    async (tx) => {
      for (let i = 0; i < count; i++) tx.put(`large/${i}`, VALUE);
    },
    { bytesMax: 2 * COMMIT_BYTES_MAX },
  );
  let isCommitted = false;
  const health = new Set<string | undefined>();
  const isApplied = async (): Promise<boolean> => {
    await bystander.put('small', 'value');
    const status = await db.status();
    for (const server of status.servers) health.add(server.health);
    return isCommitted && status.tailBytes < VALUE.length;
  };
  const watch = async (): Promise<void> => {
    while (!(await isApplied()));
  };
  await Promise.all([commit.then(() => (isCommitted = true)), watch()]);

  expect((await db.status()).term).toBe(term);
  expect([...health]).toEqual(['healthy']);
  expect(await bystander.get(`large/${count - 1}`)).toBe(VALUE);
  // One upload, two appends and two pull responses.
  expect(links.forwardedBytes / (5 * count * VALUE.length)).toBeLessThan(1.1);
});

test('a restore outlasts the deadline of its client', async () => {
  const { servers, client, term } = await slowCluster(2_000);
  const source = await open({ files: memoryFiles(), encoding: 'utf8' });
  onTestFinished(() => source.close());
  await source.put('large', VALUE.repeat(80));
  await source.put('small', 'value');
  const db = await client();
  const staging = nodeFiles(servers.path('staging'));
  expect(await db.restore(source.backup(), { staging })).toMatchObject({ entries: 2 });
  expect((await db.status()).term).toBe(term);
});
