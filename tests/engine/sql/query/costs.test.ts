// Checks the plans that depend on estimates: with statistics, with probes, and from the plan cache.

import { describe, expect, test } from 'vitest';
import { MemoryFiles } from '../../../../engine/index.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { type ConnectionOptions, SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { positionBetween } from '../../../../engine/sql/plan/optimize/interpolate.ts';
import { likeRanges } from '../../../../engine/sql/plan/optimize/patterns.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import { Committer } from '../../../../engine/txn/committer.ts';

const numbers = (count: number): string =>
  `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`;

/** 200 users with 10 orders each, of which all but two are done. The worst index is the oldest. */
const SHOP = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT, nick TEXT COLLATE NOCASE);
  CREATE INDEX by_name ON users (name); CREATE INDEX by_nick ON users (nick);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, user_id INT, status TEXT, created INT, note TEXT);
  CREATE INDEX by_status ON orders (status); CREATE INDEX by_user ON orders (user_id);
  CREATE INDEX by_time ON orders (created);
  CREATE VIEW live AS SELECT id, user_id FROM orders WHERE status <> 'void';
  CREATE VIEW totals AS SELECT user_id, count(*) AS n FROM orders GROUP BY user_id;
  ${numbers(200)} INSERT INTO users SELECT i, 'User' || i, 'Nick' || i FROM n;
  ${numbers(2000)} INSERT INTO orders
    SELECT i, 1 + i % 200, iif(i % 997 = 0, 'open', 'done'), i, 'n' || i FROM n`;

class Shop {
  readonly #store = Store.open({ files: new MemoryFiles() });
  readonly #committer = new Committer(this.#store);
  nowMs = 0;
  #reads = { keys: 0, planner: 0 };
  readonly connection = this.connect();

  constructor(script = '') {
    this.connection.exec(`${SHOP};${script}`);
  }

  connect(options: ConnectionOptions = {}): SqlConnection {
    return new SqlConnection(this.#store, this.#committer, {
      env: { now: () => this.nowMs, random: () => 1 },
      onRequest: (request, response) => {
        if (request.kind !== 'get' && request.kind !== 'scan') return;
        const { length } = response as unknown[];
        if (request.source.kind === 'statistics') this.#reads.planner += length;
        else if (request.source.kind !== 'schema') this.#reads.keys += length;
      },
      ...options,
    });
  }

  run(statement: Parameters<SqlConnection['run']>[0], ...parameters: SqlValue[]) {
    this.#reads = { keys: 0, planner: 0 };
    return { rows: this.connection.run(statement, parameters).rows, ...this.#reads };
  }

  plan(text: string): string {
    return this.run(`EXPLAIN ${text}`)
      .rows.map(([line]) => line)
      .join('\n');
  }
}

const shops = { probes: new Shop(), statistics: new Shop('ANALYZE') };

describe.for(['probes', 'statistics'] as const)('with %s', (mode) => {
  const shop = shops[mode];

  test.for<[text: string, rows: number, keysMax: number]>([
    ["SELECT id FROM orders WHERE user_id = 42 AND status = 'done'", 10, 20],
    ["SELECT id FROM orders WHERE user_id = 198 AND status = 'open'", 1, 4],
    ["SELECT id FROM orders WHERE status = 'done' AND created BETWEEN 50 AND 59", 10, 20],
    [
      "SELECT o.id FROM users u JOIN orders o ON o.user_id = u.id WHERE u.name = 'User42' AND o.status = 'done'",
      10,
      21,
    ],
    [
      "SELECT (SELECT count(*) FROM orders o WHERE o.user_id = u.id AND status = 'done') FROM users u WHERE id < 4",
      3,
      63,
    ],
    ['SELECT id FROM orders WHERE user_id = 42 OR created = 99', 11, 22],
    ['SELECT id FROM orders WHERE user_id = 42 OR created = 41', 10, 22],
    ['SELECT l.id FROM users u JOIN live l ON l.user_id = u.id WHERE u.id = 42', 10, 21],
    ['SELECT n FROM users u LEFT JOIN totals t ON t.user_id = u.id WHERE u.id = 42', 1, 11],
    ['SELECT id FROM live WHERE user_id = 42 OR id = 7', 11, 21],
    ["SELECT note FROM orders WHERE status IN ('open') AND (id = 997 OR status = 'done')", 1, 4],
    [
      `SELECT l.id FROM users u LEFT JOIN (SELECT * FROM orders) l
         ON l.user_id = u.id AND (l.status = 'done' OR l.created = 7)
         WHERE u.id % 100 = 0`,
      20,
      240,
    ],
    ["SELECT id FROM users WHERE nick LIKE 'NICK19%'", 11, 22],
    ["SELECT id FROM users WHERE name LIKE 'user19%'", 11, 22],
    ["SELECT id FROM users WHERE name GLOB 'User19*'", 11, 22],
    ["SELECT id FROM orders WHERE status = 'done' ORDER BY created DESC LIMIT 5", 5, 30],
    ["SELECT id FROM orders WHERE status = 'open' ORDER BY created LIMIT 1", 1, 4],
    ['SELECT id FROM orders ORDER BY user_id DESC, note LIMIT 12', 12, 80],
    [
      `SELECT o.id FROM orders o, users u WHERE (o.user_id = u.id AND u.name = 'User1' AND created < 500)
         OR (o.user_id = u.id AND u.name = 'User2' AND created > 1500)`,
      4,
      50,
    ],
  ])('%s', ([text, rows, keysMax]) => {
    const result = shop.run(text);
    expect(result.rows).toHaveLength(rows);
    expect(result.keys).toBeLessThanOrEqual(keysMax);
    expect(result.planner).toBeLessThan(200);
  });

  test('a cached plan suits the parameters of each run', () => {
    const statement = parse('SELECT id FROM orders WHERE status = ? AND created > ?');
    for (let round = 0; round < 2; round++) {
      expect(shop.run(statement, 'done', 0n).rows).toHaveLength(1998);
      expect(shop.run(statement, 'open', 0n).keys).toBe(4);
      expect(shop.run(statement, 'done', 1995n).keys).toBe(10);
    }
  });

  test('similar parameters share a plan', () => {
    const statement = parse("SELECT id FROM orders WHERE user_id = ? AND status = 'done'");
    const { plans } = shop.connection.context;
    shop.run(statement, 1n);
    const plan = plans.get(statement as never);
    expect(plan).toBeDefined();
    expect(shop.run(statement, 2n).planner).toBe(mode === 'probes' ? 10 : 0);
    expect(plans.get(statement as never)).toBe(plan);
  });

  test('the planner adds nothing to the read set', () => {
    const other = shop.connect();
    shop.connection.exec('BEGIN');
    shop.run("UPDATE orders SET note = 'x' WHERE user_id = 42 AND status = 'done'");
    other.exec("UPDATE orders SET note = 'y' WHERE id = 1; DELETE FROM orders WHERE id = -1");
    if (mode === 'statistics') other.exec('ANALYZE');
    expect(() => shop.connection.exec('COMMIT')).not.toThrow();
  });

  test('an expression that fails is reported only if the query evaluates it', () => {
    const text = "SELECT 1 FROM orders WHERE status = 'done' AND created = json('{') LIMIT 0";
    expect(shop.run(text).rows).toEqual([]);
  });
});

test.for([
  'SELECT * FROM orders WHERE id = 7',
  "SELECT * FROM orders WHERE note = 'n7'",
  "UPDATE orders SET note = '' WHERE user_id = -1",
])('%s needs no estimate', (text) => {
  expect(shops.statistics.run(text).planner).toBe(0);
});

test.for([
  'SELECT * FROM orders WHERE user_id = 7',
  'SELECT * FROM orders WHERE user_id = 7 ORDER BY id DESC LIMIT 3',
  'SELECT * FROM users u JOIN orders o ON o.user_id = u.id WHERE u.id = 7',
  'SELECT * FROM users u LEFT JOIN orders o ON o.user_id = u.id',
])('%s needs no probe', (text) => {
  // One request finds that the tables have no statistics.
  expect(shops.probes.run(text).planner).toBeLessThanOrEqual(2);
});

test('only statistics make a query ignore an index, and a change never does', () => {
  const condition = "FROM orders WHERE status = 'done'";
  expect(shops.probes.plan(`SELECT * ${condition}`)).toContain('by_status');
  expect(shops.statistics.plan(`SELECT * ${condition}`)).toContain('Seq Scan');
  expect(shops.statistics.plan(`DELETE ${condition}`)).toContain('by_status');
});

test.for<[condition: string, rows: number]>([
  ["status = 'done'", 1998],
  ["status <> 'done'", 20],
  ['user_id = 42', 10],
  ['user_id IN (1, 2, 3)', 30],
  ['created BETWEEN 501 AND 1000', 500],
  ['created > 5000', 1],
  ['user_id = 42 AND created <= 1000', 5],
])('%s is estimated at %i rows', ([condition, rows]) => {
  const { plan } = shops.statistics.connection.run(
    `EXPLAIN SELECT * FROM orders WHERE ${condition}`,
  );
  expect(Math.abs(plan!.estimatedRows! - rows)).toBeLessThanOrEqual(rows / 50);
});

test('a constant on the inner side of a join narrows its estimate', () => {
  const { plan } = shops.statistics.connection.run(
    'EXPLAIN SELECT * FROM orders o CROSS JOIN users u WHERE u.id = o.user_id AND u.id = 3',
  );
  expect(plan!.estimatedRows).toBe(10);
});

test('of two indexes with equal estimates, the one that serves more conditions wins', () => {
  const shop = new Shop(`UPDATE orders SET status = 'new' WHERE id = 7;
    CREATE INDEX by_both ON orders (user_id, status); ANALYZE`);
  expect(shop.plan("SELECT * FROM orders WHERE user_id = 8 AND status = 'new'")).toContain(
    'by_both',
  );
});

test('the estimates of a subquery are totals over its runs, like its counts', () => {
  const { rows } = shops.statistics.run(`EXPLAIN ANALYZE
    SELECT (SELECT max(note) FROM orders WHERE user_id = u.id) FROM users u WHERE id <= 5`);
  const scan = rows.find(([line]) => String(line).includes('by_user'))!;
  expect([scan[1], scan[5]]).toEqual([50n, 50n]);
});

test('a cached plan is replaced after ANALYZE, at once on its own client', {
  tags: 'extended',
}, () => {
  const shop = new Shop();
  const statement = parse("SELECT note FROM orders WHERE status = 'done'");
  expect(shop.run(statement).keys).toBe(3996);
  shop.connect().exec('ANALYZE');
  expect(shop.run(statement).keys).toBe(3996);
  shop.nowMs += 1001;
  expect(shop.run(statement).keys).toBe(2000);
  shop.connection.exec("UPDATE orders SET status = 'sent' WHERE id > 5; ANALYZE");
  expect(shop.run(statement).keys).toBe(10);
});

test('a hash join that outgrows stale statistics changes to lookups', { tags: 'extended' }, () => {
  const shop = new Shop(
    `ANALYZE; ${numbers(3000)} INSERT INTO users SELECT 200 + i, hex(zeroblob(200)), '' FROM n`,
  );
  const small = shop.connect({ limits: { memoryBytesMax: 400_000 } });
  const text = 'SELECT count(name) FROM orders o LEFT JOIN users u ON u.id = o.user_id';
  expect(small.run(text).rows).toEqual([[2000n]]);
  const lines = small.run(`EXPLAIN ANALYZE ${text}`).rows.map(([line]) => line);
  expect(lines.join()).toMatch(/Hash Left Join.*Seq Scan on users.*Key Lookup on users/);
});

test('a join condition reaches an index through twelve nested views', () => {
  const views = Array.from(
    { length: 12 },
    (_, at) =>
      `CREATE VIEW v${at + 1} AS SELECT u.id, v.name FROM users u LEFT JOIN v${at} v ON v.id = u.id`,
  );
  const shop = new Shop(`CREATE VIEW v0 AS SELECT * FROM users; ${views.join(';')}`);
  const text = 'SELECT v.name FROM orders o JOIN v12 v ON v.id = o.user_id WHERE o.id = 7';
  expect(shop.run(text)).toMatchObject({ rows: [['User8']], keys: 14 });
});

test('rows that tie in an indexed sort key are all sorted before a limit applies', () => {
  const text = 'SELECT id FROM orders ORDER BY user_id DESC, note DESC';
  const { rows } = shops.probes.run(text);
  for (const [limit, offset] of [
    [1, 0],
    [10, 0],
    [3, 9],
    [25, 1990],
  ] as const)
    expect(shops.probes.run(`${text} LIMIT ${limit} OFFSET ${offset}`).rows).toEqual(
      rows.slice(offset, offset + limit),
    );
});

test('two single rows are joined first if together they complete an index key', () => {
  const shop = new Shop(`CREATE TABLE tags (tag INT, user_id INT, PRIMARY KEY (tag, user_id));
    CREATE INDEX by_member ON tags (user_id, tag); CREATE UNIQUE INDEX one_name ON users (name);
    INSERT INTO tags SELECT 0, id FROM users; INSERT INTO tags SELECT id, id FROM users; ANALYZE`);
  const text = `SELECT a.tag FROM users x JOIN tags a ON a.user_id = x.id JOIN tags b ON b.tag = a.tag
    JOIN users y ON y.id = b.user_id WHERE x.name = 'User1' AND y.name = 'User2'`;
  expect(shop.run(text).keys).toBeLessThan(10);
});

test('a probe of clustered text does not take a short range for the whole table', () => {
  const shop = new Shop(`CREATE INDEX by_note ON orders (note);
    UPDATE orders SET note = iif(id % 2, 'ATP synthase ', 'ATPase ') || id WHERE id <= 60`);
  expect(shop.plan("SELECT * FROM orders WHERE note GLOB 'ATP*' AND created > 1000")).toContain(
    'by_note',
  );
});

test('a join of 30 tables starts with the selective one, and makes a bounded number of probes', () => {
  const names = Array.from({ length: 30 }, (_, at) => `u${at}`);
  const links = names.slice(1).map((name, at) => `${name}.id = u${at}.id`);
  const text = `SELECT 1 FROM users ${names.join(', users ')}
    WHERE u17.name = 'User3' AND ${links.join(' AND ')}`;
  const { keys, planner } = shops.probes.run(text);
  expect(keys).toBe(30);
  expect(planner).toBeLessThan(100);
});

test('a pattern has ranges only for its fixed start', () => {
  const ranges = (pattern: string, collation: 'NOCASE' | 'BINARY') =>
    likeRanges(pattern, '!', collation).map(({ start, end }) => `${start} ${end}`);
  expect(ranges('A!%b_c', 'NOCASE')).toEqual(['a%b a%c']);
  expect(ranges('a1%', 'BINARY')).toEqual(['A1 A2', 'a1 a2']);
  expect(ranges('é\u{10ffff}%', 'NOCASE')).toEqual(['é ê']);
  expect(ranges('abcdefgh%', 'BINARY')).toHaveLength(16);
  expect(ranges('%a', 'NOCASE')).toEqual([]);
});

test('values are interpolated in the alphabet that they use', () => {
  expect(positionBetween(0n, 100, 25n)).toBe(0.25);
  expect(positionBetween('id-00', 'id-f0', 'id-50')).toBeCloseTo(1 / 3);
  expect(positionBetween('2000', '2040', '2010')).toBeCloseTo(0.25);
  expect(positionBetween(1n, 'z', 2n)).toBeUndefined();
});
