// Measures the numbers that the pagination chapter quotes.

import { recorded } from '../../../kit/recorded.ts';
import { keysRead } from '../../../kit/worlds/sql/events.ts';
import { shopStatements } from '../../../kit/worlds/sql/shop.ts';
import { Trial } from '../../../kit/worlds/sql/trial.ts';

const SIZE = { customers: 100, orders: 10_000 };
const PAGE_ROWS = 20;

/** Returns the number of keys that each method reads for some pages of a large table. */
function pageCosts(): { page: number; offset: string; cursor: string }[] {
  const trial = new Trial(shopStatements(SIZE));
  const cost = (query: string) => keysRead(trial.query(query).reads).toLocaleString('en-US');
  const newest = `ORDER BY id DESC LIMIT ${PAGE_ROWS}`;
  const costs = [1, 5, 50, 500].map((page) => {
    const skipped = (page - 1) * PAGE_ROWS;
    return {
      page,
      offset: cost(`SELECT * FROM orders ${newest} OFFSET ${skipped}`),
      cursor: cost(`SELECT * FROM orders WHERE id < ${SIZE.orders - skipped + 1} ${newest}`),
    };
  });
  trial.store.close();
  return costs;
}

export const PAGE_COSTS = recorded('pagination/page-costs', pageCosts);
