// Random programs in one transaction, compared with a map that is copied for each scan and
// savepoint. The model also says which keys must be in the read set.

import { expect, test } from 'vitest';
import type { Database } from '../../../engine/api/database.ts';
import { Transaction } from '../../../engine/api/transaction.ts';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { someRead } from '../../../engine/txn/read-set.ts';
import { ISOLATIONS, type TransactionState } from '../../../engine/txn/transaction-state.ts';
import { sampleSize } from '../../support/tiers.ts';
import { BACKENDS, openEmpty } from '../api/backends.ts';

const KEYS = Array.from({ length: 120 }, (_, i) => `${i}`.padStart(3, '0'));
/** The keys, and the keys at the two ends of each gap between them. */
const PROBES = ['', ...KEYS.flatMap((key) => [key, `${key}\0`, `${key}~`])];

type Entry = [key: string, value: string];
interface Bounds {
  gte: string;
  lt?: string;
}
/** The visible entries, and the keys whose stored values the transaction has replaced. */
interface View {
  entries: Map<string, string>;
  replaced: Set<string>;
}

/** Returns a 64-bit counter below 128, which is valid text. */
const counter = (n: number) => String.fromCharCode(n).padEnd(8, '\0');

const isIn = (key: string, { gte, lt }: Bounds) => key >= gte && (lt === undefined || key < lt);

class Program {
  readonly read = new Set<string>();
  readonly #tx: Transaction<'utf8'>;
  readonly #state: TransactionState;
  readonly #random: Random;
  readonly #isSync: boolean;
  readonly #queues: Bounds[];
  #savepoints: { view: View; size: number; count: number }[] = [];
  #openScans: (() => Promise<string | undefined>)[] = [];
  view: View;

  constructor(tx: Transaction<'utf8'>, stored: Entry[], random: Random, isSync: boolean) {
    this.#tx = tx;
    this.#state = Transaction.attemptOf(tx).state;
    this.#random = random;
    this.#isSync = isSync;
    this.#queues = [{ gte: '' }, this.#bounds(120), this.#bounds(120)];
    this.view = { entries: new Map(stored), replaced: new Set() };
  }

  /** Each program has its own mix, so that some delete long runs of keys and others refill them. */
  async run(steps: number): Promise<void> {
    const actions = [
      () => this.#get(),
      () => this.#put(),
      () => this.#merge(),
      () => this.#delete(this.#pick(KEYS)),
      () => this.#deleteRange(),
      () => this.#savepoint(),
      () => this.#rollBack(),
      () => this.#drain(),
      () => this.#drain(),
      async () => this.#openScans.push(await this.#scan(this.#bounds(120))),
      () => this.#pick(this.#openScans)?.(),
    ].flatMap((action) => Array(this.#pick([0, 1, 1, 4])).fill(action));
    for (let step = 0; step < steps; step++) await this.#pick(actions)?.();
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.below(Math.max(1, choices.length))] as T;
  }

  #bounds(lengthMax: number): Bounds {
    const first = this.#random.below(KEYS.length);
    const lt = KEYS[first + this.#random.below(lengthMax)];
    return { gte: KEYS[first] as string, ...(lt && { lt }) };
  }

  async #get(): Promise<void> {
    const key = this.#pick(KEYS);
    expect(await this.#tx.get(key), key).toBe(this.view.entries.get(key));
    if (!this.view.replaced.has(key)) this.read.add(key);
  }

  #put(): void {
    const [key, value] = [this.#pick(KEYS), counter(this.#random.below(128))];
    this.#tx.put(key, value, this.#random.chance(1, 8) ? { ttlMs: 1e9 } : {});
    this.view.entries.set(key, value);
    this.view.replaced.add(key);
  }

  /** Long chains of merges leave checkpoints, which a rollback must not revive. */
  #merge(): void {
    const key = this.#pick(this.#random.chance(1, 2) ? KEYS : ['060']);
    for (let left = this.#pick([1, 1, 20]); left > 0; left--) {
      const bits = this.#random.below(128);
      this.#tx.xor(key, bits);
      this.view.entries.set(key, counter((this.view.entries.get(key)?.charCodeAt(0) ?? 0) ^ bits));
    }
  }

  #delete(key: string): void {
    this.#tx.delete(key);
    this.view.entries.delete(key);
    this.view.replaced.add(key);
  }

  #deleteRange(): void {
    const bounds = this.#bounds(this.#pick([3, 3, 40]));
    this.#tx.deleteRange(bounds);
    if (bounds.lt === undefined) this.#savepoints = []; // it cannot be rolled back
    for (const key of KEYS.filter((key) => isIn(key, bounds))) {
      this.view.entries.delete(key);
      this.view.replaced.add(key);
    }
  }

  #savepoint(): void {
    const { size, count } = this.#state.writes.batch;
    this.#savepoints.push({ view: structuredClone(this.view), size, count });
  }

  #rollBack(): void {
    this.#savepoints.length -= Math.min(this.#savepoints.length, this.#pick([0, 0, 1, 3]));
    const savepoint = this.#savepoints.at(-1);
    if (savepoint === undefined) return;
    this.#state.writes.truncate(savepoint.size, savepoint.count);
    this.view = structuredClone(savepoint.view);
  }

  /** Deletes most of the first entries of a queue, during the scan or after it. */
  async #drain(): Promise<void> {
    const next = await this.#scan(this.#pick(this.#queues));
    const taken: string[] = [];
    const isEager = this.#random.chance(1, 3);
    for (let left = this.#pick([1, 2, 4, 25]); left > 0; left--) {
      const key = await next();
      if (key === undefined || this.#random.chance(1, 12)) continue;
      if (isEager) this.#delete(key);
      else taken.push(key);
    }
    for (const key of taken) this.#delete(key);
  }

  /** Returns a function that checks the scan's next entry, and returns its key. */
  async #scan(bounds: Bounds): Promise<() => Promise<string | undefined>> {
    const reverse = this.#random.chance(1, 2);
    const limit = this.#pick([0, 1, 1, 2, 3, 20, undefined]);
    const isTracked = this.#random.chance(5, 6);
    const reader = isTracked ? this.#tx : this.#tx.snapshot;
    const options = { ...bounds, reverse, limit };
    const scan = this.#isSync
      ? reader.scanSync(options)[Symbol.iterator]()
      : reader.scan(options)[Symbol.asyncIterator]();
    const expected = [...this.view.entries].filter(([key]) => isIn(key, bounds)).sort();
    if (reverse) expected.reverse();
    let taken = 0;
    const next = async (): Promise<string | undefined> => {
      const isAtLimit = taken === limit;
      const entry = isAtLimit ? undefined : expected[taken++];
      expect((await scan.next()).value, JSON.stringify(options)).toEqual(entry);
      const isPassed = (key: string) => !entry || (reverse ? key >= entry[0] : key <= entry[0]);
      if (isTracked && !isAtLimit)
        for (const key of PROBES) if (isIn(key, bounds) && isPassed(key)) this.read.add(key);
      return entry?.[0];
    };
    await next(); // a scan begins at its first step
    return next;
  }
}

function probesIn(reads: Uint8Array): string[] {
  const spans: Bounds[] = [];
  someRead(reads, (key, span) => {
    const end = span ? span.end : utf8(`${text(key)}\0`);
    spans.push({ gte: text(key), ...(end && { lt: text(end) }) });
    return false;
  });
  return PROBES.filter((key) => spans.some((span) => isIn(key, span)));
}

async function compare(db: Database<'utf8'>, seed: number, isSync: boolean): Promise<void> {
  const random = new Random(seed);
  const density = random.between(1, 5);
  const stored = KEYS.filter(() => random.chance(density, 5)).map(
    (key): Entry => [key, counter(7)],
  );
  await db.deleteRange({ gte: '' });
  await db.batch(stored.map(([key, value]) => ({ type: 'put', key, value })));
  const isolation = random.chance(2, 3) ? 'serializable' : ISOLATIONS[random.below(3)];
  const entries = await db.transact(
    async (tx) => {
      const program = new Program(tx, stored, random, isSync);
      await program.run(150);
      const attempt = Transaction.attemptOf(tx);
      // Scans that are still open join the read set when the function returns.
      const { takeRequest } = attempt;
      attempt.takeRequest = () => {
        const request = takeRequest.call(attempt);
        if (isolation === 'serializable')
          expect(probesIn(request.reads)).toEqual(PROBES.filter((key) => program.read.has(key)));
        return request;
      };
      return [...program.view.entries].sort();
    },
    { isolation },
  );
  expect(await db.scan().all()).toEqual(entries);
}

test.each([...BACKENDS, 'synchronous'] as const)(
  'reads and the read set agree with a model: %s',
  { tags: 'extended' },
  async (backend) => {
    const db = await openEmpty(backend === 'synchronous' ? 'local' : backend);
    const seeds = sampleSize(backend === 'cluster' ? 4 : 16, 100, 'OWN_WRITES_SEEDS');
    for (let seed = 1; seed <= seeds; seed++)
      await compare(db, seed, backend === 'synchronous').catch((cause) => {
        throw new Error(`seed ${seed}`, { cause });
      });
  },
);
