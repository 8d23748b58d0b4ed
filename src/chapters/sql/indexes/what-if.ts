// Counts the pages that SQLite reads to fetch one customer's orders, with a cold cache.

import { recorded } from '../../../kit/recorded.ts';
import { Machine } from '../../../systems/sql/sqlite/machine.ts';

export const ORDER_COUNT = 10_000;
const PAGE_BYTES = 4096;

/** The customer of order `i`, for which `x` is a pseudorandom number. Each customer has 100 orders. */
const SHUFFLED = '(row_number() OVER (ORDER BY x) - 1) % 100';
const LAYOUTS = {
  adjacent: { customer: '(i - 1) / 100', index: 'customer_id' },
  scattered: { customer: SHUFFLED, index: 'customer_id' },
  covered: { customer: SHUFFLED, index: 'customer_id, total' },
};

export type Layout = keyof typeof LAYOUTS;

function measure(machine: Machine, layout: Layout) {
  const { customer, index } = LAYOUTS[layout];
  const disk = machine.diskWith(`PRAGMA page_size = ${PAGE_BYTES};
    CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id INT, day INT, total INT, details TEXT);
    WITH RECURSIVE n(i, x) AS (
      SELECT 1, 1 UNION ALL SELECT i + 1, x * 48271 % 2147483647 FROM n WHERE i < ${ORDER_COUNT})
    INSERT INTO orders SELECT i, ${customer}, i / 100, x % 100, printf('%64s', '') FROM n ORDER BY i;
    CREATE INDEX chosen ON orders (${index})`);
  const database = machine.boot(disk);
  const rowCount = database.selectValues('SELECT total FROM orders WHERE customer_id = 42').length;
  // Copy the reads first, because the queries below read every page.
  const read = new Set(machine.reads.map(({ offset }) => Math.floor(offset / PAGE_BYTES) + 1));
  const pagesOf = (condition: string) =>
    database.selectObjects(`SELECT pageno, ncell FROM dbstat WHERE ${condition} ORDER BY path`);
  const matches = database.selectValues('SELECT customer_id = 42 FROM orders ORDER BY id');
  return {
    layout,
    rowCount,
    indexPagesRead: pagesOf("name = 'chosen'").filter(({ pageno }) => read.has(Number(pageno)))
      .length,
    /** A letter for each leaf: `r` if it was read, `m` if it only has a match, and `.` otherwise. */
    leaves: pagesOf("name = 'orders' AND pagetype = 'leaf'")
      .map(({ pageno, ncell }) => {
        const hasMatch = matches.splice(0, Number(ncell)).includes(1);
        return read.has(Number(pageno)) ? 'r' : hasMatch ? 'm' : '.';
      })
      .join(''),
  };
}

export const RUNS = await recorded('what-if/indexes', async () => {
  const machine = await Machine.start();
  return (Object.keys(LAYOUTS) as Layout[]).map((layout) => measure(machine, layout));
});
