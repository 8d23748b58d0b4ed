// The two races, and the program that both requests run under each repair. The tests run the same
// programs on PostgreSQL.

import type { QueryResult } from './locking-transaction.ts';

export const NAMES = ['Ann', 'Bob'] as const;
export const CREDIT = 100;
export const AMOUNTS = [20, 30] as const;
export const TOTAL = CREDIT + AMOUNTS[0] + AMOUNTS[1];

/** The values of a statement's `:name` placeholders. */
export type Variables = Record<string, number>;

export interface Line {
  readonly sql: string;
  /** Handles the result. Returns a description, and may jump to the first line or to COMMIT. */
  handle(result: QueryResult, variables: Variables): [phrase: string, jump?: 'retry' | 'finish'];
}

export interface Program {
  readonly schema: string;
  /** The statements before COMMIT. */
  readonly lines: readonly Line[];
  /** The caption before the first statement. */
  readonly idea: string;
  /** The explanation of a correct result after the requests have overlapped. */
  readonly reason?: string;
}

const CUSTOMERS = `CREATE TABLE customers (id INT PRIMARY KEY, credit INT, version INT);
  INSERT INTO customers VALUES (1, ${CREDIT}, 1)`;
const users = (constraint = ''): string =>
  `CREATE TABLE users (id INT PRIMARY KEY, name TEXT ${constraint})`;
const LOCK = '\nFOR NO KEY UPDATE';

const read = (columns: string, lock = ''): Line => ({
  sql: `SELECT ${columns} FROM customers${columns === 'credit' ? ' ' : '\n'}WHERE id = 1${lock}`,
  handle({ rows: [row] }, variables) {
    const { credit, version } = row as Variables;
    Object.assign(variables, { total: credit! + variables['amount']!, version });
    return [`${lock && 'locks and '}reads ${credit}${version ? ` at version ${version}` : ''}`];
  },
});
const write = (set = '', where = ''): Line => ({
  sql: `UPDATE customers SET credit = :total${set}\nWHERE id = 1${where}`,
  handle: ({ rowCount }, { total, amount }) =>
    rowCount === 0
      ? ['updates no row', 'retry']
      : [`writes ${total! - amount!} + ${amount} = ${total}`],
});
const add: Line = {
  sql: 'UPDATE customers SET credit = credit + :amount\nWHERE id = 1',
  handle: (_, { amount }) => [`adds ${amount}`],
};
const check = (lock = ''): Line => ({
  sql: `SELECT id FROM users WHERE name = 'crab'${lock}`,
  handle: ({ rowCount }) =>
    rowCount === 0 ? [`finds no row${lock && ' to lock'}`] : ['finds the name taken', 'finish'],
});
const insert = (clause = ''): Line => ({
  sql: `INSERT INTO users VALUES (:id, 'crab')${clause}`,
  handle: ({ rowCount }) => [rowCount === 0 ? 'inserts nothing' : 'inserts a row'],
});

/** The programs of each race, by the name of the repair. */
export const PROGRAMS = {
  'lost-update': {
    None: {
      schema: CUSTOMERS,
      lines: [read('credit'), write()],
      idea: 'Each request reads the credit, adds its amount in application code, and writes the total back.',
    },
    'Atomic update': {
      schema: CUSTOMERS,
      lines: [add],
      idea: 'The application no longer reads the credit. The database computes the total while it holds the row’s lock.',
      reason: 'The second UPDATE waited, and then added to the committed value.',
    },
    'Row lock': {
      schema: CUSTOMERS,
      lines: [read('credit', LOCK), write()],
      idea: 'The SELECT now locks the row until the transaction ends.',
      reason: 'The second SELECT waited, so it read the first request’s total.',
    },
    'Version column': {
      schema: CUSTOMERS,
      lines: [read('credit, version'), write(', version = version + 1', ' AND version = :version')],
      idea: 'The UPDATE applies only if the version is unchanged. If it updates no row, the request starts again.',
      reason: 'The UPDATE with the stale version matched no row, so that request retried.',
    },
  },
  duplicate: {
    None: {
      schema: users(),
      lines: [check(), insert()],
      idea: 'Ann and Bob both want the name crab. Each request inserts a user only if its SELECT finds no such name.',
    },
    'Row lock': {
      schema: users(),
      lines: [check(LOCK), insert()],
      idea: 'The SELECT now locks every row that it finds. Does that make the second request wait?',
    },
    'Unique constraint': {
      schema: users('UNIQUE'),
      lines: [check(), insert()],
      idea: 'The code is unchanged, but the name column now has a unique constraint.',
      reason: 'Both checks passed, but the constraint rejected the second INSERT.',
    },
    Upsert: {
      schema: users('UNIQUE'),
      lines: [insert('\nON CONFLICT (name) DO NOTHING')],
      idea: 'The name column is unique, and one statement both checks and inserts.',
      reason: 'The second INSERT waited for the first, and then skipped its row without an error.',
    },
  },
} satisfies Record<string, Record<string, Program>>;

export type RaceId = keyof typeof PROGRAMS;

export const programOf = (race: RaceId, repair: string): Program =>
  (PROGRAMS[race] as Record<string, Program>)[repair]!;

/** One client's position in a program. */
export class Request {
  /** The index of the next line. COMMIT follows the last line. */
  position = 0;
  readonly #lines: readonly Line[];
  readonly #variables: Variables;
  #end: 'COMMIT' | 'ROLLBACK' = 'COMMIT';

  constructor({ lines }: Program, client: number) {
    this.#lines = lines;
    this.#variables = { id: client + 1, amount: AMOUNTS[client]! };
  }

  get isDone(): boolean {
    return this.position > this.#lines.length;
  }

  /** The next statement, with values in place of its placeholders. */
  get sql(): string {
    const text = this.#lines[this.position]?.sql ?? this.#end;
    return text.replaceAll(/:(\w+)/g, (_, name: string) => String(this.#variables[name]));
  }

  /** Accepts the outcome of `sql`, and returns a phrase that describes it. */
  advance(outcome: QueryResult | 'duplicate'): string {
    const line = this.#lines[this.position++];
    if (line === undefined) return this.#end === 'COMMIT' ? 'commits' : 'rolls back';
    if (outcome === 'duplicate') {
      this.#end = 'ROLLBACK';
      return 'gets a unique violation';
    }
    const [phrase, jump] = line.handle(outcome, this.#variables);
    if (jump) this.position = jump === 'retry' ? 0 : this.#lines.length;
    return phrase;
  }
}
