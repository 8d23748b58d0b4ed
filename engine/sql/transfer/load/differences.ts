// Finds the values of a loaded table that are not what SQLite reads from the original. An INSERT
// computes generated columns again, and converts each value to its column's type. The result can
// differ because versions of SQLite format numbers differently, because the application replaced a
// function such as upper(), or because a column's type was edited after its rows were written.

import { createContext } from '../../context.ts';
import { convertRow, storedValue } from '../../modify/row-rules.ts';
import { Execution } from '../../query/execution.ts';
import { defineTable } from '../../schema/define-table.ts';
import { tableOf } from '../../storage/descriptor.ts';
import { compileRule } from '../../storage/expressions.ts';
import type { Table } from '../../storage/schema.ts';
import type { CreateTable } from '../../syntax/ast.ts';
import { parse, parseExpression } from '../../syntax/parse.ts';
import { formatLiteral } from '../../values/format.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import { quoteName } from '../quote.ts';
import { unlessRejected } from './calls.ts';
import type { SourceColumn, SourceTable } from './source.ts';
import type { Staging } from './staging.ts';

const VALUE_CHARACTERS_MAX = 60;

/** Compares the rows while they are copied, so that the load reads each row only once. */
export class Comparison {
  /** The expressions that select SQLite's values of the generated columns. */
  readonly generated: readonly string[];
  /** The table as FerrisDB defines it. */
  readonly table: Table;
  readonly #columns: readonly SourceColumn[];
  readonly #found: { count: number; example: string }[];
  #rowCount = 0;

  /** @param created the result of `createTable` */
  constructor(created: SourceTable) {
    const context = createContext();
    const definition = defineTable(
      parse(created.sql) as CreateTable,
      1,
      new Execution(context, []),
    );
    this.table = tableOf(context.prefix, definition);
    this.#columns = created.columns;
    this.#found = created.columns.map(() => ({ count: 0, example: '' }));
    this.generated = created.columns
      .filter(({ isGenerated }) => isGenerated)
      .map(({ name, problem }) => (problem ? 'NULL' : quoteName(name)));
  }

  /** @param copied starts with the values of the columns that are not generated */
  add(copied: Row, generated: Row): void {
    let [nextCopied, nextGenerated] = [0, 0];
    const original = this.#columns.map(({ isGenerated }) =>
      isGenerated ? generated[nextGenerated++]! : copied[nextCopied++]!,
    );
    this.#rowCount++;
    // A row that cannot be converted is reported as skipped.
    unlessRejected(() => {
      const row = [...original];
      convertRow(this.table, row);
      for (let i = 0; i < row.length; i++) {
        const difference = describeDifference(row[i]!, original[i]!);
        if (difference && this.#found[i]!.count++ === 0)
          this.#found[i]!.example = `row ${this.#rowCount} has ${difference}`;
      }
    });
  }

  /** Yields a warning for each column whose values or default differ. */
  *warnings(staging: Staging): Generator<string> {
    for (const [i, { name, isGenerated, problem }] of this.#columns.entries()) {
      const { count, example } = this.#found[i]!;
      const place = placeOf(this.table, name);
      const cause = isGenerated ? 'computed again' : 'converted to its declared type';
      if (problem) yield `${place} cannot be compared with the original: ${problem}`;
      else if (count > 0)
        yield `${place} differs from the original in ${count} of its ${this.#rowCount} rows, because its values were ${cause}; for example, ${example}`;
    }
    yield* compareDefaults(staging, this.table);
  }
}

/** Skips a default that depends on the time or is random, which needs an environment to compile. */
function* compareDefaults(staging: Staging, table: Table): Generator<string> {
  for (const column of table.columns) {
    const { name, type, defaultSql } = column;
    if (defaultSql === undefined) continue;
    const cast = `iif(typeof(v) = 'real', CAST(v AS TEXT), v)`;
    const query = `SELECT ${type === 'TEXT' ? cast : 'v'} FROM (SELECT ${defaultSql} AS v)`;
    if (staging.problemOf(query) !== undefined) continue;
    const difference = unlessRejected(() =>
      describeDifference(
        storedValue(table, column, compileRule(parseExpression(defaultSql))([])),
        storedValue(table, column, staging.all(query)[0]![0]!),
      ),
    );
    if (difference) yield `the default of ${placeOf(table, name)} gives new rows ${difference}`;
  }
}

function describeDifference(loaded: SqlValue, original: SqlValue): string | undefined {
  if (loaded === original) return undefined;
  const literals = [loaded, original].map(formatLiteral);
  if (literals[0] === literals[1]) return undefined;
  return literals.map((text) => text.slice(0, VALUE_CHARACTERS_MAX)).join(' instead of ');
}

function placeOf(table: Table, column: string): string {
  return `column ${quoteName(column)} of table ${quoteName(table.name)}`;
}
