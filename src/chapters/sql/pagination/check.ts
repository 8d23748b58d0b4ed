// Judges a query for the next page by paging through a whole table while orders are inserted.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/text/format.ts';
import { extraKeyCauses } from '../../../systems/sql/cost-causes.ts';
import { keysRead, type ResultEvent, readsIn } from '../../../systems/sql/events.ts';
import { GENERATES_ROWS, generatesRows, joinCount } from '../../../systems/sql/plan-cost.ts';
import { planOf } from '../../../systems/sql/recorded-connection.ts';
import { insertStatements, orderRows, shopStatements } from '../../../systems/sql/shop.ts';
import {
  type AnswerStatement,
  statementsOf,
  Trial,
  WrongAnswer,
} from '../../../systems/sql/trial.ts';

const SIZE = { customers: 20, orders: 400 };
export const PAGE_ROWS = 20;
/** One extra key allows for a look at the next page. */
export const KEYS_MAX = PAGE_ROWS + 1;

const INDEX = 'CREATE INDEX by_total ON orders (total, id)';
/** Returns orders with the same total in the opposite order. */
const OTHER_INDEX = 'CREATE INDEX by_total ON orders (total, id DESC)';
const ORDER_BY = `ORDER BY total DESC, id DESC\nLIMIT ${PAGE_ROWS}`;

export const START = `SELECT id, total FROM orders\n${ORDER_BY} OFFSET :offset`;
export const SOLUTION = `SELECT id, total FROM orders
WHERE total <= :total
  AND (total < :total OR id < :id)
${ORDER_BY}`;

/** An order's ID and total. */
type Listed = readonly [id: number, total: number];

/** The orders that exist before the first page, in the order in which they must appear. */
export const EXPECTED = orderRows(SIZE)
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
    checkTies(trial, query);
    const message = `All ${pageCount} pages are correct despite the inserts, and none read more than ${keysMost} keys.`;
    return correct(message);
  });
}

/** Throws `WrongAnswer` if the order of the rows depends on the index. Page 2 contains ties. */
function checkTies(trial: Trial, query: AnswerStatement): void {
  trial.query('DROP INDEX by_total');
  trial.query(OTHER_INDEX);
  const { result } = trial.query(query.text, parametersOf(query, PAGE_ROWS));
  const mistake = mistakeIn(idsIn(result), PAGE_ROWS);
  if (mistake !== undefined)
    throw new WrongAnswer(
      `The pages are correct only because the index happens to return the rows in the right order. With another index, page 2 ${mistake}. Use an ORDER BY that also breaks ties.`,
    );
}

/** Returns the parameters for the page that starts at `offset`. */
function parametersOf({ statement }: AnswerStatement, offset: number): bigint[] {
  const [id, total] = EXPECTED[offset - 1] as Listed;
  const values = new Map(Object.entries({ id, total, offset }));
  return statement.parameters.map((name) => {
    const value = values.get(name ?? '');
    if (value === undefined) throw new WrongAnswer('The parameters are :id, :total and :offset.');
    return BigInt(value);
  });
}

/** Returns the number of keys read. Throws `WrongAnswer` if the page is wrong or too expensive. */
function checkPage(trial: Trial, query: AnswerStatement, number: number): number {
  const { text } = query;
  const offset = (number - 1) * PAGE_ROWS;
  const parameters = parametersOf(query, offset);
  const plan = planOf(trial.store, text, parameters);
  if (generatesRows(plan)) throw new WrongAnswer(GENERATES_ROWS);
  // A join of the table with itself could run for minutes.
  if (joinCount(plan) > 0) throw new WrongAnswer('The query does not need a join.');

  const { result, reads } = trial.query(text, parameters);
  const mistake = mistakeIn(idsIn(result), offset);
  if (mistake !== undefined) throw new WrongAnswer(`Page ${number} ${mistake}.`);
  if (!hasTotals(result, offset))
    throw new WrongAnswer(
      'The query must also return each order’s total, because the last row’s total and ID are the cursor for the next page.',
    );
  const keyCount = keysRead(reads);
  if (keyCount <= KEYS_MAX) return keyCount;
  const causes = extraKeyCauses(trial.analyze(text, parameters));
  if (causes.length > 0)
    causes.push(
      'To use one range of the index, compare and sort the plain columns, without NOT or arithmetic.',
    );
  if (readsIn(reads, 'orders').some(({ kind }) => kind === 'get'))
    causes.push(
      'The query also fetches rows from the table, which is needed only for columns that are not in the index. Select only id and total.',
    );
  const excess = `Page ${number} is correct, but read ${keyCount} keys. The limit is ${KEYS_MAX}.`;
  throw new WrongAnswer([excess, ...causes].join(' '));
}

function idsIn({ columns, rows }: ResultEvent): number[] {
  const column = columns.findIndex((name) => name.toLowerCase() === 'id');
  if (column < 0) throw new WrongAnswer('The query must return the id column.');
  return rows.map((row) => Number(row[column]));
}

/** Reports whether a column of any name holds the totals of the page that starts at `offset`. */
function hasTotals({ columns, rows }: ResultEvent, offset: number): boolean {
  return columns.some((_, column) =>
    rows.every((row, position) => Number(row[column]) === EXPECTED[offset + position]?.[1]),
  );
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
