// `sql.changes`: rows, schema changes, and consumers that resume after the schema has changed.

import { describe, expect, test } from 'vitest';
import { Random, Subspace } from '../../../../engine/index.ts';
import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import {
  importCsv,
  type ResultRow,
  type SqlChange,
  type SqlDatabase,
  sqlDatabase,
} from '../../../../engine/sql/index.ts';
import { encodeValues } from '../../../../engine/sql/storage/codec.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { type BackendName, openEmpty } from '../../api/backends.ts';
import { positionNow } from '../../conformance/changes.ts';

/** Keeps a copy of all tables. Each call of `read` is a new stream, as after a restart. */
class Consumer {
  readonly tables = new Map<string, Map<string, ResultRow>>();
  readonly #sql: SqlDatabase;
  after: string | undefined;

  constructor(sql: SqlDatabase) {
    this.#sql = sql;
  }

  async read(commitsMax = Number.POSITIVE_INFINITY): Promise<SqlChange[]> {
    const all: SqlChange[] = [];
    let count = 0;
    for await (const commit of this.#sql.changes({ after: this.after, follow: false })) {
      for (const change of commit.changes) this.#apply(change);
      all.push(...commit.changes);
      this.after = commit.position;
      if (++count === commitsMax) break;
    }
    return all;
  }

  async expectCurrent(): Promise<void> {
    await this.read();
    const names = await this.#sql`SELECT name FROM sqlite_master WHERE type = 'table'`;
    expect([...this.tables.keys()].sort()).toEqual(names.map(({ name }) => name).sort());
    const sorted = (rows: Iterable<ResultRow>) =>
      [...rows].map((row) => JSON.stringify(Object.entries(row).sort())).sort();
    for (const [name, rows] of this.tables)
      expect(sorted(rows.values())).toEqual(
        sorted(await Array.fromAsync(this.#sql.stream(`SELECT * FROM "${name}"`))),
      );
  }

  #apply(change: SqlChange): void {
    if (change.type === 'reset') {
      this.tables.clear();
      return;
    }
    const { tables } = this;
    const rows = tables.get(change.table) as Map<string, ResultRow>;
    if (change.type === 'createTable' || change.type === 'renameTable')
      expect(rows).toBeUndefined();
    const id = 'key' in change ? JSON.stringify(Object.values(change.key)) : '';
    if (change.type === 'put') rows.set(id, { ...change.row });
    else if (change.type === 'delete') rows.delete(id);
    else if (change.type === 'deleteAll') rows.clear();
    else if (change.type === 'createTable') tables.set(change.table, new Map());
    else if (change.type === 'dropTable') tables.delete(change.table);
    else if (change.type === 'renameTable') {
      tables.set(change.table, tables.get(change.from)!);
      tables.delete(change.from);
    } else
      for (const row of rows.values()) {
        if (change.type === 'addColumn') row[change.column] = change.value;
        if (change.type === 'dropColumn') delete row[change.column];
        if (change.type !== 'renameColumn') continue;
        row[change.column] = row[change.from]!;
        delete row[change.from];
      }
  }
}

async function start(script: string, backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql.exec(script);
  await db.retainChanges();
  const consumer = new Consumer(sql);
  return { db, sql, consumer, copy: await consumer.read() };
}

const USERS = `CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT UNIQUE);
  INSERT INTO users VALUES (1, 'Ada');`;
const table = 'users';

test('a stream starts with a copy, and omits all keys but rows and tables', async () => {
  const { db, sql, consumer, copy } = await start(
    `${USERS} ALTER TABLE users ADD age INT DEFAULT 36`,
  );
  expect(copy).toEqual([
    { type: 'reset' },
    { type: 'createTable', table, columns: ['id', 'name', 'age'], keyColumns: ['id'] },
    { type: 'put', table, key: { id: 1 }, row: { id: 1, name: 'Ada', age: 36 } },
  ]);
  await sql.exec(`CREATE INDEX by_age ON users (age); CREATE VIEW v AS SELECT 1; DROP INDEX by_age;
    PRAGMA user_version = 2; UPDATE users SET id = 9007199254740993; DELETE FROM users`);
  await db.put(encodeValues([1n, 'not an index ID'], DEFAULT_PREFIX), '');
  const id = 9007199254740993n;
  expect(
    changesAfter(await Array.fromAsync(sql.changes({ after: consumer.after, follow: false }))),
  ).toEqual([
    [
      { type: 'delete', table, key: { id: 1 } },
      { type: 'put', table, key: { id }, row: { id, name: 'Ada', age: 36 } },
    ],
    [{ type: 'deleteAll', table }],
  ]);
});

function changesAfter(commits: { changes: SqlChange[] }[]): SqlChange[][] {
  return commits.map(({ changes }) => changes);
}

test.each([
  ['k TEXT, n INT', { rowid: 1 }],
  ['k TEXT PRIMARY KEY COLLATE NOCASE, n INT', { rowid: 1 }],
  ['k UUID PRIMARY KEY, n INT', { rowid: 1 }],
  ['k TEXT, n INT, PRIMARY KEY (n DESC, k)', { n: 5, k: 'Ada' }],
])('a put and a delete report the same key for (%s)', async (columns, key) => {
  const { sql, consumer } = await start(`CREATE TABLE users (${columns})`);
  await sql.exec(`INSERT INTO users VALUES ('Ada', 5); DELETE FROM users WHERE n = 5`);
  expect(await consumer.read()).toEqual([
    { type: 'put', table, key, row: { k: 'Ada', n: 5 } },
    { type: 'delete', table, key },
  ]);
});

test('a consumer that resumes sees each row in the schema of its time', async () => {
  const { sql, consumer } = await start(USERS);
  await sql.exec(`INSERT INTO users VALUES (2, 'Bob');
    ALTER TABLE users RENAME name TO nick; DELETE FROM users WHERE id = 1;
    ALTER TABLE users ADD size INT AS (length(nick)); ALTER TABLE users DROP size;
    ALTER TABLE users RENAME TO people; DROP TABLE people`);
  expect(await consumer.read()).toEqual([
    { type: 'put', table, key: { id: 2 }, row: { id: 2, name: 'Bob' } },
    { type: 'renameColumn', table, column: 'nick', from: 'name' },
    { type: 'delete', table, key: { id: 1 } },
    { type: 'addColumn', table, column: 'size', value: null },
    { type: 'put', table, key: { id: 2 }, row: { id: 2, nick: 'Bob', size: 3 } },
    { type: 'dropColumn', table, column: 'size' },
    { type: 'renameTable', table: 'people', from: 'users' },
    { type: 'dropTable', table: 'people' },
  ]);
});

test.each([
  'ALTER TABLE users RENAME TO people',
  'ALTER TABLE users ADD age INT',
  'DROP TABLE users',
])('the position of a snapshot is accepted until %s', async (statement) => {
  const { db, sql } = await start(USERS);
  const after = await positionNow(db);
  await sql.exec(`DELETE FROM users WHERE id = 1; CREATE TABLE t (a); ALTER TABLE t ADD b`);
  const read = () => Array.fromAsync(sql.changes({ after, follow: false }));
  const types = (await read()).flatMap(({ changes }) => changes.map(({ type }) => type));
  expect(types).toEqual(['delete', 'createTable', 'addColumn']);
  await sql.exec(statement);
  await expect(read()).rejects.toThrow('altered or dropped since this position');
});

test('a truncated position, or one of another subspace, is refused', async () => {
  const { db, sql, consumer } = await start(USERS);
  const after = consumer.after as string;
  const other = sqlDatabase(db, { subspace: new Subspace(['other']) });
  expect(() => other.changes({ after })).toThrow('another subspace');
  for (const length of [20, 46, 60, after.length - 1])
    expect(() => sql.changes({ after: after.slice(0, length) })).toThrow('INVALID_ARGUMENT');
});

test('a key-value write that has no meaning as rows is an error', async () => {
  const { db, consumer } = await start(USERS);
  const key = (...values: bigint[]) => encodeValues(values, DEFAULT_PREFIX);
  const writes = [
    () => db.deleteRange({ gte: key(1n, 0n, 5n), lt: key(1n, 0n, 9n) }),
    () => db.put(key(7n, 0n, 1n), ''),
    () => db.put(key(1n, 0n, 2n), encodeValues(['a', 'b'])),
    () => db.put(key(1n, 0n, 2n), 'not a row'),
    () => db.add(key(1n, 0n, 2n)),
  ];
  for (const write of writes) {
    consumer.after = await positionNow(db);
    await write();
    await expect(consumer.read()).rejects.toMatchObject({ code: 'FERRIS_CORRUPTION' });
  }
});

test('imports, loads and the deletion of all keys are decoded', async () => {
  const source = await start(`${USERS} ALTER TABLE users ADD age INT DEFAULT 36`);
  const { db, sql, consumer } = await start('SELECT 1');
  await db.import(source.db.export());
  await importCsv(sql, 'cities', [
    ['name', 'people'],
    ['Oslo', '700000'],
  ]);
  await consumer.expectCurrent();
  expect(consumer.tables.size).toBe(2);
  await db.deleteRange({ gte: '' });
  await consumer.expectCurrent();
});

function randomStatement(random: Random): string {
  const [t, u] = [random.pick(['a', 'b', 'c']), random.pick(['a', 'b', 'c'])];
  const [x, y] = [random.pick(['x', 'y', 'z']), random.pick(['x', 'y', 'z'])];
  const n = random.pick([1, 2, 3, 4]);
  const key = random.pick(['INTEGER PRIMARY KEY', 'INT PRIMARY KEY DESC', 'PRIMARY KEY', 'UNIQUE']);
  const insert = `INSERT OR REPLACE INTO ${t} (k, ${x}) VALUES (${n}, 'v${n}'), (${n + 1}, NULL)`;
  return random.pick([
    `CREATE TABLE ${t} (x TEXT, k ${key}, y REFERENCES ${u} (k) ON DELETE SET NULL)`,
    `CREATE TABLE ${t} (k ${key}, x, z)`,
    `CREATE TABLE ${t} AS SELECT * FROM ${u}`,
    insert,
    insert,
    insert,
    `UPDATE ${t} SET k = k + 10 WHERE k = ${n}`,
    random.pick([`DELETE FROM ${t} WHERE k = ${n}`, `DELETE FROM ${t}`, `DROP TABLE ${t}`]),
    `ALTER TABLE ${t} ADD ${x} ${random.pick([`DEFAULT ${n}`, 'AS (k * 2)'])}`,
    `ALTER TABLE ${t} DROP ${x}`,
    `ALTER TABLE ${t} RENAME ${x} TO ${y}`,
    `ALTER TABLE ${t} RENAME TO ${u}`,
  ]);
}

async function followRandomHistory(seed: number, backend: BackendName): Promise<void> {
  const random = new Random(seed);
  const { db, sql, consumer } = await start('CREATE TABLE a (k, x)', backend);
  for (let i = 0; i < 25; i++) {
    const statements = Array.from({ length: random.pick([1, 6]) }, () => randomStatement(random));
    await db.transact(async (tx) => {
      // Many of the statements name a table or a column that does not exist.
      for (const statement of statements)
        await sql
          .in(tx)
          .query(statement)
          .catch(() => {});
    });
    if (random.pick([true, false, false])) await consumer.read(1);
  }
  await consumer.expectCurrent();
  await new Consumer(sql).expectCurrent();
}

describe('a consumer that lags behind random statements ends with the same tables', () => {
  test('embedded', async () => {
    for (let seed = 1; seed <= sampleSize(3, 150); seed++) await followRandomHistory(seed, 'local');
  });
  test('on a cluster', { tags: 'extended' }, () => followRandomHistory(1, 'cluster'));
});
