// Checks the book's latencies on a cluster with the costs of content/docs/memory/index.mdx.

import { describe, expect, test } from 'vitest';
import { databaseWorld, FIRST_CLIENT, type WorldEvent } from '../../../../src/kit/engine.ts';
import { ms } from '../../../../src/kit/text/time.ts';

const SYNC_MS = 1;
const fixed = (duration: number) => ({ latency: [[1, ms(duration), ms(duration)]] }) as const;

/** Starts a cluster with the election timeout of a real server. */
function start(roundTripMs: number) {
  const events: (WorldEvent & { node: number; atMs: number })[] = [];
  let stamp = { node: 0, atMs: 0 };
  const world = databaseWorld({
    seed: 1,
    network: fixed(roundTripMs / 2),
    disk: fixed(SYNC_MS),
    coordinator: { raft: { electionTicksMin: ms(1000), electionTicksMax: ms(2000) } },
    stamp: (node, ticks) => {
      stamp = { node, atMs: ticks / ms(1) };
    },
    trace: (event) => events.push({ ...event, ...stamp }),
  });
  const timeOf = (command: object): number => {
    const startMs = world.nowTicks / ms(1);
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(ms(777));
    return events.findLast(({ type }) => type === 'transaction.end')!.atMs - startMs;
  };
  world.run(ms(4000));
  return { world, events, timeOf };
}

describe.each([0.5, 50])('with a round trip of %s ms', (roundTripMs) => {
  test('distribution/replication, operation/one-put: a put takes two round trips and a sync, and a read three round trips', () => {
    const { timeOf } = start(roundTripMs);
    const put = { run: 'put', key: 'a', value: '1' };
    const get = { run: 'get', key: 'a' };
    for (const warmUp of [put, get]) timeOf(warmUp);
    expect(timeOf(put)).toBeCloseTo(2 * roundTripMs + SYNC_MS);
    expect(timeOf(get)).toBeCloseTo(3 * roundTripMs);
  });

  test('distribution/election: a failover takes a timeout, three round trips and three syncs', () => {
    const { world, events } = start(roundTripMs);
    const { node } = events.findLast((one) => one.type === 'raft.role' && one.role === 'leader')!;
    const crashMs = world.nowTicks / ms(1);
    events.length = 0;
    world.act({ do: 'crash', node });
    world.run(ms(3000));
    const timeoutMs = events.find(({ type }) => type === 'raft.role')!.atMs;
    const commit = events.find(({ type, atMs }) => type === 'raft.commit' && atMs > timeoutMs)!;
    expect(timeoutMs - crashMs).toBeGreaterThan(950);
    expect(timeoutMs - crashMs).toBeLessThan(2050);
    expect(commit.atMs - timeoutMs).toBeCloseTo(3 * (roundTripMs + SYNC_MS));
  });
});
