// Judges a query for the next page by paging through a whole table while orders are inserted.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/ui/format.ts';
import { keysRead } from '../../../kit/worlds/sql/events.ts';
import { GENERATES_ROWS, generatesRows, joinCount } from '../../../kit/worlds/sql/plan-cost.ts';
import { planOf } from '../../../kit/worlds/sql/recorded-connection.ts';
import { insertStatements, orderRows, shopStatements } from '../../../kit/worlds/sql/shop.ts';
import {
  type AnswerStatement,
  statementsOf,
  Trial,
  WrongAnswer,
} from '../../../kit/worlds/sql/trial.ts';

export const SIZE = { customers: 20, orders: 400 };
export const PAGE_ROWS = 20;
/** One extra key allows for a look at the next page. */
export const KEYS_MAX = PAGE_ROWS + 1;

const INDEX = 'CREATE INDEX by_total ON orders (total, id)';
const ORDER_BY = `ORDER BY total DESC, id DESC\nLIMIT ${PAGE_ROWS}`;

export const START = `SELECT id, total FROM orders\n${ORDER_BY} OFFSET :offset`;
export const SOLUTION = `SELECT id, total FROM orders
WHERE total <= :total
  AND (total < :total OR id < :id)
${ORDER_BY}`;

/** An order's ID and total. */
type Listed = readonly [id: number, total: number];

/** The orders that exist before the first page, in the order in which they must appear. */
const EXPECTED = orderRows(SIZE)
  .map(([id, , , , total]): Listed => [id, total])
  .sort(([aId, aTotal], [bId, bTotal]) => bTotal - aTotal || bId - aId);

export function tryNextPage(text: string): Verdict {
  const trial = new Trial(shopStatements(SIZE, [INDEX]));
  return trial.judge((): Verdict => {
    const [query] = statementsOf(text, 'select', 1) as [AnswerStatement];
    const pageCount = SIZE.orders / PAGE_ROWS;
    let keysMost = 0;
    // The last request is for the empty page that ends the list.
    for (let number = 2; number <= pageCount + 1; number++) {
      // Larger than any other order, so it belongs on a page that has already been shown.
      const order = [SIZE.orders + number, 1, 'new', 200, 100 + number] as const;
      trial.query(insertStatements('orders', [order])[0] as string);
      keysMost = Math.max(keysMost, checkPage(trial, query, number));
    }
    const message = `All ${pageCount} pages are correct despite the inserts, and none read more than ${keysMost} keys.`;
    return correct(message);
  });
}

/** Returns the number of keys read. Throws `WrongAnswer` if the page is wrong or too expensive. */
function checkPage(trial: Trial, { text, statement }: AnswerStatement, number: number): number {
  const offset = (number - 1) * PAGE_ROWS;
  const [id, total] = EXPECTED[offset - 1] as Listed;
  const values = new Map(Object.entries({ id, total, offset }));
  const parameters = statement.parameters.map((name) => {
    const value = values.get(name ?? '');
    if (value === undefined) throw new WrongAnswer('The parameters are :id, :total and :offset.');
    return BigInt(value);
  });
  const plan = planOf(trial.store, text, parameters);
  if (generatesRows(plan)) throw new WrongAnswer(GENERATES_ROWS);
  // A join of the table with itself could run for minutes.
  if (joinCount(plan) > 0) throw new WrongAnswer('The query does not need a join.');

  const { result, reads } = trial.query(text, parameters);
  const column = result.columns.findIndex((name) => name.toLowerCase() === 'id');
  if (column < 0) throw new WrongAnswer('The query must return the id column.');
  const mistake = mistakeIn(
    result.rows.map((row) => Number(row[column])),
    offset,
  );
  if (mistake !== undefined) throw new WrongAnswer(`Page ${number} ${mistake}.`);
  const keyCount = keysRead(reads);
  if (keyCount > KEYS_MAX)
    throw new WrongAnswer(
      `Page ${number} is correct, but read ${keyCount} keys. The limit is ${KEYS_MAX}.`,
    );
  return keyCount;
}

/** Describes the first difference from the expected page, which starts at `offset`. */
function mistakeIn(ids: readonly number[], offset: number): string | undefined {
  const expected = EXPECTED.slice(offset, offset + PAGE_ROWS);
  const shown = EXPECTED.slice(0, offset);
  const repeated = shown.find(([id]) => ids.includes(id));
  if (repeated) return `repeats order ${repeated[0]}, which was on an earlier page`;
  const [, lastTotal] = shown.at(-1) as Listed;
  const skipped = expected.find(([id], position) => position < ids.length && !ids.includes(id));
  if (skipped) {
    const tie = skipped[1] === lastTotal ? ', like the last order of the previous page' : '';
    return `skips order ${skipped[0]}, whose total is ${skipped[1]}${tie}`;
  }
  if (ids.length !== expected.length)
    return `has ${plural(ids.length, 'row')} instead of ${expected.length}`;
  const isSorted = expected.every(([id], position) => ids[position] === id);
  return isSorted ? undefined : 'is not sorted by total and then id, both descending';
}
