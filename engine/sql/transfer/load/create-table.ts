// Creates a table from its original CREATE TABLE statement. The text is changed only where FerrisDB
// could not otherwise hold the rows, one clause at a time, and each change is reported:
//
//     cause                        original                loaded as
//     NULL in the primary key      code TEXT PRIMARY KEY   code TEXT UNIQUE
//     mixed types (flexibleTypes)  age INT                 age FLEXIBLE INT
//     rejected (skipUnsupported)   city TEXT COLLATE de    "city" TEXT
//     rejected (skipUnsupported)   slug AS (slugify(a))    omitted, because no file holds its values
//
// FLEXIBLE is not a keyword. Any unknown type name makes a column flexible, with SQLite's affinity.

import { SqlError } from '../../errors.ts';
import { columnType } from '../../schema/column-types.ts';
import { Lexer, type Token } from '../../syntax/lexer.ts';
import { parse } from '../../syntax/parse.ts';
import { quoteName } from '../quote.ts';
import { cannotLoad, type LoadSteps, reasonOf, rejectionOf } from './calls.ts';
import { requoteDefinition } from './quoted-strings.ts';
import type { SourceColumn, SourceTable } from './source.ts';
import type { Staging } from './staging.ts';
import type { LoadPolicy } from './types.ts';

/** A statement, divided at the commas between its clauses. The columns' clauses come first. */
interface Definition {
  readonly head: string;
  readonly clauses: string[];
  readonly tail: string;
}

/**
 * Returns the table as it was created, and adds its changes to `warnings`.
 * @throws the error of CREATE TABLE, with the clause that caused it
 */
export function* createTable(
  staging: Staging,
  table: SourceTable,
  policy: LoadPolicy,
  warnings: string[],
): LoadSteps<SourceTable> {
  const name = `table ${quoteName(table.name)}`;
  let definition = divide(table.sql);
  const columns = relaxColumns(staging, table, definition.clauses, policy, warnings);
  for (;;) {
    // The strings can be found only once the statement parses.
    const sql = requoteDefinition(
      definition.head + definition.clauses.join(',') + definition.tail,
      table,
    );
    const error = yield* rejectionOf(sql);
    if (error === undefined) return { ...table, sql, columns };
    definition = divide(sql);
    const { clauses } = definition;
    const i = clauseAt(definition, error instanceof SqlError ? error.position?.offset : undefined);
    const [clause, column] = [clauses[i], columns[i]];
    const plain = clause && (column ? plainColumn(column, clause) : plainKey(clause));
    if (clause === undefined || clause === plain)
      throw cannotLoad(name, error, 'change or drop the table in a copy of the database');
    const part = `the clause ${JSON.stringify(clause.trim().replace(/\s+/g, ' '))} of ${name}`;
    const kind = column ? 'column' : 'constraint';
    if (!policy.skipUnsupported) {
      const effect = plain ? `load it as a plain ${kind}` : `omit the ${kind}`;
      throw cannotLoad(part, error, `set skipUnsupported to ${effect}`);
    }
    if (plain) {
      clauses[i] = plain;
      if (column) columns[i] = { ...column, isGenerated: false };
    } else {
      clauses.splice(i, 1);
      columns.splice(i, 1);
    }
    warnings.push(
      `${part} ${plain ? `became a plain ${kind}` : 'was omitted'}: ${reasonOf(error)}`,
    );
  }
}

/** Edits the `clauses` of the keys and types that the rows violate, and returns the columns. */
function relaxColumns(
  staging: Staging,
  table: SourceTable,
  clauses: string[],
  policy: LoadPolicy,
  warnings: string[],
): SourceColumn[] {
  const name = `table ${quoteName(table.name)}`;
  const hasRow = (condition: string): boolean =>
    staging.all(
      `SELECT 1 FROM main.${quoteName(table.name)} NOT INDEXED WHERE ${condition} LIMIT 1`,
    ).length > 0;

  // A key with a flexible column allows NULL, as every key but the rowid does in SQLite.
  const key = table.columns.filter(({ isInKey }) => isInKey);
  const losesKey =
    key.every(strictType) && key.some((column) => hasRow(`${quoteName(column.name)} IS NULL`));
  if (losesKey) {
    for (const [i, clause] of clauses.entries()) clauses[i] = withUniqueKey(clause);
    warnings.push(`the primary key of ${name} contains NULL, so it became a UNIQUE constraint`);
  }
  return table.columns.map((original, i): SourceColumn => {
    const column = losesKey ? { ...original, isInKey: false } : original;
    const type = policy.flexibleTypes && !column.problem ? strictType(column) : undefined;
    if (!type || !hasRow(`typeof(${quoteName(column.name)}) NOT IN ('null', '${type}')`))
      return column;
    clauses[i] = withFlexibleType(clauses[i]!);
    warnings.push(
      `column ${quoteName(column.name)} of ${name} has values that are not ${type.toUpperCase()}, so it accepts any type`,
    );
    return { ...column, declaredType: `FLEXIBLE ${column.declaredType}` };
  });
}

function tokensOf(text: string): Token[] {
  const lexer = new Lexer(text);
  const tokens: Token[] = [];
  for (let token = lexer.next(); token.kind !== 'end'; token = lexer.next()) tokens.push(token);
  return tokens;
}

function divide(sql: string): Definition {
  /** The offsets of the outer parentheses, and of the commas directly inside them. */
  const separators: number[] = [];
  let depth = 0;
  for (const { keyword, span } of tokensOf(sql)) {
    if (keyword === '(') depth++;
    if (depth === 1 && ['(', ',', ')'].includes(keyword)) separators.push(span.offset);
    if (keyword === ')') depth--;
  }
  return {
    head: sql.slice(0, separators[0]! + 1),
    clauses: separators.slice(1).map((end, i) => sql.slice(separators[i]! + 1, end)),
    tail: sql.slice(separators.at(-1)),
  };
}

/** Returns the index of the clause that contains an offset of the statement, or -1. */
function clauseAt({ head, clauses }: Definition, offset: number | undefined): number {
  if (offset === undefined || offset < head.length) return -1;
  let end = head.length;
  for (const [i, clause] of clauses.entries()) {
    end += clause.length + 1;
    if (offset < end) return i;
  }
  return -1;
}

/** Returns the only type that the column would accept, as `typeof` spells it. */
function strictType({ declaredType }: SourceColumn): string | undefined {
  const statement = parse(`CREATE TABLE t (c ${quoteName(declaredType)})`);
  if (statement.kind !== 'create-table') return undefined;
  const { type, flexible } = columnType(statement.columns[0]!, false);
  return flexible ? undefined : type.toLowerCase();
}

function withFlexibleType(clause: string): string {
  const { end } = tokensOf(clause)[0]!.span;
  return `${clause.slice(0, end)} FLEXIBLE ${clause.slice(end).trimStart()}`;
}

function withUniqueKey(clause: string): string {
  const tokens = tokensOf(clause);
  const at = tokens.findIndex(({ keyword }) => keyword === 'PRIMARY');
  if (at < 0) return clause;
  const hasDirection = ['ASC', 'DESC'].includes(tokens[at + 2]?.keyword ?? '');
  const last = tokens[at + (hasDirection ? 2 : 1)]!;
  return `${clause.slice(0, tokens[at]!.span.offset)}UNIQUE${clause.slice(last.span.end)}`;
}

/** Keeps the column's keys, because foreign keys may refer to them. */
function plainColumn(
  { name, declaredType, problem }: SourceColumn,
  clause: string,
): string | undefined {
  if (problem) return undefined;
  const keywords = tokensOf(clause).map(({ keyword }) => keyword);
  const primary = keywords.includes('PRIMARY') ? ' PRIMARY KEY' : '';
  const unique = keywords.includes('UNIQUE') ? ' UNIQUE' : '';
  return ` ${quoteName(name)} ${declaredType && quoteName(declaredType)}${primary}${unique}`;
}

/** Keeps a PRIMARY KEY constraint, which WITHOUT ROWID requires, but not its collations and options. */
function plainKey(clause: string): string | undefined {
  const tokens = tokensOf(clause);
  if (!tokens.some(({ keyword }) => keyword === 'PRIMARY')) return undefined;
  const kept = tokens.slice(0, tokens.findIndex(({ keyword }) => keyword === ')') + 1);
  const plain = kept
    .map(({ text }, i) => (kept[i - 1]?.keyword === 'COLLATE' ? 'BINARY' : text))
    .join(' ');
  return plain === clause ? undefined : plain;
}
