// The figure of stale statistics, and the statements that its chapter makes about FerrisDB.

import { expect, test } from 'vitest';
import { CORRELATED } from '../../../../src/chapters/sql/planner/facts.ts';
import { partway, routesOf } from '../../../../src/chapters/sql/planner/flights.ts';
import { staleStatistics } from '../../../../src/chapters/sql/planner/scenario.ts';
import { QUERY } from '../../../../src/chapters/sql/planner/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { keysRead } from '../../../../src/systems/sql/events.ts';
import { Trial } from '../../../../src/systems/sql/trial.ts';
import { sentencesAfter } from '../sentences.ts';

type Name = 'query' | 'import' | 'analyze';
const actionsOf = (names: Name[]) => names.map((name) => ({ do: name }));
const stateAfter = (...names: Name[]) => resultOfRun(staleStatistics, actionsOf(names)).state;

test('an import makes the query a thousand times as expensive, until ANALYZE', {
  tags: 'extended',
}, () => {
  expect(stateAfter('query', 'import')).toEqual({
    phase: 'stale',
    estimated: { by_customer: 5, by_status: 1 },
    actual: { by_customer: 5, by_status: 1001 },
    scan: { index: 'by_status', entries: 1001 },
    costs: { before: 2, stale: 2002 },
  });
  const fixed = stateAfter('import', 'analyze');
  expect(fixed.estimated).toEqual(fixed.actual);
  expect(fixed).toMatchObject({ scan: { index: 'by_customer' }, costs: { analyzed: 10 } });
});

test('a link with actions that the buttons do not offer changes nothing', {
  tags: 'extended',
}, () => {
  expect(stateAfter('analyze')).toEqual(stateAfter('query'));
  expect(stateAfter('import', 'import')).toEqual(stateAfter('import'));
});

test('the import is narrated with the estimate that is wrong', () => {
  expect(
    sentencesAfter(staleStatistics, (player) => player.act({ do: 'import' })),
  ).toMatchInlineSnapshot(`
    [
      "The import adds new orders of other customers. It updates the indexes, but not the statistics.",
      "From its statistics, the planner still expects 1 entry in by_status and 5 in by_customer, so it chooses by_status.",
      "The query reads the entry and the row of every new order, and discards those of other customers.",
      "The query read 2,002 keys, because the planner expected 1 entry where there are 1,001. Run ANALYZE.",
    ]
  `);
});

test('cells travel from the index that the engine chose, and the counts end on its own', () => {
  const { entries } = resultOfRun(staleStatistics, actionsOf(['import', 'analyze']));
  let before = staleStatistics.initial;
  for (const entry of entries) {
    const now = staleStatistics.project(before, entry);
    expect(partway(before, now, 0.9)).toMatchObject({ scan: now.scan, costs: now.costs });
    if (entry.event.type === 'orders.plan') expect(partway(before, now, 0.5).scan).toBeUndefined();
    if (entry.event.type === 'orders.read') {
      const source = entry.event.entries > 0 ? `actual-${now.scan?.index}` : 'table';
      const routes = routesOf(entry.event, before, now);
      expect(new Set(routes.map(([, from]) => from.replace(/-\d+$/, '')))).toEqual(
        new Set([source]),
      );
      if (entry.event.keys < 30) expect(routes).toHaveLength(entry.event.keys);
    }
    before = now;
  }
});

test('an index on both columns keeps the query cheap although the statistics are stale', {
  tags: 'extended',
}, () => {
  const insert = (values: string) => `INSERT INTO orders (customer_id, status)
    WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 150) SELECT ${values} FROM n`;
  const trial = new Trial([
    'CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id INTEGER, status TEXT, total INTEGER)',
    'CREATE INDEX by_status ON orders (status)',
    'CREATE INDEX by_both ON orders (customer_id, status)',
    insert("i % 30, iif(i = 14, 'new', 'sent')"),
    'ANALYZE',
    insert("30 + i, 'new'"),
  ]);
  expect(keysRead(trial.query(QUERY).reads)).toBe(2);
  trial.store.close();
});

test('each of two correlated columns is estimated well, but both only with an index', () => {
  const { city, country, both, fixed } = CORRELATED;
  for (const good of [city, country, fixed]) expect(good?.estimated).toBe(good?.actual);
  expect(both.actual).toBe(city?.actual);
  expect(both.actual).toBe(20 * (both.estimated as number));
});
