// A query does not compute the result columns of the rows that LIMIT or OFFSET discards.

import { describe, expect, test } from 'vitest';
import { Sqlite } from '../../../support/sqlite.ts';
import { CountingDatabase } from './best-plan.ts';
import { connect, fill } from './connect.ts';

const ROWS = 200;
const JOBS = `
  CREATE TABLE jobs (id INTEGER PRIMARY KEY, state TEXT, created INT, body TEXT);
  CREATE INDEX by_state ON jobs (state);
  CREATE INDEX by_created ON jobs (created);
  ${fill('jobs', ROWS, "i, iif(i > 180, 'new', 'done'), i, json_object('to', i)")}`;

describe.for(['', 'ANALYZE'])('after "%s"', (script) => {
  const db = new CountingDatabase(
    `${JOBS} UPDATE jobs SET body = '{' WHERE id NOT IN (181, 182); ${script}`,
  );
  const sqlite = new Sqlite(JOBS);

  test.for([
    "SELECT id, $ FROM jobs j WHERE state = 'new' ORDER BY created LIMIT 1",
    "SELECT $, id FROM jobs j WHERE +state = 'new' ORDER BY id LIMIT 2",
    'SELECT $ FROM jobs j LIMIT 2 OFFSET 180',
    'SELECT $, abs(id) AS n FROM jobs j ORDER BY n DESC LIMIT 2 OFFSET 18',
    'SELECT $ FROM jobs j ORDER BY state DESC, +id LIMIT 2',
    'SELECT $, abs(count(*)) FROM jobs j GROUP BY id ORDER BY abs(sum(id) - 181) LIMIT 1',
    'SELECT $, abs(rank() OVER (ORDER BY id)) FROM jobs j ORDER BY abs(id - 181) LIMIT 1',
    'SELECT json_array((SELECT json_array($) FROM jobs j LIMIT 1 OFFSET 180))',
    'SELECT (SELECT $ FROM jobs j ORDER BY abs(id - 181))',
    'SELECT * FROM (SELECT $ FROM jobs j ORDER BY -id LIMIT (SELECT 2) OFFSET 18)',
  ])('%s', (template) => {
    for (const column of ["body ->> 'to'", '(SELECT count(*) FROM jobs WHERE id < j.id)']) {
      const text = template.replace('$', column);
      const { rows, keys } = db.run(text, []);
      // SQLite turns the JSON from a scalar subquery into text.
      const reference = text.replace(/^SELECT json_array(.*)/, 'SELECT json_array(json$1)');
      expect(rows).toEqual(sqlite.rows(reference));
      expect(keys).toBeLessThan(4 * ROWS);
    }
  });

  test('an error in a returned row is reported', () => {
    const text = 'SELECT json(body) FROM jobs ORDER BY -id LIMIT 1';
    expect(() => db.run(text, [])).toThrow('malformed JSON');
  });
});

test('a result column that is a sort key is computed once', () => {
  const text = 'SELECT random() % 1000 AS r, abs(id) FROM jobs ORDER BY r LIMIT 20';
  const { rows } = connect(JOBS).run(text);
  expect(rows).toEqual(rows.toSorted(([a], [b]) => Number(a) - Number(b)));
});

test.for([10, 150, -1])(
  'a sort under LIMIT %i holds small results of large rows',
  { tags: 'extended' },
  (limit) => {
    const script = `${JOBS} UPDATE jobs SET body = printf('%.20000c', 'x') WHERE id % 2`;
    const db = connect(script);
    Object.assign(db.context, { limits: { ...db.context.limits, memoryBytesMax: 100_000 } });
    const text = `SELECT length(body) FROM jobs ORDER BY -id LIMIT ${limit}`;
    expect(db.run(text).rows).toEqual(new Sqlite(script).rows(text));
  },
);
