// SQLite reads "text" as a string if no column has that name, and many schemas rely on it. FerrisDB
// always reads a name, so a load puts those strings in single quotes:
//
//     CHECK ("state" IN ("new", "done"))    becomes    CHECK ("state" IN ('new', 'done'))

import { ROWID_NAMES } from '../../plan/resolve/relation.ts';
import { applyEdits, type TextEdit } from '../../schema/stored-text.ts';
import { foldName } from '../../storage/schema.ts';
import type { Name, Select, Statement } from '../../syntax/ast.ts';
import { parse } from '../../syntax/parse.ts';
import { nodesIn } from '../../syntax/walk.ts';
import { formatLiteral } from '../../values/format.ts';
import { quoteName } from '../quote.ts';
import { unlessRejected } from './calls.ts';
import type { SourceTable } from './source.ts';
import type { Staging } from './staging.ts';

/** Rewrites the definition of `table` or of one of its indexes, which can name only its columns. */
export function requoteDefinition(sql: string, table: SourceTable): string {
  const statement = unlessRejected(() => parse(sql));
  if (statement === undefined) return sql;
  const columns = new Set(table.columns.map(({ name }) => foldName(name)));
  if (table.hasRowid) for (const name of ROWID_NAMES) columns.add(name);
  // As a whole term of an index, even 'text' is the name of a column, but +'text' is not.
  const terms = statement.kind === 'create-index' ? statement.columns : [];
  const isTerm = (name: Name): boolean =>
    terms.some(({ expression }) => expression.kind === 'column' && expression.column === name);
  const strings = quotedNames(sql, statement).filter(({ key }) => !columns.has(key));
  return applyEdits(
    sql,
    strings.map((name) => asString(sql, name, isTerm(name) ? '+' : '')),
  );
}

/** Rewrites a view. SQLite decides: text in backticks is never a string, so it fails to resolve. */
export function requoteView(sql: string, staging: Staging): string {
  const statement = unlessRejected(() => parse(sql));
  if (statement?.kind !== 'create-view') return sql;
  const { query, span } = statement;
  const select = parse(query) as Select;
  const problemWith = (names: readonly Name[]): string | undefined =>
    staging.problemOf(`EXPLAIN ${applyEdits(query, names.map(inBackticks))}`);
  const names = quotedNames(query, select);
  if (names.length === 0 || problemWith(names) === undefined || problemWith([])) return sql;
  const strings = names.filter((name) => problemWith([name]) === `no such column: ${name.text}`);
  const edits = [...strings.map((name) => asString(query, name)), ...aliases(select, strings)];
  return sql.slice(0, span.end - query.length) + applyEdits(query, edits);
}

/** A result column is named after its text, so it needs an alias if that text changes. */
function* aliases(view: Select, strings: readonly Name[]): Generator<TextEdit> {
  for (const select of nodesIn(view).filter((node) => node.kind === 'select')) {
    for (const column of select.columns) {
      if (column.kind !== 'expression' || column.alias !== undefined) continue;
      let { expression, text, span } = column;
      if (!strings.some(({ span: { offset } }) => offset >= span.offset && offset < span.end))
        continue;
      // SQLite names the columns of a subquery before it has found the strings.
      while (expression.kind === 'collate') expression = expression.operand;
      const name = select !== view && expression.kind === 'column' ? expression.column.text : text;
      yield { span: { ...span, offset: span.end }, text: ` AS ${quoteName(name)}` };
    }
  }
}

function quotedNames(sql: string, statement: Statement | Select): Name[] {
  return nodesIn(statement)
    .flatMap((node) => (node.kind === 'column' && node.table === undefined ? node.column : []))
    .filter(({ span }) => sql[span.offset] === '"');
}

function asString(sql: string, { text, span }: Name, sign = ''): TextEdit {
  // A string would merge with a string that follows it.
  return { span, text: sign + formatLiteral(text) + (sql[span.end] === "'" ? ' ' : '') };
}

function inBackticks({ text, span }: Name): TextEdit {
  return { span, text: `\`${text.replaceAll('`', '``')}\` ` };
}
