// Finds the values of a loaded table that are not what SQLite reads from the original. An INSERT
// computes generated columns again, and converts each value to its column's type. The result can
// differ because versions of SQLite format numbers differently, because the application replaced a
// function such as upper(), or because a column's type was edited after its rows were written.

import { convertRow, storedValue } from '../../change/row-rules.ts';
import { createContext } from '../../context.ts';
import { Execution } from '../../query/execution.ts';
import { defineTable } from '../../schema/define-table.ts';
import { tableOf } from '../../storage/descriptor.ts';
import { compileRule } from '../../storage/expressions.ts';
import type { Table } from '../../storage/schema.ts';
import type { CreateTable } from '../../syntax/ast.ts';
import { parse, parseExpression } from '../../syntax/parse.ts';
import { formatLiteral } from '../../values/format.ts';
import type { SqlValue } from '../../values/value.ts';
import { quoteName } from '../quote.ts';
import { unlessRejected } from './calls.ts';
import type { SourceTable } from './source.ts';
import type { Staging } from './staging.ts';

const VALUE_CHARACTERS_MAX = 60;

/** Returns a warning for each column that differs. @param created the result of `createTable` */
export function findDifferences(staging: Staging, created: SourceTable): string[] {
  const context = createContext();
  const definition = defineTable(parse(created.sql) as CreateTable, 1, new Execution(context, []));
  const table = tableOf(context.prefix, definition);
  return [...compareRows(staging, created, table), ...compareDefaults(staging, table)];
}

function* compareRows(staging: Staging, source: SourceTable, table: Table): Generator<string> {
  const { columns } = source;
  const list = columns.map(({ name, problem }) => (problem ? 'NULL' : quoteName(name)));
  const query = `SELECT ${list.join()} FROM main.${quoteName(table.name)} NOT INDEXED`;
  const found = columns.map(() => ({ count: 0, example: '' }));
  let number = 0;
  for (const original of staging.rows(query, [])) {
    number++;
    // A row that cannot be converted has already been reported as skipped.
    unlessRejected(() => {
      const row = [...original];
      convertRow(table, row);
      for (let i = 0; i < row.length; i++) {
        const difference = describeDifference(row[i]!, original[i]!);
        if (difference && found[i]!.count++ === 0)
          found[i]!.example = `row ${number} has ${difference}`;
      }
    });
  }
  for (const [i, { name, isGenerated, problem }] of columns.entries()) {
    const { count, example } = found[i]!;
    const cause = isGenerated ? 'computed again' : 'converted to its declared type';
    if (problem) yield `${placeOf(table, name)} cannot be compared with the original: ${problem}`;
    else if (count > 0)
      yield `${placeOf(table, name)} differs from the original in ${count} of its ${number} rows, because its values were ${cause}; for example, ${example}`;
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
