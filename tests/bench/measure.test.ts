// Tests benchmark rounds: which stores run, how often and in what order.

import { expect, test } from 'vitest';
import type { Host } from '../../bench/measure.ts';
import { measure } from '../../bench/measure.ts';
import { type Plan, WORKLOADS } from '../../bench/workloads.ts';

const sizes = { records: 10, syncs: 1, gets: 1, seeks: 1, timeLimitMs: 1 };
const plan = (...names: string[]): Plan => ({
  suite: 'node',
  sizes,
  workloads: WORKLOADS.filter(({ name }) => names.includes(name)),
});

/** A host whose stores each report a fixed speed. */
function host(speeds: Record<string, number>) {
  const calls: string[] = [];
  const made: Host = {
    peers: Object.keys(speeds),
    versions: {},
    async call(peer, { name }) {
      if (name !== 'verify' && name !== 'finish') calls.push(peer);
      return {
        ops: 1,
        ms: 1,
        value: speeds[peer] as number,
        settings: { unsynced: '', synced: '' },
      };
    },
    async close() {},
  };
  return { made, calls };
}

test('each round starts with a different store and runs every store once', async () => {
  const { made, calls } = host({ a: 1, b: 1, c: 1 });
  await measure(made, plan('readseq'), 3, () => {});
  expect(calls.join('')).toBe('abcbcacab');
});

test('a store that is far behind runs as many rounds as the others', async () => {
  const { made } = host({ fast: 1000, slow: 1 });
  const { workloads } = await measure(made, plan('readrandom', 'reopen'), 3, () => {});
  for (const { peers } of workloads) expect(peers.slow?.rounds).toEqual([1, 1, 1]);
});

test('a suite does not run the stores that it omits', async () => {
  const { made, calls } = host({ a: 1, b: 1 });
  await measure(made, { ...plan('readseq'), omittedPeers: ['b'] }, 2, () => {});
  expect(calls).toEqual(['a', 'a']);
});

test('a plan can give one workload more rounds', async () => {
  const longer = { ...plan('readseq', 'seek'), rounds: { seek: 4 } };
  const { workloads } = await measure(host({ a: 1 }).made, longer, 2, () => {});
  expect(workloads.map(({ peers }) => peers.a?.rounds.length)).toEqual([2, 4]);
});
