// Measures the plans and the counts that the chapter quotes.

import type { JoinMethod } from '../../../../engine/sql/query/observer.ts';
import { recorded } from '../../../kit/recorded.ts';
import { observe } from '../../../systems/sql/query/observe.ts';
import { QUERIES } from '../../../systems/sql/query/queries.ts';
import { openDatabase } from '../../../systems/sql/recorded-connection.ts';
import { type ShopSize, shopStatements } from '../../../systems/sql/shop.ts';
import { Trial } from '../../../systems/sql/trial.ts';

const QUERY = `SELECT c.name, o.id FROM customers c
JOIN orders o ON o.customer_id = c.id WHERE c.id <= 10`;

export const TEN_CUSTOMERS = recorded('joins/ten-customers', () => {
  const trial = new Trial(shopStatements({ customers: 200, orders: 600 }));
  const unindexed = trial.analyze(QUERY);
  trial.query('CREATE INDEX by_customer ON orders (customer_id)');
  const indexed = trial.analyze(QUERY);
  trial.store.close();
  return { unindexed, indexed };
});

/** Counts the pairs that the figure's join tries in a shop, and the customers that it reads. */
function measureJoin(size: ShopSize, joinMethod: JoinMethod, where = '') {
  const counts = { pairs: 0, customersRead: 0 };
  observe(openDatabase(shopStatements(size)), `${QUERIES[joinMethod].text} ${where}`, {
    joinMethod,
    attach: ({ detail }) =>
      detail.startsWith('on customers')
        ? { emit: (rows) => (counts.customersRead += rows.length) }
        : { test: (rows) => (counts.pairs += rows.length) },
  });
  return counts;
}

export const LARGER_SHOPS = recorded('joins/larger-shops', () => {
  const largest = { customers: 400, orders: 2000 };
  const sizes = [{ customers: 4, orders: 8 }, { customers: 40, orders: 200 }, largest];
  const readFor = (method: JoinMethod) =>
    measureJoin(largest, method, 'WHERE o.id <= 10').customersRead;
  return {
    pairs: sizes.map((size) => ({
      ...size,
      loop: measureJoin(size, 'loop').pairs,
      hash: measureJoin(size, 'hash').pairs,
    })),
    tenOrders: { hash: readFor('hash'), lookup: readFor('lookup') },
  };
});
