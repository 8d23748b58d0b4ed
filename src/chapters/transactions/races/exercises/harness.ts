// The test harness of the ticket exercise. Two requests run the reader's function, each in its own
// transaction, in every interleaving of their statements and commits.

import { FerrisError, findDeadlock, LockManager } from '../../../../kit/engine.ts';
import { plural } from '../../../../kit/text/format.ts';
import { openDatabase } from '../../../../systems/sql/recorded-connection.ts';
import {
  type Case,
  type Harness,
  type Program,
  thrownText,
} from '../../../../tools/runner/harness.ts';
import { LockingTransaction, type QueryResult } from '../locking-transaction.ts';
import { postgresResult, supportedStatement, UnsupportedStatement } from './statement-forms.ts';

/** Stops a retry loop that never succeeds. */
const TURNS_MAX = 40;
/** PostgreSQL's errors, which an answer may test for. */
const UNIQUE_VIOLATION = {
  code: '23505',
  constraint: 'tickets_pkey',
  message: 'duplicate key value violates unique constraint "tickets_pkey"',
};
const IN_FAILED_TRANSACTION = {
  code: '25P02',
  message: 'current transaction is aborted, commands ignored until end of transaction block',
};

export interface Sale {
  readonly title: string;
  readonly seats: number;
  readonly customers: readonly [string, string];
  /** The number of requests that must succeed. */
  readonly sold: number;
}

export const SALES: readonly Sale[] = [
  { title: 'two customers each get a seat', seats: 5, customers: ['ann', 'bob'], sold: 2 },
  { title: 'the last seat is sold once', seats: 1, customers: ['ann', 'bob'], sold: 1 },
  { title: 'a double click buys one ticket', seats: 5, customers: ['ann', 'ann'], sold: 1 },
];

export const schemaOf = ({ seats }: Sale): string[] => [
  'CREATE TABLE shows (id INT PRIMARY KEY, seats INT)',
  'CREATE TABLE tickets (customer TEXT PRIMARY KEY)',
  `INSERT INTO shows VALUES (1, ${seats})`,
];

interface PendingQuery {
  readonly sql: string;
  readonly parameters: unknown;
  resolve(result: QueryResult): void;
  reject(error: unknown): void;
}

/** One call of the reader's function, which pauses before each statement and before it ends. */
class Client {
  readonly tx: LockingTransaction;
  isDone = false;
  outcome: { value: unknown } | { error: unknown } | undefined;
  readonly #pending: PendingQuery[] = [];
  /** Called when the function has sent a statement or has ended. */
  #onPause = (): void => {};

  constructor(program: Program, tx: LockingTransaction, customer: string) {
    this.tx = tx;
    const query = (sql: unknown, parameters: unknown): Promise<QueryResult> =>
      new Promise((resolve, reject) => {
        this.#pending.push({ sql: String(sql), parameters, resolve, reject });
        this.#onPause();
      });
    const sell = program.restart();
    void (async () => ({ value: await sell(query, customer) }))()
      .catch((error: unknown) => ({ error }))
      .then((outcome) => {
        this.outcome = outcome;
        this.#onPause();
      });
  }

  get hasSold(): boolean {
    return this.outcome !== undefined && 'value' in this.outcome && this.outcome.value === true;
  }

  /** Runs the next statement or ends the transaction, and returns a description. */
  async takeTurn(): Promise<string> {
    if (this.#pending.length === 0 && this.outcome === undefined) {
      await new Promise<void>((resolve) => {
        this.#onPause = resolve;
      });
    }
    const [next] = this.#pending;
    if (next === undefined) {
      const command = this.hasSold ? 'COMMIT' : 'ROLLBACK';
      this.tx.end(command);
      this.isDone = true;
      return command;
    }
    const verb = /\b(?:SELECT|INSERT|UPDATE|DELETE)\b/.exec(next.sql.toUpperCase())?.[0] ?? '';
    try {
      const result = this.#execute(next);
      if (result === undefined) return `${verb} (waits)`;
      next.resolve(result);
    } catch (error) {
      if (error instanceof UnsupportedStatement) throw error;
      next.reject(error);
    }
    this.#pending.shift();
    return verb;
  }

  /** Returns PostgreSQL's result, or undefined if the statement waits, or throws its error. */
  #execute({ sql, parameters }: PendingQuery): QueryResult | undefined {
    const statement = supportedStatement(sql, parameters);
    if (this.tx.hasFailed) throw Object.assign(new Error(), IN_FAILED_TRANSACTION);
    try {
      const result = this.tx.query(statement);
      if (result) return postgresResult(statement, result);
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      if (error.code === 'FERRIS_SQL_CONSTRAINT')
        throw Object.assign(new Error(), UNIQUE_VIOLATION);
      throw new UnsupportedStatement(sql, 'Check its names and parentheses.');
    }
    if (!statement.includes(' select ')) return undefined;
    throw new UnsupportedStatement(
      sql,
      'It waits for a lock, after which PostgreSQL would not reread its subquery. Use two statements.',
    );
  }
}

/**
 * Runs the clients in the given order, and then always the first that can run. Adds the orders that
 * branch from this one to `orders`, and returns a failure message or undefined.
 */
async function runOrder(
  program: Program,
  sale: Sale,
  order: number[],
  orders: number[][],
): Promise<string | undefined> {
  const store = openDatabase(schemaOf(sale));
  const locks = new LockManager();
  const clients = sale.customers.map(
    (customer, id) => new Client(program, new LockingTransaction(store, locks, id), customer),
  );
  const turns: string[] = [];
  const failure = (text: string): string =>
    `${text} The order of requests A and B was: ${turns.join(', ')}.`;
  try {
    while (clients.some(({ isDone }) => !isDone)) {
      if (findDeadlock(locks.waitForGraph()))
        return failure('Each request waits for the other’s lock, which is a deadlock.');
      if (turns.length === TURNS_MAX)
        return `The requests are still running after ${TURNS_MAX} statements.`;
      if (turns.length === order.length) {
        const [first, second] = [0, 1].filter(
          (id) => !clients[id]!.isDone && !clients[id]!.tx.isWaiting,
        );
        if (second !== undefined) orders.push([...order, second]);
        order.push(first!);
      }
      const id = order[turns.length]!;
      const client = clients[id]!;
      turns.push(`${'AB'[id]} ${await client.takeTurn()}`);
      if (!client.isDone) continue;
      if ('error' in client.outcome!)
        return failure(`Request ${'AB'[id]} failed with ${thrownText(client.outcome.error)}.`);
      if (typeof client.outcome!.value !== 'boolean') return 'Return true or false.';
    }
    const reader = new LockingTransaction(store);
    const seats = reader.query('SELECT seats FROM shows')!.rows[0]?.['seats'];
    const tickets = reader
      .query('SELECT customer FROM tickets')!
      .rows.map((row) => row['customer']);
    const buyers = sale.customers.filter((_, id) => clients[id]!.hasSold);
    if (buyers.length !== sale.sold)
      return failure(`${plural(buyers.length, 'request')} returned true instead of ${sale.sold}.`);
    if (tickets.join() !== buyers.join())
      return failure(
        `The tickets belong to ${tickets.join(' and ') || 'no one'} instead of ${buyers.join(' and ')}.`,
      );
    if (seats === sale.seats - sale.sold) return undefined;
    return failure(
      `After ${plural(sale.sold, 'sale')}, seats went from ${sale.seats} to ${seats}.`,
    );
  } catch (error) {
    if (error instanceof UnsupportedStatement) return error.message;
    throw error;
  } finally {
    store.close();
  }
}

const inEveryOrder = (sale: Sale): Case => ({
  title: sale.title,
  async run(_, program) {
    const orders: number[][] = [[]];
    for (const order of orders) {
      const failure = await runOrder(program, sale, order, orders);
      if (failure !== undefined) return failure;
    }
    return undefined;
  },
});

export const harness: Harness = { functionName: 'sell', cases: SALES.map(inEveryOrder) };
