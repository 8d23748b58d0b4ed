// The chapter on VACUUM: its figures, its exercise and its SQL editor.

import { gzipSync } from 'node:zlib';
import { type PGlite, protocol } from '@electric-sql/pglite';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import deletes from '../../../../content/recorded/vacuum/deletes.json' with { type: 'json' };
import designs from '../../../../content/recorded/vacuum/designs.json' with { type: 'json' };
import updates from '../../../../content/recorded/vacuum/updates.json' with { type: 'json' };
import { postgresFiles } from '../../../../src/build/postgres.mjs';
import { BEST, checkDesign } from '../../../../src/chapters/sql/vacuum/check.ts';
import { deletedRows } from '../../../../src/chapters/sql/vacuum/deletes-scenario.ts';
import { DESIGNS, JOB, LOGIN } from '../../../../src/chapters/sql/vacuum/designs.ts';
import { DIRECTORY, DOWNLOAD_MB } from '../../../../src/chapters/sql/vacuum/download.ts';
import type { Heap } from '../../../../src/chapters/sql/vacuum/heap.ts';
import { BLOATED, heapPage, UNHINDERED } from '../../../../src/chapters/sql/vacuum/scenario.ts';
import {
  DELETES,
  EXAMPLES,
  type Script,
  UPDATE,
  UPDATES,
} from '../../../../src/chapters/sql/vacuum/scripts.ts';
import { ROWS_MAX, Session, statementsIn } from '../../../../src/chapters/sql/vacuum/session.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import site from '../../../../src/package.json' with { type: 'json' };
import { completePaths, setupOf, startPostgres } from './vacuum/recorder.ts';

const actionsOf = (names: readonly string[]) => names.map((name) => ({ do: name }));
const heapAfter = (scenario: AnyScenario, ...names: string[]): Heap =>
  resultOfRun(scenario, actionsOf(names)).state.heap;

test('the recordings are of the current SQL and PGlite; if not, use npm run record', () => {
  const pglite = site.dependencies['@electric-sql/pglite'];
  expect(updates).toMatchObject({ pglite, setup: UPDATES.setup, statements: UPDATES.statements });
  expect(deletes).toMatchObject({ pglite, setup: DELETES.setup, statements: DELETES.statements });
  expect(designs).toMatchObject({ pglite, statements: [setupOf(DESIGNS.at(-1)!), LOGIN, JOB] });
  expect(DIRECTORY).toBe(`_postgres/${pglite}/`);
});

test.each<[string, AnyScenario, Script<string>]>([
  ['updates', heapPage, UPDATES],
  ['deletes', deletedRows, DELETES],
])('every allowed sequence of %s is recorded and narrated', (_, scenario, script) => {
  for (const path of completePaths(script))
    checkRewind(scenario, { ...scriptOf(scenario), actions: actionsOf(path) });
});

test('an action that a link has out of order changes nothing', () => {
  expect(heapAfter(heapPage, 'commit', 'update-many', 'vacuum')).toEqual(heapAfter(heapPage));
});

test('an old transaction multiplies the pages, and VACUUM has to wait for its end', () => {
  expect(UNHINDERED.pages).toBe(1);
  expect(BLOATED.pages).toBeGreaterThan(100);
  const held = ['update', 'begin', 'update-many', 'vacuum'];
  expect(heapAfter(heapPage, ...held).counts).toEqual({ live: 2, dead: 0, held: 1000 });
  expect(heapAfter(heapPage, ...held, 'commit', 'vacuum')).toMatchObject({
    pages: BLOATED.pages,
    counts: { live: 2, dead: 0, held: 0 },
  });
});

test('the caption that asks for a transaction suggests opening one', () => {
  const { state } = resultOfRun(heapPage, actionsOf(['update', 'update-many']));
  const suggested = heapPage.buttons(state).find(({ isSuggested }) => isSuggested);
  expect(suggested?.action).toEqual({ do: 'begin' });
});

test('the exercise has one solution', () => {
  expect(DESIGNS.filter((design) => checkDesign(design).verdict === 'right')).toEqual([BEST]);
  expect(BEST).toEqual({ fillfactor: 80, indexed: ['email'] });
});

test.each([
  ['SELECT 1; SELECT 2;\n', 2],
  [`SELECT ';', 'it''s;', E'\\';', ";"`, 1],
  ['SELECT 1 -- one; two\n/* three; */', 1],
  ['DO $a$ BEGIN PERFORM $$;$$; END $a$; VACUUM', 2],
  [' ; ', 0],
])('%j has %i statements', (text, count) => {
  expect(statementsIn(text)).toHaveLength(count);
});

test('the button states the size of the download', { tags: 'extended' }, () => {
  const sizes = [...postgresFiles().values()].map((read) => gzipSync(read()).length);
  expect(Math.round(sizes.reduce((a, b) => a + b) / 1e6)).toBe(DOWNLOAD_MB);
});

describe('the editor', { tags: 'extended' }, () => {
  let db: PGlite;
  let session: Session;
  const reset = () => session.run(`DROP TABLE IF EXISTS accounts; ${UPDATES.setup.join(';')}`);
  const last = async (sql: string) => (await session.run(sql)).outcomes.at(-1)!;
  const linesOf = async (sql: string) =>
    (await session.run(sql)).outcomes.flatMap(({ lines }) => lines);
  const drawn = async (): Promise<string[]> =>
    ((await session.inspect(0)) as Heap).page.versions.map((one) => `${one.text} ${one.status}`);
  beforeAll(async () => {
    db = await startPostgres();
    session = new Session(db, protocol.serialize);
  });
  afterAll(() => db.close());

  test('runs every example, and VACUUM after another statement', async () => {
    await reset();
    for (const sql of Object.values(EXAMPLES)) expect((await last(sql)).error).toBeUndefined();
    expect(await linesOf(`${UPDATE}; VACUUM accounts`)).toEqual(['UPDATE 1', 'VACUUM']);
    expect((await last('VACUUM VERBOSE accounts')).lines.join()).toContain('not yet removable');
  });

  // Rows 1 to 20 fill pages 0 and 1, and half of page 2. The drawing starts on page 1.
  test.each<[string, [page: number, items: number[]][]]>([
    [
      UPDATE,
      [
        [2, [5]],
        [0, [1]],
      ],
    ],
    [
      `BEGIN; ${UPDATE}; ROLLBACK`,
      [
        [2, [5]],
        [0, [1]],
      ],
    ],
    [
      `${UPDATE}; VACUUM accounts`,
      [
        [2, [5]],
        [0, []],
      ],
    ],
    ['INSERT INTO accounts VALUES (21)', [[2, [5]]]],
    [
      'INSERT INTO accounts VALUES (21); DELETE FROM accounts WHERE id = 2',
      [
        [0, [2]],
        [2, [5]],
      ],
    ],
    [
      'DELETE FROM accounts WHERE id IN (1, 9); VACUUM accounts',
      [
        [1, []],
        [0, []],
      ],
    ],
    [
      'INSERT INTO accounts VALUES (9) ON CONFLICT (id) DO UPDATE SET balance = 1',
      [
        [2, [5]],
        [1, [1]],
      ],
    ],
    [
      'DELETE FROM accounts WHERE id = 2; SELECT FROM accounts WHERE id = 9 FOR SHARE',
      [
        [0, [2]],
        [1, [1]],
      ],
    ],
    ['SELECT * FROM accounts', []],
    ['CREATE TEMP TABLE copy AS TABLE accounts; DROP TABLE copy', []],
    ['DELETE FROM accounts WHERE id > 16; VACUUM accounts', [[2, []]]],
    [
      'TRUNCATE accounts',
      [
        [1, []],
        [0, []],
        [2, []],
      ],
    ],
    [
      'DROP TABLE accounts',
      [
        [1, []],
        [0, []],
        [2, []],
      ],
    ],
  ])('follows %s', async (sql, expected) => {
    await reset();
    await session.run('INSERT INTO accounts SELECT generate_series(3, 20)');
    await session.survey(0);
    await session.run(sql);
    const survey = await session.survey(1);
    expect(survey?.changes.map(({ page, items }) => [page, items])).toEqual(expected);
  });

  test('follows a row to a page that the map of the file omits', async () => {
    await reset();
    await session.run('INSERT INTO accounts SELECT generate_series(3, 4800)');
    await session.survey(0);
    await session.run(UPDATE);
    expect((await session.survey(0))?.changes[0]?.page).toBe(600);
    expect(await session.inspect(600)).toMatchObject({ page: { versions: [{ text: 'Ada 101' }] } });
  });

  test('lists the tables, and locates an error in a later statement', async () => {
    await reset();
    const text = "CREATE TEMP TABLE notes (body text); ; SELECT '🦀', nope FROM accounts";
    expect((await last(text)).errorOffset).toBe(text.indexOf('nope'));
    expect((await session.survey(0))?.tables).toEqual({
      accounts: ['id', 'name', 'balance', 'notes'],
      notes: ['body'],
    });
  });

  test('draws an aborted version as dead, and a locked one as live', async () => {
    await reset();
    await session.run(`BEGIN; ${UPDATE}; ROLLBACK; SELECT * FROM accounts WHERE id = 2 FOR UPDATE`);
    expect(await drawn()).toEqual(['Ada 100 live', 'Bob 100 live', 'Ada 101 dead']);
  });

  test('draws an uncommitted update as pending, and the version that it replaces as live', async () => {
    await reset();
    expect((await last(`BEGIN; ${UPDATE}`)).isInTransaction).toBe(true);
    const uncommitted = ['Ada 100 live', 'Bob 100 live', 'Ada 101 pending'];
    expect(await drawn()).toEqual(uncommitted);
    const { oldXid, page, counts } = (await session.inspect(0)) as Heap;
    expect(oldXid).toBe(page.versions[2]?.xmin);
    expect(counts).toEqual({ live: 2, dead: 0, held: 0, pending: 1 });
    expect((await last("PREPARE TRANSACTION 'mine'")).isInTransaction).toBe(false);
    expect(await drawn()).toEqual(uncommitted);
    await session.run("COMMIT PREPARED 'mine'");
    expect(await drawn()).toEqual(['Ada 100 dead', 'Bob 100 live', 'Ada 101 live']);
  });

  test.each([
    ['numeric', ['0', '100', '-12.50', '0.00007', '100000000', '12345678901234567890.123', 'NULL']],
    ['bigint', ['-9007199254740993']],
    ['varchar', ['12']],
  ])('draws NULL, and a balance of type %s', async (type, values) => {
    await reset();
    await session.run(`TRUNCATE accounts; ALTER TABLE accounts ALTER balance TYPE ${type};
      INSERT INTO accounts VALUES ${values.map((value, id) => `(${id}, NULL, ${value})`)}`);
    expect(await drawn()).toEqual(values.map((value) => `NULL ${value} live`));
  });

  test('stops at an error, and recovers from a failed transaction', async () => {
    await reset();
    expect((await session.run(`BEGIN; SELEKT; ${UPDATE}`)).outcomes).toMatchObject([
      { lines: ['BEGIN'] },
      { error: expect.stringContaining('syntax error') },
    ]);
    expect(await session.inspect(0)).toContain('Run ROLLBACK');
    await session.run('ROLLBACK');
    expect(await session.inspect(0)).toMatchObject({ counts: { live: 2, dead: 0 } });
  });

  test('keeps the rows of every statement before an error', async () => {
    await reset();
    const { outcomes } = await session.run('SELECT 7; EXPLAIN TABLE accounts; SELECT 1 / 0');
    expect(outcomes.map(({ table }) => table?.rows[0]?.[0])).toEqual([
      '7',
      expect.stringContaining('Seq Scan'),
      undefined,
    ]);
  });

  test('bounds the output of a long script, and omits statements without rows first', async () => {
    const { outcomes, omittedCount } = await session.run(
      `SELECT 7; ${'RESET work_mem;'.repeat(60)}`,
    );
    expect([outcomes.length, omittedCount, outcomes[0]?.table?.rows]).toEqual([50, 11, [['7']]]);
    expect((await session.run('SELECT 1;'.repeat(60))).outcomes).toHaveLength(50);
  });

  test('limits a large result, but completes the update that returns it', async () => {
    await reset();
    const { table } = await last("SELECT generate_series(1, 200), repeat('x', 9999)");
    expect(table).toMatchObject({ isCut: true, rows: { length: ROWS_MAX } });
    expect(table?.rows[0]?.[1]?.length).toBeLessThan(300);
    const insert = 'INSERT INTO accounts SELECT generate_series(3, 100) RETURNING id';
    expect((await last(insert)).lines).toEqual(['INSERT 0 98']);
    expect(await session.inspect(99)).toMatchObject({
      counts: { live: 100 },
      page: { number: 12 },
    });
  });

  test.each([0, ROWS_MAX, ROWS_MAX + 1, 1000, 1001])(
    'runs a query to the end of its %i rows',
    async (count) => {
      await session.run('DROP SEQUENCE IF EXISTS calls; CREATE SEQUENCE calls');
      expect(await last(`SELECT nextval('calls') FROM generate_series(1, ${count})`)).toMatchObject(
        {
          lines: [`SELECT ${count}`],
          table: { isCut: count > ROWS_MAX, rows: { length: Math.min(count, ROWS_MAX) } },
        },
      );
      expect((await last("SELECT nextval('calls') - 1")).table?.rows).toEqual([[`${count}`]]);
    },
  );

  test('reports an error in a late row, without a partial result', async () => {
    const { error, table } = await last('SELECT 1 / (5000 - generate_series(1, 5000))');
    expect([error, table]).toEqual(['ERROR: division by zero', undefined]);
    expect((await last('SELECT 1')).lines).toEqual(['SELECT 1']);
  });

  test('never holds a large result in memory', async () => {
    using requests = vi.spyOn(db, 'execProtocol');
    expect((await last('SELECT generate_series(1, 10000)')).lines).toEqual(['SELECT 10000']);
    const counts = requests.mock.settledResults.map(({ value }) => value.messages.length);
    expect(Math.max(...counts)).toBeLessThan(1000);
    expect((await last('SHOW temp_file_limit')).table?.rows).toEqual([['256MB']]);
  });

  test('draws a redefined table, and explains an empty or missing one', async () => {
    await reset();
    await session.run('TRUNCATE accounts');
    expect(await session.inspect(0)).toContain('no pages');
    await session.run('DROP TABLE accounts');
    expect(await session.inspect(0)).toContain('no table');
    await session.run('CREATE TABLE accounts AS SELECT 1 AS one');
    expect(await session.inspect(0)).toMatchObject({ page: { versions: [{ text: '' }] } });
  });
});
