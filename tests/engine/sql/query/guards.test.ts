// A condition protects the expressions after it from rows on which they would fail, in every plan.

import { describe, expect, test } from 'vitest';
import { Sqlite } from '../../../support/sqlite.ts';
import { oneIn } from '../../../support/tiers.ts';
import { CountingDatabase } from './best-plan.ts';
import { fill } from './connect.ts';

const TABLES = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, code INT, plain INT);
  CREATE INDEX by_code ON users (code);
  CREATE VIEW people AS SELECT * FROM users;
  CREATE TABLE kinds (id INTEGER PRIMARY KEY, format TEXT);
  INSERT INTO kinds VALUES (1, 'json'), (2, 'text'), (3, 'json');
  CREATE TABLE events (id INTEGER PRIMARY KEY, kind INT, code INT, is_json INT, body TEXT);
  CREATE INDEX by_kind ON events (kind);
  ${fill('users', 200, 'i, 2 * i, i')}
  ${fill('events', 90, "i, 1 + i % 3, i % 50, nullif(i % 3 <> 1, 0), iif(i % 3 = 1, 'words', json_object('user', i % 40))")}`;
const USER = "e.body ->> 'user'";
const GUARDS = [
  'json_valid(e.body)',
  'e.is_json',
  "e.kind IN (SELECT id FROM kinds WHERE format = 'json')",
  "EXISTS (SELECT 1 FROM kinds WHERE id = e.kind AND format = 'json')",
];
const LINKS = [
  `GUARD AND u.id = ${USER}`,
  `GUARD AND u.plain = ${USER}`,
  `GUARD AND u.code IS ${USER}`,
  `GUARD AND u.plain IS ${USER}`,
  `GUARD AND u.id BETWEEN ${USER} AND ${USER} + 1`,
  `GUARD AND u.id IN (SELECT value FROM json_each(e.body))`,
  `u.code = e.code OR (GUARD AND u.id = ${USER})`,
  `u.id = e.code OR (GUARD AND u.id = ${USER})`,
  `(GUARD AND u.id IN (2, ${USER})) OR u.code = e.code`,
];
const QUERIES = [
  `events e WHERE GUARD AND ${USER} = 3`,
  `events e WHERE e.code = 4 OR (GUARD AND ${USER} = 3)`,
  `users u RIGHT JOIN events e ON GUARD AND u.id = ${USER}`,
  `events e LEFT JOIN people u ON GUARD AND u.id = ${USER} WHERE e.id < 3`,
  `events e WHERE EXISTS (SELECT 1 FROM people u WHERE GUARD AND u.id = ${USER})`,
  ...LINKS.flatMap((link) => [
    `events e CROSS JOIN users u ON ${link}`,
    `events e LEFT JOIN users u ON ${link}`,
    `events e WHERE EXISTS (SELECT 1 FROM users u WHERE ${link})`,
  ]),
];

describe.for(['', 'ANALYZE'])('after "%s"', (script) => {
  const db = new CountingDatabase(TABLES + script);
  // The guarded rows hold NULL here, so SQLite's answer does not depend on its plan.
  const sqlite = new Sqlite(`${TABLES} UPDATE events SET body = NULL WHERE kind = 2`);
  const count = (from: string) => db.run(`SELECT count(*), sum(e.id) FROM ${from}`, []);
  const expected = (from: string) => sqlite.rows(`SELECT count(*), sum(e.id) FROM ${from}`);

  test.for(oneIn(4, QUERIES))('%s', (query) => {
    for (const guard of GUARDS) {
      const from = query.replace('GUARD', guard);
      expect(count(from).rows, guard).toEqual(expected(from));
    }
    expect(() => count(query.replace('GUARD', 'e.id > 0'))).toThrow('malformed JSON');
  });

  test('a guarded lookup reads nothing for the rows that the guard excludes', () => {
    const link = `u.code = e.code OR (json_valid(body) AND u.id = ${USER})`;
    expect(count(`events e JOIN users u ON ${link}`).keys).toBeLessThan(400);
  });

  test.for([
    `events e LEFT JOIN users u ON u.plain + 0 < 0 AND u.id = ${USER}`,
    `events e LEFT JOIN users u ON (e.is_json OR u.id < 0) AND u.plain = ${USER}`,
    `events e JOIN users u ON u.code = e.code OR ((e.is_json OR u.id < 0) AND u.id = ${USER})`,
    // An index would apply the later condition first, so a scan must not fail either.
    `events e WHERE ${USER} = 3 AND kind IN (1, 3)`,
    `events e WHERE (${USER} = 3 AND kind = 1) OR kind = 3`,
    `events e WHERE (SELECT ${USER}) = 3 AND json_valid(body)`,
  ])('%s', (from) => {
    expect(count(from).rows).toEqual(expected(from));
  });

  test('a guard protects a parameter, also in a change', () => {
    const where = "WHERE json_valid(?1) AND id = ?1 ->> 'id'";
    expect(db.run(`SELECT id FROM users ${where}`, ['{"id":7}']).rows).toEqual([[7n]]);
    for (const start of ['SELECT id FROM users', 'SELECT id FROM people', 'DELETE FROM users'])
      expect(db.run(`${start} ${where}`, ['{'])).toMatchObject({ rows: [], keys: 0 });
  });

  test('a guard protects the inner table of a hash join, which may be read first', () => {
    const text = `SELECT 1 FROM users u CROSS JOIN (SELECT id FROM kinds LIMIT 3) k ON k.id = u.plain
      WHERE json_valid(?1) AND k.id = ?1 ->> 'id'`;
    expect(db.run(text, ['{']).rows).toEqual([]);
  });

  test('a function is not moved ahead of IN', () => {
    const text = `SELECT 1 FROM events e WHERE +${GUARDS[2]} AND ${USER} = 3`;
    expect(db.planOf(text, [])).toMatch(/Filter .*SubPlan.* AND .*body/);
  });
});
