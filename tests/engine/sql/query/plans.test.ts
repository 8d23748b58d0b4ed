// Checks which plan the planner chooses, how much it reads, and the limit on its memory.

import { describe, expect, test } from 'vitest';
import type { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import { connect } from './connect.ts';

/** 50 customers with 50 orders each. Every 10 consecutive orders share a value of `created`. */
const SHOP = `
  CREATE TABLE customers (id INTEGER PRIMARY KEY, email TEXT UNIQUE, city TEXT);
  CREATE TABLE orders (
    id INTEGER PRIMARY KEY, customer INTEGER, created INTEGER NOT NULL, total INTEGER);
  INSERT INTO customers VALUES
    ${Array.from({ length: 50 }, (_, id) => `(${id}, 'c${id}', 'city${id % 10}')`).join()};
  INSERT INTO orders SELECT a.id * 50 + b.id, b.id, (a.id * 50 + b.id) / 10, a.id
    FROM customers a, customers b`;
const INDEXES = `
  CREATE INDEX by_customer ON orders (customer, created DESC);
  CREATE INDEX by_created ON orders (created)`;

const plain = connect(SHOP);
const indexed = connect(`${SHOP};${INDEXES}`);

function flatten(node: PlanNode): PlanNode[] {
  return [node, ...node.children.flatMap(flatten)];
}

/** Runs a query and returns its operators, from the root down, with its total reads. */
function analyze(connection: SqlConnection, text: string): [string, number, number] {
  const nodes = flatten(connection.run(`EXPLAIN ANALYZE ${text}`).plan!);
  const total = (count: 'keys' | 'roundTrips'): number =>
    nodes.reduce((sum, { actual }) => sum + actual![count], 0);
  return [nodes.map(({ operator }) => operator).join(', '), total('keys'), total('roundTrips')];
}

type Case = [text: string, operators: string, keys: number, roundTrips: number];

describe('access paths', () => {
  test.for<Case>([
    ['WHERE id = 7', 'Key Lookup', 1, 1],
    ["WHERE id = '7'", 'Key Lookup', 1, 1],
    ['WHERE id = 7.5', 'Key Lookup', 0, 0],
    ['WHERE id IN (9, 7, 7, NULL)', 'Key Lookup', 2, 1],
    ['WHERE id = 7 OR id = 9', 'Key Lookup', 2, 1],
    ['WHERE id > 5 AND id > 9.5 AND id <= 19', 'Key Range Scan', 10, 1],
    ['WHERE id + 0 = 7', 'Filter, Seq Scan', 2500, 3],
    ['WHERE customer = 7', 'Index Scan', 100, 2],
    ['WHERE customer IN (7, 8) AND created < 10', 'Index Scan', 8, 3],
    ['WHERE customer = 7 AND total = 1', 'Filter, Index Scan', 100, 2],
    ['WHERE customer IS NULL', 'Index Scan', 0, 1],
    ['WHERE customer = 7 OR total = 1', 'Filter, Seq Scan', 2500, 3],
    ['ORDER BY id DESC LIMIT 3', 'Limit, Seq Scan', 3, 1],
    ['ORDER BY id LIMIT 3 OFFSET 500', 'Limit, Seq Scan', 503, 1],
    ['WHERE total = 1 LIMIT 3', 'Limit, Filter, Seq Scan', 93, 5],
    ['ORDER BY total LIMIT 3', 'Limit, Top-N Sort, Seq Scan', 2500, 3],
    ['ORDER BY created DESC, id DESC LIMIT 3', 'Limit, Index Scan', 6, 2],
    ['ORDER BY created DESC, id LIMIT 3', 'Limit, Top-N Sort, Index Scan', 24, 4],
    ['WHERE customer = 7 ORDER BY created LIMIT 3', 'Limit, Index Scan', 6, 2],
    ['LIMIT 0', 'Limit, Seq Scan', 0, 0],
  ])('SELECT * FROM orders %s', ([clauses, ...expected]) => {
    expect(analyze(indexed, `SELECT * FROM orders ${clauses}`)).toEqual(expected);
  });

  test.for<Case>([
    ['SELECT id, created FROM orders WHERE customer = 7', 'Index Only Scan', 50, 1],
    ["SELECT id FROM customers WHERE email IN ('c1', 'c2')", 'Index Only Scan', 2, 1],
    ["SELECT city FROM customers WHERE email = 'c1'", 'Index Scan', 2, 2],
    ['SELECT max(created) FROM orders', 'Aggregate, Index Only Scan', 1, 1],
    ['SELECT min(id) FROM orders', 'Aggregate, Seq Scan', 1, 1],
    ['SELECT EXISTS (SELECT * FROM orders)', 'Result, SubPlan, Seq Scan', 1, 1],
    [
      'SELECT * FROM orders WHERE id IN (SELECT id FROM customers WHERE id < 5)',
      'Key Lookup, SubPlan, Key Range Scan',
      10,
      2,
    ],
  ])('%s', ([text, ...expected]) => {
    expect(analyze(indexed, text)).toEqual(expected);
  });

  test.for<[string, string, number]>([
    ['created > 100 OR (created = 100 AND id > 1007)', 'ASC', 1008],
    ['created >= 100 AND (created > 100 OR id > 1007)', 'ASC', 1008],
    ['created < 100 OR (created = 100 AND id < 1002)', 'DESC', 1001],
    ['created <= 100 AND (created < 100 OR id < 1002)', 'DESC', 1001],
  ])('a page after %s is one read of 20 keys', ([cursor, direction, firstId]) => {
    const order = `created ${direction}, id ${direction}`;
    const text = `SELECT id FROM orders WHERE ${cursor} ORDER BY ${order} LIMIT 20`;
    expect(analyze(indexed, text).slice(1)).toEqual([20, 1]);
    expect(indexed.run(text).rows[0]).toEqual([BigInt(firstId)]);
  });

  test('an index is not read until it has been built', () => {
    const connection = connect(SHOP, { limits: { backfillRowsMax: 100 } });
    const build = connection.start('CREATE INDEX by_total ON orders (total)');
    for (let step = 0; step < 30; step++) build.next();
    const text = 'SELECT id FROM orders WHERE total = 49';
    expect(analyze(connection, text)).toEqual(['Filter, Seq Scan', 2500, 3]);
    while (!build.next().done);
    expect(analyze(connection, text)).toEqual(['Index Only Scan', 50, 1]);
  });
});

describe('joins', () => {
  const join = 'SELECT * FROM customers c JOIN orders o ON o.customer = c.id';
  const leftJoin = join.replace('JOIN', 'LEFT JOIN');

  test.for<Case>([
    [join, 'Hash Join, Seq Scan, Seq Scan', 2550, 4],
    [`${join} WHERE c.id = 7`, 'Lookup Join, Key Lookup, Index Scan', 101, 3],
    [`${join} WHERE o.id = 7`, 'Lookup Join, Key Lookup, Key Lookup', 2, 2],
    [`${join} WHERE city = 'city1'`, 'Lookup Join, Filter, Seq Scan, Index Scan', 550, 7],
    [`${join} ORDER BY o.id DESC LIMIT 5`, 'Limit, Lookup Join, Seq Scan, Key Lookup', 10, 2],
    [`${leftJoin} WHERE o.id IS NULL`, 'Filter, Lookup Left Join, Seq Scan, Index Scan', 5050, 56],
  ])('with indexes: %s', ([text, ...expected]) => {
    expect(analyze(indexed, text)).toEqual(expected);
  });

  test.for<Case>([
    [`${join} WHERE c.id = 7`, 'Hash Join, Key Lookup, Seq Scan', 2501, 4],
    [`${join} WHERE c.id = 99`, 'Hash Join, Key Lookup, Seq Scan', 1, 1],
    [leftJoin, 'Hash Left Join, Seq Scan, Seq Scan', 2550, 4],
    [
      'SELECT * FROM customers a JOIN customers b ON a.city = b.city AND a.id < b.id',
      'Hash Join, Seq Scan, Seq Scan',
      100,
      2,
    ],
    ['SELECT * FROM customers a, customers b', 'Nested Loop, Seq Scan, Seq Scan', 100, 2],
  ])('without indexes: %s', ([text, ...expected]) => {
    expect(analyze(plain, text)).toEqual(expected);
  });

  test('a left join keeps unmatched rows in order across batches', () => {
    const text = `SELECT c.id, count(o.id) FROM customers c
      LEFT JOIN orders o ON o.customer = c.id AND o.id % 7 + c.id % 2 * 7 < 7 GROUP BY c.id`;
    const expected = Array.from({ length: 50 }, (_, id) => [BigInt(id), id % 2 ? 0n : 50n]);
    expect(plain.run(text).rows).toEqual(expected);
    expect(indexed.run(text).rows).toEqual(expected);
  });
});

describe('EXPLAIN', () => {
  const text = `SELECT c.email, sum(total) AS spent FROM customers c JOIN orders o ON customer = c.id
    WHERE c.id IN (?, 2) AND (total > (SELECT 47) OR total < 0) GROUP BY 1 ORDER BY spent DESC LIMIT 1`;

  test('returns the plan as rows, and reads only the schema and the statistics', () => {
    const kinds = new Set<string>();
    const connection = connect(`${SHOP};${INDEXES}`, {
      onRequest: (request) => 'source' in request && kinds.add(request.source.kind),
    });
    kinds.clear();
    expect(connection.run(`EXPLAIN ${text}`, [1n]).rows.map(([line]) => line)).toEqual([
      'Limit 1',
      '-> Top-N Sort by sum(total) DESC',
      '   -> HashAggregate sum(total) by c.email',
      '      -> Lookup Join (total > (SubPlan 1) OR total < 0)',
      '         -> Key Lookup on customers c (id IN (1, 2))',
      '         -> Index Scan using by_customer on orders o (customer = c.id)',
      '         -> SubPlan 1 (runs once)',
      '            -> Result',
    ]);
    expect([...kinds]).toEqual(['schema', 'statistics']);
  });

  test('ANALYZE adds the counts of each node', () => {
    const { columns, rows } = indexed.run(`EXPLAIN ANALYZE ${text}`, [1n]);
    expect(columns).toEqual([
      'plan',
      'rows',
      'keys',
      'round_trips',
      'conflict_ranges',
      'estimated_rows',
    ]);
    expect(rows.slice(3, 6).map((row) => row.slice(1, 5))).toEqual([
      [4n, 0n, 0n, 0n],
      [2n, 2n, 1n, 2n],
      [100n, 200n, 3n, 102n],
    ]);
  });
});

test('the numbers of tables and result columns are limited', () => {
  const tables = Array.from({ length: 31 }, (_, number) => `orders o${number}`);
  expect(() => plain.run(`SELECT 1 FROM ${tables.join()}`)).toThrow('at most 30 tables');
  const doubling = `${'SELECT *, * FROM ('.repeat(18)}SELECT 1${')'.repeat(18)}`;
  expect(() => plain.run(doubling)).toThrow('at most 2000 columns');
});

describe('memory', () => {
  const small = connect(SHOP, { limits: { memoryBytesMax: 50_000 } });

  test.for<[string, string]>([
    ['SELECT * FROM orders ORDER BY total', 'the sort'],
    ['SELECT DISTINCT id FROM orders', 'DISTINCT'],
    ['SELECT count(*) FROM orders GROUP BY id', 'the aggregation'],
    ['SELECT count(DISTINCT id) FROM orders', 'the aggregation'],
    ['SELECT 1 FROM orders a JOIN orders b ON a.total = b.total', 'the join with b'],
    ['SELECT 1 IN (SELECT id FROM orders)', 'the result of a subquery'],
  ])('%s exceeds a small limit', ([text, purpose]) => {
    expect(() => small.run(text)).toThrow(
      expect.objectContaining({
        code: 'FERRIS_TOO_LARGE',
        message: expect.stringContaining(`${purpose} exceeds`),
      }),
    );
  });

  test.for([
    'SELECT * FROM orders',
    'SELECT * FROM orders ORDER BY -id LIMIT 10',
    'SELECT sum(total) FROM orders GROUP BY customer',
    'SELECT count(DISTINCT customer) FROM orders',
    'SELECT count(*) FROM orders o JOIN customers c ON c.id = o.customer',
    'SELECT (SELECT city FROM customers WHERE id <= c.id ORDER BY city) FROM customers c',
  ])('%s fits in the same limit', (text) => {
    expect(small.run(text).rows.length).toBeGreaterThan(0);
  });
});
