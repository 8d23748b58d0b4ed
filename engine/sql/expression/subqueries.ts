// Subqueries in expressions. A compiled expression is a synchronous closure, but a subquery reads
// from the database, so it has to run in a generator. The two are connected by retrying:
//
//   1. A closure that needs a result that is not yet known throws a `PendingSubquery`.
//   2. `evaluateWithSubqueries` catches it, runs the subquery, and saves the result.
//   3. It evaluates the expression again, which is safe because expressions have no side effects.
//
// A subquery therefore runs only if evaluation reaches it. One that is in an untaken branch of CASE
// reads no keys, so it cannot cause a conflict.

import { PAUSE, type Steps } from '../requests.ts';
import type { Row, SqlValue } from '../values/value.ts';
import type { Evaluator, Scope, Subquery } from './scope.ts';

/** This is not an `Error`, because capturing a stack trace for every row would be slow. */
class PendingSubquery {
  /** Runs the subquery and saves its result. `isFirst` is true if the row has needed no other. */
  readonly run: (isFirst: boolean) => Steps<void>;
  /** Discards the result if it is valid only for the current row. */
  readonly release: () => void;

  constructor(run: (isFirst: boolean) => Steps<void>, release: () => void) {
    this.run = run;
    this.release = release;
  }
}

/** Returns a closure whose result is `summarize` applied to the subquery's first `limit` rows. */
export function subqueryResult<T>(
  scope: Scope,
  subquery: Subquery,
  limit: number,
  summarize: (rows: Row[]) => T,
): (row: Row) => T {
  let saved: { result: T } | undefined;
  scope.onReset?.(() => {
    saved = undefined;
  });
  function* run(row: Row, isFirst: boolean): Steps<void> {
    // Nothing is saved for this row yet, so another plan can take a turn with the same closures.
    if (isFirst && subquery.isRacing()) yield PAUSE;
    saved = { result: summarize(yield* subquery.run(row, limit)) };
  }
  function release(): void {
    if (subquery.correlated) saved = undefined;
  }
  return (row) => {
    if (saved) return saved.result;
    throw new PendingSubquery((isFirst) => run(row, isFirst), release);
  };
}

/** Calls `evaluate`, and runs the subqueries that it needs. */
export function* evaluateWithSubqueries(evaluate: Evaluator, row: Row): Steps<SqlValue> {
  const finished: PendingSubquery[] = [];
  try {
    for (;;) {
      try {
        return evaluate(row);
      } catch (thrown) {
        if (!(thrown instanceof PendingSubquery)) throw thrown;
        yield* thrown.run(finished.length === 0);
        finished.push(thrown);
      }
    }
  } finally {
    for (const subquery of finished) subquery.release();
  }
}
