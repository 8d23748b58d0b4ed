// ADD COLUMN and DROP COLUMN. Both change only descriptors, and leave the stored rows as they are
// (storage/rows.ts). The exception is a generated column, whose value is written to every row.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { PendingWrites } from '../modify/pending-writes.ts';
import { checkRow, computeGenerated, storedValue } from '../modify/row-rules.ts';
import { Execution } from '../query/index.ts';
import { type Steps, scanAll, scanPage, write } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import { compileRule } from '../storage/expressions.ts';
import { prefixRange } from '../storage/keys.ts';
import { rowDecoder, rowValue, valueColumns } from '../storage/rows.ts';
import { foldName, type Index, requireColumn, type Table } from '../storage/schema.ts';
import type { AddColumn, DropColumn, Expression, Name } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { CatalogChange } from './catalog-change.ts';
import { addConstraints, checkGenerated, defineColumn } from './define-table.ts';
import { linkParents, unlinkParents } from './references.ts';
import { checkTruthNames, columnsIn } from './stored-text.ts';
import { checkViews } from './views.ts';

export function* addColumn(context: SqlContext, statement: AddColumn): Steps<void> {
  const { constraints } = statement;
  const old = yield* requireTable(context, statement.table.text, statement.table.span);
  const key = constraints.find(({ kind }) => kind === 'primary-key' || kind === 'unique');
  if (key !== undefined) {
    const message = 'cannot add a PRIMARY KEY or UNIQUE column; add a unique index afterward';
    throw invalid(message, key.span);
  }
  const execution = new Execution(context, []);
  const column = defineColumn(old, statement.column, execution);
  const missing = storedValue(old, column, yield* valueOfExistingRows(context, old, statement));
  const columns = [...old.columns, { ...column, missing }];
  checkGenerated({ ...old, columns }, [statement.column]);
  const change = new CatalogChange(context);
  change.put(addConstraints({ ...old, columns }, constraints, execution));
  const table = yield* change.table(old.name);
  checkTruthNames(table, statement.span, old);
  yield* linkParents(change, table.name, table.foreignKeys.slice(old.foreignKeys.length));

  const pending = new PendingWrites(context.limits, 'copy the rows to a new table in batches');
  if (column.generated || table.checks.length > old.checks.length) {
    const decode = rowDecoder(table);
    const { source, prefix } = table.primaryKey;
    yield* scanAll(source, prefixRange(prefix), (page) => {
      for (const [key, value] of page) {
        const row = decode(key, value);
        computeGenerated(table, row);
        checkRow(table, row, execution, 'ABORT');
        if (column.generated)
          pending.add({ kind: 'put', source, key, value: rowValue(table, row) });
      }
    });
  }
  yield* write([...pending.writes, ...change.writes()]);
}

/** As in SQLite, some columns can be added only to an empty table. */
function* valueOfExistingRows(
  { session }: SqlContext,
  table: Table,
  { column, constraints }: AddColumn,
): Steps<SqlValue> {
  const expression = column.default?.expression;
  const value = expression && isLiteral(expression) ? compileRule(expression)([]) : null;
  const isReference = session.foreignKeys && constraints.some(({ kind }) => kind === 'foreign-key');
  let problem: string;
  if (column.generated?.stored) problem = 'a STORED column';
  else if (column.generated) return null;
  else if (expression && !isLiteral(expression))
    problem = 'a column whose default is not a literal';
  else if (column.notNull && value === null) problem = 'a NOT NULL column without a default';
  else if (isReference && value !== null)
    problem = 'a REFERENCES column with a default other than NULL';
  else return value;

  const { source, prefix } = table.primaryKey;
  if ((yield* scanPage(source, prefixRange(prefix), 1)).length === 0) return null;
  throw invalid(`cannot add ${problem} to a table that has rows`, column.span);
}

/** Reports whether an expression is a literal, apart from signs and casts. */
function isLiteral(node: Expression): boolean {
  const isSign = node.kind === 'unary' && (node.operator === '+' || node.operator === '-');
  return isSign || node.kind === 'cast' ? isLiteral(node.operand) : node.kind === 'literal';
}

/** Also drops the CHECK constraints and the foreign keys that involve no other column. */
export function* dropColumn(context: SqlContext, statement: DropColumn): Steps<void> {
  const { column: name } = statement;
  const old = yield* requireTable(context, statement.table.text, statement.table.span);
  const position = requireColumn(old, name);
  const obstacle = obstacleToDrop(old, position, name);
  if (obstacle) throw invalid(`cannot drop column ${name.text}, because ${obstacle}`, name.span);

  const moved = (column: number): number => (column > position ? column - 1 : column);
  const movedIndex = (index: Index): Index => ({
    ...index,
    parts: index.parts.map((part) => ({ ...part, column: moved(part.column) })),
  });
  const field = valueColumns(old).indexOf(position);
  const table: Table = {
    ...old,
    columns: old.columns.toSpliced(position, 1),
    primaryKey: movedIndex(old.primaryKey),
    indexes: old.indexes.map(movedIndex),
    checks: old.checks.filter(({ sql }) => !uses(sql, name)),
    foreignKeys: old.foreignKeys
      .filter(({ columns }) => !columns.includes(position))
      .map((foreignKey) => ({ ...foreignKey, columns: foreignKey.columns.map(moved) })),
    droppedFields: [...(old.droppedFields ?? []), field].sort((a, b) => a - b),
  };
  const change = new CatalogChange(context);
  change.put(table);
  const parents = new Set(table.foreignKeys.map(({ parent }) => foldName(parent)));
  const unused = old.foreignKeys.filter(({ parent }) => !parents.has(foldName(parent)));
  yield* unlinkParents(change, old.name, unused);
  yield* checkViews(change, name);
  yield* write(change.writes());
}

/** Returns the reason that the table cannot do without a column, if there is one. */
function obstacleToDrop(table: Table, position: number, name: Name): string | undefined {
  const index = [table.primaryKey, ...table.indexes].find(
    ({ parts, whereSql }) =>
      uses(whereSql, name) ||
      parts.some(({ column, expressionSql }) => column === position || uses(expressionSql, name)),
  );
  if (index?.origin === 'statement') return `index ${index.name} uses it; drop the index first`;
  if (index) return 'it is part of a PRIMARY KEY or UNIQUE constraint';
  if (!table.columns.some(({ hidden, generated }, i) => i !== position && !hidden && !generated))
    return 'the table needs at least one ordinary column';
  const dependent = table.columns.find(({ generated }) => uses(generated?.sql, name));
  if (dependent) return `the generated column ${dependent.name} uses it`;
  if (table.foreignKeys.some(({ columns }) => columns.length > 1 && columns.includes(position)))
    return 'it is part of a foreign key of several columns';
  const check = table.checks.find(
    ({ sql }) => uses(sql, name) && columnsIn(sql).some(({ column }) => column.key !== name.key),
  );
  return check && `CHECK (${check.sql}) uses it with another column`;
}

function uses(sql: string | undefined, name: Name): boolean {
  return sql !== undefined && columnsIn(sql).some(({ column }) => column.key === name.key);
}
