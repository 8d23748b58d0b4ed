// The pragmas that describe tables, indexes and foreign keys. As in SQLite, a name that does not
// exist produces no rows.

import type { SqlContext } from '../context.ts';
import { SqlError } from '../errors.ts';
import { idColumn } from '../modify/row-rules.ts';
import type { Steps } from '../requests.ts';
import {
  isTable,
  isView,
  listRelations,
  listTables,
  readRelation,
  readTable,
} from '../storage/catalog.ts';
import { dropStatement, isMarked } from '../storage/load-marks.ts';
import {
  type Column,
  declaredKey,
  foldName,
  type Index,
  type KeyPart,
  type Table,
  type View,
} from '../storage/schema.ts';
import { indexSql, typeName } from '../storage/schema-sql.ts';
import type { ViewPlanner } from '../table-function.ts';
import type { Row } from '../values/value.ts';
import { flag, type Report, reportedIndexes } from './report.ts';

const TABLE_INFO = ['cid', 'name', 'type', 'notnull', 'dflt_value', 'pk'];
const INDEX_INFO = ['seqno', 'cid', 'name'];
const ORIGINS: Record<Index['origin'], string> = {
  'primary key': 'pk',
  constraint: 'u',
  statement: 'c',
};

/** The columns of sqlite_master and sqlite_sequence, with their declared types. */
export const MASTER_COLUMNS = {
  type: 'TEXT',
  name: 'TEXT',
  tbl_name: 'TEXT',
  rootpage: 'INT',
  sql: 'TEXT',
};
const SYSTEM_COLUMNS = new Map<string, Record<string, string>>([
  ['sqlite_master', MASTER_COLUMNS],
  ['sqlite_schema', MASTER_COLUMNS],
  ['sqlite_sequence', { name: '', seq: '' }],
]);

export const SCHEMA_REPORTS: Readonly<Record<string, Report>> = {
  table_list: { columns: ['schema', 'name', 'type', 'ncol', 'wr', 'strict'], rows: tableList },
  table_info: { columns: TABLE_INFO, rows: tableInfo },
  table_xinfo: { columns: [...TABLE_INFO, 'hidden'], rows: extendedTableInfo },
  index_list: { columns: ['seq', 'name', 'unique', 'origin', 'partial'], rows: indexList },
  index_info: { columns: INDEX_INFO, rows: indexInfo },
  index_xinfo: { columns: [...INDEX_INFO, 'desc', 'coll', 'key'], rows: extendedIndexInfo },
  index_builds: { columns: ['table', 'name', 'sql'], rows: indexBuilds },
  unfinished_loads: { columns: ['name', 'started', 'sql'], rows: unfinishedLoads },
  foreign_key_list: {
    columns: ['id', 'seq', 'table', 'from', 'to', 'on_update', 'on_delete', 'match'],
    rows: foreignKeyList,
  },
};

function* tableList(
  context: SqlContext,
  only: string | undefined,
  planView: ViewPlanner,
): Steps<Row[]> {
  const relations = yield* listRelations(context);
  const rows: Row[] = [];
  for (const relation of relations) {
    if (isView(relation)) {
      rows.push(['main', relation.name, 'view', yield* countColumns(relation, planView), 0n, 0n]);
    } else {
      const { name, withoutRowid, strict, temporary } = relation;
      const count = BigInt(visibleColumns(relation).length);
      rows.push([
        temporary ? 'temp' : 'main',
        name,
        'table',
        count,
        flag(withoutRowid),
        flag(strict),
      ]);
    }
  }
  if (relations.some((each) => isTable(each) && each.autoincrement))
    rows.push(['main', 'sqlite_sequence', 'table', 2n, 0n, 0n]);
  rows.push(['main', 'sqlite_schema', 'table', 5n, 0n, 0n]);
  rows.push(['temp', 'sqlite_temp_schema', 'table', 5n, 0n, 0n]);
  return rows.filter(([, name]) => only === undefined || foldName(`${name}`) === foldName(only));
}

/** A view that cannot be planned is listed without columns. */
function* countColumns(view: View, planView: ViewPlanner): Steps<bigint> {
  try {
    return BigInt((yield* planView(view)).length);
  } catch (error) {
    if (error instanceof SqlError) return 0n;
    throw error;
  }
}

/** Omits the generated columns, and numbers the others consecutively. */
function* tableInfo(
  context: SqlContext,
  name: string | undefined,
  planView: ViewPlanner,
): Steps<Row[]> {
  const rows = yield* extendedTableInfo(context, name, planView);
  return rows.filter((row) => row.at(-1) === 0n).map((row, i) => [BigInt(i), ...row.slice(1, -1)]);
}

function* extendedTableInfo(
  context: SqlContext,
  name: string | undefined,
  planView: ViewPlanner,
): Steps<Row[]> {
  if (name === undefined) return [];
  const relation = yield* readRelation(context, name);
  if (!isTable(relation)) {
    const columns = relation
      ? (yield* planView(relation)).map((column) => [column.name, column.declaredType])
      : Object.entries(SYSTEM_COLUMNS.get(foldName(name)) ?? {});
    return columns.map((nameAndType, i) => [BigInt(i), ...nameAndType, 0n, null, 0n, 0n]);
  }
  const key = declaredKey(relation)?.parts.map(({ column }) => relation.columns[column]) ?? [];
  return visibleColumns(relation).map((column, i) => [
    BigInt(i),
    column.name,
    typeName(relation, column),
    flag(column === relation.columns[idColumn(relation)] ? column.declaredNotNull : column.notNull),
    column.defaultSql?.replace(/^\((.*)\)$/s, '$1').trim() ?? null,
    BigInt(key.indexOf(column) + 1),
    column.generated ? 2n + flag(column.generated.stored) : 0n,
  ]);
}

function* indexList(context: SqlContext, tableName: string | undefined): Steps<Row[]> {
  const table =
    tableName === undefined ? undefined : yield* readTable(context, tableName, 'schema');
  const newestFirst = table ? reportedIndexes(table).reverse() : [];
  return newestFirst.map(({ name, unique, origin, whereSql }, i) => [
    BigInt(i),
    name,
    flag(unique),
    ORIGINS[origin],
    flag(whereSql !== undefined),
  ]);
}

function* indexInfo(context: SqlContext, name: string | undefined): Steps<Row[]> {
  const rows = yield* extendedIndexInfo(context, name);
  return rows.filter((row) => row.at(-1) === 1n).map((row) => row.slice(0, INDEX_INFO.length));
}

function* extendedIndexInfo(context: SqlContext, name: string | undefined): Steps<Row[]> {
  if (name === undefined) return [];
  const isWanted = (other: { name: string }): boolean => foldName(other.name) === foldName(name);
  for (const table of yield* listTables(context)) {
    // The name of a WITHOUT ROWID table stands for its primary key.
    const index =
      table.withoutRowid && isWanted(table)
        ? declaredKey(table)
        : reportedIndexes(table).find(isWanted);
    if (index === undefined) continue;
    const keys = index.parts.map((part) => [...describePart(table, part), 1n]);
    const others = trailingParts(table, index).map((row) => [...row, 0n]);
    return [...keys, ...others].map((row, i) => [BigInt(i), ...row]);
  }
  return [];
}

/** Describes what follows the key in an index entry of SQLite: a rowid, a primary key or a row. */
function trailingParts(table: Table, { origin, parts }: Index): Row[] {
  if (!table.withoutRowid) return [[-1n, null, 0n, 'BINARY']];
  if (origin === 'primary key')
    return visibleColumns(table).flatMap((column, i) => {
      const isInKey = parts.some((part) => table.columns[part.column] === column);
      if (isInKey || column.generated?.stored === false) return [];
      return [[BigInt(i), column.name, 0n, column.collation ?? 'BINARY']];
    });
  const isIndexed = ({ column, collation }: KeyPart): boolean =>
    parts.some((part) => part.column === column && part.collation === collation);
  return (declaredKey(table) as Index).parts
    .filter((part) => !isIndexed(part))
    .map((part) =>
      describePart(table, { ...part, descending: part.descending && origin === 'statement' }),
    );
}

/** SQLite gives an expression the column number -2. */
function describePart(table: Table, part: KeyPart): Row {
  const column = table.columns[part.column];
  const number = column ? BigInt(visibleColumns(table).indexOf(column)) : -2n;
  return [number, column?.name ?? null, flag(part.descending), part.collation ?? 'BINARY'];
}

/** Lists the unfinished index builds, each with the statement that resumes it. SQLite has none. */
function* indexBuilds(context: SqlContext): Steps<Row[]> {
  return (yield* listTables(context)).flatMap((table) =>
    table.indexes
      .filter(({ state }) => state === 'write-only')
      .map((index) => [table.name, index.name, indexSql(table, index)]),
  );
}

function* foreignKeyList(context: SqlContext, name: string | undefined): Steps<Row[]> {
  const table = name === undefined ? undefined : yield* readTable(context, name, 'schema');
  if (table === undefined) return [];
  return table.foreignKeys.toReversed().flatMap((key, id) =>
    key.columns.map((column, i) => {
      const from = (table.columns[column] as Column).name;
      const to = key.parentColumns[i] ?? null;
      return [BigInt(id), BigInt(i), key.parent, from, to, key.onUpdate, key.onDelete, 'NONE'];
    }),
  );
}

function visibleColumns({ columns }: Table): Column[] {
  return columns.filter(({ hidden }) => !hidden);
}

/** Lists the tables and views of unfinished loads, each with the statement that drops it. */
function* unfinishedLoads(context: SqlContext): Steps<Row[]> {
  const marked = (yield* listRelations(context)).filter(isMarked);
  return marked.map((relation) => [relation.name, relation.load.started, dropStatement(relation)]);
}
