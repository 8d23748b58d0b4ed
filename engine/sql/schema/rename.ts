// RENAME TO and RENAME COLUMN. Keys contain IDs instead of names, so no row moves. The work is to
// find every other use of the name: in the table's own expressions, in foreign keys and in views.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { type Steps, write } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import {
  type Column,
  constraintIndexName,
  findColumn,
  foldName,
  type Index,
  requireColumn,
  type Table,
} from '../storage/schema.ts';
import type { RenameColumn, RenameTable } from '../syntax/ast.ts';
import { quoteName } from '../transfer/quote.ts';
import { CatalogChange } from './catalog-change.ts';
import { putIndexName } from './indexes.ts';
import { editForeignKeys, linkChildren, unlinkParents } from './references.ts';
import { checkTruthNames, editExpressions } from './stored-text.ts';
import { claimName } from './tables.ts';
import { renameColumnInViews, renameTableInViews } from './views.ts';

/** Foreign keys to the old name follow the table, and those to the new name now refer to it too. */
export function* renameTable(context: SqlContext, statement: RenameTable): Steps<void> {
  const old = yield* requireTable(context, statement.table.text, statement.table.span);
  const name = statement.newName.text;
  yield* claimName(context, statement.newName, false);
  const change = new CatalogChange(context);
  for (const child of old.referencedBy)
    yield* editForeignKeys(change, child, old.name, (key) => ({ ...key, parent: name }));
  yield* unlinkParents(change, old.name, old.foreignKeys, name);

  const table = editExpressions(
    yield* change.table(old.name),
    ({ table: qualifier }) => qualifier && { span: qualifier.span, text: quoteName(name) },
  );
  const missing = yield* change.read(name);
  const referencedBy = [...new Set([...table.referencedBy, ...missing.referencedBy])];
  change.remove(old.name, []);
  change.put(renameKeys(old, { ...table, name, referencedBy }));
  yield* linkChildren(change, name);
  yield* renameTableInViews(change, statement);

  const named = table.indexes.filter(({ origin }) => origin === 'statement');
  yield* write([...change.writes(), ...named.map((index) => putIndexName(context, name, index))]);
}

export function* renameColumn(context: SqlContext, statement: RenameColumn): Steps<void> {
  const { column: oldName, newName } = statement;
  const old = yield* requireTable(context, statement.table.text, statement.table.span);
  const position = requireColumn(old, oldName);
  if (newName.key !== oldName.key && findColumn(old, newName.text) >= 0)
    throw invalid(`duplicate column name: ${newName.text}`, newName.span);

  const renamed = { ...(old.columns[position] as Column), name: newName.text };
  const table = editExpressions(
    { ...old, columns: old.columns.with(position, renamed) },
    ({ column }) =>
      column.key === oldName.key ? { span: column.span, text: quoteName(newName.text) } : undefined,
  );
  checkTruthNames(table, newName.span, old);
  const change = new CatalogChange(context);
  change.put(renameKeys(old, table));
  const rename = (name: string): string => (foldName(name) === oldName.key ? newName.text : name);
  for (const child of old.referencedBy)
    yield* editForeignKeys(change, child, old.name, (key) => ({
      ...key,
      parentColumns: key.parentColumns.map(rename),
    }));
  yield* renameColumnInViews(change, statement);
  yield* write(change.writes());
}

/** Updates the index names that are derived from the names of the table and its columns. */
function renameKeys(old: Table, table: Table): Table {
  const rename = (index: Index): Index => {
    const isDerived =
      index.origin !== 'statement' && index.name === constraintIndexName(old, index);
    return isDerived ? { ...index, name: constraintIndexName(table, index) } : index;
  };
  return { ...table, primaryKey: rename(table.primaryKey), indexes: table.indexes.map(rename) };
}
