// How a client behaves when servers are dead, slow or overloaded. All times are virtual.

import { describe, expect, test } from 'vitest';
import { EMPTY_BYTES } from '../../../engine/base/bytes.ts';
import { HeldVersion } from '../../../engine/distributed/client/held-version.ts';
import type { PageResult } from '../../../engine/distributed/client/range-read.ts';
import { rethrow, runSteps } from '../../../engine/distributed/client/steps.ts';
import { ALL_KEYS, MOMENT, ScriptedServers } from './scripted-servers.ts';

const RANGE = { ...ALL_KEYS, reverse: false, limit: 1 };
const DEAD = Number.POSITIVE_INFINITY;

function read(servers: ScriptedServers, held?: HeldVersion): { result: PageResult; ms: number } {
  return servers.finish((done) => servers.client.read(RANGE, MOMENT, done, held));
}

/** Reads for six seconds, and returns the number of reads that took over 10 ms. */
function slowReads(servers: ScriptedServers, held?: HeldVersion): number {
  let slow = 0;
  for (let i = 0; i < 120; i++) {
    const { result, ms } = read(servers, held);
    expect(result.outcome).toBe('ok');
    if (ms > 10) slow++;
    servers.run(50);
  }
  return slow;
}

function hold(servers: ScriptedServers): { held: HeldVersion; ms: number } {
  const held = new HeldVersion(servers.client, MOMENT, ALL_KEYS);
  const { result, ms } = servers.finish((done) => runSteps(held.take(), done, rethrow));
  expect(result).toBe('held');
  return { held, ms };
}

function commit(
  servers: ScriptedServers,
  sizeBytes: number,
  meanwhile?: () => void,
): { result: string; ms: number } {
  const writes = new Uint8Array(sizeBytes);
  const body = {
    readVersion: 0,
    reads: EMPTY_BYTES,
    touched: EMPTY_BYTES,
    stamps: [],
    openEnded: [],
    writes,
  };
  return servers.finish((done) => {
    servers.client.commit(body, (decision) => done(decision?.outcome ?? 'unknown'));
    meanwhile?.();
  });
}

/** Returns servers whose client has a session and knows the leader and the replicas. */
function connected(deliversAtMostOnce = true): ScriptedServers {
  const servers = new ScriptedServers({ deliversAtMostOnce });
  commit(servers, 12);
  slowReads(servers);
  servers.sent = [];
  return servers;
}

describe('reads', () => {
  test.each([
    [DEAD, false],
    [DEAD, true],
    [150, false],
  ])('a replica with latency %d delays one read until it recovers (held: %s)', (ms, isHeld) => {
    const servers = connected();
    const held = isHeld ? hold(servers).held : undefined;
    servers.latencyMs.set(12, ms);
    expect(slowReads(servers, held)).toBe(1);
    servers.latencyMs.clear();
    servers.sent = [];
    expect(slowReads(servers, held)).toBe(0);
    expect(servers.destinations('read').filter((node) => node === 12).length).toBeGreaterThan(25);
  });

  test('a hint fails over the read in flight', () => {
    const servers = connected();
    for (const node of servers.replicas) servers.kill(node);
    const { ms } = servers.finish((done) => {
      servers.client.read(RANGE, MOMENT, done);
      servers.run(1);
      servers.latencyMs.clear();
      servers.kill(servers.destinations('read')[0] as number, true);
    });
    expect(ms).toBe(2);
    expect(slowReads(servers)).toBe(0);
  });

  test('a read succeeds when every replica is slower than the timeout', () => {
    const servers = connected();
    for (const node of servers.replicas) servers.latencyMs.set(node, 900);
    expect(read(servers)).toMatchObject({ result: { outcome: 'ok' }, ms: 900 });
    expect(servers.client.metrics.requestsUnderWay).toBe(0);
  });

  test('a restored replica is discovered in the background', () => {
    const servers = new ScriptedServers();
    servers.replicas = [11, 12];
    read(servers);
    servers.replicas = [11, 12, 13];
    expect(slowReads(servers)).toBe(0);
    expect(servers.destinations('read')).toContain(13);
  });

  test('a hold does not wait for a server that is known to be dead', () => {
    const servers = connected();
    servers.kill(12);
    hold(servers);
    expect(hold(servers).ms).toBeLessThan(10);
  });

  test('a server that confirms a hold late still serves it', () => {
    const servers = connected();
    servers.latencyMs.set(12, 900);
    const { held } = hold(servers);
    servers.run(1_000);
    servers.kill(11);
    servers.kill(13);
    expect(read(servers, held).result.outcome).toBe('ok');
  });
});

describe('watches', () => {
  test('a watch stays on one replica under one request ID, and ends when canceled', () => {
    const servers = connected();
    const watch = servers.client.watch(EMPTY_BYTES, undefined, MOMENT, () => {});
    servers.run(9_000);
    const renewals = servers.sent.filter(({ message }) => message.type === 'watch');
    expect(renewals).toEqual(Array(5).fill(renewals[0]));
    watch.cancel();
    servers.run(2_000);
    expect(servers.client.calls.wakeAtTicks).toBe(Number.POSITIVE_INFINITY);
  });

  test.each([
    [true, 30],
    [false, 1_300],
  ])('a watch leaves a dead replica (hint: %s) within %d ms', (hint, limitMs) => {
    const servers = connected();
    const { ms } = servers.finish<void>((done) => {
      servers.client.watch(EMPTY_BYTES, undefined, MOMENT, done);
      servers.run(1);
      servers.kill(servers.destinations('watch')[0] as number, hint);
      servers.hasKeyChanged = true;
    });
    expect(ms).toBeLessThan(limitMs);
  });
});

describe('commits', () => {
  test.each([
    [12, true, 30],
    [12, false, 1_100],
    [4 << 20, true, 30],
    [4 << 20, false, 1_100],
  ])('%d bytes go to a new leader once and promptly (hint: %s)', (sizeBytes, hint, electionMs) => {
    const servers = connected();
    servers.kill(1);
    const { result, ms } = commit(servers, sizeBytes, () => {
      servers.run(1);
      servers.kill(1, hint);
      servers.run(electionMs);
      servers.leader = 3;
    });
    expect(result).toBe('done');
    expect(ms).toBeLessThan(electionMs + 30);
    expect(servers.destinations('propose')).toEqual([1, 3]);
  });

  test('the search follows a redirect to a coordinator that the client did not know', () => {
    const servers = connected();
    servers.kill(1, true);
    servers.leader = 4;
    expect(commit(servers, 12)).toEqual({ result: 'done', ms: 3 });
  });

  test('a large commit is resent to a slow leader with backoff', () => {
    const servers = connected();
    servers.proposals = 'ignored';
    expect(commit(servers, 4 << 20).result).toBe('unknown');
    expect(servers.destinations('propose')).toEqual([1, 1, 1]);
  });

  test('a large commit backs off while the leader is busy', () => {
    const servers = connected();
    servers.proposals = 'busy';
    commit(servers, 1 << 20);
    expect(servers.destinations('propose').length).toBeLessThan(25);
  });

  test.each([
    ['busy', true, 'no effect'],
    ['busy', false, 'unknown'],
    ['ignored', true, 'unknown'],
    ['not leader', true, 'unknown'],
  ] as const)(
    'first %s, then always busy (no duplicates: %s): %s',
    (first, atMostOnce, outcome) => {
      const servers = connected(atMostOnce);
      servers.latencyMs.set(1, 100);
      servers.proposals = first;
      const { result } = commit(servers, 12, () => {
        servers.run(1);
        servers.proposals = 'busy';
      });
      expect(result).toBe(outcome);
    },
  );
});
