// Runs the statements that the chapters on rows, indexes and pagination make about PostgreSQL on a
// real server. Each test is named after the page that makes the statement.

import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { shopStatements } from '../../src/systems/sql/shop.ts';
import { outcome, POSTGRES_BIN, Postgres, type Session } from './postgres.ts';

const SHOP = shopStatements({ customers: 200, orders: 10_000 }).join(';');

let server: Postgres;
let db: Session;

const planOf = (query: string) => db.text(`EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) ${query}`);

async function walOf(statement: string, unit: 'Records' | 'Bytes'): Promise<number> {
  const [explained] = (await db.value(`EXPLAIN (ANALYZE, WAL, FORMAT JSON) ${statement}`)) as [
    { Plan: Record<string, number> },
  ];
  return explained.Plan[`WAL ${unit}`] as number;
}

const walRecordsOf = (statement: string) => walOf(statement, 'Records');

async function scansOf(index: string, session = db): Promise<number> {
  await session.run('SELECT pg_stat_force_next_flush()');
  return session.number(
    `SELECT idx_scan FROM pg_stat_user_indexes WHERE indexrelname = '${index}'`,
  );
}

describe.skipIf(!POSTGRES_BIN)('PostgreSQL (skipped unless it is installed)', () => {
  beforeAll(() => {
    server = new Postgres().create().start('autovacuum=off', 'fsync=off');
  });
  afterAll(() => server[Symbol.asyncDispose]());
  beforeEach(async () => {
    db = await server.session();
    await db.run(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${SHOP}; ANALYZE`);
  });
  afterEach(() => server.closeSessions());

  describe('sql/rows', () => {
    const createSmallTable = () =>
      db.run(`CREATE TABLE t (id int PRIMARY KEY, a int, b int, c int);
        INSERT INTO t VALUES (3, 0, 0, 0), (1, 0, 0, 0)`);
    const storedOrder = async () => (await db.run('SELECT id FROM t ORDER BY ctid')).flat();

    test('the primary key is an index that does not order the rows, and CLUSTER sorts them once', async () => {
      await createSmallTable();
      expect(await db.value("SELECT indexname FROM pg_indexes WHERE tablename = 't'")).toBe(
        't_pkey',
      );
      expect(await storedOrder()).toEqual([3, 1]);
      await db.run('BEGIN; CLUSTER t USING t_pkey');
      const locks = await db.run("SELECT mode FROM pg_locks WHERE relation = 't'::regclass");
      expect(locks.flat()).toContain('AccessExclusiveLock');
      await db.run('COMMIT; INSERT INTO t VALUES (2, 0, 0, 0)');
      expect(await storedOrder()).toEqual([1, 3, 2]);
    });

    test('an insert logs one record for the row and one for each index', async () => {
      await createSmallTable();
      expect(await walRecordsOf('INSERT INTO t VALUES (4, 0, 0, 0)')).toBe(2);
      await db.run('CREATE INDEX ON t (a); CREATE INDEX ON t (b)');
      expect(await walRecordsOf('INSERT INTO t VALUES (5, 0, 0, 0)')).toBe(4);
    });

    test('updating an indexed column writes to every index, and a HOT update to none', async () => {
      await createSmallTable();
      await db.run('CREATE INDEX ON t (a); CREATE INDEX ON t (b)');
      expect(await walRecordsOf('UPDATE t SET a = 1 WHERE id = 1')).toBe(4);
      expect(await walRecordsOf('UPDATE t SET c = 1 WHERE id = 3')).toBe(1);
    });

    test('idx_scan is 0 for an index that no query has used, even if it enforces a constraint', async () => {
      await db.run('CREATE UNIQUE INDEX enforced ON orders ((id % 10000))');
      await expect(db.run('UPDATE orders SET id = 10002 WHERE id = 1')).rejects.toThrow('enforced');
      await db.run('CREATE INDEX used ON orders (day); CREATE INDEX unused ON orders (total)');
      await db.run('SELECT * FROM orders WHERE day = 7');
      expect(await scansOf('used')).toBe(1);
      expect(await scansOf('unused')).toBe(0);
      expect(await scansOf('enforced')).toBe(0);
    });

    test('idx_scan omits the scans on a replica, and those before a reset; a replica rejects SERIALIZABLE', async () => {
      await db.run('CREATE INDEX used ON orders (day)');
      await using standby = server.standby('replica', 'fsync=off');
      const replica = await standby.session();
      await replica.run('SELECT * FROM orders WHERE day = 7');
      expect([await scansOf('used'), await scansOf('used', replica)]).toEqual([0, 1]);
      await replica.run('SELECT pg_stat_reset()');
      expect(await scansOf('used', replica)).toBe(0);
      // This statement of transactions/isolation shares the replica, which is slow to create.
      expect(await outcome(replica.run('BEGIN ISOLATION LEVEL SERIALIZABLE'))).toBe('0A000');
    });
  });

  describe('sql/rows: JSON columns', () => {
    const SET_GIFT = "UPDATE t SET details = jsonb_set(details, '{gift}', '1') WHERE id = 1";
    /** A document with this many more fields, whose values do not compress. */
    const document = (fields: number) => `(SELECT '{"coupon": "C7", "gift": 0}'::jsonb
      || jsonb_object_agg(i, md5(i::text)) FROM generate_series(1, ${fields}) i)`;
    beforeEach(() => db.run('CREATE TABLE t (id int, n int, details jsonb)'));

    test('changing a field writes all of a large document, and changing another column does not', async () => {
      await db.run(`INSERT INTO t VALUES (1, 0, ${document(1000)})`);
      const storedBytes = await db.number('SELECT pg_column_size(details) FROM t');
      expect(await walOf(SET_GIFT, 'Bytes')).toBeGreaterThan(storedBytes);
      expect(await walOf('UPDATE t SET n = 1', 'Bytes')).toBeLessThan(storedBytes / 100);
    });

    test('an expression index serves one field, and GIN serves @> on any field but not ->>', async () => {
      await db.run(`INSERT INTO t SELECT id, 0, jsonb_build_object('coupon', 'C' || id, 'day', day)
        FROM orders WHERE id <= 2000; ANALYZE t; SET enable_seqscan = off`);
      const conditions = [
        "details ->> 'coupon' = 'C7'",
        "details ->> 'day' = '7'",
        `details @> '{"coupon": "C7"}'`,
        `details @> '{"day": 7}'`,
      ];
      async function servedBy(index: string): Promise<boolean[]> {
        await db.run(`BEGIN; CREATE INDEX ON t ${index}`);
        const plans = [];
        for (const where of conditions) plans.push(await planOf(`SELECT * FROM t WHERE ${where}`));
        await db.run('ROLLBACK');
        return plans.map((plan) => plan.includes('Index Cond'));
      }
      expect(await servedBy("((details ->> 'coupon'))")).toEqual([true, false, false, false]);
      expect(await servedBy('USING gin (details)')).toEqual([false, false, true, true]);
    });

    test('GIN adds an entry for each field name and value, even if only one field changes', async () => {
      // Without fastupdate, each entry has its own WAL record.
      await db.run('CREATE INDEX ON t USING gin (details) WITH (fastupdate = off)');
      const entries = 2 * 12;
      expect(await walRecordsOf(`INSERT INTO t VALUES (1, 0, ${document(10)})`)).toBe(1 + entries);
      expect(await walRecordsOf(SET_GIFT)).toBe(1 + entries);
    });

    test('an index on one field prevents a heap-only update of any other field', async () => {
      await db.run(`CREATE INDEX ON t ((details ->> 'coupon'));
        INSERT INTO t VALUES (1, 0, ${document(1)})`);
      expect(await walRecordsOf('UPDATE t SET n = 1')).toBe(1);
      expect(await walRecordsOf(SET_GIFT)).toBe(2);
    });
  });

  describe('sql/indexes', () => {
    test('the planner ignores an index if most rows match, unless they are stored in its order', async () => {
      await db.run('CREATE INDEX ON orders (total)');
      expect(await planOf('SELECT * FROM orders WHERE total > 98')).toContain('Index Cond');
      expect(await planOf('SELECT * FROM orders WHERE total > 10')).toContain('Seq Scan');
      await db.run('SET random_page_cost = 1.1');
      expect(await planOf('SELECT * FROM orders WHERE id > 4500')).toContain('Index Cond');
    });

    test('since version 18, a skip scan uses an index without its first column', async () => {
      await db.run('CREATE INDEX ON orders (status, day)');
      const plan = await planOf('SELECT * FROM orders WHERE day = 4');
      const skips = /Index Searches: (?!1\b)/.test(plan);
      expect(skips, plan).toBe((await db.number('SHOW server_version_num')) >= 180_000);
    });

    test('a scan reports the rows that it read and discarded', async () => {
      expect(await planOf('SELECT * FROM orders WHERE customer_id = 7')).toContain(
        'Rows Removed by Filter: 9950',
      );
    });

    test('a function of a column needs an index on that expression', async () => {
      const query = "SELECT * FROM orders WHERE lower(status) = 'new'";
      await db.run('CREATE INDEX ON orders (status)');
      expect(await planOf(query)).toContain('Seq Scan');
      await db.run('CREATE INDEX ON orders (lower(status))');
      expect(await planOf(query)).toContain('Index Cond');
    });

    test('an index serves only the type and the collation of its column', async () => {
      await db.run('CREATE INDEX ON orders (status); SET enable_seqscan = off');
      for (const [condition, isServed] of [
        ['id = 7', true],
        ['id = 7::numeric', false],
        ["status = 'new'", true],
        [`status = 'new' COLLATE "en-x-icu"`, false],
      ] as const) {
        const plan = await planOf(`SELECT * FROM orders WHERE ${condition}`);
        expect(plan.includes('Index Cond'), condition).toBe(isServed);
      }
    });

    test('the date of a timestamptz cannot be indexed, but a range can use an index', async () => {
      await db.run('CREATE TABLE t (at timestamptz); CREATE INDEX ON t (at)');
      await expect(db.run('CREATE INDEX ON t (date(at))')).rejects.toThrow('IMMUTABLE');
      const range = "at >= '2025-01-01' AND at < '2025-01-02'";
      expect(await planOf(`SELECT * FROM t WHERE ${range}`)).toContain('Index Cond');
    });

    test('an index replaces the sort for one status, but not for a list', async () => {
      await db.run('CREATE INDEX ON orders (status, day)');
      const first = (where: string) =>
        planOf(`SELECT * FROM orders WHERE status ${where} ORDER BY day LIMIT 5`);
      expect(await first("= 'new'")).not.toContain('Sort');
      expect(await first("IN ('new', 'paid')")).toContain('Sort');
    });

    test('a bitmap scan combines two indexes', async () => {
      await db.run('CREATE INDEX ON orders (customer_id); CREATE INDEX ON orders (total)');
      const plan = await planOf('SELECT * FROM orders WHERE customer_id = 7 AND total = 50');
      expect(plan).toContain('BitmapAnd');
    });

    test('an index-only scan visits the heap for pages that have changed since VACUUM', async () => {
      const query = 'SELECT total FROM orders WHERE day = 7';
      await db.run('CREATE INDEX ON orders (day) INCLUDE (total)');
      await db.run('VACUUM orders');
      expect(await planOf(query)).toMatch(/Index Only Scan.*Heap Fetches: 0/s);
      expect(await planOf(query.replace('total', 'id'))).not.toContain('Index Only Scan');
      await db.run("UPDATE orders SET status = 'sent' WHERE day = 7");
      expect(await planOf(query)).toMatch(/Index Only Scan.*Heap Fetches: [1-9]/s);
    });
  });

  describe('sql/pagination', () => {
    const page = (where: string, rest = '') =>
      planOf(`SELECT * FROM orders ${where} ORDER BY day DESC, id DESC LIMIT 20 ${rest}`);
    const rowsScanned = (plan: string) => Number(/Index Scan.*rows=(\d+)/.exec(plan)?.[1]);

    test('OFFSET reads the skipped rows, and a row comparison starts at the cursor', async () => {
      await db.run('CREATE INDEX ON orders (day, id)');
      expect(rowsScanned(await page('', 'OFFSET 5000'))).toBe(5020);
      const plan = await page('WHERE (day, id) < (1667, 5001)');
      expect(rowsScanned(plan)).toBe(20);
      expect(plan).not.toContain('Filter');
    });

    test('the same condition written with OR filters every earlier row', async () => {
      await db.run('CREATE INDEX ON orders (day, id)');
      expect(await page('WHERE day < 1667 OR (day = 1667 AND id < 5001)')).toContain(
        'Rows Removed by Filter: 5000',
      );
      const bounded = await page('WHERE day <= 1667 AND (day < 1667 OR id < 5001)');
      expect(bounded).toMatch(/Index Cond.*Rows Removed by Filter: 1\b/s);
    });

    test('an index on the sort column alone does not order the ties by id', async () => {
      await db.run('CREATE INDEX ON orders (day)');
      expect(await page('')).toContain('Sort');
      await db.run('CREATE INDEX ON orders (day, id)');
      expect(await page('')).not.toContain('Sort');
    });

    test('a cursor omits rows with NULL, and a page that ends on one is followed by an empty page', async () => {
      await db.run('CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 5), (2, NULL)');
      const order = 'ORDER BY n DESC, id DESC LIMIT 1';
      expect(await db.run(`SELECT n, id FROM t ${order}`)).toEqual([[null, 2]]);
      expect(await db.run(`SELECT n, id FROM t WHERE (n, id) < (NULL, 2) ${order}`)).toEqual([]);
      expect(await db.run('SELECT id FROM t ORDER BY n, id')).toEqual([[1], [2]]);
      expect(await db.run('SELECT id FROM t WHERE (n, id) > (5, 1)')).toEqual([]);
    });

    test('a row comparison does not continue a sort in mixed directions', async () => {
      const ids = async (where: string) =>
        (await db.run(`SELECT id FROM orders WHERE ${where} ORDER BY day DESC, id`)).flat();
      expect(await ids('day <= 2')).toEqual([4, 5, 6, 1, 2, 3]);
      expect(await ids('(day, id) < (2, 5)')).toEqual([4, 1, 2, 3]);
    });

    test('a cursor that passes through a Date skips the rest of its millisecond', async () => {
      await db.run(`CREATE TABLE t (id int, at timestamptz);
        INSERT INTO t VALUES (1, '2025-01-01 00:00:00.0001'), (2, '2025-01-01 00:00:00.0002')`);
      const after = async (column: string) => {
        const cursor = await db.value(`SELECT ${column} FROM t WHERE id = 2`);
        return (await db.client.query('SELECT id FROM t WHERE (at, id) < ($1, 2)', [cursor])).rows;
      };
      expect(await after('at')).toEqual([]);
      expect(await after('at::text')).toEqual([{ id: 1 }]);
    });

    test('a cursor on ascending IDs misses a row that commits late', async () => {
      const slow = await server.session();
      await db.run('CREATE TABLE t (id serial)');
      await slow.run('BEGIN; INSERT INTO t DEFAULT VALUES');
      await db.run('INSERT INTO t DEFAULT VALUES');
      expect(await db.run('SELECT id FROM t ORDER BY id')).toEqual([[2]]);
      await slow.run('COMMIT');
      expect(await db.run('SELECT id FROM t WHERE id > 2')).toEqual([]);
      expect(await db.run('SELECT id FROM t ORDER BY id')).toEqual([[1], [2]]);
    });

    test('DECLARE CURSOR sees one snapshot, and ends with its transaction', async () => {
      const other = await server.session();
      await db.run('BEGIN; DECLARE c CURSOR FOR SELECT id FROM orders ORDER BY id');
      expect(await db.value('FETCH 1 FROM c')).toBe(1);
      await other.run('DELETE FROM orders WHERE id = 2');
      expect(await db.value('FETCH 1 FROM c')).toBe(2);
      await db.run('COMMIT');
      await expect(db.run('FETCH 1 FROM c')).rejects.toThrow('does not exist');
    });
  });
});
