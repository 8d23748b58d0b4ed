// The checks that both ORM adapters make.

import { FerrisError } from '../../base/errors.ts';
import type { SqlConnection, SqlDatabase } from '../api/types.ts';
import { invalid } from '../errors.ts';

/** @throws FERRIS_INVALID_ARGUMENT, for example for a `Database` or a connection */
export function checkSqlDatabase(sql: SqlDatabase): SqlDatabase {
  if (typeof sql?.connect === 'function') return sql;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', 'pass the object that sqlDatabase(db) returned');
}

/**
 * @param compile the method with which the query builder produces its SQL
 * @throws FERRIS_INVALID_ARGUMENT
 */
export function checkLiveQuery(sql: SqlDatabase, compile: unknown, listener: unknown): void {
  checkSqlDatabase(sql);
  if (typeof compile === 'function' && typeof listener === 'function') return;
  const message =
    'call subscribe(sql, query, listener) with a select query that has not been executed or awaited';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Call it before committing an ORM's transaction. @throws FERRIS_SQL_INVALID */
export function checkStillOpen(connection: SqlConnection): void {
  if (connection.inTransaction) return;
  throw invalid(
    'no transaction is in progress, because a COMMIT or ROLLBACK has already ended it, and any later statement committed by itself; let the ORM end its transactions',
  );
}
