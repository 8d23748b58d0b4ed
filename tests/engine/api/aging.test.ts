// A database's costs depend on its live data, not on its history. Each application pattern runs for
// N and for 10 N steps, and the two ages are compared by counts. The sizes are a 256th of the
// defaults, and no run is ever idle.

import { describe, expect, test } from 'vitest';
import { agingStoreOf } from '../../../bench/aging/ferris.ts';
import { keyOf, PATTERNS, type Pattern } from '../../../bench/aging/patterns.ts';
import { Random } from '../../../engine/base/random.ts';
import { SimulatedCluster } from '../../../engine/index.ts';
import { FIRST_STORAGE } from '../../../engine/sim/database/database-world.ts';
import { oneIn, sampleSize } from '../../support/tiers.ts';
import { Machine, SMALL } from './machine.ts';

const VALUE = new Uint8Array(500).fill(120);
const LIVE = 100;
const STEPS = 600;
const SLOW_PATTERNS = ['short visits', 'frequent backups'];

/** The ways to run a program. A visit is the time from an open to a close or an exit. */
const LIVES = {
  'one long run': { visitSteps: Infinity, closes: true, durability: 'at-once' },
  'visits that close': { visitSteps: 3, closes: true, durability: 'at-once' },
  'visits that exit': { visitSteps: 3, closes: false, durability: 'at-once' },
  'visits that fill a memtable and exit': { visitSteps: 35, closes: false, durability: 'at-once' },
  'visits with asynchronous syncs': { visitSteps: 3, closes: true, durability: 'manual' },
} as const;

/** The growth that is allowed besides a factor of two, since level 0 fills and empties in cycles. */
const SLACK = {
  files: 16,
  bytes: 8 * SMALL.memtableBytes,
  bytesToOpen: 4 * SMALL.memtableBytes,
  bytesPerStep: 2 * SMALL.memtableBytes,
};

/** Returns the peak costs in the first tenth of the steps, and in the last. */
async function age(pattern: Pattern, steps: number, life: (typeof LIVES)[keyof typeof LIVES]) {
  const machine = new Machine({ durability: life.durability });
  const options = { ...SMALL, blockCacheBytes: 0, sync: 'none' } as const;
  let db = await machine.open(options);
  const tenths = [];
  let costs = { files: 0, bytes: 0, bytesToOpen: 0, bytesPerStep: 0 };
  const reopen = async () => {
    await (life.closes ? db.close() : machine.exit());
    const before = machine.movedBytes;
    db = await machine.open(options);
    costs.bytesToOpen = Math.max(costs.bytesToOpen, machine.movedBytes - before);
  };
  const store = agingStoreOf(() => db, reopen);
  const application = { store, random: new Random(1), value: VALUE, live: LIVE };
  for (let n = 0; n < 10 * steps; n++) {
    const before = machine.movedBytes;
    machine.nowMs = n;
    await pattern(application, n);
    costs.bytesPerStep += (machine.movedBytes - before) / steps;
    costs.files = Math.max(costs.files, machine.disk.list().length);
    costs.bytes = Math.max(costs.bytes, machine.disk.usedBytes);
    if ((n + 1) % life.visitSteps === 0 || n + 1 === steps || n + 1 === 10 * steps) await reopen();
    if ((n + 1) % steps !== 0) continue;
    tenths.push(costs);
    costs = { files: 0, bytes: 0, bytesToOpen: 0, bytesPerStep: 0 };
  }
  await db.close();
  return [tenths[0]!, tenths[9]!] as const;
}

// Outside the long tier, each pattern runs in only one of the ways.
const ways = Object.entries(LIVES);
const cases = Object.entries<Pattern>(PATTERNS).flatMap((pattern, index) =>
  Array.from(
    { length: sampleSize(1, ways.length) },
    (_, nth) => [...pattern, ...ways[(index + nth) % ways.length]!] as const,
  ),
);

describe('an embedded database', () => {
  for (const [name, pattern, way, life] of cases) {
    const isSlow = SLOW_PATTERNS.includes(name);
    test(`${name}, in ${way}`, { tags: isSlow ? [] : ['extended'] }, async () => {
      const [young, old] = await age(pattern, isSlow ? STEPS / 20 : STEPS, life);
      for (const cost of Object.keys(SLACK) as (keyof typeof SLACK)[])
        expect.soft(old[cost], cost).toBeLessThanOrEqual(2 * young[cost] + SLACK[cost]);
    });
  }
});

describe('a power cut during maintenance loses nothing and revives nothing', () => {
  const cuts = Array.from({ length: sampleSize(8, 64) }, (_, seed) => seed);
  for (const seed of oneIn(5, cuts))
    test(`seed ${seed}`, async () => {
      const random = new Random(seed);
      const machine = new Machine({ random, durability: seed % 8 < 4 ? 'at-once' : 'manual' });
      const sizes = { memtableBytes: 2048, tableBytes: 8192, levelBytes: 8192, blockBytes: 512 };
      const live = 30;
      let n = 0;
      for (let visit = 0; visit < 60; visit++) {
        const db = await machine.open({ ...sizes, level0Tables: 2 });
        const keys = (await db.scan().all()).map(([key]) => key);
        if (keys.at(-1) === keyOf(n)) n++; // the interrupted write may have become durable
        const kept = Math.min(n, live);
        expect(keys).toEqual(Array.from({ length: kept }, (_, i) => keyOf(n - kept + i)));
        machine.disk.cutAtCall(random.between(1, random.pick([12, 80])));
        try {
          for (; ; n++)
            await db.transact((tx) => {
              tx.put(keyOf(n), VALUE.subarray(0, 100));
              if (n >= live && seed % 2 === 0) tx.delete(keyOf(n - live));
              else if (n >= live) tx.deleteRange({ gte: keyOf(0), lt: keyOf(n - live + 1) });
            });
        } catch (error) {
          if (!machine.disk.isDead) throw error;
        }
        await machine.exit();
      }
      expect(n).toBeGreaterThan(3 * live);
    });
});

describe('on a cluster', { tags: 'extended' }, () => {
  const names = [
    'queue',
    'log trimmed from a fixed start',
    'expiring entries',
    'short visits',
  ] as const;
  test.each(names)('%s', async (name) => {
    const windowTicks = 200_000;
    const cluster = new SimulatedCluster({
      seed: 1,
      coordinators: 1,
      storage: 1,
      coordinator: { windowTicks, replicationFactor: 1 },
      server: { windowTicks, store: SMALL },
    });
    await using db = cluster.open('utf8');
    const node = FIRST_STORAGE;
    const restart = async () => {
      await db.get(keyOf(0));
      cluster.act({ do: 'crash', node, survive: 'everything' });
      cluster.act({ do: 'restart', node });
    };
    const store = agingStoreOf(() => db, restart);
    const application = {
      store,
      random: new Random(1),
      value: VALUE.subarray(0, name === 'short visits' ? 1 : 500),
      live: 20,
    };
    const steps = name === 'short visits' ? 6 : 200;
    const peaks = Array.from({ length: 10 }, () => ({ files: 0, bytes: 0 }));
    for (let n = 0; n < 10 * steps; n++) {
      await PATTERNS[name](application, n);
      const { disk: files } = cluster.world.node(node);
      const peak = peaks[Math.floor(n / steps)]!;
      peak.files = Math.max(peak.files, files.list().length);
      peak.bytes = Math.max(peak.bytes, files.usedBytes);
    }
    for (const cost of ['files', 'bytes'] as const)
      expect.soft(peaks[9]![cost], cost).toBeLessThanOrEqual(2 * peaks[0]![cost] + SLACK[cost]);
  });
});
