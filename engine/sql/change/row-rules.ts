// The rules that involve only one row: defaults, STRICT types, NOT NULL and CHECK. Error messages
// start as SQLite's do, because applications match on them.

import { invalid, SqlError } from '../errors.ts';
import { compileExpression } from '../expression/compile.ts';
import type { Evaluator, Scope } from '../expression/scope.ts';
import { type Column, findColumn, foldName, type Table } from '../storage/schema.ts';
import type { Expression, Name } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { applyAffinity } from '../values/affinity.ts';
import { isTrue } from '../values/convert.ts';
import { type Row, type SqlValue, typeOf } from '../values/value.ts';

type NamedColumns = Pick<Table, 'name' | 'columns'>;

interface CompiledRules {
  readonly defaults: (Evaluator | undefined)[];
  readonly checks: { readonly label: string; readonly evaluate: Evaluator }[];
}

const rulesByTable = new WeakMap<Table, CompiledRules>();

export function constraintError(message: string): SqlError {
  return new SqlError('FERRIS_SQL_CONSTRAINT', message);
}

/** Returns the position of a column. @throws FERRIS_SQL_INVALID if there is no such column */
export function requireColumn(table: NamedColumns, name: Name): number {
  const column = findColumn(table, name.text);
  if (column >= 0) return column;
  throw invalid(`table ${table.name} has no column named ${name.text}`, name.span);
}

/** Returns a row with `values` in the positions `columns`, and defaults in the others. */
export function newRow(table: Table, columns: readonly number[], values: Row): Row {
  const { defaults } = rulesOf(table);
  const row: (SqlValue | undefined)[] = defaults.map(() => undefined);
  for (let i = 0; i < columns.length; i++) row[columns[i] as number] = values[i];
  for (let i = 0; i < row.length; i++) if (row[i] === undefined) row[i] = defaults[i]?.([]) ?? null;
  return row as Row;
}

/** Converts a value to a column's type. @throws FERRIS_SQL_CONSTRAINT if that would lose data */
export function storedValue(table: NamedColumns, column: Column, given: SqlValue): SqlValue {
  if (given === null || typeOf(given) === column.type) return given;
  const value = applyAffinity(given, column.type);
  if (typeOf(value) === column.type) return value;
  throw constraintError(
    `cannot store ${typeOf(value)} value in ${column.type} column ${table.name}.${column.name}`,
  );
}

/** Converts the values of `row` in place. @throws FERRIS_SQL_CONSTRAINT */
export function convertRow(table: Table, row: Row): void {
  for (let i = 0; i < row.length; i++) {
    const value = storedValue(table, table.columns[i] as Column, row[i] as SqlValue);
    row[i] = value === 0 ? 0 : value; // SQLite stores -0.0 as 0.0
  }
}

/** Checks NOT NULL and CHECK. A CHECK that is NULL passes. @throws FERRIS_SQL_CONSTRAINT */
export function checkRow(table: Table, row: Row): void {
  for (let i = 0; i < row.length; i++) {
    const { notNull, name } = table.columns[i] as Column;
    if (notNull && row[i] === null)
      throw constraintError(`NOT NULL constraint failed: ${table.name}.${name}`);
  }
  for (const { label, evaluate } of rulesOf(table).checks) {
    const result = evaluate(row);
    if (result !== null && !isTrue(result))
      throw constraintError(`CHECK constraint failed: ${label}`);
  }
}

/** Compiles a CHECK condition on `table`, or without a table, a DEFAULT expression. */
export function compileRule(expression: Expression, table?: NamedColumns): Evaluator {
  const scope: Scope = {
    column({ table: qualifier, column: name, span }) {
      if (table === undefined) throw invalid('a default value cannot refer to a column', span);
      if (qualifier !== undefined && qualifier.key !== foldName(table.name))
        throw invalid(`no such column: ${qualifier.text}.${name.text}`, span);
      const column = requireColumn(table, name);
      const affinity = (table.columns[column] as Column).type;
      return { evaluate: (row) => row[column] as SqlValue, affinity };
    },
    parameter({ span }) {
      throw invalid('a table definition cannot contain parameters', span);
    },
  };
  return compileExpression(expression, scope).evaluate;
}

function rulesOf(table: Table): CompiledRules {
  let rules = rulesByTable.get(table);
  if (rules === undefined) {
    // A generated ID takes precedence over the column's default.
    const idColumn = table.generatesIds ? table.primaryKey.parts[0]?.column : undefined;
    rules = {
      defaults: table.columns.map(({ defaultSql }, i) =>
        defaultSql === undefined || i === idColumn
          ? undefined
          : compileRule(parseExpression(defaultSql)),
      ),
      checks: table.checks.map(({ name, sql }) => ({
        label: name ?? sql,
        evaluate: compileRule(parseExpression(sql), table),
      })),
    };
    rulesByTable.set(table, rules);
  }
  return rules;
}
