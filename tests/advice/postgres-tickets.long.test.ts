// Compares the ticket exercise's verdict on each case with that of a real server, which runs the
// same answer in every order. The search shares no code with the exercise's.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  harness,
  SALES,
  type Sale,
  schemaOf,
} from '../../src/chapters/transactions/races/exercises/harness.ts';
import { allAnswers, UNSUPPORTED } from '../site/chapters/answers/races.ts';
import { reportOf } from '../site/chapters/answers/table.ts';
import { POSTGRES_BIN, Postgres, type Session } from './postgres.ts';

const TURNS_MAX = 40;
const { right, wrong } = allAnswers();
const ANSWERS = [
  ...Object.entries(right).map(([name, code]) => [name, code, /^$/]),
  ...Object.entries(wrong).map(([name, answer]) => [name, ...answer]),
] as [name: string, code: string, failure: string | RegExp][];

let server: Postgres;
let admin: Session;
let sessions: Session[];

/** One call of an answer, whose statements are queued until `step` sends them. */
class Request {
  /** The return value or the error. */
  result: unknown;
  isInFlight = false;
  readonly #queue: (() => Promise<unknown>)[] = [];

  constructor(code: string, { client }: Session, customer: string) {
    const query = (sql: string, values: unknown[]) => {
      let count = 0;
      const text = sql.replaceAll('?', () => `$${++count}`); // as JDBC and Knex do
      return new Promise((resolve, reject) =>
        this.#queue.push(() => client.query(text, values).then(resolve, reject)),
      );
    };
    const end = (result: unknown) => {
      this.result = result;
      this.#queue.push(() => client.query(result === true ? 'COMMIT' : 'ROLLBACK'));
    };
    new Function(`${code}; return sell`)()(query, customer).then(end, end);
  }

  get isReady(): boolean {
    return !this.isInFlight && this.#queue.length > 0;
  }

  async step(): Promise<void> {
    this.isInFlight = true;
    await this.#queue.shift()!();
    this.isInFlight = false;
  }
}

/** Waits until every statement has finished or is blocked, and the server has ended any deadlock. */
async function settle(requests: Request[]): Promise<void> {
  const inFlight = () => requests.filter(({ isInFlight }) => isInFlight).length;
  for (;;) {
    const before = inFlight();
    const blocked = await admin.number('SELECT count(*) FROM pg_locks WHERE NOT granted');
    if (blocked < 2 && blocked === before && blocked === inFlight()) return;
  }
}

async function passesInEveryOrder(code: string, sale: Sale): Promise<boolean> {
  for (const session of sessions) await session.run('ROLLBACK');
  await admin.run(`DROP TABLE IF EXISTS shows, tickets; ${schemaOf(sale).join(';')}`);
  const orders: number[][] = [[]];
  for (const order of orders) {
    await admin.run(`DELETE FROM tickets; UPDATE shows SET seats = ${sale.seats}`);
    for (const session of sessions) await session.run('BEGIN');
    const requests = sale.customers.map((name, id) => new Request(code, sessions[id]!, name));
    for (let turn = 0; ; turn++) {
      await settle(requests);
      const ready = [0, 1].filter((id) => requests[id]!.isReady);
      if (ready.length === 0) break;
      if (turn === TURNS_MAX) return false;
      if (turn === order.length && ready.length === 2) orders.push([...order, 1]);
      order[turn] ??= ready[0]!;
      void requests[order[turn]!]!.step();
    }
    const buyers = sale.customers.filter((_, id) => requests[id]!.result === true);
    const isCorrect =
      requests.every(({ result }) => typeof result === 'boolean') &&
      buyers.length === sale.sold &&
      (await admin.text('TABLE tickets ORDER BY 1')) === buyers.join('\n') &&
      (await admin.value('SELECT seats FROM shows')) === sale.seats - sale.sold;
    if (!isCorrect) return false;
  }
  return true;
}

describe.skipIf(!POSTGRES_BIN)('transactions/races (needs PostgreSQL)', () => {
  beforeAll(async () => {
    server = new Postgres().create().start('autovacuum=off', 'fsync=off', 'deadlock_timeout=50');
    admin = await server.session();
    sessions = [await server.session(), await server.session()];
    // The exercise returns a bigint, such as a count, as a number.
    for (const { client } of sessions) client.setTypeParser(20, Number);
  });
  afterAll(() => server[Symbol.asyncDispose]());

  test.each(ANSWERS)('%s', async (_, code, failure) => {
    const { cases } = await reportOf(harness, code);
    expect(cases).toHaveLength(SALES.length);
    expect(cases.map(({ message }) => message).join('')).toMatch(failure);
    for (const [index, { title, passed, message }] of cases.entries()) {
      if (message?.startsWith(UNSUPPORTED)) continue;
      expect(passed, `${title}: ${message}`).toBe(await passesInEveryOrder(code, SALES[index]!));
    }
  });
});
