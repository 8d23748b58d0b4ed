// A SQL connection that reports what each statement does as figure events.
//
//     const store = openDatabase(shopStatements({ customers: 4, orders: 18 }));
//     const ann = new RecordedConnection(store, trace, 'Ann');
//     ann.run('SELECT * FROM orders');    // sql.statement, sql.read, ..., sql.result

import { SqlConnection } from '../../../engine/sql/drivers/store.ts';
import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';
import { formatLiteral } from '../../../engine/sql/values/format.ts';
import { Committer, FerrisError, MemoryFiles, Store } from '../../kit/engine.ts';
import type { ErrorEvent, ResultEvent, SqlEvent } from './events.ts';
import { LISTED_MAX, requestEvent } from './request-events.ts';

type SqlParameters = Parameters<SqlConnection['run']>[1];
type SqlResult = ReturnType<SqlConnection['run']>;

/** The last event of a statement. */
export type Outcome = ResultEvent | ErrorEvent;

export class RecordedConnection {
  readonly #connection: SqlConnection;
  readonly #trace: (event: SqlEvent) => void;
  readonly #who: string;

  /** @param committer pass one with a trace to also record the conflict checks */
  constructor(
    store: Store,
    trace: (event: SqlEvent) => void,
    who = 'The client',
    committer = new Committer(store),
  ) {
    this.#trace = trace;
    this.#who = who;
    this.#connection = new SqlConnection(store, committer, {
      onRequest: (request, response) => {
        const event = requestEvent(who, request, response);
        if (event !== undefined) trace(event);
      },
    });
  }

  /** Runs one statement. A database error, including a conflict, is returned as an event. */
  run(text: string, parameters?: SqlParameters): Outcome {
    const steps = this.start(text, parameters);
    for (;;) {
      const step = steps.next();
      if (step.done) return step.value;
    }
  }

  /** Like `run`, but pauses after each request, so that connections can be interleaved. */
  *start(text: string, parameters?: SqlParameters): Generator<void, Outcome> {
    const who = this.#who;
    this.#trace({ type: 'sql.statement', who, text });
    let outcome: Outcome;
    try {
      outcome = resultEvent(who, yield* this.#connection.start(text, parameters));
    } catch (error) {
      if (!(error instanceof FerrisError) || error.code === 'FERRIS_POWER_CUT') throw error;
      outcome = { type: 'sql.error', who, code: error.code, message: error.message };
    }
    this.#trace(outcome);
    return outcome;
  }
}

/** Runs the statements, without events, on a new in-memory store or on the one that is given. */
export function openDatabase(
  statements: readonly string[],
  store = Store.open({ files: new MemoryFiles() }),
): Store {
  const connection = new SqlConnection(store, new Committer(store));
  for (const statement of statements) connection.run(statement);
  return store;
}

/** Returns the plan of a statement without running it. */
export function planOf(store: Store, text: string, parameters?: SqlParameters): PlanNode {
  const connection = new SqlConnection(store, new Committer(store));
  return connection.run(`EXPLAIN ${text}`, parameters).plan as PlanNode;
}

function resultEvent(who: string, { columns, rows, changes, plan }: SqlResult): ResultEvent {
  const listed = rows.slice(0, LISTED_MAX).map((row) => row.map(formatLiteral));
  const result = { who, columns, rowCount: rows.length, rows: listed, changes };
  return { type: 'sql.result', ...result, ...(plan && { plan }) };
}
