// The entry point of `ferrisdb/sql`.
//
//     import { memoryFiles, open } from 'ferrisdb';
//     import { sqlDatabase } from 'ferrisdb/sql';
//     const sql = sqlDatabase(await open({ files: memoryFiles() }));
//     await sql`SELECT ${1} + 1 AS sum`;          // [{ sum: 2 }]

export { retryConflicts } from './api/retry.ts';
export type {
  QueryResult,
  ResultRow,
  ResultValue,
  SqlChange,
  SqlConnection,
  SqlConnectOptions,
  SqlDatabase,
  SqlParameter,
  SqlParameters,
  SqlStatements,
} from './api/types.ts';
export { type SqlOptions, sqlDatabase } from './database.ts';
export { type Position, SqlError } from './errors.ts';
export type { SqlLimits } from './limits.ts';
export type { IndexAdvice, OperatorName, PlanActual, PlanNode } from './plan/explain/plan-node.ts';
export type { CellType, DecimalMark } from './transfer/cells.ts';
export type { CsvFormatOptions } from './transfer/column-survey.ts';
export { type DumpSqlOptions, dumpSql } from './transfer/dump.ts';
export {
  type CsvSource,
  type ImportCsvOptions,
  type ImportCsvResult,
  importCsv,
} from './transfer/import-csv.ts';
export type { ImportColumn, TextRow } from './transfer/import-plan.ts';
