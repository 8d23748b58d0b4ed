// Translates foreign keys for PostgreSQL, which is stricter about them than SQLite: the parent's key
// must exist and have a matching type, and the existing rows are checked unless the key is NOT VALID.

import type { SqlContext } from '../../context.ts';
import type { Steps } from '../../requests.ts';
import { executeStatement } from '../../statement.ts';
import { type ForeignKey, referencedKey } from '../../storage/schema.ts';
import { foreignKeySql } from '../../storage/schema-sql.ts';
import { parse } from '../../syntax/parse.ts';
import { quoteName } from '../quote.ts';
import { keepsColumns } from './indexes.ts';
import { notTranslated } from './limits.ts';
import type { SurveyedColumn, SurveyedTable } from './survey.ts';

export function* foreignKeyStatement(
  context: SqlContext,
  table: SurveyedTable,
  foreignKey: ForeignKey,
  parent: SurveyedTable | undefined,
): Steps<string> {
  // PostgreSQL chooses the name, because the declared one need not be unique.
  const { name: _name, ...unnamed } = foreignKey;
  const add = (key: ForeignKey): string =>
    `ALTER TABLE ${quoteName(table.name)} ADD ${foreignKeySql(table, key)}`;
  const key = parent && referencedKey(parent, foreignKey);
  if (parent === undefined || key === undefined || !keepsColumns(parent, key.index))
    return notTranslated(add(foreignKey));
  const from = foreignKey.columns.map((position) => table.columns[position]!);
  const to = key.positions.map((position) => parent.columns[position]!);
  if (new Set(to).size < to.length || !from.every((column, i) => canRefer(column, to[i]!)))
    return notTranslated(add(foreignKey));

  const children = from.map(({ name }) => `c.${quoteName(name)}`);
  const parents = to.map(({ name }) => `p.${quoteName(name)}`);
  const hasOrphans = yield* hasRows(
    context,
    `SELECT 1 FROM ${quoteName(table.name)} AS c LEFT JOIN ${quoteName(parent.name)} AS p
     ON ${parents.map((column, i) => `${column} = ${children[i]}`).join(' AND ')}
     WHERE ${parents[0]} IS NULL AND ${children.map((column) => `${column} IS NOT NULL`).join(' AND ')}
     LIMIT 1`,
  );
  // A quoted name is case-sensitive in PostgreSQL, so the columns are spelled as they are declared.
  const statement = add({ ...unnamed, parentColumns: to.map(({ name }) => name) });
  return hasOrphans ? `${statement} NOT VALID;` : `${statement};`;
}

function canRefer(child: SurveyedColumn, parent: SurveyedColumn): boolean {
  if (child.valueType === 'INTEGER' && parent.valueType === 'NUMERIC') return true;
  return child.valueType === parent.valueType;
}

/** Runs a query, and keeps its rows out of the dump. */
function* hasRows(context: SqlContext, query: string): Steps<boolean> {
  const steps = executeStatement(parse(query), [], context);
  let count = 0;
  for (let step = steps.next(); !step.done;) {
    const request = step.value;
    if (request.kind === 'rows') count += request.rows.length;
    step = steps.next(request.kind === 'rows' ? undefined : yield request);
  }
  return count > 0;
}
