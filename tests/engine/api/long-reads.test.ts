// Cluster reads that outlast the version window: backups, exports, scans and snapshots.

import { expect, test, vi } from 'vitest';
import {
  type Database,
  memoryFiles,
  open,
  Random,
  restore,
  SimulatedCluster,
  TICKS_PER_MS,
} from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import {
  databaseMetrics,
  databaseNodes,
  FIRST_STORAGE,
} from '../../../engine/sim/database/database-world.ts';

/** Twice what a cluster remembers by itself. */
const STEP_MS = 10_000;
const STORAGE = 5;
const ACCOUNTS = 100;
const PER_ACCOUNT = 100;

type Entry = readonly [key: string, value: string];

const nameOf = (account: number) => `account ${String(account % ACCOUNTS).padStart(3, '0')}`;
const amountIn = (value: string) => Number(value.split(' ')[0]);
const sumOf = (entries: readonly Entry[]) =>
  entries.reduce((sum, [, value]) => sum + amountIn(value), 0);

/** A database that is used while somebody reads. */
class Bank {
  readonly cluster = new SimulatedCluster({ seed: 5, storage: STORAGE });
  readonly db: Database<'utf8'> = this.cluster.open('utf8');
  readonly #random = new Random(1);
  #steps = 0;

  /** Nothing makes it shorter on the way. */
  #valueOf(amount: number): string {
    const noise = this.#random.bytes(this.#noiseBytes);
    return `${amount} ${new TextDecoder().decode(noise.map((byte) => 32 + (byte >> 2)))}`;
  }

  readonly #noiseBytes: number;

  constructor(noiseBytes = 50_000) {
    this.#noiseBytes = noiseBytes;
  }

  async fill(): Promise<void> {
    for (let i = 0; i < ACCOUNTS; i++) await this.db.put(nameOf(i), this.#valueOf(PER_ACCOUNT));
  }

  run(ms: number): void {
    this.cluster.act({ do: 'run', ticks: ms * TICKS_PER_MS });
  }

  get metrics() {
    return Object.values(databaseMetrics(this.cluster.world).storage);
  }

  /** Money moves, so do ranges; two of the servers start anew. */
  async liveOn(): Promise<void> {
    const step = ++this.#steps;
    for (let i = 0; i < 3; i++) await this.#transfer(step * 7 + i, step + 13 * i + 5, 3);
    const [from, to] = [step, step + 2].map((n) => FIRST_STORAGE + (n % STORAGE));
    for (const command of [
      { admin: 'split', at: nameOf(step * 11) },
      { admin: 'move', key: nameOf(step), from, to },
    ])
      this.cluster.act({ do: 'command', node: FIRST_CLIENT, command });
    if (step === 3 || step === 5) this.restart(FIRST_STORAGE + step - 3);
    this.run(STEP_MS);
  }

  /** Heals the network when so much time has gone by for whoever waits meanwhile. */
  async healAfter(ms: number): Promise<void> {
    const { world } = this.cluster;
    const healMs = world.nowMs + ms;
    while (world.nowMs < healMs) await new Promise(setImmediate);
    this.cluster.act({ do: 'heal' });
  }

  restart(node: number): void {
    this.cluster.act({ do: 'crash', node });
    this.cluster.act({ do: 'restart', node });
  }

  async #transfer(from: number, to: number, amount: number): Promise<void> {
    await this.db.transact(async (tx) => {
      for (const [account, change] of [
        [nameOf(from), -amount],
        [nameOf(to), amount],
      ] as const) {
        const value = (await tx.get(account)) as string;
        tx.put(account, this.#valueOf(amountIn(value) + change));
      }
    });
  }
}

async function restored(pieces: readonly Uint8Array[]): Promise<Database<'utf8'>> {
  const files = memoryFiles();
  await restore(pieces, files);
  return open({ files, encoding: 'utf8' });
}

async function imported(pieces: readonly Uint8Array[]): Promise<Database<'utf8'>> {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  await db.import(pieces);
  return db;
}

test.each([
  ['backup', restored],
  ['export', imported],
] as const)(
  '%s that is read a piece every few seconds is of one version',
  { tags: 'extended' },
  async (call, read) => {
    const bank = new Bank();
    await bank.fill();
    const before = await bank.db.scan().all();
    const pieces: Uint8Array[] = [];
    for await (const piece of bank.db[call]()) {
      pieces.push(piece);
      if (pieces.length % 2 === 0) await bank.liveOn();
    }
    expect(pieces.length).toBeGreaterThan(10);
    const copy = await read(pieces);
    expect(await copy.verify()).toMatchObject({ problems: [] });
    expect(await copy.scan().all()).toEqual(before);
    const after = await bank.db.scan().all();
    expect(after).not.toEqual(before);
    expect([sumOf(before), sumOf(after)]).toEqual([ACCOUNTS * PER_ACCOUNT, ACCOUNTS * PER_ACCOUNT]);
    bank.run(100);
    expect(bank.metrics.map(({ versionsHeld }) => versionsHeld)).toEqual(Array(STORAGE).fill(0));
  },
);

test('a slow scan keeps its version, and so does a snapshot', { tags: 'extended' }, async () => {
  const bank = new Bank(10_000);
  await bank.fill();
  const before = await bank.db.scan().all();
  const snapshot = await bank.db.snapshot();
  const found: Entry[] = [];
  for await (const entry of bank.db.scan({ reverse: true })) {
    if (found.length % 5 === 0) await bank.liveOn();
    found.push(entry);
  }
  expect(found.reverse()).toEqual(before);
  expect(await snapshot.scan().all()).toEqual(before);
  expect(await snapshot.get(nameOf(7))).toBe(before[7]?.[1]);
  await snapshot.release();
  await expect(snapshot.get(nameOf(7))).rejects.toMatchObject({ code: 'FERRIS_CLOSED' });
});

test('a slow getMany keeps its version, and then releases it', { tags: 'extended' }, async () => {
  const bank = new Bank(10);
  await bank.fill();
  const before = await bank.db.scan().all();
  const network = { latency: [[1, 60 * TICKS_PER_MS, 61 * TICKS_PER_MS]] } as const;
  bank.cluster.act({ do: 'network', options: network });
  const startMs = bank.cluster.world.nowMs;
  const entries = Array(150).fill(before).flat() as Entry[];
  const values = bank.db.getMany(entries.map(([key]) => key));
  await bank.db.get(nameOf(0));
  await bank.db.delete(nameOf(0));
  expect(await values).toEqual(entries.map(([, value]) => value));
  expect(bank.cluster.world.nowMs - startMs).toBeGreaterThan(6_000);
  bank.run(1_000);
  expect(bank.metrics.map(({ versionsHeld }) => versionsHeld)).toEqual(Array(STORAGE).fill(0));
});

test('a scan holds its version before the loop starts, unless it has only one page', async () => {
  const bank = new Bank();
  await bank.db.batch(
    Array.from({ length: 1_001 }, (_, i) => ({ type: 'put', key: `${i}`, value: '' })),
  );
  const isHeld = () => bank.metrics.some(({ versionsHeld }) => versionsHeld > 0);
  for (const limit of [1_000, 1_001]) {
    for await (const _ of bank.db.scan({ limit })) {
      expect(isHeld()).toBe(limit > 1_000);
      break;
    }
    bank.run(100);
    expect(isHeld()).toBe(false);
  }
});

test('expiry times are consistent across the pages of a slow export', {
  tags: 'extended',
}, async () => {
  const { db } = new Bank();
  const value = 'v'.repeat(1_000); // for several pages
  const keys = Array.from({ length: 1_500 }, (_, i) => `key ${i}`);
  await db.batch(keys.map((key) => ({ type: 'put', key, value, ttlMs: 3_600_000 })));
  const clock = { now: Date.now(), nowMs: () => clock.now };
  const date = vi.spyOn(Date, 'now').mockImplementation(() => clock.now);
  const pieces: Uint8Array[] = [];
  for await (const piece of db.export()) {
    pieces.push(piece);
    clock.now += 600_000;
  }
  date.mockRestore();
  clock.now -= pieces.length * 600_000;
  const copy = await open({ files: memoryFiles(), encoding: 'utf8', clock });
  expect(await copy.import(pieces)).toBe(keys.length);
  clock.now += 3_600_000 + 1_000;
  expect(await copy.scan().all()).toEqual([]);
});

test('an export resumes after all servers were unreachable for 30 seconds', {
  tags: 'extended',
}, async () => {
  const bank = new Bank();
  await bank.fill();
  const before = await bank.db.scan().all();
  const pieces: Uint8Array[] = [];
  for await (const piece of bank.db.export()) {
    pieces.push(piece);
    if (pieces.length !== 3) continue;
    const { coordinators, storage } = databaseNodes({ storage: STORAGE });
    const groups = [[FIRST_CLIENT], [...coordinators, ...storage]];
    bank.cluster.act({ do: 'partition', groups });
    void bank.healAfter(30_000);
  }
  expect(await (await imported(pieces)).scan().all()).toEqual(before);
});

test('a reader is told to start over when all replicas of its range have restarted', {
  tags: 'extended',
}, async () => {
  const bank = new Bank();
  await bank.fill();
  const reader = bank.db.export().getReader();
  await reader.read();
  for (let i = 0; i < STORAGE; i++) bank.restart(FIRST_STORAGE + i);
  const readOn = async () => {
    while (!(await reader.read()).done) bank.run(STEP_MS);
  };
  await expect(readOn()).rejects.toMatchObject({
    code: 'FERRIS_TOO_OLD',
    message: expect.stringContaining('start the read again'),
  });
  expect((await bank.db.scan().all()).length).toBe(ACCOUNTS);
});

test('a transaction still expires after five seconds', { tags: 'extended' }, async () => {
  const bank = new Bank(10);
  await bank.fill();
  const slow = bank.db.transact(
    async (tx) => {
      const first = await tx.get(nameOf(0));
      bank.run(STEP_MS);
      return [first, await tx.get(nameOf(1))];
    },
    { ageMsMax: 60_000 },
  );
  await expect(slow).rejects.toMatchObject({ code: 'FERRIS_TOO_OLD' });
});
