// The dialect of a dump for PostgreSQL.
//
// Indexes, keys and sequences are added after all of the rows, as pg_dump does, so the order of the
// rows does not matter. The named indexes come first, because PostgreSQL generates the other names,
// such as users_email_key, and avoids only those that already exist.

import type { SqlContext } from '../../context.ts';
import { readCounter } from '../../modify/ids.ts';
import type { Steps } from '../../requests.ts';
import { type Column, declaredKey, type Index, type Table } from '../../storage/schema.ts';
import { viewSql } from '../../storage/schema-sql.ts';
import type { Affinity } from '../../values/affinity.ts';
import { createdIndexes, type DumpPlan, type DumpSchema, type TablePlan } from '../dialect.ts';
import { quoteName } from '../quote.ts';
import { postgresLiteral, translateCheck, translateDefault } from './expression.ts';
import { foreignKeyStatement } from './foreign-keys.ts';
import { indexStatements } from './indexes.ts';
import { checkTables, isValidName, notTranslated, truncated } from './limits.ts';
import { type SurveyedColumn, type SurveyedTable, surveyTable } from './survey.ts';

/** The C collation sorts text by its bytes, as FerrisDB does. */
const TYPES: Record<Affinity, string> = {
  INTEGER: 'bigint',
  REAL: 'double precision',
  NUMERIC: 'numeric',
  TEXT: 'text COLLATE "C"',
  BLOB: 'bytea',
};

/** By default, a name such as pg_class refers to the system catalog even if a user's table has it. */
const SEARCH_CATALOG_LAST =
  "SELECT set_config('search_path', current_setting('search_path') || ', pg_catalog', false);";

export function* planForPostgresql(context: SqlContext, schema: DumpSchema): Steps<DumpPlan> {
  checkTables(schema.tables);
  const tables: SurveyedTable[] = [];
  for (const table of schema.tables) tables.push(yield* surveyTable(table));

  const prologue = ["SET client_encoding = 'UTF8';"];
  if (tables.some(({ name }) => name.startsWith('pg_'))) prologue.push(SEARCH_CATALOG_LAST);

  const epilogue: string[] = [];
  for (const table of tables)
    for (const index of createdIndexes(table)) epilogue.push(...indexStatements(table, index));
  for (const table of tables) {
    for (const key of declaredKeys(table)) epilogue.push(...indexStatements(table, key));
    epilogue.push(...(yield* identityStatements(context, table)));
  }
  for (const table of tables) {
    for (const key of table.foreignKeys) {
      const parent = tables.find(({ name }) => name === key.parent);
      epilogue.push(yield* foreignKeyStatement(context, table, key, parent));
    }
  }
  for (const view of schema.views) epilogue.push(notTranslated(viewSql(view)));
  return { prologue, tables: tables.map(planTable), epilogue, literal: postgresLiteral };
}

function planTable(table: SurveyedTable): TablePlan {
  const columns = table.columns.filter(({ hidden }) => !hidden);
  const omitted: string[] = [];
  const clauses = [
    ...columns.map((column) => columnClause(table, column, omitted)),
    ...checkClauses(table, omitted),
  ];
  const create = `CREATE TABLE ${quoteName(table.name)} (\n  ${clauses.join(',\n  ')}\n);`;
  return { table, create: [...omitted.map(notTranslated), create], columns };
}

function columnClause(table: SurveyedTable, column: SurveyedColumn, omitted: string[]): string {
  const { collation, generated, onConflict, defaultSql } = column;
  const name = quoteName(column.name);
  if (collation) omitted.push(`${name} COLLATE ${collation}`);
  if (generated) omitted.push(`${name} GENERATED ALWAYS AS (${generated.sql})`);
  if (onConflict) omitted.push(`${name} NOT NULL ON CONFLICT ${onConflict}`);
  const clause = `${name} ${TYPES[column.valueType]}${column.notNull ? ' NOT NULL' : ''}`;
  if (defaultSql === undefined || column === idColumn(table)) return clause;
  const value = translateDefault(table, column, defaultSql);
  if (value !== undefined) return `${clause} DEFAULT (${value})`;
  omitted.push(`${name} DEFAULT (${defaultSql})`);
  return clause;
}

/** A constraint loses a name that is taken. The named ones come first, as the named indexes do. */
function checkClauses(table: SurveyedTable, omitted: string[]): string[] {
  const named = new Map<string, string>();
  const unnamed: string[] = [];
  for (const { name = '', sql } of table.checks) {
    const prefix = name === '' ? '' : `CONSTRAINT ${quoteName(name)} `;
    const condition = translateCheck(table, sql);
    if (condition === undefined) omitted.push(`${prefix}CHECK (${sql})`);
    else if (!isValidName(name) || named.has(truncated(name))) unnamed.push(`CHECK (${condition})`);
    else named.set(truncated(name), `${prefix}CHECK (${condition})`);
  }
  return [...named.values(), ...unnamed];
}

function declaredKeys(table: Table): Index[] {
  const primaryKey = declaredKey(table);
  const unique = table.indexes.filter(({ origin }) => origin === 'constraint');
  return primaryKey === undefined ? unique : [primaryKey, ...unique];
}

/** Returns the visible column that gets a generated ID in place of NULL, if there is one. */
function idColumn(table: Table): Column | undefined {
  const column = table.columns[table.primaryKey.parts[0]!.column]!;
  return table.generatesIds && !column.hidden ? column : undefined;
}

function* identityStatements(context: SqlContext, table: Table): Steps<string[]> {
  const column = idColumn(table);
  if (column === undefined) return [];
  const name = quoteName(table.name);
  const sequence = `pg_get_serial_sequence(${postgresLiteral(name)}, ${postgresLiteral(truncated(column.name))})`;
  const used = table.autoincrement && (yield* readCounter(context, table));
  const largest = `max(${quoteName(column.name)})`;
  const last = used === undefined ? largest : `greatest(${largest}, ${used})`;
  return [
    `ALTER TABLE ${name} ALTER ${quoteName(column.name)} ADD GENERATED BY DEFAULT AS IDENTITY;`,
    `SELECT setval(${sequence}, ${last}) FROM ${name} HAVING ${last} > 0;`,
  ];
}
