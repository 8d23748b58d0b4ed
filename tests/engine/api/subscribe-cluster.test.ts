// Subscriptions on a simulated cluster: their traffic, and how they survive faults.

import { expect, onTestFinished, test, vi } from 'vitest';
import { DATABASE_CODEC } from '../../../engine/distributed/codec.ts';
import { RangeWatches } from '../../../engine/distributed/storage/range-watches.ts';
import { Random, SimulatedCluster, TICKS_PER_MS } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseMetrics, FIRST_STORAGE } from '../../../engine/sim/database/database-world.ts';
import { sampleSize } from '../../support/tiers.ts';
import { nextTick } from './backends.ts';
import { Subscriber, textOf } from './subscriber.ts';

const STORAGE = Array.from({ length: 5 }, (_, i) => FIRST_STORAGE + i);
const COORDINATORS = [1, 2, 3];

/** Five storage servers, with ranges that start at '', 'c' and 'f'. */
class Scene {
  readonly cluster: SimulatedCluster;
  readonly db;
  /** Reads of more than one key. */
  scans = 0;

  constructor(seed = 1) {
    // The cluster passes `describe` on to its world, which calls it for every message.
    const options = {
      seed,
      storage: STORAGE.length,
      coordinator: { balances: false },
      describe: (bytes: Uint8Array) => {
        const message = DATABASE_CODEC.peek(bytes);
        if (message?.type === 'read' && message.limit > 1) this.scans++;
        return { name: '', note: '' };
      },
    };
    this.cluster = new SimulatedCluster(options);
    this.db = this.cluster.open('utf8');
    onTestFinished(() => this.db.close());
  }

  async start(): Promise<this> {
    await this.run(1_000);
    for (const at of 'cf') await this.administer({ admin: 'split', at });
    return this;
  }

  async administer(command: object): Promise<void> {
    this.cluster.act({ do: 'command', node: FIRST_CLIENT, command });
    await this.run(200);
  }

  /** Advances virtual time, and lets subscriptions run in between. */
  async run(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 50) {
      this.cluster.act({ do: 'run', ticks: 50 * TICKS_PER_MS });
      await nextTick();
    }
  }

  async until(list: Subscriber, text: string): Promise<void> {
    for (let i = 0; i < 200 && list.texts.at(-1) !== text; i++) await this.run(50);
    await list.sees(text);
  }

  /** Returns the storage servers that hold a watch. */
  get watchers(): number[] {
    const { storage } = databaseMetrics(this.cluster.world);
    return STORAGE.filter((node) => storage[node]?.watches);
  }

  get watchCount(): number {
    const servers = Object.values(databaseMetrics(this.cluster.world).storage);
    return servers.reduce((sum, { watches }) => sum + watches, 0);
  }

  /** Waits until a server holds a watch. */
  async watcher(): Promise<number> {
    while (this.watchers.length === 0) await this.run(50);
    return this.watchers[0]!;
  }
}

test('an unchanged range is not read again, and unsubscribing frees the servers', {
  tags: 'extended',
}, async () => {
  const scene = await new Scene().start();
  const list = new Subscriber(scene.db, { gte: 'b', lt: 'g' });
  await list.sees('');
  while (scene.watchCount < 3) await scene.run(50);
  await scene.run(1_000);
  const { scans } = scene;
  expect(scans).toBeGreaterThan(0);
  for (let i = 0; i < 12; i++) {
    await scene.db.put(i % 2 ? 'a' : 'g', `${i}`);
    await scene.run(1_000);
  }
  expect(scene.scans).toBe(scans);
  for (const key of 'bdf') await scene.db.put(key, '1');
  await list.sees('b=1 d=1 f=1');
  await scene.watcher();
  list.unsubscribe();
  await scene.run(100);
  expect(scene.watchers).toEqual([]);
});

test('values expire in an idle cluster', async () => {
  const scene = await new Scene().start();
  await scene.db.put('a', '1');
  await scene.db.put('d', '1', { ttlMs: 8_000 });
  const list = new Subscriber(scene.db, {});
  await list.sees('a=1 d=1');
  await scene.until(list, 'a=1');
});

test('servers that ignore range watches are polled about once a second', async () => {
  const ignored = vi.spyOn(RangeWatches.prototype, 'watch').mockImplementation(() => {});
  onTestFinished(() => ignored.mockRestore());
  const scene = await new Scene().start();
  const list = new Subscriber(scene.db, { prefix: 'a' });
  await list.sees('');
  await scene.db.put('a', '1');
  await scene.until(list, 'a=1');
  const { scans } = scene;
  await scene.run(5_000);
  expect(scene.scans - scans).toBeLessThanOrEqual(6);
  expect(list.texts).toEqual(['', 'a=1']);
});

const FAULTS: Record<string, (scene: Scene, node: number) => unknown> = {
  crashes: ({ cluster }, node) => cluster.act({ do: 'crash', node }),
  restarts: ({ cluster }, node) => {
    cluster.act({ do: 'crash', node });
    cluster.act({ do: 'restart', node });
  },
  'is drained': async (scene, node) => {
    await scene.administer({ admin: 'drain', node, isWanted: true });
    await scene.run(2_000);
  },
  'is cut off from the coordinators': ({ cluster }, node) =>
    cluster.act({ do: 'partition', groups: [[node], COORDINATORS] }),
  'has its range split': (scene) => scene.administer({ admin: 'split', at: 'a1' }),
};

test.each(Object.keys(FAULTS))('a write arrives after the watching replica %s', async (fault) => {
  const scene = await new Scene().start();
  const list = new Subscriber(scene.db, { prefix: 'a' });
  await list.sees('');
  await FAULTS[fault]!(scene, await scene.watcher());
  await scene.db.put('a2', '1');
  await scene.until(list, 'a2=1');
  expect(list.errors).toEqual([]);
});

test('an outage is reported once, and the subscription then resumes', async () => {
  const scene = await new Scene().start();
  for (const node of COORDINATORS) scene.cluster.act({ do: 'crash', node });
  const list = new Subscriber(scene.db, {});
  while (list.errors.length === 0) await scene.run(1_000);
  for (const node of COORDINATORS) scene.cluster.act({ do: 'restart', node });
  await scene.db.put('a', '1');
  await scene.until(list, 'a=1');
  expect(list.errors).toMatchObject([{ code: 'FERRIS_NO_QUORUM' }]);
});

test('closing does not wait for a read while the cluster is down', async () => {
  const scene = await new Scene().start();
  for (const node of COORDINATORS) scene.cluster.act({ do: 'crash', node });
  const list = new Subscriber(scene.db, {});
  const { nowTicks } = scene.cluster.world;
  await scene.db.close();
  expect(scene.cluster.world.nowTicks).toBe(nowTicks);
  await scene.run(11_000);
  expect(list.errors).toEqual([]);
});

const SEEDS = Array.from({ length: sampleSize(2, 20) }, (_, i) => i + 1);

test.each(SEEDS)(
  'transfers across ranges keep their total under faults (seed %d)',
  { tags: 'extended' },
  async (seed) => {
    const scene = await new Scene(seed).start();
    const { cluster, db } = scene;
    const random = new Random(seed);
    const pick = <T>(items: readonly T[]): T => items[random.below(items.length)]!;
    const accounts = [...'abcdefgh'];
    await db.batch(accounts.map((key) => ({ type: 'put', key, value: '100' })));
    const list = new Subscriber(db, {});
    const transfer = (from: string, to: string) =>
      db.transact(async (tx) => {
        tx.put(from, `${Number(await tx.get(from)) - 7}`);
        tx.put(to, `${Number(await tx.get(to)) + 7}`);
      });

    for (let round = 0; round < 8; round++) {
      const node = pick([...COORDINATORS, ...STORAGE]);
      const transfers = [1, 2, 3].map(() => transfer(pick(accounts), pick(accounts)));
      const move = { admin: 'move', key: pick(accounts), from: pick(STORAGE), to: pick(STORAGE) };
      cluster.act({ do: 'run', ticks: random.below(20) * TICKS_PER_MS });
      cluster.act({ do: 'crash', node });
      await Promise.all([...transfers, scene.administer(move)]);
      await scene.until(list, textOf(await db.scan().all()));
      cluster.act({ do: 'restart', node });
      await scene.run(500);
    }
    for (const entries of list.results)
      expect(entries.reduce((sum, [, value]) => sum + Number(value), 0)).toBe(800);
    expect(list.errors).toEqual([]);
    expect(cluster.world.violation).toBeUndefined();
  },
);
