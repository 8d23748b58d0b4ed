// An INSERT, UPDATE or DELETE reuses its plan, and behaves as if it had been planned again.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { MemoryFiles } from '../../../../engine/env/files-memory.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import type { Row, SqlValue } from '../../../../engine/sql/values/value.ts';
import { Committer } from '../../../../engine/txn/committer.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { openEmpty, outcomeOf } from '../../api/backends.ts';
import { connect, fill } from '../query/connect.ts';

const SCHEMA = `
  CREATE TABLE items (id INTEGER PRIMARY KEY, name TEXT, size INTEGER CHECK (size < 40));
  CREATE TABLE sizes (id INTEGER PRIMARY KEY, size INTEGER);
  CREATE VIEW large AS SELECT id FROM sizes WHERE size > 5;
  ${fill('items', 10, "i, 'n' || i, i")} ${fill('sizes', 10, 'i, 11 - i')}`;

/** Each has two integer parameters. */
const CHANGES = [
  'UPDATE items SET size = size + ?2 WHERE id = ?1',
  'UPDATE items SET size = ?2 WHERE id IN (?1, ?2) RETURNING *',
  'UPDATE items SET size = (SELECT max(size) FROM sizes WHERE id > ?2) WHERE id = ?1',
  'UPDATE items SET size = ?2 WHERE id > ?1 AND id IN (SELECT id FROM large)',
  'UPDATE items SET size = s.size + ?2 FROM sizes s WHERE s.id = items.id AND s.size = ?1',
  'UPDATE sizes SET size = ?2 WHERE id = (SELECT id FROM sizes WHERE size > ?1 ORDER BY size, id LIMIT 1)',
  'DELETE FROM items WHERE id = ?1 AND ?2 > 3 RETURNING name',
  'WITH c AS MATERIALIZED (SELECT ?1 + ?2 AS n) DELETE FROM items WHERE size IN (SELECT n FROM c)',
  "INSERT INTO items (id, name, size) VALUES (?1, 'n' || ?2, ?2) ON CONFLICT (id) DO UPDATE SET size = size + excluded.size WHERE ?2 > 2 RETURNING id, size",
  "INSERT INTO items (id, name, size) VALUES (?1, 'n' || ?1, (SELECT count(*) FROM sizes WHERE size < ?2)) ON CONFLICT DO NOTHING",
  "INSERT OR REPLACE INTO items (id, name, size) SELECT id, 'n' || size, ?2 FROM sizes WHERE id = ?1",
];

/** Statements that fail for some parameters, or whose plans depend on them. */
const OTHER_CHANGES = [
  "INSERT INTO items (id, name, size) VALUES (?1, 'n' || ?2, 4 * ?2) RETURNING id",
  'UPDATE items SET size = size + 3 * ?2 WHERE id >= ?1 RETURNING id',
  'UPDATE items SET id = ?2 WHERE id = ?1',
  'UPDATE items SET size = ?2 WHERE size = ?1',
  'INSERT INTO parts VALUES (?1, ?2)',
  'DELETE FROM items',
];

const MIGRATIONS = [
  'CREATE INDEX by_size ON items (size)',
  'CREATE INDEX by_size ON items (size) WHERE size = 3',
  'DROP INDEX by_size',
  'CREATE UNIQUE INDEX by_name ON items (name)',
  'DROP INDEX by_name',
  'CREATE INDEX sizes_by_size ON sizes (size)',
  'DROP INDEX sizes_by_size',
  "ALTER TABLE items ADD COLUMN color TEXT DEFAULT 'red'",
  'ALTER TABLE items DROP COLUMN color',
  'CREATE TABLE parts (id INTEGER PRIMARY KEY, item INTEGER REFERENCES items ON DELETE CASCADE ON UPDATE CASCADE)',
  'CREATE TABLE parts (id INTEGER PRIMARY KEY, item INTEGER REFERENCES items ON DELETE SET NULL ON UPDATE SET NULL)',
  'DROP TABLE parts',
  'DROP VIEW large; CREATE VIEW large AS SELECT id FROM sizes WHERE size > 8',
  'DROP VIEW large; CREATE VIEW large AS SELECT id + 1 AS id FROM sizes',
  'PRAGMA foreign_keys = OFF',
  'PRAGMA foreign_keys = ON',
  'BEGIN',
  'ROLLBACK',
  'COMMIT',
];

test.each(CHANGES)('%s is planned once', (text) => {
  const connection = connect(SCHEMA);
  const statement = parse(text);
  const plans = [1n, 2n, 3n].map((id) => {
    connection.run(statement, [id, 4n]);
    return connection.context.plans.get(statement as never);
  });
  expect(plans[0]).toHaveProperty('execution');
  expect(new Set(plans).size).toBe(1);
});

function attempt(run: () => unknown): string[] | 'failed' {
  try {
    return ((run() as Row[] | undefined) ?? []).map(String).sort();
  } catch {
    return 'failed';
  }
}

test('cached plans agree with new plans and with SQLite', { tags: 'extended' }, () => {
  const texts = [...CHANGES, ...OTHER_CHANGES];
  const statements = texts.map((text) => parse(text));
  for (let seed = 1; seed <= sampleSize(4, 40, 'SQL_SEEDS'); seed++) {
    const random = new Random(seed);
    const [cached, uncached] = [connect(SCHEMA), connect(SCHEMA)];
    using sqlite = new Sqlite(SCHEMA);
    for (let step = 0; step < 300; step++) {
      const label = `seed ${seed}, step ${step}`;
      if (random.chance(1, 5)) {
        const script = random.pick(MIGRATIONS);
        if (script.startsWith('PRAGMA') && sqlite.isTransaction) continue;
        const [expected, ...others] = [sqlite, cached, uncached].map((each) =>
          attempt(() => each.exec(script)),
        );
        expect(others, `${label}: ${script}`).toEqual([expected, expected]);
        continue;
      }
      const at = random.below(texts.length);
      const [text, statement] = [texts[at]!, statements[at]!];
      const values: SqlValue[] = statement.parameters.map(() => BigInt(random.below(12)));
      const expected = attempt(() => sqlite.rows(text, values));
      const results = [
        attempt(() => cached.run(statement, values).rows),
        attempt(() => uncached.run(text, values).rows),
      ];
      expect(results, `${label}: ${text}`).toEqual([expected, expected]);
      for (const query of ['items', 'sizes', 'parts'].map((name) => `SELECT * FROM ${name}`))
        expect(
          attempt(() => cached.run(query).rows),
          `${label}: ${text}`,
        ).toEqual(attempt(() => sqlite.rows(query)));
    }
    expect(cached.run('PRAGMA integrity_check').rows).toEqual([['ok']]);
  }
});

test('each run has its own time and memory budget', () => {
  let nowMs = 0;
  const env = { now: () => nowMs, random: () => 0 };
  const connection = connect(SCHEMA, { env, limits: { memoryBytesMax: 5000 } });
  const statement = parse('UPDATE sizes SET size = unixepoch() WHERE id = 1 RETURNING size');
  for (; nowMs < 100_000; nowMs += 1000)
    expect(connection.run(statement).rows).toEqual([[BigInt(nowMs / 1000)]]);
});

test('the cache keeps neither parameters, a transaction nor a failed run', () => {
  const connection = connect(`${SCHEMA} BEGIN`);
  const statement = parse(CHANGES[0]!);
  connection.run(statement, [1n, 1n]);
  expect(connection.context.plans.get(statement as never)).toMatchObject({
    execution: { parameters: [], context: { transaction: undefined } },
  });
  expect(() => connection.run(statement, [1n, 100n])).toThrow('CHECK');
  expect(connection.context.plans.get(statement as never)).toBeUndefined();
});

test('DELETE without WHERE follows the foreign_keys setting of each run', () => {
  const connection = connect(`${SCHEMA} CREATE TABLE parts (item INTEGER REFERENCES items)`);
  const statement = parse('DELETE FROM items');
  connection.exec('PRAGMA foreign_keys = OFF');
  connection.run(statement);
  connection.exec(
    'PRAGMA foreign_keys = ON; INSERT INTO items (id) VALUES (1); INSERT INTO parts VALUES (1)',
  );
  expect(() => connection.run(statement)).toThrow('FOREIGN KEY');
});

test('a change to sqlite_sequence follows the tables of its subqueries', () => {
  const connection = connect(`CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT);
    INSERT INTO t VALUES (1); CREATE VIEW v AS SELECT 10 AS n`);
  const statement = parse('UPDATE sqlite_sequence SET seq = (SELECT n FROM v)');
  connection.run(statement);
  connection.exec('DROP VIEW v; CREATE VIEW v AS SELECT 20 AS n');
  connection.run(statement);
  expect(connection.run('SELECT seq FROM sqlite_sequence').rows).toEqual([[20n]]);
});

test("a plan follows each phase of another client's index build", { tags: 'extended' }, () => {
  const store = Store.open({ files: new MemoryFiles() });
  const committer = new Committer(store);
  const writer = new SqlConnection(store, committer);
  const builder = new SqlConnection(store, committer);
  writer.exec(SCHEMA);
  const statement = parse('UPDATE items SET name = ? WHERE id = 1');
  const plans = new Set<unknown>();
  let writes = 0;
  const write = (): void => {
    writer.run(statement, [`write ${++writes}`]);
    plans.add(writer.context.plans.get(statement as never));
  };
  write();
  // The build conflicts with each write, so the writes must stop at some point.
  let steps = 0;
  for (const _ of builder.start('CREATE INDEX by_name ON items (name)'))
    if (++steps > 12 && steps < 60) write();
  write();
  expect(plans.size).toBe(3); // without the index, while it is write-only, and once it is readable
  expect(writer.run('PRAGMA integrity_check').rows).toEqual([['ok']]);
});

describe.each(['local', 'cluster'] as const)('on %s', { tags: 'extended' }, (backend) => {
  test('overlapping runs keep their own parameters and rows', async () => {
    const sql = sqlDatabase(await openEmpty(backend));
    await sql.exec(SCHEMA);
    const ids = [1, 2, 3, 4, 5, 6];
    for (let round = 1; round <= 3; round++) {
      const results = await Promise.all(
        ids.map((id) => sql`UPDATE items SET size = size + ${id} WHERE id = ${id} RETURNING size`),
      );
      expect(results).toEqual(ids.map((id) => [{ size: id * (round + 1) }]));
    }
  });

  test("a plan follows another client's migrations", async () => {
    const db = await openEmpty(backend);
    const [sql, other] = [sqlDatabase(db), sqlDatabase(db)];
    await sql.exec(SCHEMA);
    const rename = (id: number) => sql`UPDATE items SET name = 'first' WHERE id = ${id}`;
    const remove = (id: number) => sql`DELETE FROM items WHERE id = ${id}`;
    await rename(1);
    await remove(10);

    await other`CREATE UNIQUE INDEX by_name ON items (name)`;
    expect(await outcomeOf(() => rename(2))).toBe('FERRIS_SQL_CONSTRAINT');
    await other.exec(
      'CREATE TABLE parts (item INTEGER REFERENCES items); INSERT INTO parts VALUES (1)',
    );
    expect(await outcomeOf(() => remove(1))).toBe('FERRIS_SQL_CONSTRAINT');
    expect(await sql`PRAGMA integrity_check`).toEqual([{ integrity_check: 'ok' }]);
  });
});
