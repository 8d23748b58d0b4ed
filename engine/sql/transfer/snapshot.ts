// Reads a database's schema and rows below the public API, for imports, dumps and the command line.

import type { SqlDatabase } from '../api/types.ts';
import type { SqlContext } from '../context.ts';
import { driverOf } from '../database.ts';
import { invalid } from '../errors.ts';
import type { Steps } from '../requests.ts';
import { listRelations, listTables } from '../storage/catalog.ts';
import { foldName, type Table, type View } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import { quoteName } from './quote.ts';

export interface RowPage {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

/** Runs read-only steps on a held snapshot, and yields the rows that they output. */
export function streamSteps(
  sql: SqlDatabase,
  start: (context: SqlContext) => Steps<unknown>,
): AsyncGenerator<RowPage, void, void> {
  return driverOf(sql).streamSteps(start);
}

/** Returns all tables, oldest first. */
export function readSchema(sql: SqlDatabase): Promise<Table[]> {
  return readList(sql, listTables);
}

/** Returns all tables and views, oldest first. */
export function readRelations(sql: SqlDatabase): Promise<(Table | View)[]> {
  return readList(sql, listRelations);
}

async function readList<T>(
  sql: SqlDatabase,
  list: (context: SqlContext) => Steps<T[]>,
): Promise<T[]> {
  let items: T[] = [];
  // The steps output no rows, so they run to their end in one call.
  await streamSteps(sql, function* (context) {
    items = yield* list(context);
  }).next();
  return items;
}

/** Returns the tables with these names. @throws FERRIS_SQL_INVALID if one does not exist */
export function selectTables<T extends Table | View>(
  tables: readonly T[],
  names: readonly string[],
  place?: string,
): T[] {
  return names.map((name) => {
    const table = tables.find((candidate) => foldName(candidate.name) === foldName(String(name)));
    if (table === undefined)
      throw invalid(`there is no table ${quoteName(String(name))}${place ? ` in ${place}` : ''}`);
    return table;
  });
}
