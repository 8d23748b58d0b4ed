// Tests what a comparison with SQLite cannot: the environment, limits, messages and exact bits.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import * as elementary from '../../../../engine/sql/values/elementary.ts';
import { connect } from '../query/connect.ts';

test('a statement reads the clock once, and a cached plan reads it again', () => {
  let timeMs = Date.UTC(2024, 1, 28, 23);
  const now = (): number => (timeMs += 86_400_000);
  const connection = connect('', { env: { now, random: () => 0, utcOffsetMs: () => 7_200_000 } });
  const sql = `SELECT CURRENT_DATE, CURRENT_TIME, datetime('now', 'localtime'), time('12:00', 'utc')`;
  expect(connection.run(sql).rows).toEqual([
    ['2024-02-29', '23:00:00', '2024-03-01 01:00:00', '10:00:00'],
  ]);
  expect(connection.run(sql).rows[0]![0]).toBe('2024-03-01');
});

test('random values differ between rows, and repeat with the seed', () => {
  const sql = `SELECT random(), hex(randomblob(8)) FROM json_each('[1, 2, 3]')`;
  const { rows } = connect('').run(sql);
  expect(new Set(rows.flat()).size).toBe(6);
  expect(connect('').run(sql).rows).toEqual(rows);
});

test('last_insert_rowid() and changes() describe the previous change', () => {
  const connection = connect(
    'CREATE TABLE t (id INTEGER PRIMARY KEY); INSERT INTO t VALUES (5), (9)',
  );
  expect(connection.run('SELECT last_insert_rowid(), changes()').rows).toEqual([[9n, 2n]]);
});

test('an index cannot depend on the clock, the time zone or randomness', () => {
  const connection = connect(`CREATE TABLE t (a TEXT); CREATE INDEX days ON t (date(a));
    INSERT INTO t VALUES ('2024-01-01 10:00')`);
  for (const sql of [
    'CREATE INDEX i ON t (a + random())',
    'CREATE INDEX i ON t (a) WHERE a < CURRENT_DATE',
    `CREATE INDEX i ON t (date(a, 'localtime'))`,
    `INSERT INTO t VALUES ('now')`,
  ]) {
    expect(() => connection.run(sql)).toThrow('non-deterministic');
  }
});

test('nested JSON calls evaluate each argument once', () => {
  let calls = 0;
  const connection = connect('', { env: { now: () => 0, random: () => calls++ } });
  const [open, close] = ['json_extract(json_array(coalesce(iif(1, ', `), 0)), '$[0]')`];
  const sql = `SELECT ${open.repeat(8)}json_array(hex(randomblob(1)))${close.repeat(8)}`;
  expect(connection.run(sql).rows).toEqual([['["00"]']]);
  expect(calls).toBe(1);
});

test.each([
  ['now()', /support the function now\(\); use datetime\('now'\) \(line 1, column 8\)$/],
  ['constructor()', /support the function constructor/],
  [`jsonb_extract('1', '$')`, /use json_extract/],
  [`json(X'1331')`, /support JSONB/],
  [`json('{a: 1}')`, /JSON5/],
  [`json(format('%.1001c%.1001c', '[', ']'))`, /FERRIS_SQL_INVALID.*1000 levels/],
  [`json_set('{}', '$' || replace(format('%9999s'), ' ', '.a'), 1)`, /too deep/],
  [`datetime(1700000000, 'localtime')`, /put 'unixepoch' first/],
  [`format(format('%60000s'))`, /FERRIS_TOO_LARGE/],
  [`json(format('[%.1000001c]', ','))`, /FERRIS_TOO_LARGE/],
  ['zeroblob(1e12)', /FERRIS_TOO_LARGE/],
  ['randomblob(1e12)', /FERRIS_TOO_LARGE/],
  [`format('%2000000000d', 1)`, /FERRIS_TOO_LARGE/],
  [`format('%.*f', 2000000000, 1)`, /FERRIS_TOO_LARGE/],
])('%s is rejected', (expression, message) => {
  expect(() => connect('').run(`SELECT ${expression}`)).toThrow(message);
});

test('a power or logarithm that a REAL can hold is exact', () => {
  for (let power = -22; power <= 23; power++) {
    expect(elementary.pow(10, power)).toBe(Number(`1e${power}`));
    expect(elementary.log10(Number(`1e${power}`))).toBe(power);
    expect(elementary.log2(elementary.pow(2, 40 * power))).toBe(40 * power);
    expect(elementary.pow(power * power, 0.5)).toBe(Math.abs(power));
  }
});

test('the elementary functions differ from the platform only in the last bits', () => {
  const random = new Random(1);
  const next = (): number => (random.u32() / 2 ** 31 - 1) * 2 ** random.between(-35, 9);
  for (const [name, compute] of Object.entries(elementary)) {
    const reference = Math[(name === 'ln' ? 'log' : name) as 'pow'];
    for (let count = 0; count < 200; count++) {
      const [x, y] = [next(), next()];
      const [actual, expected] = [compute(x, y), reference(x, y)];
      if (Object.is(actual, expected)) continue;
      expect(Math.abs(actual / expected - 1), `${name}(${x}, ${y})`).toBeLessThan(1e-15);
    }
  }
});
