// The tables that describe the database: sqlite_master, sqlite_sequence, and a table function for
// each pragma that returns rows. Their rows are computed from the catalog whenever they are read.

import type { SqlContext } from '../context.ts';
import { unsupported } from '../errors.ts';
import { readSequences } from '../modify/sequences.ts';
import type { Steps } from '../requests.ts';
import { isView, listRelations } from '../storage/catalog.ts';
import { foldName, type Table, type View } from '../storage/schema.ts';
import { indexSql, tableSql, viewSql } from '../storage/schema-sql.ts';
import type { TableFunction } from '../table-function.ts';
import { toText } from '../values/convert.ts';
import type { Row } from '../values/value.ts';
import { REPORTS } from './pragma.ts';
import { type Report, reportedIndexes } from './report.ts';
import { MASTER_COLUMNS } from './schema-reports.ts';

const SEQUENCE_TABLE: TableFunction = {
  columns: ['name', 'seq'].map((name) => ({ name, affinity: 'BLOB' })),
  argumentsMin: 0,
  argumentsMax: 0,
  rows: (_args, context) => readSequences(context),
};

/** The system tables, by their names in lowercase. */
export const SYSTEM_TABLES: ReadonlyMap<string, TableFunction> = new Map([
  ['sqlite_master', masterTable(false)],
  ['sqlite_schema', masterTable(false)],
  ['sqlite_temp_master', masterTable(true)],
  ['sqlite_temp_schema', masterTable(true)],
  ['sqlite_sequence', SEQUENCE_TABLE],
  ...[...REPORTS]
    .filter(([, { columns }]) => columns.length > 0)
    .map(([name, report]): [string, TableFunction] => [`pragma_${name}`, pragmaTable(report)]),
]);

function masterTable(temporary: boolean): TableFunction {
  return {
    columns: Object.entries(MASTER_COLUMNS).map(([name, type]) => ({
      name,
      affinity: type === 'INT' ? 'INTEGER' : 'TEXT',
    })),
    argumentsMin: 0,
    argumentsMax: 0,
    rows: (_args, context) => masterRows(context, temporary),
  };
}

function* masterRows(context: SqlContext, temporary: boolean): Steps<Row[]> {
  const rows: Row[] = [];
  let hasSequences = false;
  for (const relation of yield* listRelations(context)) {
    if (temporary !== 'temporary' in relation) continue;
    rows.push(...relationRows(relation));
    if (hasSequences || isView(relation) || !relation.autoincrement) continue;
    // SQLite creates this table together with the first AUTOINCREMENT table.
    const name = 'sqlite_sequence';
    rows.push(['table', name, name, BigInt(relation.id), `CREATE TABLE ${name}(name,seq)`]);
    hasSequences = true;
  }
  return rows;
}

/** The store has no pages, so `rootpage` holds the table's ID. */
function relationRows(relation: Table | View): Row[] {
  const { name } = relation;
  if (isView(relation)) return [['view', name, name, 0n, viewSql(relation)]];
  const id = BigInt(relation.id);
  const rows: Row[] = [['table', name, name, id, tableSql(relation)]];
  for (const index of reportedIndexes(relation)) {
    if (relation.withoutRowid && index.origin === 'primary key') continue;
    const sql = index.origin === 'statement' ? indexSql(relation, index) : null;
    rows.push(['index', index.name, name, id, sql]);
  }
  return rows;
}

/** The function's arguments are the argument of the pragma and the name of a database. */
function pragmaTable(report: Report): TableFunction {
  return {
    columns: report.columns.map((name) => ({ name, affinity: 'BLOB' })),
    argumentsMin: 0,
    argumentsMax: 2,
    rows([argument = null, database], context, at, planView) {
      if (foldName(toText(database ?? 'main')) !== 'main')
        throw unsupported('databases other than main', at);
      return report.rows(context, argument === null ? undefined : toText(argument), planView);
    },
  };
}
