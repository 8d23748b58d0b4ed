// The public SQL API, on every backend.

import { describe, expect, onTestFinished, test } from 'vitest';
import { StatementCache } from '../../../../engine/sql/api/statement-cache.ts';
import { type SqlDatabase, SqlError, sqlDatabase } from '../../../../engine/sql/index.ts';
import { memoryFiles, nodeFiles, open, Subspace } from '../../../../package/node.ts';
import { scratch } from '../../../cli/ferrisdb.ts';
import { BACKENDS, type BackendName, openEmpty, outcomeOf } from '../../api/backends.ts';

const USERS = 'CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE)';

async function openUsers(backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql.exec(USERS);
  return { db, sql };
}

async function names(sql: SqlDatabase): Promise<unknown[]> {
  return (await sql.query('SELECT name FROM users ORDER BY name')).rows.flat();
}

function insertUsers(count: number): string {
  const rows = Array.from({ length: count }, (_, i) => `(${i + 1}, 'user ${i + 1}')`);
  return `INSERT INTO users VALUES ${rows.join(', ')}`;
}

describe.each(BACKENDS)('on the %s backend', (backend) => {
  test('statements return rows, changes and IDs', async () => {
    const { sql } = await openUsers(backend);
    expect(await sql.query('INSERT INTO users (name) VALUES (?), (?)', ['Ada', 'Bo'])).toEqual({
      columns: [],
      rows: [],
      changes: 2,
      lastInsertId: 2,
    });
    expect(await sql`SELECT * FROM users WHERE id = ${2}`).toEqual([{ id: 2, name: 'Bo' }]);
    expect(await sql`DELETE FROM users WHERE name = ${'Ada'} RETURNING id`).toEqual([{ id: 1 }]);
    const { plan } = await sql.query('EXPLAIN ANALYZE SELECT * FROM users WHERE id = 2');
    expect(plan).toMatchObject({ operator: 'Key Lookup', actual: { rows: 1 } });
  });

  test('statements and key-value writes commit or abort together', async () => {
    const { db, sql } = await openUsers(backend);
    const add = (name: string, fails: boolean) =>
      db.transact(async (tx) => {
        tx.put('latest', name);
        await sql.in(tx)`INSERT INTO users (name) VALUES (${name})`;
        expect(await sql.in(tx)`SELECT name FROM users WHERE name >= ${name}`).toEqual([{ name }]);
        if (fails) throw new Error('rolled back');
      });
    await add('Ada', false);
    await expect(add('Bo', true)).rejects.toThrow('rolled back');
    expect([await db.get('latest'), await names(sql)]).toEqual(['Ada', ['Ada']]);
  });

  test('a failed statement writes nothing, and its transaction continues', async () => {
    const { db, sql } = await openUsers(backend);
    await db.transact(async (tx) => {
      const insert = (second: string) =>
        outcomeOf(() => sql.in(tx)`INSERT INTO users VALUES (1, 'Ada'), (2, ${second})`);
      expect(await insert('Ada')).toBe('FERRIS_SQL_CONSTRAINT');
      await sql.in(tx).exec('CREATE TABLE notes (body TEXT)');
      const large = 'x'.repeat(100_001);
      const notes = () => sql.in(tx)`INSERT INTO notes VALUES ('small'), (${large})`;
      expect(await outcomeOf(notes)).toBe('FERRIS_TOO_LARGE');
      await sql.in(tx)`INSERT INTO users VALUES (3, 'Cy')`;
    });
    expect([await names(sql), await sql`SELECT * FROM notes`]).toEqual([['Cy'], []]);
  });

  test('concurrent statements on one tx run in order', async () => {
    const { db, sql } = await openUsers(backend);
    const outcomes = await db.transact((tx) =>
      Promise.all([
        outcomeOf(() => sql.in(tx)`INSERT INTO users VALUES (1, 'Ada')`),
        outcomeOf(() => sql.in(tx)`INSERT INTO users VALUES (2, 'Ada')`),
        sql.in(tx)`SELECT id FROM users`,
      ]),
    );
    expect(outcomes).toEqual([[], 'FERRIS_SQL_CONSTRAINT', [{ id: 1 }]]);
  });

  test('a statement that is not awaited aborts its transaction', async () => {
    const { db, sql } = await openUsers(backend);
    const forgetful = db.transact(async (tx) => {
      tx.put('latest', 'Ada');
      void sql.in(tx)`INSERT INTO users VALUES (1, 'Ada')`;
    });
    await expect(forgetful).rejects.toThrow('put `await` before it');
    expect([await db.get('latest'), await names(sql)]).toEqual([undefined, []]);
  });

  test('conflicting statements are retried, and return the rows of one attempt', async () => {
    const { sql } = await openUsers(backend);
    await sql.exec('CREATE TABLE counter (n INTEGER); INSERT INTO counter VALUES (0)');
    const increments = Array.from(
      { length: 8 },
      () => sql`UPDATE counter SET n = n + 1 RETURNING n`,
    );
    const seen = (await Promise.all(increments)).flat().map(({ n }) => n);
    expect(seen.sort()).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  });

  test('concurrent inserts get distinct IDs', async () => {
    const { db, sql } = await openUsers(backend);
    const clients = [sql, sqlDatabase(db)];
    await Promise.all(
      Array.from(
        { length: 40 },
        (_, i) => clients[i % 2]!`INSERT INTO users (name) VALUES (${`user ${i}`})`,
      ),
    );
    expect(await sql`SELECT count(DISTINCT id) AS ids FROM users`).toEqual([{ ids: 40 }]);
  });

  test('an index builds in batches while rows change', async () => {
    const db = await openEmpty(backend);
    const sql = sqlDatabase(db, { limits: { backfillRowsMax: 5 } });
    await sql.exec(`CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT); ${insertUsers(60)}`);
    const building = sql`CREATE INDEX by_name ON users (name)`;
    for (let id = 1; id <= 60; id += 3) await sql`UPDATE users SET name = 'same' WHERE id = ${id}`;
    await building;
    expect(await sql`SELECT count(*) AS n FROM users WHERE name = 'same'`).toEqual([{ n: 20 }]);
    expect(await sql`SELECT count(*) AS n FROM users WHERE name > 'same'`).toEqual([{ n: 40 }]);
  });

  test('a stream reads one snapshot', async () => {
    const { sql } = await openUsers(backend);
    await sql.exec(insertUsers(300));
    let count = 0;
    for await (const { id } of sql.stream('SELECT id FROM users WHERE id > ?', [0])) {
      expect(id).toBe(++count);
      if (count === 1) await sql`DELETE FROM users`;
    }
    expect([count, await names(sql)]).toEqual([300, []]);
  });
});

describe('parameters', () => {
  test('a template binds values, never text', async () => {
    const { sql } = await openUsers();
    const name = "x'); DROP TABLE users; --";
    await sql`INSERT INTO users (name) VALUES (${name})`;
    expect(await names(sql)).toEqual([name]);
    await expect(sql`SELECT * FROM ${'users'}`).rejects.toBeInstanceOf(SqlError);
    await expect(sql`SELECT 1 WHERE 'a' LIKE '%${'a'}%'`).rejects.toThrow('inside quotes');
    await expect(sql`SELECT ${1}1`).rejects.toMatchObject({ code: 'FERRIS_SQL_SYNTAX' });
  });

  test.each([['SELECT 1'], [['SELECT 1']], [undefined], [{ raw: [] }]])(
    '%j is not a template',
    async (text) => {
      const { sql } = await openUsers();
      await expect(sql(text as never)).rejects.toThrow('sql is a template tag');
    },
  );

  test('values keep their types', async () => {
    const { sql } = await openUsers();
    const blob = Uint8Array.of(0, 255);
    const given = [null, true, 7, 7n, 2n ** 53n, -(2n ** 63n), 0.5, 2 ** 53, 'é', blob];
    const { rows } = await sql.query(`SELECT ${given.map(() => '?')}, ? / 2`, [...given, 5]);
    expect(rows).toEqual([[null, 1, 7, 7, 2n ** 53n, -(2n ** 63n), 0.5, 2 ** 53, 'é', blob, 2]]);
    expect((await sql.query('SELECT :a + :b + :a', { a: 1, b: 10 })).rows).toEqual([[12]]);
  });

  test.each([
    [[undefined], 'pass null'],
    [[Number.NaN], 'NaN'],
    [[2n ** 63n], '64-bit'],
    [['\ud800'], 'lone surrogate'],
    [[new Date(0)], 'toISOString'],
    [[[1, 2]], 'one parameter for each element'],
    [[{}], 'cannot be object'],
    [[], 'has 1 parameter, but 0 values'],
    [[1, 2], 'has 1 parameter, but 2 values'],
    [{ other: 1 }, ':constructor has no value'],
    ['text', 'an array or an object'],
  ])('%o is rejected', async (parameters, message) => {
    const { sql } = await openUsers();
    await expect(sql.query('SELECT :constructor', parameters as never)).rejects.toMatchObject({
      code: 'FERRIS_INVALID_ARGUMENT',
      message: expect.stringContaining(message),
    });
  });

  test('blobs share no memory with the caller', async () => {
    const { sql } = await openUsers();
    await sql`CREATE TABLE files (body BLOB)`;
    const buffer = Buffer.from([1]);
    const inserting = sql`INSERT INTO files VALUES (${buffer})`;
    buffer[0] = 2;
    await inserting;
    const read = () =>
      sql<{ a: Uint8Array; b: Uint8Array }>`SELECT body AS a, x'03' AS b FROM files`;
    for (const { a, b } of await read()) a[0] = b[0] = 0;
    expect(await read()).toEqual([{ a: Uint8Array.of(1), b: Uint8Array.of(3) }]);
  });
});

test('a column named __proto__ is an own property', async () => {
  const { sql } = await openUsers();
  const [row] = await sql`SELECT x'01' AS __proto__, 2 AS constructor`;
  expect(Object.getPrototypeOf(row)).toBe(Object.prototype);
  expect(Object.entries(row!)).toEqual([
    ['__proto__', Uint8Array.of(1)],
    ['constructor', 2],
  ]);
});

test('a script is checked first, and BEGIN groups its statements', async () => {
  const { sql } = await openUsers();
  const ada = "INSERT INTO users VALUES (1, 'Ada')";
  for (const rest of ['SELEC 1', 'BEGIN', 'COMMIT', 'BEGIN; ROLLBACK', 'SELECT ?'])
    await expect(sql.exec(`${ada}; ${rest}`)).rejects.toThrow();
  await expect(sql.exec(`BEGIN; ${ada}; ${ada}; COMMIT`)).rejects.toThrow('CONSTRAINT');
  expect(await names(sql)).toEqual([]);
  await expect(sql.exec(`BEGIN; ${ada}; COMMIT; ${ada}`)).rejects.toThrow('CONSTRAINT');
  expect(await names(sql)).toEqual(['Ada']);
  await expect(sql`BEGIN`).rejects.toThrow('db.transact');
});

test('misuse of transactions is rejected', async () => {
  const { db, sql } = await openUsers();
  for (const isolation of ['snapshot', 'read committed'] as const) {
    await expect(db.transact((tx) => sql.in(tx), { isolation })).rejects.toThrow('serializable');
    expect(() => sqlDatabase(db, { transaction: { isolation } as never })).toThrow('serializable');
  }
  const other = await openEmpty('local');
  await expect(other.transact((tx) => sql.in(tx))).rejects.toThrow('another database');
  expect(() => sql.in(db as never)).toThrow('the tx argument');
  const forgetsTx = db.transact(async (tx) => {
    await sql.in(tx)`SELECT 1`;
    await sql`SELECT * FROM users`;
  });
  await expect(forgetsTx).rejects.toThrow('use sql.in(tx)');
  const ended = await db.transact((tx) => sql.in(tx));
  expect(await outcomeOf(() => ended`SELECT 1`)).toBe('FERRIS_CLOSED');
  await expect(Array.fromAsync(sql.stream('DELETE FROM users'))).rejects.toThrow('can only read');
});

test('invalid arguments of sqlDatabase are rejected', async () => {
  const db = await openEmpty('local');
  expect(() => sqlDatabase(Promise.resolve(db) as never)).toThrow('await it first');
  expect(() => sqlDatabase(db, { subspace: 'shop' as never })).toThrow('must be a Subspace');
  expect(() => sqlDatabase(db, { limits: { memoryBytesMax: -1 } })).toThrow('positive integer');
  await expect(sqlDatabase(db).query(7 as never)).rejects.toThrow('must be a string');
});

test('a stream reads only what its loop consumes, and releases its snapshot', {
  tags: 'extended',
}, async () => {
  const { db, sql } = await openUsers();
  await sql.exec(insertUsers(5_000));
  // The last row overflows, so a stream that ran ahead would fail.
  const text = 'SELECT abs(-9223372036854770808 - id) FROM users ORDER BY id';
  for await (const _ of sql.stream(text)) {
    expect((await db.stats()).oldestSnapshot).toBeDefined();
    break;
  }
  await expect(Array.fromAsync(sql.stream(text))).rejects.toThrow('overflow');
  await expect(sql.query(text)).rejects.toThrow('overflow');
  expect((await db.stats()).oldestSnapshot).toBeUndefined();
});

test('a result that exceeds the memory limit can be streamed', async () => {
  const { db, sql } = await openUsers();
  await sql.exec(insertUsers(2_000));
  const small = sqlDatabase(db, { limits: { memoryBytesMax: 50_000 } });
  await expect(small`SELECT * FROM users`).rejects.toThrow('sql.stream');
  expect(await Array.fromAsync(small.stream('SELECT * FROM users'))).toHaveLength(2_000);
});

test('tables ignore the encodings, stay in their subspace and survive reopening', async () => {
  const directory = scratch();
  const subspace = new Subspace(['shop']);
  const refuse = (): never => {
    throw new Error('the codec was called');
  };
  const codec = { encode: refuse, decode: refuse };
  const first = await open({
    files: nodeFiles(directory),
    keyEncoding: codec,
    valueEncoding: codec,
  });
  await sqlDatabase(first, { subspace }).exec(`${USERS}; ${insertUsers(2)}`);
  await first.close();

  const db = await open({
    files: nodeFiles(directory),
    keyEncoding: 'tuple',
    valueEncoding: 'json',
  });
  onTestFinished(() => db.close());
  expect(await names(sqlDatabase(db, { subspace }))).toEqual(['user 1', 'user 2']);
  expect(await outcomeOf(() => names(sqlDatabase(db)))).toBe('FERRIS_SQL_INVALID');
  const entries = await db.scan({ encoding: 'bytes' }).all();
  expect(entries.filter(([key]) => !subspace.contains(key))).toEqual([]);
});

test('statements fail after the database is closed', async () => {
  const db = await open({ files: memoryFiles() });
  const sql = sqlDatabase(db);
  await sql.exec(USERS);
  await db.close();
  for (const text of ['SELECT * FROM users', 'DELETE FROM users', 'CREATE INDEX i ON users (name)'])
    expect(await outcomeOf(() => sql.query(text))).toBe('FERRIS_CLOSED');
});

test.each(['SELECT * FROM users WHERE id = 1', "REPLACE INTO users VALUES (1, 'Ada')"])(
  'a loop of %s lets timers run',
  async (text) => {
    const { db } = await openUsers();
    const sql = sqlDatabase(db, { transaction: { sync: 'none' } });
    let hasFired = false;
    setTimeout(() => {
      hasFired = true;
    });
    // A loop that never yields also keeps the test's timeout from firing, so it needs a limit.
    for (let i = 0; i < 200_000 && !hasFired; i++) await sql.query(text);
    expect(hasFired).toBe(true);
  },
);

test('the statement cache is bounded by count and by length', () => {
  const cache = new StatementCache();
  expect(cache.parse('SELECT 1')).toBe(cache.parse('SELECT 1'));
  for (let i = 0; i < 2_000; i++) cache.parse(`SELECT ${i}`);
  expect(cache.size).toBe(500);
  for (let i = 0; i < 100; i++) cache.parse(`SELECT ${i} --${' '.repeat(20_000)}`);
  expect(cache.size).toBe(12);
});
