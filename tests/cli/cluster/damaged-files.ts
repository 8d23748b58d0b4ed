// Damages one file of a real server at a time, and checks what happens when the server restarts.
//
// The last commit is on servers a and b only. Server b is damaged, and starts with c while a is
// still down. It must either recover or refuse to start, and the commit must survive in both cases.

import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { text } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { Replica } from '../../../engine/distributed/recovery/replica.ts';
import { generationsIn } from '../../../engine/distributed/storage/generations.ts';
import {
  type Contents,
  DAMAGES,
  type FileDamage,
  withDamage,
} from '../../../engine/env/simulated/file-damage.ts';
import { readBatch } from '../../../engine/lsm/batch.ts';
import { nodeFiles } from '../../../engine/node.ts';
import { refusalOf, Servers } from './servers.ts';

type Client = Awaited<ReturnType<Servers['connect']>>;

export interface History {
  /** Writes enough for tables and snapshots. */
  readonly isLarge: boolean;
  /** Leaves b with a damaged store and its replacement. Requires `isLarge`. */
  readonly isRebuilding: boolean;
  readonly end: 'stopped' | 'killed';
}

const NAMES = ['a', 'b', 'c'];
const STORAGE_OF_B = 12;
const LARGE_VALUE_BYTES = 128 << 10;
/** A server that neither serves nor exits in this time may be waiting for server a. */
const WITHOUT_A_MS = 4_000;
const POLL = { timeout: 60_000 };
const ADDRESS = /127\.0\.0\.1:\d+/g;

export function readTree(root: string): Map<string, Uint8Array> {
  const names = readdirSync(root, { recursive: true, encoding: 'utf8' }).sort();
  const files = names.filter((name) => statSync(join(root, name)).isFile());
  return new Map(files.map((name) => [name.replaceAll(sep, '/'), readFileSync(join(root, name))]));
}

export function writeTree(root: string, contents: Contents): void {
  rmSync(root, { recursive: true, force: true });
  for (const [name, bytes] of contents) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), bytes);
  }
}

export class DamagedCluster {
  readonly #servers: Servers;
  readonly #expected = new Map([['founded', 'yes']]);
  readonly #directories = new Map<string, Contents>();
  #older: Contents = new Map();

  static async create(history: History): Promise<DamagedCluster> {
    const cluster = new DamagedCluster(await Servers.create());
    await cluster.#prepare(history);
    return cluster;
  }

  private constructor(servers: Servers) {
    this.#servers = servers;
  }

  /** Every kind of damage to every file that server b has. */
  cases(seed: number): FileDamage[] {
    const random = new Random(seed);
    const current = this.#directories.get('b') as Contents;
    // A flipped address would make the server dial something that the test does not own.
    const isRedirected = (one: FileDamage): boolean => {
      const after = withDamage(current, this.#older, one)?.get(one.file) ?? current.get(one.file);
      return one.damage === 'flip' && addressesIn(after) !== addressesIn(current.get(one.file));
    };
    const draw = (file: string, damage: FileDamage['damage']): FileDamage => {
      const drawn = { file, damage, place: random.u32() };
      return isRedirected(drawn) ? draw(file, damage) : drawn;
    };
    return [...current]
      .flatMap(([file, bytes]) => [
        ...DAMAGES.map((damage) => draw(file, damage)),
        ...(file.endsWith('.json') ? flipsOfNumbers(file, bytes) : []),
      ])
      .filter((one) => withDamage(current, this.#older, one) !== undefined && !isRedirected(one));
  }

  /** Returns the message with which b refused to start, or undefined if it recovered. */
  async check(damage: FileDamage): Promise<string | undefined> {
    const servers = this.#servers;
    const current = this.#directories.get('b') as Contents;
    for (const [name, contents] of this.#directories) writeTree(servers.path(name), contents);
    writeTree(servers.path('b'), withDamage(current, this.#older, damage) as Contents);
    const exited: string[] = [];
    const startOther = async (name: string) =>
      void (await this.#start(name)).ended.then((error) => exited.push(`${name}: ${error}`));

    await startOther('c');
    let refusal: unknown;
    const starting = this.#start('b');
    const refused = refusalOf(starting).then((error) => (refusal = error));
    await starting.catch(() => {});
    const db = await servers.connect(servers.ports.slice(0, 3));
    try {
      const early = this.#expectData(db);
      await Promise.race([refused, early, sleep(WITHOUT_A_MS, undefined, { ref: false })]);
      await startOther('a');
      await early;
      await expect.poll(async () => refusal !== undefined || (await isBack(db)), POLL).toBe(true);
      if (refusal !== undefined) await this.#checkRefusal(db, refusal);
      await this.#expectData(db);
      expect(exited).toEqual([]);
    } finally {
      await db.close();
      await servers.stop(...NAMES);
    }
    await this.#expectReplica();
    return (refusal as Error | undefined)?.message;
  }

  /** The refusal is typed and lasts, and the server works again once its directory is put back. */
  async #checkRefusal(db: Client, refusal: unknown): Promise<void> {
    const code = expect.stringMatching(/^FERRIS_(CORRUPTION|INVALID_ARGUMENT)$/);
    const typed = { code, message: expect.stringMatching(/; .*(new|replace|move)/) };
    expect(refusal).toMatchObject(typed);
    await this.#expectData(db);
    expect(await refusalOf(this.#start('b'))).toMatchObject(typed);
    writeTree(this.#servers.path('b'), this.#directories.get('b') as Contents);
    let error: unknown;
    void (await this.#start('b')).ended.then((ended) => (error = ended));
    await expect.poll(async () => error !== undefined || (await isBack(db)), POLL).toBe(true);
    expect(error).toBeUndefined();
  }

  /** Repeats the server's first command line, as a service manager would. */
  #start(name: string) {
    return this.#servers.found(name, NAMES.indexOf(name));
  }

  async #expectData(db: Client): Promise<void> {
    for (const [key, value] of this.#expected) expect(brief(await db.get(key))).toBe(brief(value));
  }

  /** Clients may have read from other replicas, so this reads b's store directly. */
  async #expectReplica(): Promise<void> {
    const volume = await nodeFiles(this.#servers.path('b/storage'), { readOnly: true }).mount();
    try {
      const replica = new Replica(generationsIn(volume.files)[0]);
      const found = new Map<string, string | undefined>();
      for (const fragment of replica.fragments)
        for (const batch of replica.batches(fragment, 0))
          readBatch(batch, (_kind, key, value) => void found.set(text(key), brief(text(value))));
      // A damaged block that no read has touched yet fails its checksum here.
      const keys = replica.damage.length > 0 ? found.keys() : this.#expected.keys();
      expect(found).toEqual(new Map([...keys].map((key) => [key, brief(this.#expected.get(key))])));
    } finally {
      await volume.close();
    }
  }

  async #prepare({ isLarge, isRebuilding, end }: History): Promise<void> {
    const servers = this.#servers;
    const db = await servers.foundAll();
    let damagedStore: Contents = new Map();
    if (isLarge) await this.#grow(db);
    if (isRebuilding) {
      await servers.stop('b');
      const table = [...readTree(servers.path('b')).keys()].find((name) => name.endsWith('.sst'));
      rmSync(servers.path('b', table as string));
      const files = [...readTree(servers.path('b'))];
      damagedStore = new Map(files.filter(([name]) => /^storage\/(\d|superblock)/.test(name)));
      await this.#start('b');
      await expect.poll(() => isBack(db), POLL).toBe(true);
      await this.#grow(db);
    }
    await this.#put(db, 'last', 'old');
    await expect.poll(() => isBack(db), POLL).toBe(true);
    this.#older = readTree(servers.path('b'));
    if (isLarge) await this.#grow(db);
    await servers.stop('b');
    await this.#start('b');
    await expect.poll(() => isBack(db), POLL).toBe(true);
    await servers.stop('c');
    await this.#put(db, 'last', 'acknowledged');
    if (end === 'stopped') await servers.stop('a', 'b');
    // The servers share this thread, so the copies hold what SIGKILL would leave.
    for (const name of NAMES) this.#directories.set(name, readTree(servers.path(name)));
    this.#directories.set('b', new Map([...damagedStore, ...(this.#directories.get('b') ?? [])]));
    await db.close();
    await servers.stop('a', 'b');
  }

  /** Overwrites a few keys until b has written a new snapshot and a new table. */
  async #grow(db: Client): Promise<void> {
    const list = () => readdirSync(this.#servers.path('b'), { recursive: true, encoding: 'utf8' });
    const before = list();
    const hasNew = (ending: string) =>
      list().some((name) => name.endsWith(ending) && !before.includes(name));
    for (let index = 0; !hasNew('.snp') || !hasNew('.sst'); index++) {
      await this.#put(
        db,
        `large/${index % 4}`,
        `${before.length}/${index}`.padEnd(LARGE_VALUE_BYTES),
      );
      await this.#put(db, `small/${index % 50}`, `${before.length}/${index}`);
    }
  }

  async #put(db: Client, key: string, value: string): Promise<void> {
    await db.put(key, value);
    this.#expected.set(key, value);
  }
}

/** JSON has no checksum, and stays valid if the lowest bit of a number's last digit flips. */
function flipsOfNumbers(file: string, bytes: Uint8Array): FileDamage[] {
  const digits = [...text(bytes).matchAll(/\d(?=,?\n)/g)];
  return digits.map(({ index }) => ({ file, damage: 'flip', place: 8 * index }));
}

/** True once b votes and has caught up with a complete, undamaged store. */
async function isBack(db: Client): Promise<boolean> {
  const { metrics, coordinators, underReplicatedRanges, servers } = await db.status();
  const storage = metrics.storage[STORAGE_OF_B];
  const hasCopies = storage !== undefined && storage.copies > 0 && storage.copiesUnderWay === 0;
  return (
    hasCopies &&
    storage.damaged === 0 &&
    underReplicatedRanges === 0 &&
    servers.every(({ lag, state }) => lag === 0 && state === 'serves') &&
    coordinators?.every(({ health, lag }) => health === 'healthy' && lag === 0) === true
  );
}

/** Keeps the report of a wrong value short. */
function brief(value: string | undefined): string | undefined {
  return value && `${value.trimEnd()} (${value.length})`;
}

function addressesIn(bytes: Uint8Array | undefined): string {
  return `${Buffer.from(bytes ?? [])
    .toString('latin1')
    .match(ADDRESS)}`;
}
