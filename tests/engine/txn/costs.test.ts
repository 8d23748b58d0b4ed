// The work of long transactions, which must grow in proportion to their length.

import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Database } from '../../../engine/api/database.ts';
import { Transaction, withVersionstamp } from '../../../engine/api/transaction.ts';
import { SimulatedCluster } from '../../../engine/index.ts';
import { SkipList } from '../../../engine/lsm/memtable/skip-list.ts';
import { RangeDeletes } from '../../../engine/lsm/range-deletes.ts';
import { Scan } from '../../../engine/lsm/scan.ts';
import { sqlDatabase } from '../../../engine/sql/index.ts';
import { type BackendName, openEmpty } from '../api/backends.ts';

type Db = Database<'utf8'>;
type Tx = Transaction<'utf8'>;

const keyOf = (prefix: string, n: number) => `${prefix}/${`${n}`.padStart(6, '0')}`;

function fill(db: Db, prefix: string, count: number): Promise<unknown> {
  const keys = Array.from({ length: count }, (_, n) => keyOf(prefix, n));
  return db.batch(keys.map((key) => ({ type: 'put', key, value: 'a job'.repeat(10) })));
}

const restores: (() => void)[] = [];
afterEach(() => {
  for (const restore of restores.splice(0).reverse()) restore();
  vi.restoreAllMocks();
});

/** Opens a database, and counts the work of every store and transaction, and the client's traffic. */
async function openCounted(backend: BackendName | 'synchronous') {
  const counts = { steps: 0, stored: 0, requests: 0, bytes: 0 };
  // A spy would keep the arguments of every call.
  const count = <T>(prototype: T, method: keyof T, counter: keyof typeof counts): void => {
    const original = prototype[method] as (...args: unknown[]) => unknown;
    prototype[method] = function (this: T, ...args: unknown[]) {
      counts[counter]++;
      return original.apply(this, args);
    } as T[keyof T];
    restores.push(() => (prototype[method] = original as T[keyof T]));
  };
  for (const method of ['insertFrom', 'seek', 'seekBefore', 'after', 'before'] as const)
    count(SkipList.prototype, method, 'steps');
  count(RangeDeletes.prototype, 'add', 'steps');
  count(Scan.prototype, 'next', 'stored');
  // No transaction may run out of time on a slow machine.
  vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  let db: Db;
  if (backend !== 'cluster') db = await openEmpty(backend === 'worker' ? backend : 'local');
  else {
    db = new SimulatedCluster({
      seed: 1,
      trace: (event) => {
        if (event.type !== 'net.send') return;
        if (event.name === 'read') counts.requests++;
        if (event.name === 'page') counts.bytes += event.sizeBytes;
      },
    }).open('utf8');
    onTestFinished(() => db.close());
  }
  async function costOf(work: () => unknown): Promise<typeof counts> {
    Object.assign(counts, { steps: 0, stored: 0, requests: 0, bytes: 0 });
    await work();
    return { ...counts };
  }
  return { db, costOf };
}

/** Four times the length takes 4 times the work if that is linear, and 16 if it is quadratic. */
async function expectLinear(costAt: (length: number) => Promise<Record<string, number>>) {
  const [short, long] = [await costAt(60), await costAt(240)];
  for (const [name, count] of Object.entries(long))
    expect(count, name).toBeLessThanOrEqual(8 * (short[name] as number));
}

/** Returns the first keys of a queue. */
type Take = (prefix: string, limit?: number, reverse?: boolean) => Promise<string[]>;

async function drain(take: Take, finish: (key: string, n: number) => void, reverse = false) {
  for (let n = 0; ; n++) {
    const [key] = await take('a', 1, reverse);
    if (key === undefined) return;
    finish(key, n);
  }
}

/** Each queue starts with `length` jobs. */
const DRAINS: Record<string, (tx: Tx, take: Take, length: number) => Promise<void>> = {
  'the first key': (tx, take) => drain(take, (key) => tx.delete(key)),
  'the last key': (tx, take) => drain(take, (key) => tx.delete(key), true),
  'a range of one key': (tx, take) => drain(take, (key) => tx.deleteRange({ gte: key, lte: key })),
  'a growing range': (tx, take) => drain(take, (key) => tx.deleteRange({ gte: 'a/', lte: key })),
  'a queue that grows': (tx, take, length) =>
    drain(take, (key, n) => {
      tx.delete(key);
      if (n < length) tx.put(keyOf('a', length + n), 'again');
    }),
  'a stack that grows': (tx, take, length) =>
    drain(
      take,
      (key, n) => {
        tx.delete(key);
        if (n % 3 === 0 && n < 2 * length)
          for (const i of [0, 1]) tx.put(keyOf('a', length + n + i), 'again');
      },
      true,
    ),
  'jobs that move elsewhere': (tx, take) =>
    drain(take, (key, n) => {
      tx.delete(key);
      tx.put(keyOf('done', n), key);
      tx.put(withVersionstamp('log/', `${n}`), key);
    }),
  'jobs that are rolled back once': (tx, take) =>
    drain(take, (key) => {
      const { writes } = Transaction.attemptOf(tx).state;
      const { size, count } = writes.batch;
      tx.delete(key);
      writes.sorted();
      writes.truncate(size, count);
      tx.delete(key);
    }),
  async 'three queues in turn'(tx, take, length) {
    for (let n = 0; n < length; n++)
      for (const prefix of ['a', 'b', 'c']) tx.delete((await take(prefix))[0] as string);
  },
  async 'five at a time'(tx, take, length) {
    for (let n = 0; n < length; n += 5) for (const key of await take('a', 5)) tx.delete(key);
  },
  async 'the key after one that stays'(tx, take, length) {
    for (let n = 1; n < length; n++) tx.delete((await take('a', 2))[1] as string);
  },
};

describe.each(['local', 'synchronous', 'worker', 'cluster'] as const)('%s', (backend) => {
  const tags = backend === 'synchronous' ? [] : ['extended'];
  const takeIn =
    (tx: Tx): Take =>
    async (name, limit = 1, reverse = false) => {
      const range = { prefix: `${name}/`, limit, reverse };
      const entries = backend === 'synchronous' ? tx.scanSync(range) : await tx.scan(range).all();
      return Array.from(entries, ([key]) => key);
    };

  test.each(Object.entries(DRAINS))('draining is linear: %s', { tags }, async (_, run) => {
    const { db, costOf } = await openCounted(backend);
    await expectLinear(async (length) => {
      for (const prefix of ['a', 'b', 'c']) await fill(db, prefix, length);
      return await costOf(() =>
        db.transact(async (tx) => {
          await run(tx, takeIn(tx), length);
          await db.put('other', 'write'); // otherwise the commit need not check the read set
        }),
      );
    });
  });

  test.each([
    ['serializable', 'puts'],
    ['serializable', 'deletes'],
    ['serializable', 'range deletes'],
    ['read committed', 'puts'],
  ] as const)('a scan reads about its limit at %s after %s', { tags }, async (isolation, kind) => {
    const { db, costOf } = await openCounted(backend);
    await fill(db, 'a', 300);
    const scanAfterWrites = async (tx: Tx): Promise<void> => {
      for (let n = 0; n < 100; n++) tx.put(keyOf('a', 300 + n), 'new');
      if (kind === 'deletes') for (let n = 100; n < 200; n++) tx.delete(keyOf('a', n));
      if (kind === 'range deletes') tx.deleteRange({ gte: 'a/', lt: keyOf('a', 200) });
      const { stored, requests } = await costOf(() => takeIn(tx)('a', 2));
      expect(stored).toBeLessThanOrEqual(kind === 'range deletes' ? 16 : 6);
      expect(requests).toBeLessThanOrEqual(kind === 'range deletes' ? 2 : 1);
    };
    await db.transact(scanAfterWrites, { isolation });
  });
});

test.each<[string, (tx: Tx, n: number) => void]>([
  ['new keys', (tx, n) => tx.put(keyOf('a', n), 'value')],
  ['one key', (tx) => tx.put('a', 'value')],
  ['merges', (tx) => tx.add('a', 1)],
  ['range deletes', (tx, n) => tx.deleteRange({ prefix: keyOf('a', n) })],
])('a rollback costs about as much as the writes that it discards: %s', async (_, write) => {
  const { db, costOf } = await openCounted('local');
  const run = (length: number) => async (tx: Tx) => {
    const { writes } = Transaction.attemptOf(tx).state;
    for (let n = 0; n < 4 * length; n++) {
      const { size, count } = writes.batch;
      write(tx, n);
      await tx.has('a');
      if (n % 2 === 0) writes.truncate(size, count);
    }
  };
  await expectLinear((length) => costOf(() => db.transact(run(length))));
});

describe.each(['local', 'worker', 'cluster'] as const)('SQL, %s', (backend) => {
  const take = (order: string) => `SELECT id FROM jobs ORDER BY ${order} LIMIT 1`;
  test.each<[string, (n: number) => string[]]>([
    ['the first row', () => [`DELETE FROM jobs WHERE id = (${take('id')})`]],
    ['the last row', () => [`DELETE FROM jobs WHERE id = (${take('id DESC')})`]],
    ['the first row of an index', () => [`DELETE FROM jobs WHERE id = (${take('rank')})`]],
    [
      'savepoints',
      (n) => [
        'SAVEPOINT one',
        `INSERT INTO jobs VALUES (${1000 + n}, ${1000 + n})`,
        'UPDATE jobs SET rank = -rank WHERE id = 1',
        ...(n % 2 === 0 ? ['ROLLBACK TO one'] : []),
      ],
    ],
    [
      'failed statements',
      (n) => [
        `INSERT INTO jobs VALUES (${1000 + n}, ${1000 + n})`,
        `INSERT INTO jobs VALUES (${2000 + n}, ${2000 + n}), (0, ${1000 + n})`,
      ],
    ],
  ])('a transaction is linear: %s', { tags: 'extended' }, async (_, statements) => {
    const { db, costOf } = await openCounted(backend);
    const connection = sqlDatabase(db).connect();
    await expectLinear(async (length) => {
      await connection.exec(`
        DROP TABLE IF EXISTS jobs;
        CREATE TABLE jobs (id INTEGER PRIMARY KEY, rank INTEGER UNIQUE);
        WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ${length})
        INSERT INTO jobs SELECT i, i FROM n`);
      return await costOf(async () => {
        await connection.exec('BEGIN');
        for (let n = 0; n < length; n++)
          for (const statement of statements(n))
            await connection.exec(statement).catch((error) => {
              expect(error.code).toBe('FERRIS_SQL_CONSTRAINT');
            });
        await connection.exec('COMMIT');
      });
    });
  });
});
