// The expressions in a schema: defaults, CHECK constraints, and the keys and conditions of indexes.
// A descriptor stores their text, and each depends on at most one row of its table.

import { invalid, unsupported } from '../errors.ts';
import { compileExpression } from '../expression/compile.ts';
import type { Environment, Evaluator, Scope } from '../expression/scope.ts';
import type { Expression } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { isTrue } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import {
  type Column,
  findColumn,
  foldName,
  type Index,
  type NamedColumns,
  requireColumn,
  type Table,
} from './schema.ts';

const compiledIndexes = new WeakMap<Index, { parts: Evaluator[]; where: Evaluator | undefined }>();

/**
 * Compiles an expression on the rows of `table`, or without a table, a DEFAULT expression. Without
 * an environment, the expression must be deterministic.
 */
export function compileRule(
  expression: Expression,
  table?: NamedColumns,
  environment?: Environment,
): Evaluator {
  const scope: Scope = {
    environment,
    column({ table: qualifier, column: name, span }) {
      if (table === undefined) throw invalid('a default value cannot refer to a column', span);
      if (qualifier !== undefined && qualifier.key !== foldName(table.name))
        throw invalid(`no such column: ${qualifier.text}.${name.text}`, span);
      if (/^(rowid|oid|_rowid_)$/.test(name.key) && findColumn(table, name.text) < 0)
        throw unsupported(
          'rowid in a definition',
          span,
          'declare an INTEGER PRIMARY KEY and use its name',
        );
      const column = requireColumn(table, name);
      const { type: affinity, collation = 'BINARY' } = table.columns[column] as Column;
      return { evaluate: (row) => row[column] as SqlValue, affinity, collation };
    },
    parameter({ span }) {
      throw invalid('a table definition cannot contain parameters', span);
    },
  };
  return compileExpression(expression, scope).evaluate;
}

/** Returns a row's value for each part of an index, or undefined if a partial index omits it. */
export function indexedValues(table: Table, index: Index, row: Row): Row | undefined {
  let compiled = compiledIndexes.get(index);
  if (compiled === undefined) {
    const compile = (sql: string | undefined): Evaluator | undefined =>
      sql === undefined ? undefined : compileRule(parseExpression(sql), table);
    const parts = index.parts.map(
      ({ column, expressionSql }): Evaluator =>
        compile(expressionSql) ?? ((values) => values[column] as SqlValue),
    );
    compiled = { parts, where: compile(index.whereSql) };
    compiledIndexes.set(index, compiled);
  }
  if (compiled.where !== undefined && !isTrue(compiled.where(row))) return undefined;
  return compiled.parts.map((evaluate) => evaluate(row));
}
