// Ordinary programs whose cost depends on what they have already written or deleted. Each has a
// reference, which does the same work in a way that avoids the difficulty.

import type { Database } from '../../package/node.ts';

export type Store = Database<'utf8', 'utf8'>;

/** Runs a statement on one connection, and returns the first value of its result. */
export type Query = (text: string, ...values: (string | number)[]) => Promise<unknown>;

/** Two interfaces to one empty database. */
export interface Target {
  readonly db: Store;
  readonly query: Query;
}

/** Prepares the database, and returns the work to time, which throws if a result is wrong. */
export type Variant<Uses extends keyof Target> = (
  target: Pick<Target, Uses>,
  steps: number,
) => Promise<() => Promise<unknown>>;

export interface Program<Uses extends keyof Target> {
  readonly name: string;
  readonly run: Variant<Uses>;
  readonly referenceName: string;
  readonly reference: Variant<keyof Target>;
}

const keyOf = (prefix: string, n: number): string => `${prefix}/${String(n).padStart(8, '0')}`;

function expectEqual(found: unknown, expected: unknown): void {
  if (found !== expected) throw new Error(`found ${found} instead of ${expected}`);
}

function fill(db: Store, prefix: string, count: number): Promise<unknown> {
  const put = (n: number) => ({ type: 'put', key: keyOf(prefix, n), value: 'work' }) as const;
  return db.batch(Array.from({ length: count }, (_, n) => put(n)));
}

function drain(resumes: boolean): Variant<'db'> {
  return async ({ db }, steps) => {
    await fill(db, 'job', steps);
    return () =>
      db.transact(async (tx) => {
        for (let n = 0; n < steps; n++) {
          const range = { prefix: 'job/', gte: keyOf('job', resumes ? n : 0), limit: 1 };
          const [first] = await tx.scan(range).all();
          expectEqual(first?.[0], keyOf('job', n));
          tx.delete(keyOf('job', n));
        }
      });
  };
}

function append(prefix: 'ledger' | 'other'): Variant<'db'> {
  return async ({ db }, steps) => {
    await fill(db, 'ledger', steps);
    return () =>
      db.transact(async (tx) => {
        for (let n = steps; n < 2 * steps; n++) {
          const [last] = await tx.scan({ prefix: 'ledger/', reverse: true, limit: 1 }).all();
          expectEqual(last?.[0], keyOf('ledger', (prefix === 'ledger' ? n : steps) - 1));
          tx.put(keyOf(prefix, n), 'entry');
        }
      });
  };
}

function writeEachKey(watchesAll: boolean): Variant<'db'> {
  return async ({ db }, steps) => {
    const watch = (n: number) => db.watch(keyOf('job', n), { seen: undefined });
    const watches = watchesAll ? Array.from({ length: steps }, (_, n) => watch(n)) : [];
    return async () => {
      for (let n = 0; n < steps; n++)
        await Promise.all([watches[n] ?? watch(n), db.put(keyOf('job', n), 'done')]);
    };
  };
}

export const KEY_VALUE_PROGRAMS: readonly Program<'db'>[] = [
  {
    name: 'take and delete the first key, in one transaction',
    run: drain(false),
    referenceName: 'resuming after the last key',
    reference: drain(true),
  },
  {
    name: 'read the last key and append, in one transaction',
    run: append('ledger'),
    referenceName: 'appending to another range',
    reference: append('other'),
  },
  {
    name: 'write each of many watched keys',
    run: writeEachKey(true),
    referenceName: 'one watch at a time',
    reference: writeEachKey(false),
  },
];

function importOrders(rejects: boolean): Variant<'query'> {
  return async ({ query }, steps) => {
    await query('CREATE TABLE orders (id INTEGER PRIMARY KEY, code TEXT UNIQUE)');
    return async () => {
      await query('BEGIN');
      for (let id = 0; id < steps; id++) {
        await query('SAVEPOINT one');
        await query('INSERT INTO orders VALUES (?, ?)', id, `code ${id}`);
        if (rejects && id % 5 === 4) await query('ROLLBACK TO one');
        await query('RELEASE one');
      }
      await query('COMMIT');
      expectEqual(
        await query('SELECT count(*) FROM orders'),
        steps - (rejects ? Math.floor(steps / 5) : 0),
      );
    };
  };
}

/** The integers between two parameters, as the column `i` of the table `n`. */
const NUMBERS = 'WITH RECURSIVE n(i) AS (SELECT ? UNION ALL SELECT i + 1 FROM n WHERE i < ?)';

async function createJobs(query: Query, count: number): Promise<void> {
  await query('CREATE TABLE jobs (id INTEGER PRIMARY KEY, state TEXT, created INTEGER)');
  await query('CREATE INDEX next_job ON jobs (state, created)');
  await query(`INSERT INTO jobs ${NUMBERS} SELECT i, 'new', i FROM n`, 0, count - 1);
}

function takeJobs(resumes: boolean): Variant<'query'> {
  const next = "SELECT id FROM jobs WHERE state = 'new' AND created >= ? ORDER BY created LIMIT 1";
  return async ({ query }, steps) => {
    await createJobs(query, 2 * steps);
    return async () => {
      for (let id = 0; id < steps; id++) {
        expectEqual(await query(next, resumes ? id : 0), id);
        await query("UPDATE jobs SET state = 'done' WHERE id = ?", id);
        await new Promise(setImmediate); // leaves time for background work, as a worker does
      }
    };
  };
}

async function createStock(query: Query, count: number): Promise<void> {
  await query('CREATE TABLE stock (id INTEGER PRIMARY KEY, units INTEGER)');
  await query(`INSERT INTO stock ${NUMBERS} SELECT i, 0 FROM n`, 0, count - 1);
}

/** @param statement has one parameter, the ID of a row of `stock` */
function changeEachRow(statement: string): Variant<'query'> {
  return async ({ query }, steps) => {
    await createStock(query, steps);
    return async () => {
      for (let id = 0; id < steps; id++) await query(statement, id);
      expectEqual(await query('SELECT count(*) FROM stock WHERE units = 0'), 0);
    };
  };
}

const selectAndRewrite: Variant<keyof Target> = async ({ db, query }, steps) => {
  await createStock(query, steps);
  await fill(db, 'stock', steps);
  return async () => {
    for (let id = 0; id < steps; id++) {
      await query('SELECT units + 1 FROM stock WHERE id = ?', id);
      const key = keyOf('stock', id);
      await db.transact(async (tx) => tx.put(key, `${await tx.get(key)} done`));
    }
  };
};

const CHANGES = {
  '`UPDATE` by key': 'UPDATE stock SET units = units + 1 WHERE id = ?',
  '`DELETE` by key': 'DELETE FROM stock WHERE id = ?',
  'upsert by key':
    'INSERT INTO stock VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET units = units + 1',
};

export const SQL_PROGRAMS: readonly Program<'query'>[] = [
  {
    name: 'import, rolling back every fifth savepoint',
    run: importOrders(true),
    referenceName: 'no rollbacks',
    reference: importOrders(false),
  },
  {
    name: 'take the next job from a queue',
    run: takeJobs(false),
    referenceName: 'resuming after the last job',
    reference: takeJobs(true),
  },
  ...Object.entries(CHANGES).map(([name, statement]) => ({
    name,
    run: changeEachRow(statement),
    referenceName: 'a `SELECT` and a key-value transaction',
    reference: selectAndRewrite,
  })),
];
