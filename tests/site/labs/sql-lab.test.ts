// The SQL lab: its guides, errors, imports and share links, on the simulated cluster.

import { describe, expect, test } from 'vitest';
import { Fold } from '../../../engine/trace/fold.ts';
import { checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { Narration } from '../../../src/kit/play/narration.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import {
  LAB_ACTIONS,
  type LabAction,
  runAction,
  TEXT_LENGTH_MAX,
  tableNameOf,
} from '../../../src/labs/sql/actions.ts';
import { planCsv } from '../../../src/labs/sql/run/csv.ts';
import { openSample } from '../../../src/labs/sql/run/database.ts';
import { Simulator } from '../../../src/labs/sql/run/simulator.ts';
import {
  CONFLICT,
  EXAMPLES,
  type Guide,
  SLOW_QUERY,
  stepsTaken,
} from '../../../src/labs/sql/sample.ts';
import { Recording, sqlLab } from '../../../src/labs/sql/scenario.ts';
import { isInTransaction, type LabState } from '../../../src/labs/sql/state.ts';

const PETS = 1;
const FILES = new Map([[PETS, Buffer.from('name;age\r\nRex;3\r\n"O\'Malley; Jr.";11\r\n')]]);

// Loading the sample is slow, so the tests extend one history in order.
describe('one session', { tags: 'extended', shuffle: false }, () => {
  const recording = new Recording(openSample());
  const scenario = sqlLab(recording);
  const simulator = new Simulator(FILES);
  const actions: LabAction[] = [];

  async function act(...added: LabAction[]): Promise<LabState> {
    actions.push(...added);
    recording.add(actions, (await simulator.run(actions)).events);
    const { entries } = run(scenario, { ...scriptOf(scenario), actions });
    return new Fold(scenario.initial, scenario.project, entries).at(entries.length);
  }
  const follow = ({ examples }: Pick<Guide, 'examples'>) =>
    act(...examples.map(({ action }) => action));
  const type = async (text: string, who: 'A' | 'B' = 'A') =>
    (await act(runAction(text, who))).statements.at(-1);

  test('an index that is built during a crash reduces 10,000 keys to 12', async () => {
    const state = await follow(SLOW_QUERY);
    const [, slow, build, fast] = state.statements;
    expect(slow).toMatchObject({ keysRead: 10_000, loggedBytes: 0, outcome: { rowCount: 6 } });
    expect(fast).toMatchObject({ keysRead: 12, plan: { operator: 'Index Scan' } });
    expect(fast?.outcome?.rows).toEqual(slow?.outcome?.rows);
    expect(slow?.elapsedMs).toBeGreaterThan(10 * fast!.elapsedMs);
    expect(build?.reads).toMatchObject([{ firstKey: 'orders/1', lastKey: 'orders/10000' }]);
    expect(build?.loggedBytes).toBeGreaterThan(100_000);
    expect(state.strips.at(-1)).toMatchObject({ kind: 'index', keyCount: 10_000 });
    expect(stepsTaken(SLOW_QUERY, state.statements)).toBe(3);

    const events = (await simulator.run(actions)).events[1] ?? [];
    const crash = events.find((event) => event.type === 'lab.crash');
    expect(crash?.strips.at(-1)).toMatchObject({ kind: 'unfinished index', keyCount: 3_000 });
    expect(state.down).toBeDefined();
    expect(state.leader).not.toBe(state.down);
    expect((await type('SELECT id FROM orders WHERE customer_id = 42'))?.keysRead).toBe(6);
  });

  test('the guide narrates a scan, a stall, an election and a resumed build', () => {
    const played = run(scenario, { ...scriptOf(scenario), actions });
    const fold = new Fold(scenario.initial, scenario.project, played.entries);
    const narration = new Narration(scenario, played, (cursor) => fold.at(cursor));
    const sentences = (action: number) =>
      narration.stepsOf(action).map(({ caption }) => captionText(caption));
    expect(sentences(0)).toMatchInlineSnapshot(`
      [
        "The client scans the whole table orders, and fetches all 10,000 keys over the network.",
        "The statement reads 10,000 keys to return 6 rows, and takes 248 ms. An index is missing.",
      ]
    `);
    expect(sentences(1)).toMatchInlineSnapshot(`
      [
        "The build copies the rows into the index, one batch in each transaction.",
        "The leader, server 3, crashes. No batch can commit, so the build stalls at 3,000 entries.",
        "After 173 ms without a leader, the other two servers elect server 2.",
        "The client finds the new leader, and the build resumes from its saved position.",
        "The index is complete, with 10,000 entries. The crash paused the build, but lost none of its committed batches.",
      ]
    `);
  });

  test('another cluster replays the same events', async () => {
    const { events } = await new Simulator().run(actions.slice(0, 2));
    expect(events).toEqual((await simulator.run(actions)).events.slice(0, 2));
  });

  test('only one server can be down', async () => {
    const { down = 0 } = await act();
    expect((await act({ do: 'crash', server: (down % 3) + 1 })).notice).toContain(
      `Restart server ${down}`,
    );
    expect((await act({ do: 'restart', server: down })).down).toBeUndefined();
  });

  test('interleaved connections conflict, and the error names the row', async () => {
    const state = await follow(CONFLICT);
    expect(state.statements.at(-1)?.outcome?.failure).toMatchObject({
      code: 'FERRIS_CONFLICT',
      message: expect.stringContaining('orders/7'),
    });
    expect(isInTransaction(state, 'A')).toBe(false);
    expect((await type('SELECT total FROM orders WHERE id = 7'))?.outcome?.rows).toEqual([['0']]);
  });

  test('the examples succeed, except for the typo, whose position is reported', async () => {
    const failures = (await follow({ examples: EXAMPLES })).statements
      .slice(-4)
      .map(({ outcome }) => outcome?.failure?.offset);
    expect(failures).toEqual([undefined, undefined, undefined, 'SELECT id, '.length]);
    expect((await type('SELECT 1;\nSELEC 2'))?.outcome?.failure?.offset).toBe(10);
    expect((await act({ do: 'run', who: 'A', text: ' -- nothing' })).notice).toContain(
      'no statement',
    );
  });

  test('a join without a condition fails before it exhausts memory', async () => {
    expect((await type('SELECT * FROM customers a, customers b'))?.outcome?.failure?.code).toBe(
      'FERRIS_TOO_LARGE',
    );
  });

  test('a CSV file becomes a table, and a link without the file asks for it', async () => {
    const { statements } = await act({ do: 'import', table: 'pets', checksum: PETS });
    expect(statements.at(-1)?.outcome?.rows).toEqual([
      ["'Rex'", '3'],
      ["'O''Malley; Jr.'", '11'],
    ]);
    expect((await act({ do: 'import', table: 'cars', checksum: 2 })).notice).toContain(
      'table cars',
    );
    const { strips } = await act({ do: 'run', who: 'B', text: 'DROP TABLE pets' });
    expect(strips.map(({ name }) => name)).toEqual(['customers', 'orders', 'by_customer']);
  });

  test('updates for different customers conflict only without the index', async () => {
    const interleave = async () => {
      await type('BEGIN; UPDATE orders SET total = 1 WHERE customer_id = 1');
      await type('UPDATE orders SET total = total + 1 WHERE customer_id = 2', 'B');
      return (await type('COMMIT'))?.outcome?.failure?.code;
    };
    expect(await interleave()).toBeUndefined();
    await type('DROP INDEX by_customer');
    expect(await interleave()).toBe('FERRIS_CONFLICT');
  });

  test('the session rewinds and fits a share link', () => {
    checkRewind(scenario, { ...scriptOf(scenario), actions });
  });
});

test('a CSV file with too many rows is rejected', () => {
  const file = Buffer.from(`a\n${'1\n'.repeat(20_001)}`);
  expect(() => planCsv('t', file)).toThrow('more than 20,000 rows');
});

test('a file name becomes an unused table name that a link can carry', () => {
  const names = ['Orders.csv', '2024 sales.tsv', '売上.csv'].map((name) =>
    tableNameOf(name, ['orders']),
  );
  expect(names).toEqual(['orders_2', 'csv_2024_sales', 'data']);
  for (const table of names)
    expect(LAB_ACTIONS.parse({ do: 'import', table, checksum: 1 })).toBeDefined();
});

test.each([
  { do: 'run', who: 'C', text: 'SELECT 1' },
  { do: 'run', who: 'A', text: ' '.repeat(TEXT_LENGTH_MAX + 1) },
  { do: 'run', who: 'A', text: 'SELECT 1', timeMs: 'today' },
  { do: 'open', name: 'app.db', timeMs: 0 },
  { do: 'import', table: 'a b', checksum: 1 },
  { do: 'crash', server: 4 },
])('invalid action %# is rejected', (action) => {
  expect(LAB_ACTIONS.parse(action)).toBeUndefined();
});
