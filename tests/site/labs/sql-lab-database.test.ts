// The SQL lab on the reader's own database: loading, index advice, trials and replays.

import { describe, expect, test } from 'vitest';
import { utf8 } from '../../../engine/index.ts';
import { Fold } from '../../../engine/trace/fold.ts';
import { checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { type LabAction, type OpenAction, runAction } from '../../../src/labs/sql/actions.ts';
import { excerptOf, statusOf, suggestionsOf, verdictOf } from '../../../src/labs/sql/advice.ts';
import { type FileContents, readFiles } from '../../../src/labs/sql/files.ts';
import { CLUSTER_BYTES_MAX, STORE_BYTES_MAX } from '../../../src/labs/sql/limits.ts';
import { openDatabaseFile } from '../../../src/labs/sql/run/database-file.ts';
import { Simulator } from '../../../src/labs/sql/run/simulator.ts';
import { Recording, sqlLab } from '../../../src/labs/sql/scenario.ts';
import type { LabState } from '../../../src/labs/sql/state.ts';
import { firstMisestimate } from '../../../src/systems/sql/misestimate.ts';

const scriptWith = (rows: number) => `
  CREATE TABLE orders (id INTEGER PRIMARY KEY AUTOINCREMENT, buyer INT, total NUMERIC, extra);
  WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${rows})
    INSERT INTO orders SELECT i, i % 20, i, 1.0 FROM n;
  CREATE VIEW large AS SELECT * FROM orders WHERE total = 100;
  CREATE TRIGGER audit AFTER INSERT ON orders BEGIN SELECT 1; END;`;
const ON_CLUSTER: OpenAction = { do: 'open', name: 'app.db', checksum: 1, timeMs: 0 };
const FILES = new Map<number, FileContents>([
  [1, { database: new Blob([scriptWith(100)]) }],
  [3, utf8('item;units\na;1.500\n')],
  [4, Buffer.from('name\nZoë\n', 'latin1')],
]);

describe('on the cluster', { shuffle: false }, () => testSession(ON_CLUSTER));
describe('on one store', { shuffle: false }, () => testSession({ ...ON_CLUSTER, isOnStore: true }));

/** Defines tests that extend one history in order. */
function testSession(open: OpenAction): void {
  const recording = new Recording([]);
  const scenario = sqlLab(recording);
  const simulator = new Simulator(FILES);
  const actions: LabAction[] = [];

  async function act(action: LabAction): Promise<LabState> {
    actions.push(action);
    recording.add(actions, (await simulator.run(actions)).events);
    const { entries } = run(scenario, { ...scriptOf(scenario), actions });
    return new Fold(scenario.initial, scenario.project, entries).at(entries.length);
  }
  async function tryIndex(text: string): Promise<string> {
    const { problem, trial, cost } = (await act({ do: 'try', text })).tuning!;
    return problem ?? verdictOf(trial!, cost);
  }
  const rowsOf = async (action: LabAction) => (await act(action)).statements.at(-1)?.outcome?.rows;

  test('the file replaces the sample, and its warnings name what was skipped', async () => {
    const { schema, warnings, lookups } = await act(open);
    expect(lookups[0]?.text).toBe('SELECT * FROM orders WHERE buyer = 1');
    expect(schema).toMatchObject([{ name: 'orders', rowCount: 100 }, { name: 'large' }]);
    expect(warnings).toEqual([expect.stringContaining('audit')]);
    expect(await rowsOf(runAction('SELECT extra FROM large'))).toEqual([['1.0']]);
  });

  test('advice that cannot save many keys is omitted, and an index that helps is a success', async () => {
    const tuningOf = async (text: string) => (await act(runAction(text))).tuning;
    expect(statusOf(await tuningOf('SELECT * FROM orders WHERE total > 10'))).toBeUndefined();
    await tuningOf(`CREATE TABLE buyers (code INT, name TEXT); INSERT INTO buyers VALUES (7, 'a')`);
    const join = await tuningOf(
      "SELECT * FROM orders o JOIN buyers b ON b.code = o.buyer WHERE o.total = 7 AND b.name = 'a'",
    );
    expect(statusOf(join)).toBe('missing');
    expect(suggestionsOf(join)).toEqual([expect.stringContaining('ON orders')]);
    const { tuning } = await act({ do: 'try', text: suggestionsOf(join)[0]! });
    expect(statusOf(tuning)).toBe('helped');
    expect(tuning?.advice).toEqual([]);
    await tuningOf(`${tuning?.trial?.undo}; DROP TABLE buyers`);
  });

  test('the advice marks the condition in the most expensive statement', async () => {
    const { text, advice } = (
      await act(runAction('SELECT 1; SELECT * FROM orders WHERE buyer = 7; SELECT 2'))
    ).tuning!;
    expect(excerptOf(text, advice[0]!)).toContainEqual({ text: 'buyer = 7', isMarked: true });
    expect(await tryIndex('CREATE INDEX a ON orders (total)')).toMatch(
      /does not use.*still reads 100/,
    );
    expect(await tryIndex('CREATE INDEX a ON orders (buyer)')).toContain('already exists');
    expect(await tryIndex('CREATE INDEX b ON orders (byer)')).toContain('byer');
    expect(await tryIndex('DELETE FROM orders')).toContain('CREATE INDEX name');
    expect(await tryIndex(advice[0]!.createIndex!)).toContain('reads 10 keys instead of 100');
  });

  test('an index that most rows match is ignored', async () => {
    const { tuning } = await act(runAction('ANALYZE; SELECT * FROM orders WHERE total > 0'));
    expect(tuning?.cost.keysRead).toBe(100);
  });

  test('a wrong estimate comes with ANALYZE, but only while the statistics are stale', async () => {
    const latestOf = async (text: string) => (await act(runAction(text))).statements.at(-1)!;
    const query = 'SELECT count(*) FROM jobs WHERE state = 2';
    const fresh = await latestOf(`CREATE TABLE jobs AS SELECT 1 AS state FROM orders, large, (
      VALUES (1), (2)); ANALYZE; ${query}`);
    expect([firstMisestimate(fresh.plan!), fresh.analyzeSql]).toEqual([undefined, undefined]);
    const stale = await latestOf(`UPDATE Jobs SET state = 2; ${query}`);
    expect(firstMisestimate(stale.plan!)).toMatchObject({ estimated: 1, actual: 200 });
    expect(stale.analyzeSql).toBe('ANALYZE jobs;');
    const fixed = await latestOf(`${stale.analyzeSql} ${query}`);
    expect([firstMisestimate(fixed.plan!), fixed.analyzeSql]).toEqual([undefined, undefined]);
    const change = await latestOf('EXPLAIN ANALYZE DELETE FROM jobs WHERE state = 2');
    expect(change.analyzeSql).toBeUndefined();
    await latestOf('DROP TABLE jobs');
  });

  test('an index that reads more keys is reported as worse', async () => {
    // The statistics miss these values, so the planner expects the index to match few rows.
    await act(runAction('UPDATE orders SET total = -total; SELECT * FROM orders WHERE total < 0'));
    expect(await tryIndex('DROP INDEX a')).toContain('reads 100 keys instead of 200');
    expect(await tryIndex('CREATE INDEX a ON orders (total)')).toContain('makes it worse');
  });

  test('a trial does not repeat a change', async () => {
    await act(runAction('UPDATE orders SET extra = extra + 1 WHERE total = -5'));
    expect(await tryIndex('DROP INDEX a')).toContain('reads 100 keys instead of 2');
    expect(await rowsOf(runAction('SELECT max(extra) FROM orders'))).toEqual([['2.0']]);
    await act(runAction('BEGIN; SELECT * FROM orders', 'B'));
    expect(await tryIndex('CREATE INDEX a ON orders (total)')).toContain('open transaction');
  });

  test('an ambiguous number in a CSV file stops the import, and a decimal mark settles it', async () => {
    const action = { do: 'import', table: 'stock', checksum: 3 } as const;
    expect((await act(action)).notice).toContain('set Decimal mark to Comma');
    expect(await rowsOf({ ...action, decimal: ',' })).toEqual([["'a'", '1500']]);
  });

  test('a rejected CSV file can be imported again, and replaces only its own table', async () => {
    const { notice, imported } = await act({ do: 'import', table: 'people', checksum: 4 });
    expect(notice).toContain('set Encoding to Windows-1252');
    const again = { ...imported!, encoding: 'windows-1251' };
    await act(runAction('CREATE TABLE people (id INTEGER)'));
    expect((await act({ ...again, decimal: ',' })).notice).toContain('already exists');
    await act(runAction('DROP TABLE people'));
    expect(await rowsOf({ ...(await act(again)).imported!, encoding: 'windows-1252' })).toEqual([
      ["'Zoë'"],
    ]);
  });

  test('a replay has the same time, random numbers and events', { tags: 'extended' }, async () => {
    const action = { ...runAction("SELECT date('now'), random()"), timeMs: Date.UTC(2030, 0, 2) };
    expect((await rowsOf(action))?.[0]?.[0]).toBe("'2030-01-02'");
    expect(await new Simulator(FILES).run(actions)).toEqual(await simulator.run(actions));
    checkRewind(scenario, { ...scriptOf(scenario), actions });
  });

  test('a link without the file asks for it, and runs nothing', { tags: 'extended' }, async () => {
    await act({ ...open, checksum: 2 });
    expect(await act(runAction('SELECT 1'))).toMatchObject({
      notice: expect.stringContaining(open.name),
      statements: [],
    });
  });
}

test('a database that is too large is rejected before it loads', { tags: 'extended' }, async () => {
  const large = new File(['SQLite format 3\0'], 'app.db');
  Object.defineProperty(large, 'size', { value: STORE_BYTES_MAX + 1 });
  await expect(readFiles([large], [])).rejects.toThrow('larger than 200 MB');
  for (const [contents, message] of [
    [new Uint8Array(CLUSTER_BYTES_MAX + 1), '10,000,001 bytes'],
    [scriptWith(100_001), '100,001 rows, and the limit for the cluster is 100,000'],
  ] as const)
    await expect(openDatabaseFile({ database: new Blob([contents]) }, ON_CLUSTER)).rejects.toThrow(
      message,
    );
});

test.each([
  ['History', 'SQLite format 3\0', 'open'],
  ['dump.txt', 'PRAGMA foreign_keys=OFF;', 'open'],
  ['people.txt', 'name,age', 'import'],
  ['tasks.csv', 'CREATE DATE,name', 'import'],
])('the kind of %s is recognized', async (name, text, verb) => {
  expect((await readFiles([new File([text], name)], [])).action.do).toBe(verb);
});
