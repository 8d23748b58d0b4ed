// A plan that reads in the order of ORDER BY, and expects to reach its LIMIT early, has a rival.

import { describe, expect, test } from 'vitest';
import { Sqlite } from '../../../support/sqlite.ts';
import { errorCode, requestsOf, TestDatabase } from '../storage/harness.ts';
import { CountingDatabase } from './best-plan.ts';
import { fill } from './connect.ts';

/** A queue whose new jobs are its last ones. The priorities are spread evenly. */
const queue = (done: number, pending: number): string => `
  CREATE TABLE jobs (id INTEGER PRIMARY KEY, state TEXT, created INT, priority INT, body TEXT);
  CREATE INDEX by_state ON jobs (state);
  CREATE INDEX by_created ON jobs (created);
  CREATE INDEX by_priority ON jobs (priority);
  CREATE TABLE states (name TEXT PRIMARY KEY, is_open INT);
  INSERT INTO states VALUES ('new', 1), ('done', 0);
  CREATE VIEW pending AS SELECT * FROM jobs WHERE state = 'new';
  CREATE VIEW state_names AS SELECT DISTINCT name FROM states;
  ${fill('jobs', done + pending, `i, iif(i > ${done}, 'new', 'done'), i, i % 4, '{}'`)}`;
const PENDING = 150;
const QUEUE = queue(2500, PENDING);
const NEXT = "SELECT id FROM jobs WHERE state = 'new' ORDER BY created LIMIT 1";
const STATISTICS = {
  missing: '',
  fresh: 'ANALYZE',
  stale: `UPDATE jobs SET state = 'new'; ANALYZE; UPDATE jobs SET state = 'done' WHERE id <= 2500`,
};

describe.for(Object.entries(STATISTICS))('with %s statistics', ([, script]) => {
  const db = new CountingDatabase(QUEUE + script);
  const sqlite = new Sqlite(QUEUE);

  test.for([
    NEXT,
    `${NEXT} OFFSET 2`,
    `SELECT body FROM jobs WHERE id = (${NEXT})`,
    "SELECT min(created) FROM jobs WHERE state = 'new'",
    "SELECT * FROM jobs WHERE state = 'new' LIMIT 2",
    "SELECT EXISTS (SELECT * FROM jobs WHERE state = 'new')",
    "SELECT * FROM jobs WHERE state = 'new' ORDER BY id LIMIT 1",
    "SELECT * FROM jobs WHERE state IN ('new', 'retry') ORDER BY id LIMIT 1",
    "SELECT * FROM jobs WHERE state = 'new' AND created < 9999 ORDER BY created LIMIT 1",
    "SELECT * FROM jobs WHERE state = 'new' ORDER BY created, priority LIMIT 1",
    "SELECT * FROM jobs WHERE state = 'new' OR id = 2 ORDER BY created LIMIT 2",
    "SELECT DISTINCT created FROM jobs WHERE state = 'new' ORDER BY created LIMIT 2",
    'SELECT * FROM jobs WHERE created > 2500 ORDER BY id LIMIT 1',
    'SELECT max(id), body FROM jobs WHERE created <= 150',
    'SELECT * FROM pending ORDER BY created LIMIT 1',
    'SELECT min(created) FROM (SELECT * FROM pending)',
    'SELECT id FROM pending LEFT JOIN state_names ON name = state ORDER BY created LIMIT 1',
    'SELECT id FROM jobs JOIN states ON name = state WHERE is_open ORDER BY created LIMIT 1',
    'SELECT id FROM jobs WHERE state IN (SELECT name FROM states WHERE is_open) ORDER BY created LIMIT 1',
  ])('%s', (text) => {
    for (const inTransaction of [false, true]) {
      if (inTransaction) db.connection.run('BEGIN');
      const { rows, keys, plannerKeys } = db.run(text, []);
      if (inTransaction) db.connection.run('ROLLBACK');
      expect(rows).toEqual(sqlite.rows(text));
      expect(keys + plannerKeys).toBeLessThan(5 * 2 * PENDING);
    }
  });

  test('evenly spread matches are found without reading them all', () => {
    const text = 'SELECT id FROM jobs WHERE priority = 3 ORDER BY created LIMIT ';
    expect(db.run(text + 1, []).keys).toBeLessThan(10);
    expect(db.run(text + 10, []).keys).toBeLessThan(250);
  });

  test('a view provides the order if a join multiplies its rows', () => {
    const text = `SELECT v.id FROM (SELECT * FROM jobs WHERE created <= 150) v
      JOIN jobs k ON k.priority = v.priority ORDER BY v.id LIMIT 20`;
    expect(db.run(text, []).keys).toBeLessThan(200);
  });

  test('a plan is suspended between the subqueries of two rows', () => {
    const near = '(SELECT count(*) FROM jobs k WHERE k.id BETWEEN j.id AND j.id + 99)';
    const text = `SELECT id FROM jobs j WHERE priority = 3 AND ${near} + (SELECT j.id) > 135
      ORDER BY created LIMIT 1`;
    const { rows, keys } = db.run(text, []);
    expect(rows).toEqual(sqlite.rows(text));
    expect(keys).toBeLessThan(3000);
  });

  test('EXPLAIN ANALYZE counts the keys of both plans', () => {
    const { rows, keys } = db.run(`EXPLAIN ANALYZE ${NEXT}`, []);
    expect(String(rows![0])).toMatch(/^Race/);
    expect((rows as bigint[][]).reduce((sum, row) => sum + Number(row[2]), 0)).toBe(keys);
  });
});

test('an empty queue is cheap to poll, whatever the statistics say', () => {
  const db = new CountingDatabase(`${queue(300, 100)} ANALYZE; UPDATE jobs SET state = 'done'`);
  expect(db.run(NEXT, []).keys).toBeLessThan(20);
});

test('a subquery starts with the plan that won its previous run', () => {
  const db = new CountingDatabase(`${queue(300, 100)} ANALYZE`);
  const { keys } = db.run(`SELECT (${NEXT.replace("'new'", 'j.body')}) FROM jobs j`, []);
  expect(keys).toBeLessThan(450);
});

describe('conflicts', () => {
  const CLAIM = `UPDATE jobs SET state = 'running' WHERE id = (${NEXT})`;
  const outcome = (script: string, claim: string, concurrent: string) => {
    const db = new TestDatabase(script);
    db.sql.exec(`BEGIN; ${claim}`);
    db.connect().exec(concurrent);
    return errorCode(() => db.sql.run('COMMIT'));
  };

  test.for([
    [600, 100],
    [3, 100],
    [600, 400],
    [40, 400],
  ] as const)(
    'a claim does not conflict with %i finished jobs before %i new ones',
    ([done, pending]) => {
      const cleanup = "DELETE FROM jobs WHERE state = 'done'";
      expect(outcome(queue(done, pending), CLAIM, cleanup)).toBeUndefined();
    },
  );

  test('nor does a claim that is its own transaction', () => {
    const db = new TestDatabase(queue(300, 100));
    const onRequest = ({ kind }: { kind: string }): void => {
      if (kind === 'write') db.sql.run('DELETE FROM jobs WHERE id = 1');
    };
    expect(db.connect({ onRequest }).run(CLAIM).changes).toBe(1);
  });

  test('a claim from a short queue takes few round trips, which limits its conflicts', () => {
    const db = new TestDatabase(`${queue(600, 100)} ANALYZE`);
    expect(requestsOf(db, CLAIM).length).toBeLessThanOrEqual(6);
  });

  test('only the first run of a subquery reads extra keys to avoid conflicts', () => {
    const db = new CountingDatabase(queue(20, 400));
    const next = NEXT.replace('ORDER', 'AND +id > j.id ORDER');
    const { keys } = db.run(`UPDATE jobs AS j SET body = (${next}) WHERE id <= 10`, []);
    expect(keys).toBeLessThan(2000);
  });

  test('the keys of subqueries are not mistaken for skipped rows', () => {
    const db = new CountingDatabase(`${queue(600, 10)} ANALYZE; BEGIN`);
    const near = '(SELECT count(*) FROM jobs k WHERE k.id BETWEEN j.id AND j.id + 49)';
    const text = `SELECT ${near} FROM jobs j WHERE state = 'done' ORDER BY created LIMIT 3`;
    expect(db.run(text, []).keys).toBeLessThan(300);
  });

  describe.for([300, 1])('after %i finished jobs', (done) => {
    test.for([
      "UPDATE jobs SET state = 'new' WHERE id = 1",
      `UPDATE jobs SET created = 0 WHERE id = ${done + 90}`,
      "INSERT INTO jobs VALUES (9999, 'new', 0, 0, '')",
    ])('a claim conflicts with %s', (change) => {
      expect(outcome(queue(done, 400), CLAIM, change)).toBe('FERRIS_CONFLICT');
    });
  });

  test('a subquery that the loser ran first is in the read set', () => {
    const claim = CLAIM.replace("= 'new'", 'IN (SELECT name FROM states WHERE is_open)');
    expect(outcome(queue(300, 400), claim, 'UPDATE states SET is_open = 1')).toBe(
      'FERRIS_CONFLICT',
    );
  });
});

describe('after a conflict', () => {
  const LAST = "SELECT id FROM jobs WHERE state = 'done' ORDER BY created DESC LIMIT 1";
  const touch = (id: number): string => `UPDATE jobs SET body = body || ' ' WHERE id = ${id};`;
  /** Returns a function that attempts a transaction while another connection commits a change. */
  const attemptsOn = (script: string) => {
    const db = new TestDatabase(`${script} ANALYZE`);
    let keys = 0;
    const client = db.connect({
      onRequest: (_, response) => {
        if (Array.isArray(response)) keys += response.length;
      },
    });
    return (query: string, concurrent: string) => {
      keys = 0;
      client.exec(`BEGIN; ${query}; UPDATE states SET is_open = is_open + 1`);
      db.sql.exec(concurrent);
      return { commits: errorCode(() => client.run('COMMIT')) === undefined, keys };
    };
  };

  test.for([
    LAST,
    LAST.replace('ORDER', 'AND created < 999$ ORDER'),
    "SELECT max(created) FROM jobs WHERE state = 'done'",
    "SELECT id FROM (SELECT * FROM jobs WHERE state = 'done') ORDER BY created DESC LIMIT 2",
    `UPDATE jobs SET priority = 9 WHERE id = (${LAST})`,
    `SELECT (${LAST.replace(' LIMIT 1', '')})`,
    `${NEXT}; ${LAST}`,
  ])('the favorite gets its turn, and keeps it: %s', (text) => {
    const attempt = attemptsOn(queue(300, 30));
    const commits = ['1', '2', '3'].map((n) => attempt(text.replace('$', n), touch(1)).commits);
    expect(commits).toEqual([false, true, true]);
  });

  test('a favorite that skips many rows gets its turn after several conflicts', () => {
    const attempt = attemptsOn(queue(400, 900));
    expect(Array.from({ length: 4 }).some(() => attempt(LAST, touch(1)).commits)).toBe(true);
  });

  test('the favorite conflicts with a change of its result, and the rival then returns', () => {
    const attempt = attemptsOn(queue(300, 30));
    attempt(LAST, touch(1));
    expect(attempt(LAST, "UPDATE jobs SET state = 'done' WHERE id = 310").commits).toBe(false);
    expect(attempt(LAST, touch(320)).commits).toBe(true);
  });

  test('a conflict on another table changes no plan', () => {
    const attempt = attemptsOn(queue(300, 30));
    attempt(LAST, touch(1));
    expect(attempt(LAST, 'UPDATE states SET is_open = 7').commits).toBe(false);
    expect(attempt(LAST, touch(1)).commits).toBe(true);
  });

  test('a claim that loses its job to another worker keeps its plan', () => {
    const attempt = attemptsOn(queue(600, 100));
    const claim = `UPDATE jobs SET state = 'running' WHERE id = (${NEXT})`;
    const first = attempt(claim, claim);
    expect(first.commits).toBe(false);
    expect(attempt(claim, claim).keys).toBeLessThan(first.keys);
  });

  test('a favorite that does not finish is rarely tried', () => {
    const attempt = attemptsOn(queue(2500, PENDING));
    const keys = Array.from({ length: 16 }, () => attempt(NEXT, touch(2501)).keys);
    expect(keys.filter((count) => count > keys[0]!).length).toBeLessThanOrEqual(4);
  });

  test('a trial that the driver abandons is not repeated', () => {
    const db = new TestDatabase(`${queue(600, 100)} ANALYZE`);
    const client = db.connect({
      onRequest(request) {
        if (request.kind === 'scan' && request.source.index === 'by_created')
          throw new Error('timeout');
      },
    });
    client.exec(`BEGIN; ${NEXT}; DELETE FROM states`);
    db.sql.exec(touch(601));
    expect(errorCode(() => client.run('COMMIT'))).toBe('FERRIS_CONFLICT');
    expect(() => client.exec(`BEGIN; ${NEXT}`)).toThrow('timeout');
    expect(client.run(NEXT).rows).toEqual([[601n]]);
  });

  test('a statement that is its own transaction also changes its plan', () => {
    const db = new TestDatabase(`${queue(300, 30)} ANALYZE`);
    const client = db.connect({
      onRequest: ({ kind }) => kind === 'write' && db.sql.exec(touch(1)),
    });
    const run = () => errorCode(() => client.run(`DELETE FROM jobs WHERE id = (${LAST})`));
    expect([run(), run()]).toEqual(['FERRIS_CONFLICT', undefined]);
  });
});

describe('a plan that fails leaves the race to the other', () => {
  const script = `${queue(600, 200)} UPDATE jobs SET body = '{' WHERE id = 800; ANALYZE`;
  const db = new TestDatabase(script);
  const sqlite = new Sqlite(script);

  test.for([20_000, 60_000, 200_000])('with %i bytes of memory', (memoryBytesMax) => {
    const text = `SELECT id, printf('%.3000c', 'x') FROM jobs
      WHERE state = 'new' OR id = 2 ORDER BY created LIMIT 10`;
    const { rows } = db.connect({ limits: { memoryBytesMax } }).run(text);
    expect(rows).toEqual(sqlite.rows(text));
  });

  test('after an error in a row that the other does not return', () => {
    const text =
      'SELECT DISTINCT json(body) FROM pending WHERE id <> 0 ORDER BY created DESC LIMIT 1';
    expect(() => db.sql.run(text)).toThrow('malformed JSON');
    db.sql.run("UPDATE jobs SET state = 'new' WHERE id = 500");
    expect(db.sql.run(text.replace(' DESC', '')).rows).toEqual([['{}']]);
  });
});
