// Measures the numbers that the indexes chapter quotes.

import { recorded } from '../../../kit/recorded.ts';
import { keysRead } from '../../../kit/worlds/sql/events.ts';
import { shopStatements } from '../../../kit/worlds/sql/shop.ts';
import { Trial } from '../../../kit/worlds/sql/trial.ts';

/** Returns the keys that one customer's query reads in a large shop, as indexes are added. */
function largeShop() {
  const size = { customers: 2000, orders: 10_000 };
  const trial = new Trial(shopStatements(size));
  const cost = (columns: string) => {
    const { result, reads } = trial.query(`SELECT ${columns} FROM orders WHERE customer_id = 7`);
    return { keys: keysRead(reads).toLocaleString('en-US'), rows: result.rowCount };
  };
  const scanned = cost('*');
  trial.query('CREATE INDEX by_customer ON orders (customer_id, day)');
  const facts = { scanned, indexed: cost('*'), covered: cost('id, day') };
  trial.store.close();
  return { orders: size.orders.toLocaleString('en-US'), ...facts };
}

export const LARGE_SHOP = recorded('indexes/large-shop', largeShop);
