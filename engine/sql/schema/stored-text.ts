// Finds and replaces names in the SQL text that descriptors store. The parser supplies the position
// of each name, so a string, a comment or a function with the same spelling stays as it is.

import { unsupported } from '../errors.ts';
import { findColumn, type Table, type TableDefinition } from '../storage/schema.ts';
import type { ColumnReference, Expression, Span } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { findNode } from '../syntax/walk.ts';

export interface TextEdit {
  readonly span: Span;
  readonly text: string;
}

/** Returns the column references in the text of an expression. */
export function columnsIn(sql: string): ColumnReference[] {
  const references: ColumnReference[] = [];
  findNode(parseExpression(sql), (node) => {
    if (node.kind === 'column') references.push(node);
    return false;
  });
  return references;
}

/** Replaces names in `sql`. The edits can be in any order, and can repeat. */
export function applyEdits(sql: string, edits: readonly TextEdit[]): string {
  let result = '';
  let offset = 0;
  for (const { span, text } of edits.toSorted((a, b) => a.span.offset - b.span.offset)) {
    if (span.offset < offset) continue;
    // Two quoted names in a row would read as one name that contains a quote.
    const separator = sql[span.end] === '"' ? ' ' : '';
    result += sql.slice(offset, span.offset) + text + separator;
    offset = span.end;
  }
  return result + sql.slice(offset);
}

/** Applies `editOf` to each column reference in the expressions of a table and its indexes. */
export function editExpressions(
  table: Table,
  editOf: (reference: ColumnReference) => TextEdit | undefined,
): Table {
  const edit = (sql: string): string =>
    applyEdits(
      sql,
      columnsIn(sql).flatMap((reference) => editOf(reference) ?? []),
    );
  return {
    ...table,
    columns: table.columns.map((column) => {
      const { generated } = column;
      return generated
        ? { ...column, generated: { ...generated, sql: edit(generated.sql) } }
        : column;
    }),
    checks: table.checks.map((check) => ({ ...check, sql: edit(check.sql) })),
    indexes: table.indexes.map((index) => ({
      ...index,
      parts: index.parts.map((part) =>
        part.expressionSql ? { ...part, expressionSql: edit(part.expressionSql) } : part,
      ),
      ...(index.whereSql && { whereSql: edit(index.whereSql) }),
    })),
  };
}

/**
 * In stored text, TRUE and FALSE are always constants, so that a new column cannot change what an
 * index contains. SQLite would read a column with that name, so the combination is rejected.
 * @param old the table before the statement, which may already have such a CHECK constraint
 */
export function checkTruthNames(table: TableDefinition, at: Span, old?: Table): void {
  if (countAmbiguous(table) <= (old ? countAmbiguous(old) : 0)) return;
  const feature = 'TRUE or FALSE in the definition of a table with a column of that name';
  throw unsupported(feature, at, 'enclose the name in double quotes, or write 1 or 0');
}

/** Counts the expressions in which TRUE or FALSE is also the name of a column. */
function countAmbiguous(table: TableDefinition): number {
  const names = ['true', 'false'].filter((name) => findColumn(table, name) >= 0);
  if (names.length === 0) return 0;
  const texts = [
    ...table.columns.map(({ generated }) => generated?.sql),
    ...table.checks.map(({ sql }) => sql),
    ...table.indexes.map(({ whereSql }) => whereSql),
    ...table.indexes.flatMap(({ parts }) => parts.map(({ expressionSql }) => expressionSql)),
  ];
  const isAmbiguous = (node: Expression): boolean =>
    'unless' in node && names.includes(node.unless?.column.key ?? '');
  return texts.filter((sql) => sql && findNode(parseExpression(sql), isAmbiguous)).length;
}
