// The tables that describe the schema. Their rows are computed from the catalog.

import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import type { TableFunction } from '../table-function.ts';
import type { Row } from '../values/value.ts';
import { listTables } from './catalog.ts';
import { tableSql } from './schema-sql.ts';

const SCHEMA_TABLE: TableFunction = {
  columns: ['type', 'name', 'tbl_name', 'rootpage', 'sql'].map((name) => ({ name })),
  argumentsMin: 0,
  argumentsMax: 0,
  *rows(_args: Row, context: SqlContext): Steps<Row[]> {
    const tables = yield* listTables(context);
    return tables.map((table) => ['table', table.name, table.name, 0n, tableSql(table)]);
  },
};

/** The system tables, by their names in lowercase. */
export const SYSTEM_TABLES: ReadonlyMap<string, TableFunction> = new Map([
  ['sqlite_master', SCHEMA_TABLE],
  ['sqlite_schema', SCHEMA_TABLE],
]);
