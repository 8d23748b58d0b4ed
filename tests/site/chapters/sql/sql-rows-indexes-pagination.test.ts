// Tests the figures of the chapters on rows, indexes and pagination, and what their prose claims.

import { describe, expect, test } from 'vitest';
import { scatteredRows } from '../../../../src/chapters/sql/indexes/scattered/scenario.ts';
import { indexes } from '../../../../src/chapters/sql/indexes/scenario.ts';
import {
  CONDITIONS,
  INDEXES,
  type QueryAction,
} from '../../../../src/chapters/sql/indexes/world.ts';
import { pagination, repeatedIds } from '../../../../src/chapters/sql/pagination/scenario.ts';
import { jsonCosts } from '../../../../src/chapters/sql/rows/facts.ts';
import { recordParts } from '../../../../src/chapters/sql/rows/projection.ts';
import { routesOf } from '../../../../src/chapters/sql/rows/routes.ts';
import { firstInsert, rows } from '../../../../src/chapters/sql/rows/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { stretchesOf } from '../../../../src/systems/sql/draw/key-strip.ts';
import { keysRead, rangesIn, readsIn } from '../../../../src/systems/sql/events.ts';
import { shopStatements } from '../../../../src/systems/sql/shop.ts';
import { Trial } from '../../../../src/systems/sql/trial.ts';
import { pageOf } from '../../pages/listings.ts';
import { sentencesAfter } from '../sentences.ts';
import { sentencesOf } from './sentences.ts';

/** Returns the cursor at which the first record is written but not yet durable. */
const beforeFirstSync = (entries: readonly { event: { type: string } }[]) =>
  entries.findIndex(({ event }) => event.type === 'file.append') + 1;

describe('sql/rows', () => {
  test('the suggested press follows a row into the log', () => {
    expect(sentencesOf(rows, 'act', { do: 'insert' })).toMatchInlineSnapshot(`
      [
        "The row is stored under its primary key, 4. The other columns are the value.",
        "Each index gets one more key, which ends with the row’s ID: (1, 4) and (new, 4).",
        "The store appends 3 keys to its log, as one record of 87 bytes that is not synced yet.",
        "The log is synced, and the INSERT returns. The order is durable, and is stored as 3 keys: the row, and an entry for each index.",
      ]
    `);
  });

  test('an interrupted INSERT loses its own keys and no others, and can be retried', () => {
    const crashed = [...rows.script, { do: 'interrupt' }, { do: 'restart' }] as const;
    const { state } = resultOfRun(rows, crashed);
    expect([state.fate, state.added.length, state.keys.length]).toEqual(['lost', 3, 12]);
    const actions = [...crashed, { do: 'insert' }] as const;
    checkRewind(rows, { ...scriptOf(rows), actions });
    expect(resultOfRun(rows, actions).state.fate).toBe('durable');
  });

  test.each([0, 1, 2])('with %i indexes, a power cut keeps all keys or none', (indexCount) => {
    const { entries, state: whole } = resultOfRun(rows, firstInsert(indexCount));
    expect(entries.filter(({ event }) => event.type === 'file.append')).toHaveLength(1);
    expect(whole.added).toHaveLength(1 + indexCount);
    const syncedAfter = beforeFirstSync(entries);
    for (let after = 1; after < entries.length; after++) {
      const actions = [
        ...firstInsert(indexCount),
        { do: 'cut', after },
        { do: 'restart' },
      ] as const;
      const { event } = resultOfRun(rows, actions).entries.at(-1)!;
      const rowCount = after >= syncedAfter ? 4 : 3;
      expect(event).toHaveProperty('keys.length', rowCount * (1 + indexCount));
    }
  });

  test('each key travels to its sorted line, and then to its part of the record', () => {
    const player = new Player(rows);
    const routes = player.entries.flatMap(({ event, index }) =>
      routesOf(event.type, player.stateAt(index + 1)),
    );
    expect(routes.map(({ label, stops }) => `${label}: ${stops.join(' ')}`)).toEqual([
      'row 4: insert gap-0-top gap-0-3 key-0',
      '1, 4: key-0 gap-0-3 gap-0-1 key-1',
      'new, 4: key-0 gap-1-3 gap-1-0 key-2',
      'row 4: key-0 logged-0',
      '1, 4: key-1 gap-0-1 gap-0-4 logged-1',
      'new, 4: key-2 gap-1-0 gap-1-4 logged-2',
    ]);
  });

  test('the fault is the first button in every state, also in a full figure', () => {
    const more = [{ do: 'insert' }, { do: 'insert' }, { do: 'cut' }] as const;
    const player = new Player({ ...rows, script: [...rows.script, ...more] });
    const firsts = player.entries.map(({ index }) => rows.buttons(player.stateAt(index + 1))[0]);
    expect(new Set(firsts.map((button) => button?.action.do))).toEqual(
      new Set(['interrupt', 'cut', 'restart']),
    );
  });

  test('a cut before the sync tears the record after the row’s own bytes', () => {
    const after = beforeFirstSync(resultOfRun(rows, rows.script).entries) - 1;
    const { state } = resultOfRun(rows, [...rows.script, { do: 'cut', after }, { do: 'restart' }]);
    const [header, row] = recordParts(state);
    expect(state.tornAtBytes).toBeGreaterThan(header!.sizeBytes + row!.sizeBytes);
    expect(state.fate).toBe('lost');
  });

  test('after a restart, the lost order can be inserted again, and torn again', () => {
    const after = beforeFirstSync(resultOfRun(rows, rows.script).entries) - 1;
    const crash = [{ do: 'cut', after }, { do: 'restart' }] as const;
    const retried = [...rows.script, ...crash, { do: 'insert' }] as const;
    const { state, entries } = resultOfRun(rows, retried);
    expect(entries.filter(({ event }) => event.type === 'file.append')).toHaveLength(2);
    expect(recordParts(state).map(({ name }) => name)).toEqual(['header', 'row', 'entry', 'entry']);
    expect(state.fate).toBe('durable');
    const again = resultOfRun(rows, [...retried, ...crash]).state;
    expect(again).toMatchObject({ fate: 'lost', tornAtBytes: expect.any(Number) });
  });

  test('an update writes to an index only if it changes the indexed column', () => {
    const writeCounts = (...columns: string[]) => {
      const indexes = columns.map((column) => `CREATE INDEX by_${column} ON orders (${column})`);
      const trial = new Trial(shopStatements({ customers: 3, orders: 6 }, indexes));
      return [
        "INSERT INTO orders VALUES (7, 2, 'new', 3, 40)",
        'UPDATE orders SET total = 45 WHERE id = 7',
        "UPDATE orders SET status = 'paid' WHERE id = 7",
        'DELETE FROM orders WHERE id = 7',
      ].map((statement) => trial.run(statement).writes.length);
    };
    expect(writeCounts()).toEqual([1, 1, 1, 1]);
    expect(writeCounts('customer_id', 'status')).toEqual([3, 1, 3, 3]);
  });

  test('a JSON document is written whole, and is searched by a scan or an expression index', () => {
    const { writtenBytes, ...search } = jsonCosts();
    expect(writtenBytes / 1000).toBeCloseTo(2, 0);
    expect(search).toEqual({ matches: 5, scanned: 500, indexed: 10 });
  });
});

describe('sql/indexes: scattered rows', () => {
  test('the suggested presses scan the table, and then add an index', () => {
    expect(sentencesOf(scatteredRows, 'act', { do: 'query' })).toMatchInlineSnapshot(`
      [
        "The table is sorted by order ID, not by customer, so the query tests every row.",
        "The table is not sorted by customer, so the query read all 120 rows to find 4. Add an index, and compare.",
      ]
    `);
    expect(sentencesOf(scatteredRows, 'act', { do: 'index' })).toMatchInlineSnapshot(`
      [
        "The index copies the customer_id of every row, and keeps the copies in sorted order.",
        "In the index, the 4 entries of customer 14 are adjacent, so the query reads only that range.",
        "Each entry points to its row, so the query looks up only those rows.",
        "The customer’s entries are adjacent, so the query read 8 keys instead of 120: 4 index entries and 4 rows.",
      ]
    `);
  });

  test('a chosen customer is queried, and the next customer follows that one', () => {
    const choice = { do: 'choose', customer: 3 } as const;
    const { state } = resultOfRun(scatteredRows, [{ do: 'index' }, choice]);
    expect([state.customer, state.read.index.length]).toEqual([3, 4]);
    expect(resultOfRun(scatteredRows, [choice, { do: 'next' }]).state.customer).toBe(14);
  });

  test.each(['index', 'next'] as const)('after %s, distant rows have adjacent entries', (verb) => {
    const { read, entries } = resultOfRun(scatteredRows, [{ do: 'index' }, { do: verb }]).state;
    const gaps = (values: readonly number[]) => values.slice(1).map((one, i) => one - values[i]!);
    expect(Math.min(...gaps(read.table))).toBeGreaterThan(5);
    expect(gaps(read.table.map((id) => entries[id]!))).toEqual([1, 1, 1]);
  });
});

describe('sql/indexes', () => {
  const wheres = Object.keys(CONDITIONS) as QueryAction['where'][];
  const stateOf = (where: QueryAction['where'], index: QueryAction['index']) =>
    resultOfRun(indexes, [{ do: 'query', where, index }]).state;

  test('the advantage of a usable index grows with the table', { tags: 'extended' }, () => {
    const action = { do: 'query', where: 'day', index: 'day, status' };
    expect(sentencesOf(indexes, 'actInstead', action)).toMatchInlineSnapshot(`
      [
        "The index is sorted by day first, so the matching entries are adjacent. The query scans only that range.",
        "Each entry ends with an order’s ID, so the query looks up only those rows.",
        "With the index, the query reads 6 keys instead of 18. These are 3 entries and their rows.",
      ]
    `);
    expect(
      sentencesOf(indexes, 'actInstead', { ...action, orders: 3000 }).at(-1),
    ).toMatchInlineSnapshot(
      `"With the index, the query reads 6 keys instead of 3,000. These are 3 entries and their rows."`,
    );
  });

  test.each(wheres)('every index returns the same rows for the filter %s', (where) => {
    for (const index of INDEXES) {
      const actions = [{ do: 'query', where, index }] as const;
      checkRewind(indexes, { version: indexes.version, scenario: indexes.id, seed: 1, actions });
      const { returned } = stateOf(where, index);
      expect(returned?.length).toBeGreaterThan(1);
      expect(returned?.toSorted()).toEqual(stateOf(where, 'none').returned?.toSorted());
    }
  });

  test.each([
    ['status', 'status, day', 'exact'],
    ['status', 'day, status', 'ignored'],
    ['day', 'status, day', 'ignored'],
    ['day', 'day, status', 'exact'],
    ['both', 'status, day', 'exact'],
    ['both', 'day, status', 'filtered'],
    ['lower(status)', 'status, day', 'ignored'],
  ] as const)('for the filter %s, the index on (%s) is %s', (where, index, use) => {
    const { reads, returned = [], entries } = stateOf(where, index);
    const name = index.replace(', ', '_');
    const count = keysRead(readsIn(reads, 'orders', name));
    expect(count === 0 ? 'ignored' : count === returned.length ? 'exact' : 'filtered').toBe(use);
    const framed = stretchesOf(entries, rangesIn(reads, 'orders', name));
    expect(framed.reduce((sum, { first, end }) => sum + end - first, 0)).toBe(count);
  });

  test('arithmetic hides a column, an index replaces a sort, and a broad range costs more than a scan', () => {
    const trial = new Trial(
      shopStatements({ customers: 5, orders: 100 }, [
        'CREATE INDEX a ON orders (day)',
        'CREATE INDEX b ON orders (status, day)',
      ]),
    );
    const cost = (rest: string) => keysRead(trial.query(`SELECT * FROM orders ${rest}`).reads);
    expect(cost('WHERE day = 4')).toBe(6);
    expect(cost('WHERE day + 1 = 5')).toBe(100);
    expect(cost("WHERE status = 'new' ORDER BY day LIMIT 5")).toBe(10);
    expect(cost('WHERE day > 10')).toBe(140);
  });
});

describe('sql/pagination', () => {
  const after = (...verbs: ('next' | 'insert')[]) =>
    resultOfRun(
      pagination,
      verbs.map((verb) => ({ do: verb })),
    ).state;

  test('rewinds', () => {
    const actions = [
      { do: 'next' },
      { do: 'delete' },
      { do: 'shift' },
      { do: 'last', orders: 300 },
      { do: 'next' },
    ] as const;
    checkRewind(pagination, { ...scriptOf(pagination), actions });
  });

  test('the printed query for page 500 reads the rows that it skips', () => {
    const [, query = ''] = /^```sql\n(.*?)^```/ms.exec(pageOf('sql/pagination')) ?? [];
    const shop = new Trial(shopStatements({ customers: 10, orders: 1600 }));
    const { result, reads } = shop.query(query);
    expect(result.rows.map(([id]) => id)).toEqual(['103', '102', '101']);
    expect(keysRead(reads)).toBeGreaterThanOrEqual(1500); // a long scan reads ahead
  });

  test('the suggested press causes the duplicate', () => {
    expect(sentencesOf(pagination, 'act', { do: 'shift' })).toMatchInlineSnapshot(`
      [
        "Order 16 arrives, and every older order moves back one position.",
        "OFFSET reads and discards the first 3 orders, and returns 13, 12 and 11.",
        "The cursor jumps to id < 13, and reads only 12, 11 and 10.",
        "OFFSET returned order 13 twice, because the insert shifted the positions. The cursor continues from a key, which does not move.",
      ]
    `);
  });

  test('for the same last page, OFFSET reads the whole of a large table', () => {
    expect(resultOfRun(pagination, [{ do: 'last', orders: 3000 }]).state.pages).toMatchObject({
      offset: [{ number: 1000, keyCount: 3000, ids: ['3', '2', '1'] }],
      cursor: [{ number: 1000, keyCount: 3, ids: ['3', '2', '1'] }],
    });
  });

  test('OFFSET reads every earlier page again, and the cursor does not', () => {
    const { pages, keys } = after('next', 'next', 'next', 'next', 'next');
    expect(pages.offset.map(({ keyCount }) => keyCount)).toEqual([3, 6, 9, 12, keys.length]);
    expect(pages.cursor.map(({ keyCount }) => keyCount)).toEqual([3, 3, 3, 3, 3]);
    expect(pages.cursor.map(({ ids }) => ids)).toEqual(pages.offset.map(({ ids }) => ids));
  });

  test('a delete reports the skipped order after an insert too', () => {
    const sentences = sentencesAfter(pagination, (player) => {
      player.actInstead([{ do: 'next' }, { do: 'shift' }, { do: 'delete' }]);
    });
    expect(sentences.at(-1)).toContain('never returned order 10');
  });

  test('the delete is offered until its order is gone, or the last page is shown', () => {
    const whyNot = (...verbs: ('next' | 'delete')[]) => {
      const { state } = resultOfRun(
        pagination,
        verbs.map((verb) => ({ do: verb })),
      );
      return pagination
        .buttons(state)
        .filter(({ action }) => action.do === 'delete')
        .map((one) => one.unavailable);
    };
    expect(whyNot('next')).toEqual([undefined]);
    expect(whyNot('next', 'delete')).toEqual([expect.stringContaining('already deleted')]);
    expect(whyNot('next', 'next', 'next', 'next', 'next')).toEqual([
      expect.stringContaining('ends'),
    ]);
  });

  test('an insert makes only OFFSET repeat an order', () => {
    const { pages } = after('next', 'insert', 'next');
    expect(repeatedIds(pages.offset)).toEqual(['13']);
    expect(repeatedIds(pages.cursor)).toEqual([]);
  });
});

test('sql/pagination: a hostile cursor changes a concatenated query, but not one with a parameter', () => {
  const trial = new Trial(shopStatements({ customers: 4, orders: 12 }));
  const query = 'SELECT * FROM orders WHERE customer_id = 2 AND id < ';
  const cursor = '0 OR 1 = 1';
  expect(trial.query(query + cursor).result.rowCount).toBe(12);
  const { result } = trial.query(`${query}:last_id`, [cursor]);
  expect(result.rows.filter(([, customerId]) => customerId !== '2')).toEqual([]);
  trial.store.close();
});
