// The query figures: their plans, their rows compared with SQLite's, and what their operators hold.

import { describe, expect, test } from 'vitest';
import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import { LARGER_SHOPS } from '../../../../src/chapters/sql/joins/facts.ts';
import { joinMethods, joinSums } from '../../../../src/chapters/sql/joins/methods-scenario.ts';
import { limits, memory } from '../../../../src/chapters/sql/queries/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { keysRead } from '../../../../src/systems/sql/events.ts';
import { observe } from '../../../../src/systems/sql/query/observe.ts';
import { QUERIES, type QueryName, SETUP } from '../../../../src/systems/sql/query/queries.ts';
import { type QueryScenario, run } from '../../../../src/systems/sql/query/scenario.ts';
import type { QueryEvent } from '../../../../src/systems/sql/query/world.ts';
import { openDatabase } from '../../../../src/systems/sql/recorded-connection.ts';
import { Trial } from '../../../../src/systems/sql/trial.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { pageOf } from '../../pages/listings.ts';

const shapeOf = ({ operator, detail, children }: PlanNode): string =>
  `${operator}${/^on( \w+)/.exec(detail)?.[1] ?? ''}${children.length ? `(${children.map(shapeOf).join(', ')})` : ''}`;

function inSqlite(text: string) {
  using sqlite = new Sqlite(SETUP.join(';'));
  return sqlite.objects(text);
}

const SCAN = 'Seq Scan orders';
const LOOKUP = `Lookup Join(${SCAN}, Key Lookup customers)`;

type Case = [QueryName, QueryScenario, plan: string, read: number, held: number, pairs: number];

function testQueries(cases: Case[]): void {
  test.each(cases)('%s has its plan, its costs and SQLite’s rows', (query, scenario, ...rest) => {
    const [shape, read, held, pairs] = rest;
    const { text, joinMethod } = QUERIES[query];
    const { plan } = observe(openDatabase(SETUP), text, { joinMethod, attach: () => ({}) });
    expect(shapeOf(plan!)).toBe(shape);
    const { state } = resultOfRun(scenario, [run(query)]);
    const expected = inSqlite(text);
    expect(state.result).toEqual(expected.map(Object.values));
    expect(state.columns).toEqual(Object.keys(expected[0]!));
    expect(state.finished[query]).toEqual({ read, held, pairs });
  });

  test.each(cases)('in %s, Step visits each order, and Play one', (query, scenario, _, read) => {
    const player = new Player({ ...scenario, script: [run(query)] });
    const steps = player.stepsOf(0);
    const visited = steps.map(({ end }) => player.stateAt(end).current.orders);
    expect(new Set(visited.filter(Boolean)).size).toBe(read);
    const [plan, ...orders] = steps.filter(({ isDetail }) => isDetail);
    expect([plan?.index, orders.length]).toEqual([0, read - 2]);
    const played = steps.filter(({ isDetail }) => !isDetail).slice(0, -1);
    expect(played.filter(({ phrase, legs }) => !phrase || !legs)).toEqual([]);
  });
}

describe('sql/queries', () => {
  testQueries([
    ['filter', limits, `Filter(${SCAN})`, 8, 0, 0],
    ['limit', limits, `Limit(Filter(${SCAN}))`, 4, 0, 0],
    ['top', limits, `Limit(Top-N Sort(${SCAN}))`, 8, 4, 0],
    ['sort', memory, `Sort(${SCAN})`, 8, 8, 0],
    ['group', memory, `HashAggregate(${SCAN})`, 8, 3, 0],
  ]);

  test('a total of 0 is added to the group of its own row', () => {
    const record = (event: QueryEvent) => ({ event, index: 0, node: 0, timeTicks: 0 });
    const { state } = resultOfRun(memory, [run('group')]);
    const events: QueryEvent[] = [
      { type: 'query.pass', to: 0, row: { customer_id: 1, total: 0 } },
      { type: 'query.group', groups: state.groups },
    ];
    const { groups, currentGroup } = events.map(record).reduce(memory.project, state);
    expect(currentGroup).toBe(1);
    expect(groups.find(({ key }) => key === 1)?.terms).toEqual([34, 95, 98, 0]);
  });

  test('with the usual batches, the limit reads 6 orders', () => {
    expect(keysRead(new Trial(SETUP).query(QUERIES.limit.text).reads)).toBe(6);
  });
});

describe('sql/joins', () => {
  testQueries([
    ['loop', joinMethods, `Nested Loop(${SCAN}, Seq Scan customers)`, 8, 0, 32],
    ['hash', joinMethods, `Hash Join(${SCAN}, Seq Scan customers)`, 8, 0, 8],
    ['lookup', joinMethods, LOOKUP, 8, 0, 8],
    ['credits', joinSums, `HashAggregate(${LOOKUP})`, 8, 3, 8],
    ['totals', joinSums, `HashAggregate(${LOOKUP})`, 8, 3, 8],
  ]);

  test('a loop holds one list, a hash join a bucket for each key, and a lookup join nothing', () => {
    const held = (['loop', 'hash', 'lookup'] as const).map(
      (query) => resultOfRun(joinMethods, [run(query)]).state.buckets,
    );
    expect(held).toEqual([[[1, 2, 3, 4]], [[1], [2], [3], [4]], []]);
  });

  test('in a larger shop, a loop tries every pair, and a hash join one for each order', () => {
    for (const { orders, customers, loop, hash } of LARGER_SHOPS.pairs)
      expect([loop, hash]).toEqual([orders * customers, orders]);
    expect(LARGER_SHOPS.tenOrders).toEqual({ hash: 400, lookup: 10 });
  });

  test('the printed query that aggregates first counts each credit once', () => {
    const [, text = ''] = /^```sql\n(SELECT name, credit.*?)^```/ms.exec(pageOf('sql/joins')) ?? [];
    expect(inSqlite(text).map(Object.values)).toEqual([
      ['Ann', 100, 227],
      ['Bob', 200, 137],
      ['Cy', 300, 68],
    ]);
    expect(new Trial(SETUP).query(text).result.rows[0]).toEqual(["'Ann'", '100', '227']);
  });
});
