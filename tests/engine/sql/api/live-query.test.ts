// Live queries: what wakes them, what does not, and that no update is missed.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Database } from '../../../../engine/api/database.ts';
import { Random, SimulatedCluster, TICKS_PER_MS } from '../../../../engine/index.ts';
import { driverOf } from '../../../../engine/sql/database.ts';
import { type ResultRow, type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { BACKENDS, type BackendName, nextTick, openEmpty } from '../../api/backends.ts';
import { POLL_OPTIONS } from '../../api/subscriber.ts';

const SCHEMA = `
  CREATE TABLE teams (id INTEGER PRIMARY KEY, name TEXT);
  CREATE TABLE users (id INTEGER PRIMARY KEY, team INTEGER, points INTEGER);
  INSERT INTO teams VALUES ${Array.from({ length: 80 }, (_, i) => `(${i}, 't${i}')`)};
  INSERT INTO users VALUES ${Array.from({ length: 40 }, (_, i) => `(${i}, ${2 * i}, 10)`)}`;
const JOIN = 'SELECT name FROM users JOIN teams ON teams.id = team';
const TOTAL = 'SELECT sum(points) AS total FROM users';

async function openTeams(backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql.exec(SCHEMA);
  return { db, sql };
}

function follow(sql: SqlDatabase, text: string) {
  const results: ResultRow[][] = [];
  const errors: unknown[] = [];
  const onError = (error: unknown) => errors.push(error);
  const unsubscribe = sql.subscribe(text, (rows) => results.push(rows), { onError });
  onTestFinished(unsubscribe);
  const sees = (rows: unknown) => expect.poll(() => results.at(-1), POLL_OPTIONS).toEqual(rows);
  const isCurrent = async () => sees(await Array.fromAsync(sql.stream(text)));
  return { results, errors, unsubscribe, sees, isCurrent };
}

async function ticks(): Promise<void> {
  for (let i = 0; i < 50; i++) await nextTick();
}

/** Runs concurrent random writes, and checks that each query catches up after every round. */
async function checkRounds(sql: SqlDatabase, rounds: number, fault?: (round: number) => unknown) {
  const random = new Random(rounds);
  const total = follow(sql, TOTAL);
  const queries = [
    JOIN,
    `${JOIN} WHERE users.id = 1`,
    'SELECT * FROM users ORDER BY id LIMIT 2',
    'SELECT * FROM users WHERE id < 4 ORDER BY id DESC LIMIT 2',
    'SELECT name FROM teams WHERE id = (SELECT team FROM users ORDER BY points, id LIMIT 1)',
  ].map((text) => follow(sql, text));
  const write = () =>
    random.pick([
      `UPDATE users SET team = ${random.below(80)} WHERE id = ${random.below(4)}`,
      `UPDATE teams SET name = 'n${random.u32()}' WHERE id = (SELECT team FROM users WHERE id = 1)`,
      `UPDATE teams SET name = 'n${random.u32()}' WHERE id = ${random.below(80)}`,
      `BEGIN; UPDATE users SET points = points - 1 WHERE id = ${random.below(4)};
       UPDATE users SET points = points + 1 WHERE id = ${random.below(40)}; COMMIT`,
    ]);
  for (let round = 0; round < rounds; round++) {
    await Promise.all([sql.exec(write()), sql.exec(`${write()}; ${write()}`), fault?.(round)]);
    for (const query of queries) await query.isCurrent();
  }
  expect(total.results).toEqual([[{ total: 400 }]]);
  expect(queries.flatMap(({ errors }) => errors)).toEqual([]);
}

describe.each(BACKENDS)('on the %s backend', (backend) => {
  test('no update is missed under concurrent writes', async () => {
    await checkRounds((await openTeams(backend)).sql, sampleSize(3, 150));
  });

  test('a write during the first delivery to a newly read row arrives', async () => {
    const { sql } = await openTeams(backend);
    const names: unknown[] = [];
    const listener = async ([row]: ResultRow[]) => {
      names.push(row?.name);
      if (row?.name === 't2') await sql`UPDATE users SET team = 5 WHERE id = 1`;
      if (row?.name === 't5') await sql`UPDATE teams SET name = 'new' WHERE id = 5`;
    };
    onTestFinished(sql.subscribe(`${JOIN} WHERE users.id = ?`, [1], listener));
    await expect.poll(() => names, POLL_OPTIONS).toEqual(['t2', 't5', 'new']);
  });
});

test('no update is missed when each coordinator, and so the leader, fails', async () => {
  const cluster = new SimulatedCluster({ seed: 1 });
  const db = cluster.open('utf8');
  onTestFinished(() => db.close());
  const sql = sqlDatabase(db);
  await sql.exec(SCHEMA);
  await checkRounds(sql, sampleSize(3, 30), (round) => {
    if (round > 0) cluster.act({ do: 'restart', node: 1 + ((round - 1) % 3) });
    cluster.act({ do: 'run', ticks: 5 * TICKS_PER_MS });
    cluster.act({ do: 'crash', node: 1 + (round % 3) });
  });
});

test('closing is silent, and does not wait for a cluster that is down', async () => {
  const cluster = new SimulatedCluster({ seed: 1 });
  const db = cluster.open('utf8');
  for (const node of [1, 2, 3]) cluster.act({ do: 'crash', node });
  const live = follow(sqlDatabase(db), TOTAL);
  const { nowTicks } = cluster.world;
  await db.close();
  expect([cluster.world.nowTicks, live.errors]).toEqual([nowTicks, []]);
});

test('other writes do not run the query, and unchanged rows keep their objects', async () => {
  const { sql } = await openTeams();
  const read = vi.spyOn(driverOf(sql), 'read');
  const live = follow(sql, 'SELECT points FROM users WHERE id < 2');
  await expect.poll(() => read.mock.calls.length, POLL_OPTIONS).toBe(2);
  await sql.exec('UPDATE users SET points = 0 WHERE id = 30; DELETE FROM teams');
  await ticks();
  expect(read).toHaveBeenCalledTimes(2);
  await sql`UPDATE users SET points = 1 WHERE id = 0`;
  await live.sees([{ points: 1 }, { points: 10 }]);
  expect(live.results[1]?.[1]).toBe(live.results[0]?.[1]);
  live.unsubscribe();
  await sql`DELETE FROM users`;
  await ticks();
  expect(live.results).toHaveLength(2);
});

test('a query follows its view and its table through schema changes', async () => {
  const { sql } = await openTeams();
  const live = follow(sql, 'SELECT * FROM v');
  await expect
    .poll(() => live.errors, POLL_OPTIONS)
    .toMatchObject([{ code: 'FERRIS_SQL_INVALID' }]);
  for (const change of [
    'CREATE VIEW v AS SELECT * FROM users WHERE team = 2',
    'ALTER TABLE users ADD COLUMN age INTEGER DEFAULT 3',
    'CREATE INDEX by_team ON users (team); UPDATE users SET team = 2 WHERE id = 9',
    'BEGIN; DROP VIEW v; CREATE VIEW v AS SELECT name FROM teams LIMIT 1; COMMIT',
  ]) {
    await sql.exec(change);
    await live.isCurrent();
  }
  expect(live.errors).toHaveLength(1);
});

test('many lookups need few watches, and random lookups do not repeat forever', {
  tags: 'extended',
}, async () => {
  const { db, sql } = await openTeams();
  const watch = vi.spyOn(Database.backendOf(db), 'watchRange');
  const ids = Array.from({ length: 1500 }, (_, i) => 100 + 2 * i);
  await sql.exec(`INSERT INTO users VALUES ${ids.map((id) => `(${id}, ${id}, 0)`)}`);
  const live = follow(sql, 'SELECT count(name) AS n FROM users LEFT JOIN teams ON teams.id = team');
  await live.sees([{ n: 40 }]);
  expect(watch.mock.calls.length).toBeLessThanOrEqual(33);
  await sql`INSERT INTO teams VALUES (1000, 'late')`;
  await live.sees([{ n: 41 }]);
  live.unsubscribe();

  const read = vi.spyOn(driverOf(sql), 'read');
  await follow(sql, 'SELECT * FROM teams WHERE id = (SELECT random())').sees([]);
  await ticks();
  expect(read.mock.calls.length).toBeLessThanOrEqual(3);
});

test('bad arguments throw, and a result over the memory limit ends the subscription', async () => {
  const { db, sql } = await openTeams();
  expect(() => sql.subscribe('DELETE FROM users', () => {})).toThrow('must be a SELECT');
  expect(() => sql.subscribe('SELECT ?', () => {})).toThrow('FERRIS_INVALID_ARGUMENT');
  expect(() => sql.subscribe(TOTAL, [], null as never)).toThrow('listener must be a function');
  const small = sqlDatabase(db, { limits: { memoryBytesMax: 20_000 } });
  const live = follow(small, 'SELECT * FROM users, teams');
  await expect.poll(() => live.errors, POLL_OPTIONS).toMatchObject([{ code: 'FERRIS_TOO_LARGE' }]);
  await sql`DELETE FROM users`;
  await ticks();
  expect(live.results).toEqual([]);
});
