// Checks how much queries read and hold: index advice, conditions that move into views, and memory.

import { describe, expect, test } from 'vitest';
import type { IndexAdvice, PlanNode } from '../../../../engine/sql/index.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { connect } from './connect.ts';

const SHOP = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT, profile JSON);
  CREATE TABLE "order" (id INTEGER PRIMARY KEY, user_id INT, placed DATETIME, status TEXT);
  WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 300)
    INSERT INTO users SELECT i, 'User' || i, json_object('code', i) FROM n;
  INSERT INTO "order" SELECT id, id % 100, date(2460000 + id), iif(id < 4, 'open', 'paid') FROM users;
  CREATE VIEW totals AS SELECT user_id, count(*) AS orders FROM "order" GROUP BY user_id`;

const nodesOf = (node: PlanNode): PlanNode[] => [node, ...node.children.flatMap(nodesOf)];

function analyze(
  connection: ReturnType<typeof connect>,
  text: string,
): { keys: number; advice: IndexAdvice[] } {
  const nodes = nodesOf(connection.run(text).plan!);
  return {
    keys: nodes.reduce((sum, { actual }) => sum + actual!.keys, 0),
    advice: nodes.flatMap(({ advice }) => advice ?? []),
  };
}

describe('index advice', () => {
  test.for<[query: string, marked: string, keys: string]>([
    ["SELECT * FROM users u WHERE u.email = 'User7' AND 1 = 1", "u.email = 'User7'", 'email'],
    [
      "SELECT * FROM users u WHERE lower(u.email) = 'user7'",
      "lower(u.email) = 'user7'",
      'lower(email)',
    ],
    [
      "SELECT * FROM users WHERE email = 'USER7' COLLATE NOCASE",
      "email = 'USER7' COLLATE NOCASE",
      'email COLLATE NOCASE',
    ],
    [
      "SELECT * FROM users WHERE profile ->> 'code' IN (7, 8)",
      "profile ->> 'code' IN (7, 8)",
      "profile ->> 'code'",
    ],
    [
      `SELECT * FROM "order" WHERE status = 'paid' ORDER BY placed DESC LIMIT 3`,
      "status = 'paid'",
      'status, placed',
    ],
    [
      `SELECT * FROM "order" WHERE (placed, id) > ('2023-06', 9) ORDER BY placed, id LIMIT 3`,
      "(placed, id) > ('2023-06', 9)",
      'placed, id',
    ],
    ['SELECT max(placed) FROM "order"', 'placed', 'placed'],
    [
      'SELECT * FROM users u JOIN "order" ON user_id = u.id + 0 WHERE u.id = 7',
      'user_id = u.id + 0',
      'user_id',
    ],
    [
      'SELECT (SELECT count(*) FROM "order" WHERE user_id = u.id) FROM users u LIMIT 2',
      'user_id = u.id',
      'user_id',
    ],
    ['SELECT * FROM totals WHERE user_id = 7', 'user_id = 7', 'user_id'],
    [
      `UPDATE "order" SET status = 'paid' WHERE user_id = 7 OR user_id = 9`,
      'user_id = 7 OR user_id = 9',
      'user_id',
    ],
  ])('%s', ([query, marked, keys]) => {
    const connection = connect(SHOP);
    const text = `EXPLAIN ANALYZE ${query}`;
    const before = analyze(connection, text);
    const { expressions, createIndex } = before.advice[0]!;
    const { offset, end } = expressions[0]!.range!;
    expect(text.slice(offset, end)).toBe(marked);
    expect(createIndex).toContain(` (${keys})`);
    connection.run(createIndex!);
    const after = analyze(connection, text);
    expect(after.advice).toEqual([]);
    expect(after.keys).toBeLessThan(before.keys / 10);
  });

  test.for<[string, string]>([
    ["email LIKE '%7'", 'pattern'],
    ["email <> ''", 'only excludes'],
    ["email = '' OR profile = ''", 'each of its sides'],
    ["julianday('now') - julianday(email) > 7", 'a column on one side'],
  ])('no index is proposed for %s', ([condition, reason]) => {
    const [advice] = analyze(
      connect(SHOP),
      `EXPLAIN ANALYZE SELECT * FROM users WHERE ${condition}`,
    ).advice;
    expect(advice!.reason).toContain(reason);
    expect(advice!.createIndex).toBeUndefined();
  });
});

test.for([
  'SELECT (SELECT orders FROM totals WHERE user_id = u.id) FROM users u WHERE id < 3',
  'SELECT * FROM (SELECT id AS n, email FROM users) ORDER BY n DESC LIMIT 5',
  'SELECT * FROM "order" LEFT JOIN users u ON u.id = user_id WHERE u.id = 7',
  'SELECT * FROM "order" LEFT JOIN users u ON u.id = user_id LEFT JOIN users v ON v.id = u.id WHERE v.id = 7 OR v.id = 8',
])('%s reads only the keys that it needs', (query) => {
  const connection = connect(`${SHOP}; CREATE INDEX by_user ON "order" (user_id)`);
  expect(analyze(connection, `EXPLAIN ANALYZE ${query}`).keys).toBeLessThan(20);
});

test('a partial index serves only the parameters that satisfy its condition', () => {
  const connection = connect(
    `${SHOP}; CREATE INDEX open ON "order" (placed) WHERE status = 'open'`,
  );
  const count = parse('SELECT count(*) FROM "order" WHERE status = ?');
  expect(connection.run(`EXPLAIN ${count.text}`, ['open']).rows.join()).toContain('using open');
  expect(connection.run(count, ['open']).rows).toEqual([[3n]]);
  expect(connection.run(count, ['paid']).rows).toEqual([[297n]]);
});

test('a common table with several references is read once in each run', () => {
  const connection = connect(SHOP);
  const query = parse('WITH c AS (SELECT count(*) FROM users) SELECT * FROM c, c AS d');
  expect(analyze(connection, `EXPLAIN ANALYZE ${query.text}`).keys).toBe(300);
  expect(connection.run(query).rows).toEqual([[300n, 300n]]);
  connection.run('DELETE FROM users');
  expect(connection.run(query).rows).toEqual([[0n, 0n]]);
});

test('a random condition is evaluated once for each row', () => {
  const { length } = connect(SHOP).run('SELECT * FROM users WHERE random() > 0').rows;
  expect(length).toBeGreaterThan(120);
  expect(length).toBeLessThan(180);
});

const repeat = (count: number, item: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => item(i)).join();

const ENDLESS = 'WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)';

test.for<[string, string]>([
  ['parsing', `SELECT 1 IN (${repeat(20_000, String)})`],
  ['planning', `SELECT * FROM users WHERE id IN (${repeat(5000, String)})`],
  [
    'planning',
    `WITH c0 AS (SELECT 1), ${repeat(50, (i) => `c${i + 1} AS NOT MATERIALIZED (SELECT 1 FROM c${i}, c${i} x)`)} SELECT * FROM c50`,
  ],
  ['planning', `SELECT ${'('.repeat(50)}1${', 1) < (2, 2)'.repeat(50)}`],
  [
    'the recursive query n',
    'WITH n AS (SELECT 1 UNION ALL SELECT 1 FROM n) SELECT count(*) FROM n',
  ],
  ['the recursive query n', `${ENDLESS} SELECT i FROM n ORDER BY i DESC LIMIT 1`],
  ['the recursive query n', `${ENDLESS} SELECT i, count(*) FROM n GROUP BY i`],
  ['the recursive query n', `${ENDLESS} SELECT sum(i) OVER () FROM n`],
  ['the sort', `${ENDLESS} SELECT * FROM (SELECT i FROM n LIMIT 50), users ORDER BY i + id`],
  ['the window', 'SELECT group_concat(profile) OVER (ORDER BY id) FROM users'],
  ['UNION', 'SELECT a.id, b.id FROM users a, users b UNION SELECT 1, 2'],
  [
    'the result of c',
    'WITH c AS MATERIALIZED (SELECT 1 FROM users, users b) SELECT count(*) FROM c',
  ],
])('%s counts toward the memory limit', ([purpose, text]) => {
  const memoryBytesMax = 300_000;
  const connection = connect(SHOP, { limits: { memoryBytesMax } });
  expect(() => connection.run(parse(text, memoryBytesMax))).toThrow(
    `FERRIS_TOO_LARGE: ${purpose} exceeds the statement's memory limit`,
  );
});
