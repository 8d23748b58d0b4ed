// The methods that run SQL text in a scope (scopes.ts). Each call parses its statement or finds it
// in the cache, binds the parameters, and converts the result.

import type { SubscribeOptions } from '../../api/subscription.ts';
import { checkNoOptions } from '../../base/options.ts';
import { type Bound, isReadOnly, type RowBatch, type TransactDriver } from '../drivers/transact.ts';
import { invalid } from '../errors.ts';
import type { SqlLimits } from '../limits.ts';
import type { StatementResult } from '../statement.ts';
import { RowCollector } from './collector.ts';
import { subscribeToQuery } from './live-query.ts';
import type { Scope } from './scopes.ts';
import { bind, bindScript, checkConnectionless } from './script.ts';
import type { StatementCache } from './statement-cache.ts';
import type { QueryResult, SqlDatabase, SqlStatements } from './types.ts';
import { toResultArray, toResultInteger, toResultObject } from './values.ts';

/** Returns the tag, with its `query` and `exec` methods. */
export function createStatements(scope: Scope, cache: StatementCache): SqlStatements {
  const { limits } = scope.driver.context;
  const tag = <R>(strings: TemplateStringsArray, ...values: unknown[]): Promise<R[]> =>
    rejectErrors(() => {
      const sink = new RowCollector(toResultObject, limits.memoryBytesMax);
      return scope.run(
        bind(cache.parseTemplate(strings, limits.memoryBytesMax), values),
        sink,
        () => sink.rows as R[],
      );
    });
  const query = <R>(
    text: string,
    parameters?: unknown,
    surplus?: unknown,
  ): Promise<QueryResult<R>> =>
    rejectErrors(() => {
      checkNoOptions('sql.query', surplus);
      const sink = new RowCollector(toResultArray, limits.memoryBytesMax);
      const bound = bind(cache.parse(text, limits.memoryBytesMax), parameters);
      return scope.run(bound, sink, (result) => toQueryResult(result, sink.rows as R[]));
    });
  const exec = (script: string): Promise<void> =>
    rejectErrors(() => {
      try {
        return scope.exec(bindScript(script, limits.memoryBytesMax));
      } catch (error) {
        scope.onInvalidScript?.();
        throw error;
      }
    });
  return Object.assign(tag, { query, exec });
}

/** Returns the `stream` method that reads from `source`. */
export function createStream(
  source: { stream(bound: Bound): AsyncIterable<RowBatch> },
  cache: StatementCache,
  limits: SqlLimits,
): SqlDatabase['stream'] {
  async function* rowsOf<R>(
    bound: Bound | undefined,
    error?: unknown,
  ): AsyncGenerator<R, void, void> {
    if (bound === undefined) throw error;
    checkConnectionless(bound);
    if (!isReadOnly(bound.statement))
      throw invalid('sql.stream can only read; run changes with sql.query', bound.statement.span);
    for await (const { rows, columns } of source.stream(bound))
      for (const row of rows) yield toResultObject(row, columns) as R;
  }
  return <R>(text: string, parameters?: unknown) => {
    // The caller may reuse its parameters before the first step, which reports any error.
    try {
      return rowsOf<R>(bind(cache.parse(text, limits.memoryBytesMax), parameters));
    } catch (error) {
      return rowsOf<R>(undefined, error);
    }
  };
}

type SubscribeArguments = [unknown, (rows: unknown[]) => void, SubscribeOptions?];

/** Returns the `subscribe` method, whose `parameters` argument can be omitted. */
export function createSubscribe(
  driver: TransactDriver,
  cache: StatementCache,
): SqlDatabase['subscribe'] {
  return (text: string, ...rest: unknown[]) => {
    if (typeof rest[0] === 'function') rest.unshift(undefined);
    const [parameters, listener, options] = rest as SubscribeArguments;
    const bound = bind(cache.parse(text, driver.context.limits.memoryBytesMax), parameters);
    return subscribeToQuery(driver, bound, toResultObject, listener, options);
  };
}

function toQueryResult<R>(result: StatementResult, rows: R[]): QueryResult<R> {
  const { columns, changes, lastInsertId: id, plan } = result;
  const lastInsertId = id === undefined ? undefined : toResultInteger(id);
  return { columns: [...columns], rows, changes, lastInsertId, plan };
}

/**
 * Turns an exception into a rejection. An async function would wrap the promise in another one,
 * which would hide its continuation from the check for nested transactions.
 */
function rejectErrors<T>(start: () => Promise<T>): Promise<T> {
  try {
    return start();
  } catch (error) {
    return Promise.reject(error);
  }
}
