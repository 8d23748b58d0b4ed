// Looks up one row in a balanced binary tree, and in SQLite with two page sizes.

import { recorded } from '../../../kit/recorded.ts';
import { DATABASE } from '../../../systems/sql/sqlite/disk.ts';
import { Machine } from '../../../systems/sql/sqlite/machine.ts';
import { pageOf } from '../../../systems/sql/sqlite/page.ts';
import { diskWithTable } from './session.ts';
import { LARGE_ROWS } from './state.ts';
import { numbersByLevel, positionOf } from './tree.ts';

const KEY = 60_000;

interface Visit {
  /** The number of children to choose from, which is 0 if the node has the row. */
  readonly choices: number;
  readonly chosen: number;
}

/** The naive design: each node holds the middle row of its range, and takes a separate read. */
function searchBinaryTree(low: number, high: number): Visit[] {
  const middle = (low + high) >> 1;
  if (KEY < middle) return [{ choices: 2, chosen: 0 }, ...searchBinaryTree(low, middle - 1)];
  if (KEY > middle) return [{ choices: 2, chosen: 1 }, ...searchBinaryTree(middle + 1, high)];
  return [{ choices: 0, chosen: 0 }];
}

function searchSqlite(machine: Machine, pageBytes: number) {
  const database = machine.boot(diskWithTable(machine, 'large', pageBytes));
  database.selectValue('SELECT details FROM orders WHERE id = ?', [KEY]);
  const file = machine.disk.read(DATABASE)!;
  const [leaves, parents] = numbersByLevel(file).reverse();
  // The first page is the file's header.
  const reads = machine.reads.filter(({ offset }) => offset >= pageBytes);
  return {
    children: Math.round(leaves!.length / parents!.length),
    path: reads.map(({ offset }): Visit => {
      const page = pageOf(file, offset / pageBytes + 1);
      return {
        choices: page.children.length,
        chosen: positionOf(page, KEY),
      };
    }),
  };
}

export const RUNS = await recorded('what-if/pages', async () => {
  const machine = await Machine.start();
  return [
    { children: 2, path: searchBinaryTree(1, LARGE_ROWS) },
    ...[512, 4096].map((pageBytes) => searchSqlite(machine, pageBytes)),
  ];
});
