// Tests the figures on joins, conflicts and migrations, and the claims that their chapters make.

import { describe, expect, test } from 'vitest';
import { memoryFiles, open, Random } from '../../../../engine/index.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import {
  joinQuery,
  METHOD_NAMES,
  METHODS,
  type Page,
} from '../../../../src/chapters/sql/joins/methods.ts';
import { load, roundTrips } from '../../../../src/chapters/sql/joins/scenario.ts';
import { ShopCluster } from '../../../../src/chapters/sql/joins/shop-cluster.ts';
import {
  CRASH,
  indexBuild,
  MIDWAY,
  SLOW_WRITER,
  STEP,
  stepped,
  update,
} from '../../../../src/chapters/sql/migrations/build-scenario.ts';
import type { BuildAction } from '../../../../src/chapters/sql/migrations/build-world.ts';
import {
  rename,
  SOLUTION,
  steps,
} from '../../../../src/chapters/sql/migrations/rename-scenario.ts';
import {
  ownOrders,
  race,
  shipping,
} from '../../../../src/chapters/transactions/serializable/sql/scenario.ts';
import { overlaps } from '../../../../src/chapters/transactions/serializable/sql/state.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { keysRead } from '../../../../src/systems/sql/events.ts';
import {
  openDatabase,
  planOf,
  RecordedConnection,
} from '../../../../src/systems/sql/recorded-connection.ts';
import { shopStatements } from '../../../../src/systems/sql/shop.ts';
import { storedTable } from '../../../../src/systems/sql/stored.ts';
import { Trial } from '../../../../src/systems/sql/trial.ts';
import { pageOf } from '../../pages/listings.ts';
import { sentencesAfter } from '../sentences.ts';
import { sentencesOf } from './sentences.ts';

const SCENARIOS: [title: string, AnyScenario][] = [
  ['sql/joins', roundTrips],
  ['transactions/serializable: own orders', ownOrders],
  ['transactions/serializable: shipping', shipping],
  ['sql/migrations: index build', indexBuild],
  ['sql/migrations: rename', rename],
];
const SHOP = { customers: 20, orders: 40 };

describe.each(SCENARIOS)('%s', (_, scenario) => {
  test('rewinds', () => {
    const history = scriptOf(scenario);
    checkRewind(scenario, scenario === rename ? { ...history, actions: SOLUTION } : history);
  });

  test('rejects malformed actions', () => {
    const malformed = [
      null,
      7,
      {},
      { do: 'load', method: 'toString' },
      update(9),
      race('toString'),
      race('edits', 'id); --'),
    ];
    for (const action of malformed) expect(scenario.parse(action)).toBeUndefined();
  });
});

describe('sql/joins', () => {
  test('the suggested presses load the page with a loop, and then with a join', {
    tags: 'extended',
  }, () => {
    expect(sentencesOf(roundTrips, 'act', load('loop'))).toMatchInlineSnapshot(`
      [
        "The first query asks for the 100 orders. Its request and response make one round trip.",
        "The orders have no names, so the loop asks for the first order’s customer, and waits again.",
        "The loop repeats that for the other 99 orders, one round trip after another.",
        "With a query for each name, the loop took 101 round trips, and the page waited for 202 ms. Now load the same page with a join.",
      ]
    `);
    const actions = [load('loop'), load('join')];
    expect(
      sentencesAfter(roundTrips, (player) => player.actInstead(actions)),
    ).toMatchInlineSnapshot(`
      [
        "The join asks for the orders and their names in one query.",
        "The join loads the same page in 1 round trip instead of 101, and in 2 ms instead of 202 ms.",
      ]
    `);
    checkRewind(roundTrips, { ...scriptOf(roundTrips), actions: [load('batch'), load('join')] });
  });

  test('the three methods load the same page', () => {
    const shop = new Trial(shopStatements(SHOP));
    const [loop = [], join, batch] = METHOD_NAMES.map((name) => {
      const page: Page = new Map();
      const queries = METHODS[name](page);
      for (let next = queries.next(); !next.done;)
        next = queries.next(shop.query(next.value).result.rows);
      return [...page];
    });
    expect(loop.filter(([, name]) => name !== undefined)).toHaveLength(SHOP.orders);
    expect([join, batch]).toEqual([loop, loop]);
  });

  test('the printed batch finds the same names as the printed loop', async () => {
    const blocks = [...pageOf('sql/joins').matchAll(/^```js\n(.*?)^```/gms)];
    const [loop = '', batch = ''] = blocks.map(([, code]) => code);
    const db = await open({ files: memoryFiles() });
    const sql = sqlDatabase(db);
    for (const statement of shopStatements(SHOP)) await sql.query(statement);
    const run = (code: string) =>
      new Function('sql', `return (async () => { ${code}; return orders; })()`)(sql);
    const expected = await run(loop);
    expect(expected).toHaveLength(SHOP.orders);
    expect(expected[0].customer).toEqual({ name: expect.any(String) });
    expect(await run(loop.slice(0, loop.indexOf('for (')) + batch)).toEqual(expected);
    await db.close();
  });

  test('they read the same rows, and each query takes one round trip', { tags: 'extended' }, () => {
    const costs = METHOD_NAMES.map((name) => {
      const { entries, state } = resultOfRun(roundTrips, [load(name)]);
      const keys = entries.map(({ event }) => (event.type === 'page.result' ? event.keyCount : 0));
      const { queryCount, arrivalTicks } = state.traffic[name];
      return [queryCount, arrivalTicks.length / 2, keys.reduce((sum, count) => sum + count)];
    });
    expect(costs).toEqual([101, 1, 2].map((queries) => [queries, queries, 200]));
  });

  test('on a cluster, a lookup takes three round trips, and a short or a long join five', () => {
    const cluster = new ShopCluster({ customers: 100, orders: 100 });
    const queries = ['SELECT name FROM customers WHERE id = 1', joinQuery(10), joinQuery(100)];
    const trips = queries.map((query) => {
      const traffic = cluster.measure();
      cluster.query(query);
      return traffic.tripCount;
    });
    expect(trips).toEqual([3, 5, 5]);
  });

  test('a join looks up a primary key, and hashes an unindexed foreign key', () => {
    const store = openDatabase(shopStatements(SHOP));
    const join = 'SELECT o.id, c.name FROM orders o JOIN customers c ON c.id = o.customer_id';
    const plan = (rest: string) => JSON.stringify(planOf(store, `${join} ${rest}`));
    expect(plan('ORDER BY o.id DESC LIMIT 100')).toContain('Lookup Join');
    expect(plan('WHERE c.id BETWEEN 1 AND 3')).toContain('Hash Join');
  });
});

describe('transactions/serializable', () => {
  test('the suggested press causes the conflict, and an index prevents it', () => {
    expect(sentencesOf(ownOrders, 'actInstead', race('updates'))).toMatchInlineSnapshot(`
      [
        "Ann reads all 12 orders, because no index can find the matching ones.",
        "Ann writes orders 3, 8 and 11, but has not committed yet.",
        "Meanwhile, Bob writes orders 2, 5 and 9, and commits first.",
        "Ann aborts, because Bob wrote orders 2, 5 and 9 inside the range of the table that she read.",
      ]
    `);
    expect(
      sentencesOf(ownOrders, 'actInstead', race('updates', 'customer_id')).at(-1),
    ).toMatchInlineSnapshot(
      `"Both transactions are committed, because Bob wrote nothing inside the ranges that Ann read."`,
    );
  });

  test.each([
    ['updates', [], 'aborted', 12],
    ['inserts', [], 'aborted', 12],
    ['inserts for Ann', [], 'aborted', 12],
    ['updates', ['customer_id'], 'committed', 6],
    ['inserts', ['customer_id'], 'committed', 6],
    ['inserts for Ann', ['customer_id'], 'aborted', 6],
  ])('Bob %s with the index %j: Ann is %s', (bob, columns, outcome, keyCount) => {
    const { state } = resultOfRun(ownOrders, [race(bob, ...columns)]);
    expect([state.Ann.outcome, state.Bob.outcome]).toEqual([outcome, 'committed']);
    expect(keysRead(state.Ann.reads)).toBe(keyCount);
    expect(state.Ann.writes).toHaveLength(3);
    expect(overlaps(state).length > 0, 'the drawing agrees').toBe(outcome === 'aborted');
  });
});

describe('sql/migrations', () => {
  const lastEvent = (actions: BuildAction[]) =>
    resultOfRun(indexBuild, actions).entries.at(-1)?.event;

  test('the suggested press makes a batch abort, which keeps the index correct', () => {
    expect(sentencesOf(indexBuild, 'act', { do: 'race', id: 5 })).toMatchInlineSnapshot(`
      [
        "A writer updates order 5 to $96, and writes that index entry itself.",
        "The batch aborts instead of committing, because an order that it read has changed.",
        "The batch with the stale total aborted. A smaller one read the current totals, so order 5 has one correct entry: $96.",
      ]
    `);
  });

  test('an update of a row in the open batch explains the stale entry', () => {
    expect(sentencesOf(indexBuild, 'act', update(5)).at(-1)).toBe(
      'The open batch still holds $95. If it committed, order 5 would have two entries.',
    );
  });

  test('a statement that fails during the rename is narrated', () => {
    expect(sentencesOf(rename, 'act', steps('first')[0]!).at(-1)).toMatchInlineSnapshot(
      `"UPDATE orders SET total = 29, amount = 29 WHERE id = 1 fails: table orders has no column named amount."`,
    );
  });

  test('the script has a conflict and a crash, and completes the index', () => {
    const { entries } = resultOfRun(indexBuild, indexBuild.script);
    const types = entries.map(({ event }) => event.type);
    expect(types).toEqual(expect.arrayContaining(['batch.abort', 'build.crash', 'build.resume']));
    expect(types.at(-1)).toBe('build.publish');
  });

  test('a batch aborts if one of its rows changes, and the next one is smaller', () => {
    expect(lastEvent(MIDWAY)).toMatchObject({ type: 'batch.read', ids: [4, 5, 6] });
    expect(lastEvent([...MIDWAY, update(7), STEP])?.type).toBe('batch.commit');
    expect(lastEvent([...MIDWAY, update(5), STEP])?.type).toBe('batch.abort');
    expect(
      resultOfRun(indexBuild, [...MIDWAY, update(5), STEP, STEP]).state.batch.length,
    ).toBeLessThan(3);
  });

  test('after a crash, the build continues at the saved position', () => {
    expect(lastEvent([...MIDWAY, CRASH])?.stored).toMatchObject({
      state: 'write-only',
      position: 3,
    });
    expect(resultOfRun(indexBuild, [...MIDWAY, CRASH, STEP, STEP]).state.batch).toEqual([4, 5, 6]);
  });

  test('a writer with the old schema aborts', () => {
    expect(lastEvent(SLOW_WRITER)).toMatchObject({ type: 'writer.abort', stored: { position: 3 } });
  });

  test.each([1, 2, 3, 4, 5, 6, 7, 8])('random presses leave a correct index (seed %i)', (seed) => {
    const random = new Random(seed);
    const press = () =>
      random.pick<BuildAction>([
        STEP,
        STEP,
        STEP,
        CRASH,
        update(random.between(1, 8)),
        update(4),
        { do: 'race', id: 2 },
      ]);
    const { state, error } = resultOfRun(indexBuild, [
      ...Array.from({ length: 25 }, press),
      ...stepped(25),
    ]);
    expect(error).toBeUndefined();
    expect(state.state).toBe('readable');
    for (const { total, entries } of state.orders) expect(entries).toEqual([total]);
  });

  test('a duplicate cancels the build of a unique index', () => {
    const store = openDatabase(shopStatements(SHOP));
    const connection = new RecordedConnection(store, () => {});
    const outcome = connection.run('CREATE UNIQUE INDEX one_each ON orders (customer_id)');
    expect(outcome).toMatchObject({ code: 'FERRIS_SQL_CONSTRAINT' });
    expect(storedTable(store, 'orders')?.indexes).toEqual([]);
  });
});

test('sql/migrations: an INSERT must set the old column of a migration until it is dropped', () => {
  const trial = new Trial(shopStatements({ customers: 1, orders: 1 }));
  trial.query('ALTER TABLE orders ADD COLUMN amount INTEGER');
  expect(() => trial.query('ALTER TABLE orders ALTER COLUMN total DROP NOT NULL')).toThrow(
    'FERRIS_UNSUPPORTED',
  );
  const insert =
    "INSERT INTO orders (id, customer_id, status, day, amount) VALUES (2, 1, 'new', 1, 5)";
  expect(() => trial.query(insert)).toThrow('NOT NULL constraint failed: orders.total');
  trial.query('ALTER TABLE orders DROP COLUMN total');
  expect(trial.query(insert).result.changes).toBe(1);
  trial.store.close();
});
