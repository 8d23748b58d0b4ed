// A SELECT that runs again must not see the parameters, schema or state of an earlier run.

import { expect, test } from 'vitest';
import { createContext } from '../../../../engine/sql/context.ts';
import { type SqlOptions, sqlDatabase } from '../../../../engine/sql/index.ts';
import { executeStatement } from '../../../../engine/sql/statement.ts';
import type { Select, Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { openEmpty } from '../../api/backends.ts';

async function openItems(options?: SqlOptions) {
  const sql = sqlDatabase(await openEmpty('local'), options);
  await sql.exec(`
    CREATE TABLE items (id INTEGER PRIMARY KEY, name TEXT, size INTEGER);
    INSERT INTO items VALUES (1, 'a', 10), (2, 'b', 20), (3, 'c', 20)`);
  const values = async (text: string, ...parameters: unknown[]) =>
    (await sql.query(text, parameters as never)).rows.flat();
  return { sql, values };
}

test('a statement is planned once', () => {
  const context = createContext();
  const select = parse('SELECT ? + 1') as Statement & Select;
  const run = (value: bigint) => [...executeStatement(select, [value], context)];
  expect(run(1n)).toMatchObject([{ rows: [[2n]] }]);
  const plan = context.plans.get(select);
  expect(run(5n)).toMatchObject([{ rows: [[6n]] }]);
  expect(plan).toBeDefined();
  expect(context.plans.get(select)).toBe(plan);
});

test.each([
  ['SELECT name FROM items WHERE id = ?', [1], ['a'], ['2'], ['b']],
  ['SELECT id FROM items WHERE name LIKE ?', ['a%'], [1], ['c%'], [3]],
  ['SELECT id FROM items WHERE size IN (?, ?)', [10, 11], [1], [20, 21], [2, 3]],
  ['SELECT id FROM items ORDER BY size DESC, id LIMIT ?', [1], [2], [3], [2, 3, 1]],
  ['SELECT sum(id * ?), sum(id * ?) FROM items', [1, 1], [6, 6], [1, 2], [6, 12]],
  ['SELECT name FROM items WHERE id IN (?, ?)', [1, 9], ['a'], [2, 3], ['b', 'c']],
  ['SELECT name FROM items WHERE id IN (SELECT ?)', [1], ['a'], [2], ['b']],
  ['SELECT id FROM items WHERE size IN (SELECT ?)', [10], [1], [20], [2, 3]],
  ['WITH c AS MATERIALIZED (SELECT ?) SELECT * FROM c', [1], [1], [2], [2]],
  ['SELECT (SELECT name FROM items WHERE id = ?)', [1], ['a'], [2], ['b']],
  [
    'SELECT count(*) FROM items a JOIN items b ON a.size = b.size AND b.name > ?',
    [''],
    [5],
    ['b'],
    [2],
  ],
])('%s uses the parameters of each run', async (text, first, firstRows, second, secondRows) => {
  const { values } = await openItems();
  expect(await values(text, ...first)).toEqual(firstRows);
  expect(await values(text, ...second)).toEqual(secondRows);
});

test('a statement follows changes to the schema', async () => {
  const { sql, values } = await openItems();
  const find = () => values('SELECT * FROM items WHERE name = ?', 'a');
  await sql`CREATE INDEX by_name ON items (name)`;
  expect(await find()).toEqual([1, 'a', 10]);
  await sql`DROP INDEX by_name`;
  expect(await find()).toEqual([1, 'a', 10]);
  await sql`ALTER TABLE items ADD COLUMN color TEXT DEFAULT 'red'`;
  expect(await find()).toEqual([1, 'a', 10, 'red']);
  await sql`DROP TABLE items`;
  await expect(find()).rejects.toThrow('no such table');
});

test('overlapping runs keep their own parameters', async () => {
  const { sql, values } = await openItems();
  const text = 'SELECT id FROM items WHERE size = ?';
  await values(text, 0);
  const results = await Promise.all([
    values(text, 10),
    values(text, 20),
    Array.fromAsync(sql.stream(text, [10])),
  ]);
  expect(results).toEqual([[1], [2, 3], [{ id: 1 }]]);
});

test('a run that fails leaves nothing behind', async () => {
  const { values } = await openItems({ limits: { memoryBytesMax: 250 } });
  const text = 'SELECT id FROM items WHERE id <= ? ORDER BY name';
  expect(await values(text, 1)).toEqual([1]);
  await expect(values(text, 3)).rejects.toMatchObject({ code: 'FERRIS_TOO_LARGE' });
  expect(await values(text, 1)).toEqual([1]);
});

test('a plan uses the session of the connection that runs it', async () => {
  const { sql } = await openItems();
  for (const id of [7, 8]) {
    const connection = sql.connect();
    await connection`INSERT INTO items (id) VALUES (${id})`;
    expect(await connection`SELECT last_insert_rowid() AS id`).toEqual([{ id }]);
  }
});
