// The SQL lab on the reader's own database: loading, index advice, trials and replays.

import { describe, expect, test } from 'vitest';
import { Fold, utf8 } from '../../../engine/index.ts';
import type { SqliteSource } from '../../../engine/sql/transfer/load/source.ts';
import { checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { DATABASE_BYTES_MAX, type LabAction, runAction } from '../../../src/labs/sql/actions.ts';
import { excerptOf, verdictOf } from '../../../src/labs/sql/advice.ts';
import { readFiles } from '../../../src/labs/sql/files.ts';
import { openDatabaseFile } from '../../../src/labs/sql/run/database-file.ts';
import { Simulator } from '../../../src/labs/sql/run/simulator.ts';
import { Recording, sqlLab } from '../../../src/labs/sql/scenario.ts';
import type { LabState } from '../../../src/labs/sql/state.ts';

const scriptWith = (rows: number) => `
  CREATE TABLE orders (id INTEGER PRIMARY KEY AUTOINCREMENT, buyer INT, total NUMERIC, extra);
  WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${rows})
    INSERT INTO orders SELECT i, i % 20, i, 1.0 FROM n;
  CREATE VIEW large AS SELECT * FROM orders WHERE total = 100;
  CREATE TRIGGER audit AFTER INSERT ON orders BEGIN SELECT 1; END;`;
const OPEN: LabAction = { do: 'open', name: 'app.db', checksum: 1, timeMs: 0 };
const FILES = new Map<number, Uint8Array | SqliteSource>([
  [1, await openDatabaseFile(utf8(scriptWith(100)))],
  [3, utf8('item;units\na;1.500\n')],
  [4, Buffer.from('name\nZoë\n', 'latin1')],
]);

describe('one session', { shuffle: false }, () => {
  const recording = new Recording([]);
  const scenario = sqlLab(recording);
  const simulator = new Simulator(FILES);
  const actions: LabAction[] = [];

  function act(action: LabAction): LabState {
    actions.push(action);
    recording.add(actions, simulator.run(actions));
    const { entries } = run(scenario, { ...scriptOf(scenario), actions });
    return new Fold(scenario.initial, scenario.project, entries).at(entries.length);
  }
  function tryIndex(text: string): string {
    const { problem, trial, cost } = act({ do: 'try', text }).tuning!;
    return problem ?? verdictOf(trial!, cost);
  }
  const rowsOf = (action: LabAction) => act(action).statements.at(-1)?.outcome?.rows;

  test('the file replaces the sample, and its warnings name what was skipped', () => {
    const { schema, warnings } = act(OPEN);
    expect(schema).toMatchObject([{ name: 'orders', rowCount: 100 }, { name: 'large' }]);
    expect(warnings).toEqual([expect.stringContaining('audit')]);
    expect(rowsOf(runAction('SELECT extra FROM large'))).toEqual([['1.0']]);
  });

  test('the advice marks the condition in the most expensive statement', () => {
    const { text, advice } = act(
      runAction('SELECT 1; SELECT * FROM orders WHERE buyer = 7; SELECT 2'),
    ).tuning!;
    expect(excerptOf(text, advice[0]!)).toContainEqual({ text: 'buyer = 7', isMarked: true });
    expect(tryIndex('CREATE INDEX a ON orders (total)')).toMatch(/does not use.*still reads 100/);
    expect(tryIndex('CREATE INDEX a ON orders (buyer)')).toContain('already exists');
    expect(tryIndex('CREATE INDEX b ON orders (byer)')).toContain('byer');
    expect(tryIndex('DELETE FROM orders')).toContain('CREATE INDEX name');
    expect(tryIndex(advice[0]!.createIndex!)).toContain('reads 10 keys instead of 100');
  });

  test('an index that reads more keys is reported as worse', () => {
    act(runAction('SELECT * FROM orders WHERE total > 0'));
    expect(tryIndex('DROP INDEX a')).toContain('reads 100 keys instead of 200');
    expect(tryIndex('CREATE INDEX a ON orders (total)')).toContain('makes it worse');
  });

  test('a trial does not repeat a change', () => {
    act(runAction('UPDATE orders SET extra = extra + 1 WHERE total = 5'));
    expect(tryIndex('DROP INDEX a')).toContain('reads 100 keys instead of 2');
    expect(rowsOf(runAction('SELECT max(extra) FROM orders'))).toEqual([['2.0']]);
    act(runAction('BEGIN; SELECT * FROM orders', 'B'));
    expect(tryIndex('CREATE INDEX a ON orders (total)')).toContain('open transaction');
  });

  test('an ambiguous number in a CSV file is reported, and a decimal mark settles it', () => {
    const action = { do: 'import', table: 'stock', checksum: 3 } as const;
    expect(act(action).warnings).toEqual([expect.stringContaining('set Decimal mark to Comma')]);
    expect(rowsOf({ ...action, decimal: ',' })).toEqual([["'a'", '1500']]);
  });

  test('a rejected CSV file can be imported again, and replaces only its own table', () => {
    const { notice, imported } = act({ do: 'import', table: 'people', checksum: 4 });
    expect(notice).toContain('set Encoding to Windows-1252');
    const again = { ...imported!, encoding: 'windows-1251' };
    act(runAction('CREATE TABLE people (id INTEGER)'));
    expect(act({ ...again, decimal: ',' }).notice).toContain('already exists');
    act(runAction('DROP TABLE people'));
    expect(rowsOf({ ...act(again).imported!, encoding: 'windows-1252' })).toEqual([["'Zoë'"]]);
  });

  test('a replay has the same time, random numbers and events', () => {
    const action = { ...runAction("SELECT date('now'), random()"), timeMs: Date.UTC(2030, 0, 2) };
    expect(rowsOf(action)?.[0]?.[0]).toBe("'2030-01-02'");
    expect(new Simulator(FILES).run(actions)).toEqual(simulator.run(actions));
    checkRewind(scenario, { ...scriptOf(scenario), actions });
  });

  test('a link without the file asks for it, and runs nothing', () => {
    act({ ...OPEN, checksum: 2 });
    expect(act(runAction('SELECT 1'))).toMatchObject({ missing: { checksum: 2 }, statements: [] });
  });
});

test('a database that is too large is rejected before it loads', async () => {
  const large = new File([new Uint8Array(DATABASE_BYTES_MAX + 1)], 'app.db');
  await expect(readFiles([large], [])).rejects.toThrow('larger than 10 MB');
  await expect(openDatabaseFile(utf8(scriptWith(100_001)))).rejects.toThrow('100,001 rows');
});

test.each([
  ['History', 'SQLite format 3\0', 'open'],
  ['dump.txt', 'PRAGMA foreign_keys=OFF;', 'open'],
  ['people.txt', 'name,age', 'import'],
  ['tasks.csv', 'CREATE DATE,name', 'import'],
])('the kind of %s is recognized', async (name, text, verb) => {
  expect((await readFiles([new File([text], name)], [])).action.do).toBe(verb);
});
