// The warning for a callback that writes through `orm` or `sql` instead of `tx`.

import { sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { Kysely } from 'kysely';
import { beforeEach, expect, test, vi } from 'vitest';
import { warnOnce } from '../../../../engine/api/arguments.ts';
import { drizzle } from '../../../../engine/sql/adapters/drizzle.ts';
import { FerrisDialect } from '../../../../engine/sql/adapters/kysely.ts';
import { retryConflicts, sqlDatabase } from '../../../../engine/sql/index.ts';
import { type BackendName, openEmpty } from '../../api/backends.ts';

vi.mock('../../../../engine/api/arguments.ts', { spy: true });
beforeEach(() => void vi.mocked(warnOnce).mockReset().mockReturnValue());

const orders = sqliteTable('orders', { item: text() });
const TEA = { item: 'tea' };
const INSERT = "INSERT INTO orders VALUES ('tea')";
const LIMITS = { triesMax: 5 };

async function setUp(backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql`CREATE TABLE orders (item TEXT)`;
  const orm = drizzle(sql);
  const kysely = new Kysely<{ orders: typeof TEA }>({ dialect: new FerrisDialect(sql) });
  /** Runs a transaction that calls `during` between its read and its write. */
  const order = (during: () => unknown) =>
    orm.transaction(async (tx) => {
      await tx.select().from(orders);
      await during();
      await tx.insert(orders).values(TEA);
    });
  return { db, sql, orm, kysely, order };
}

const MISTAKES: Record<string, (app: Awaited<ReturnType<typeof setUp>>) => Promise<unknown>> = {
  'a Drizzle statement': ({ orm, order }) => order(() => orm.insert(orders).values(TEA)),
  'a prepared statement': ({ orm, order }) => {
    const prepared = orm.insert(orders).values(TEA).prepare();
    return order(() => prepared.run());
  },
  'a batch': ({ orm, order }) => order(() => orm.batch([orm.insert(orders).values(TEA)])),
  'a second transaction': ({ orm, order }) => order(() => orm.transaction((tx) => tx.run(INSERT))),
  'a script': ({ sql, order }) => order(() => sql.exec(`BEGIN; ${INSERT}; COMMIT`)),
  'a Kysely statement': ({ kysely }) =>
    kysely.transaction().execute(async (tx) => {
      await tx.deleteFrom('orders').where('item', '=', 'milk').execute();
      await kysely.insertInto('orders').values(TEA).execute();
      await tx.insertInto('orders').values(TEA).execute();
    }),
  'a statement in db.transact': ({ db, sql }) =>
    db.transact(
      async (tx) => {
        await Promise.all([sql.in(tx)`SELECT * FROM orders`, sql.in(tx).query(INSERT)]);
        await sql.query(INSERT);
      },
      { triesMax: 1 },
    ),
};

test.each(Object.entries(MISTAKES))('%s outside tx causes a warning', async (_, mistake) => {
  const app = await setUp();
  await expect(retryConflicts(() => mistake(app), LIMITS)).rejects.toThrow('FERRIS_CONFLICT');
  expect(warnOnce).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('through tx'));
});

test('a cluster has the same warning', async () => {
  const { sql, order } = await setUp('cluster');
  const mistake = () => order(() => sql.query(INSERT));
  await expect(retryConflicts(mistake, LIMITS)).rejects.toThrow('FERRIS_CONFLICT');
  expect(warnOnce).toHaveBeenCalledOnce();
});

test('ordinary conflicts cause no warning', async () => {
  const { db, sql, orm, order } = await setUp();
  const other = sqlDatabase(db);
  const read = () => orm.transaction((tx) => tx.select().from(orders));
  // Another client wins every time, and then another call of the same function does.
  for (const during of [() => other.query(INSERT).then(read), () => order(() => {})])
    await expect(retryConflicts(() => order(during), LIMITS)).rejects.toThrow('FERRIS_CONFLICT');
  // One write aborts many transactions, which then compete with each other.
  let release: (write: unknown) => void;
  const written = new Promise((resolve) => {
    release = resolve;
  });
  let reads = 0;
  const wait = () => {
    if (++reads === 8) release(sql.query(INSERT));
    return written;
  };
  await Promise.all(Array.from({ length: 8 }, () => retryConflicts(() => order(wait))));
  expect(warnOnce).not.toHaveBeenCalled();
});
