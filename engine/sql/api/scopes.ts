// A scope decides in which transaction a statement runs.
//
//     sql              each statement in its own
//     sql.in(tx)       the caller's
//     sql.connect()    the one that BEGIN started, if there is one (connection.ts)
//
// Unrelated callers share `sql`, so a PRAGMA must not change its settings. A script gets its own
// session, so its settings end with it, and other callers cannot change its counters.

import type { Attempt } from '../../api/transaction-attempt.ts';
import type { Bound, RowSink, TransactDriver } from '../drivers/transact.ts';
import { unsupported } from '../errors.ts';
import type { StatementResult } from '../statement.ts';
import { DISCARD } from './collector.ts';
import { checkConnectionless, divideScript } from './script.ts';

/** Runs statements. Its methods may throw instead of rejecting. */
export interface Scope {
  readonly driver: TransactDriver;
  /** Runs a statement, and then converts its result with `finish`. */
  run<T>(bound: Bound, sink: RowSink, finish: (result: StatementResult) => T): Promise<T>;
  /** Runs the statements of a script. */
  exec(statements: readonly Bound[]): Promise<void>;
  /** Called instead of `exec` if a script cannot be parsed. */
  onInvalidScript?(): void;
}

export function autocommitScope(driver: TransactDriver): Scope {
  return {
    driver,
    run(bound, sink, finish) {
      checkConnectionless(bound);
      const running = isPragma(bound) ? runPragma(driver, bound, sink) : driver.run(bound, sink);
      return running.then(finish);
    },
    async exec(statements) {
      // The settings of a script that has no other statements would apply to nothing.
      if (statements.every(isPragma))
        for (const bound of statements) await runPragma(driver, bound, DISCARD);
      else if (statements.length > 1) await runInOwnSession(driver, statements);
      else await runScript(driver, statements);
    },
  };
}

export function transactionScope(driver: TransactDriver, attempt: Attempt): Scope {
  return {
    driver,
    run(bound, sink, finish) {
      checkConnectionless(bound);
      return driver.enqueue(attempt, () => driver.runIn(attempt, bound, sink).then(finish));
    },
    exec(statements) {
      statements.forEach(checkConnectionless);
      return driver.enqueue(attempt, async () => {
        for (const bound of statements) await driver.runIn(attempt, bound, DISCARD);
      });
    },
  };
}

async function runScript(driver: TransactDriver, statements: readonly Bound[]): Promise<void> {
  for (const part of divideScript(statements))
    await (Array.isArray(part) ? driver.runTogether(part, DISCARD) : driver.run(part, DISCARD));
}

async function runInOwnSession(
  shared: TransactDriver,
  statements: readonly Bound[],
): Promise<void> {
  const driver = shared.newSession();
  const counters = driver.context.counters.copyFrom(shared.context.counters);
  try {
    await runScript(driver, statements);
  } finally {
    counters.publishTo(shared.context.counters);
  }
}

/** Runs a PRAGMA for a caller that has no session. @throws FERRIS_UNSUPPORTED if it needs one */
async function runPragma(
  shared: TransactDriver,
  bound: Bound,
  sink: RowSink,
): Promise<StatementResult> {
  const driver = shared.newSession();
  const result = await driver.run(bound, sink);
  if (driver.hasDefaultSettings) return result;
  throw unsupported(
    'changing a setting for all callers',
    bound.statement.span,
    'run this PRAGMA on a connection from sql.connect(), or in one exec script with the statements that need it',
  );
}

function isPragma({ statement }: Bound): boolean {
  return statement.kind === 'pragma';
}
