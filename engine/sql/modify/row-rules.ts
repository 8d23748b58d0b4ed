// The rules that involve only one row: defaults, types, generated columns, NOT NULL and CHECK. Error
// messages start as SQLite's do, because applications match on them.

import { invalid, SqlError, unsupported } from '../errors.ts';
import type { Environment, Evaluator } from '../expression/scope.ts';
import { isRowidName } from '../plan/resolve/relation.ts';
import { compileRule } from '../storage/expressions.ts';
import {
  type Column,
  findColumn,
  foldName,
  type KeyPart,
  type NamedColumns,
  requireColumn,
  type Table,
} from '../storage/schema.ts';
import type { Expression, Name, Resolution } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { findNode } from '../syntax/walk.ts';
import { applyAffinity } from '../values/affinity.ts';
import { isTrue } from '../values/convert.ts';
import { type Row, type SqlValue, typeOf } from '../values/value.ts';

/** A DEFAULT or CHECK expression. */
type Rule = (row: Row, environment: Environment) => SqlValue;

interface CompiledRules {
  readonly defaults: (Rule | undefined)[];
  readonly checks: { readonly label: string; readonly evaluate: Rule }[];
  /** The generated columns by position. Each follows those that it depends on. */
  readonly generated: Map<number, Evaluator>;
}

const rulesByTable = new WeakMap<Table, CompiledRules>();

export function constraintError(message: string): SqlError {
  return new SqlError('FERRIS_SQL_CONSTRAINT', message);
}

/** Returns the position of the column that holds generated IDs, or -1. */
export function idColumn({ generatesIds, primaryKey }: Table): number {
  return generatesIds ? (primaryKey.parts[0] as KeyPart).column : -1;
}

/** Like `findColumn`, but `name` may also stand for the row's ID. */
export function findColumnOrId(table: Table, name: Name): number {
  const column = findColumn(table, name.text);
  return column < 0 && isRowidName(name) && !table.withoutRowid ? idColumn(table) : column;
}

/** Returns the position of a column that INSERT or SET gives a value. */
export function assignedColumn(table: Table, name: Name): number {
  const column = findColumnOrId(table, name);
  if (column < 0 && isRowidName(name) && !table.withoutRowid) {
    const feature = 'rowid in a table whose primary key is not an INTEGER PRIMARY KEY';
    throw unsupported(feature, name.span, 'use the primary key');
  }
  if (column < 0) return requireColumn(table, name);
  if (!table.columns[column]?.generated) return column;
  throw invalid(`cannot assign to the generated column ${name.text}; omit it`, name.span);
}

export function defaultValue(table: Table, column: number, environment: Environment): SqlValue {
  return rulesOf(table).defaults[column]?.([], environment) ?? null;
}

/** Returns a row with `values` in the positions `columns`, and defaults in the others. */
export function newRow(
  table: Table,
  columns: readonly number[],
  values: Row,
  environment: Environment,
): Row {
  const row: (SqlValue | undefined)[] = table.columns.map(() => undefined);
  for (let i = 0; i < columns.length; i++) row[columns[i] as number] = values[i];
  // A generated ID takes precedence over the column's default.
  for (let i = 0; i < row.length; i++)
    if (row[i] === undefined)
      row[i] = i === idColumn(table) ? null : defaultValue(table, i, environment);
  return row as Row;
}

/** Gives a NOT NULL column its default in place of NULL, if its conflict resolution is REPLACE. */
export function replaceNulls(
  table: Table,
  row: Row,
  environment: Environment,
  or?: Resolution,
): void {
  for (let i = 0; i < row.length; i++) {
    if (row[i] !== null) continue;
    const { notNull, onConflict } = table.columns[i] as Column;
    if (notNull && (or ?? onConflict) === 'REPLACE' && i !== idColumn(table))
      row[i] = defaultValue(table, i, environment);
  }
}

/**
 * Converts a value to a column's type. If that would lose data, a flexible column keeps the value.
 * @throws FERRIS_SQL_CONSTRAINT if any other column cannot store it
 */
export function storedValue(table: NamedColumns, column: Column, given: SqlValue): SqlValue {
  if (given === null) return null;
  const value = typeOf(given) === column.type ? given : applyAffinity(given, column.type);
  if (value === 0 && column.type === 'REAL') return 0; // SQLite stores -0.0 as 0.0
  if (column.flexible || typeOf(value) === column.type) return value;
  throw constraintError(
    `cannot store ${typeOf(value)} value in ${column.type} column ${table.name}.${column.name}`,
  );
}

/** Converts `row` in place, and computes its generated columns. @throws FERRIS_SQL_CONSTRAINT */
export function convertRow(table: Table, row: Row): void {
  for (let i = 0; i < row.length; i++)
    row[i] = storedValue(table, table.columns[i] as Column, row[i] as SqlValue);
  computeGenerated(table, row);
}

/** Computes the generated columns of `row` in place. */
export function computeGenerated(table: Table, row: Row): void {
  const { generated } = rulesOf(table);
  if (generated.size === 0) return;
  for (const [column, evaluate] of generated)
    row[column] = storedValue(table, table.columns[column] as Column, evaluate(row));
}

/**
 * Checks NOT NULL and CHECK, and returns false if the row must be skipped (conflicts.ts). A CHECK
 * that is NULL passes. @throws FERRIS_SQL_CONSTRAINT
 */
export function checkRow(
  table: Table,
  row: Row,
  environment: Environment,
  or: Resolution | undefined,
): boolean {
  for (let i = 0; i < row.length; i++) {
    const { notNull, name, onConflict } = table.columns[i] as Column;
    if (!notNull || row[i] !== null) continue;
    if ((or ?? onConflict) === 'IGNORE' && row[idColumn(table)] !== null) return false;
    throw constraintError(`NOT NULL constraint failed: ${table.name}.${name}`);
  }
  for (const { label, evaluate } of rulesOf(table).checks) {
    const result = evaluate(row, environment);
    if (result === null || isTrue(result)) continue;
    if (or === 'IGNORE') return false;
    throw constraintError(`CHECK constraint failed: ${label}`);
  }
  return true;
}

function rulesOf(table: Table): CompiledRules {
  let rules = rulesByTable.get(table);
  if (rules === undefined) {
    rules = {
      defaults: table.columns.map(({ defaultSql }) =>
        defaultSql === undefined ? undefined : ruleOf(defaultSql),
      ),
      checks: table.checks.map(({ name, sql }) => ({
        label: name ?? sql,
        evaluate: ruleOf(sql, table),
      })),
      generated: compileGenerated(table),
    };
    rulesByTable.set(table, rules);
  }
  return rules;
}

/** A rule is compiled once, so it reaches the environment of each statement through a proxy. */
function ruleOf(sql: string, table?: Table): Rule {
  let current: Environment;
  const evaluate = compileRule(parseExpression(sql), table, {
    isCheck: table !== undefined,
    now: () => current.now(),
    random: () => current.random(),
    utcOffsetMs: (timeMs) => current.utcOffsetMs(timeMs),
    get session() {
      return current.session;
    },
  });
  return (row, environment) => {
    current = environment;
    return evaluate(row);
  };
}

/** Compiles the generated columns in dependency order. @throws FERRIS_SQL_INVALID for a cycle */
export function compileGenerated(table: NamedColumns): Map<number, Evaluator> {
  const waiting = new Map<string, { column: number; expression: Expression }>();
  for (const [column, { name, generated }] of table.columns.entries())
    if (generated)
      waiting.set(foldName(name), { column, expression: parseExpression(generated.sql) });
  const isWaiting = (node: Expression): boolean =>
    node.kind === 'column' && waiting.has(node.column.key);
  const compiled = new Map<number, Evaluator>();
  while (waiting.size > 0) {
    const ready = [...waiting].filter(([, { expression }]) => !findNode(expression, isWaiting));
    if (ready.length === 0) throw invalid(`generated column loop on ${[...waiting.keys()][0]}`);
    for (const [name, { column, expression }] of ready) {
      compiled.set(column, compileRule(expression, table));
      waiting.delete(name);
    }
  }
  return compiled;
}
