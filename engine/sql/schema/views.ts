// Keeps views working when ALTER TABLE changes a table that they read. A view is stored as text, so
// a rename edits that text. A change that would break a view is rejected, but unlike in SQLite, a
// view that is already broken does not prevent a change.

import { problemOf, SqlError } from '../errors.ts';
import { Execution, planSelect } from '../query/index.ts';
import type { Steps } from '../requests.ts';
import { listViews } from '../storage/catalog.ts';
import { foldName, type View } from '../storage/schema.ts';
import type {
  Expression,
  FromItem,
  Name,
  RenameColumn,
  RenameTable,
  Select,
} from '../syntax/ast.ts';
import { selectAll } from '../syntax/build.ts';
import { parse } from '../syntax/parse.ts';
import { nodesIn } from '../syntax/walk.ts';
import { quoteName } from '../transfer/quote.ts';
import type { CatalogChange } from './catalog-change.ts';
import { applyEdits, type TextEdit } from './stored-text.ts';

/** Where a view qualifies columns with the table's name, the old name remains as an alias. */
export function* renameTableInViews(
  change: CatalogChange,
  { table, newName }: RenameTable,
): Steps<void> {
  for (const view of yield* listViews(change.context)) {
    const nodes = nodesIn(view.select);
    const qualifiers = nodes.map((node) => ('table' in node ? node.table?.key : undefined));
    const needsAlias = qualifiers.includes(table.key) || qualifiers.includes(newName.key);
    const edits: TextEdit[] = [];
    for (const select of nodes.filter((node) => node.kind === 'select'))
      for (const item of select.from) {
        const name = storedName(item);
        if (name?.key !== table.key) continue;
        // `x IN t` is parsed as a query that consists of only the name, and allows no alias.
        const allowsAlias = item.alias === undefined && select.span !== name.span;
        const alias = needsAlias && allowsAlias ? ` AS ${quoteName(name.text)}` : '';
        edits.push({ span: name.span, text: quoteName(newName.text) + alias });
      }
    yield* editView(change, view, edits);
  }
}

/** Several tables can have a column with the name, so the planner decides which references change. */
export function* renameColumnInViews(change: CatalogChange, statement: RenameColumn): Steps<void> {
  const { table, column, newName } = statement;
  for (const view of yield* listViews(change.context)) {
    const execution = new Execution(change.context, []);
    const resolved = new Set<Expression>();
    execution.onColumn = (reference, { name }) => {
      if (foldName(name) === table.key) resolved.add(reference);
    };
    yield* planningError(view.select, execution);
    const edits: TextEdit[] = [];
    for (const node of nodesIn(view.select)) {
      const reference = node.kind === 'literal' || node.kind === 'unary' ? node.unless : node;
      if (
        reference?.kind === 'column' &&
        reference.column.key === column.key &&
        resolved.has(reference)
      )
        edits.push({ span: reference.column.span, text: quoteName(newName.text) });
    }
    yield* editView(change, view, edits);
  }
  yield* checkViews(change, column);
}

/** Throws if a view can be read before the change to `column`, but not after it. */
export function* checkViews(change: CatalogChange, { text, span }: Name): Steps<void> {
  const { context } = change;
  for (const view of yield* listViews(context)) {
    const name: Name = { text: view.name, key: foldName(view.name), span };
    const select = selectAll([{ source: { kind: 'table', name }, join: 'inner', span }], span);
    const error = yield* change.preview(planningError(select, new Execution(context, [])));
    if (error === undefined || (yield* planningError(select, new Execution(context, [])))) continue;
    const message = `changing column ${text} would break a view (${problemOf(error)}); drop ${view.name} first`;
    throw new SqlError(error.code, message, span);
  }
}

function* planningError(select: Select, execution: Execution): Steps<SqlError | undefined> {
  try {
    yield* planSelect(select, execution);
    return undefined;
  } catch (error) {
    if (error instanceof SqlError) return error;
    throw error;
  }
}

/** Returns the name in a FROM item, unless the item is a subquery, a function or a common table. */
function storedName({ source }: FromItem): Name | undefined {
  return source.kind === 'table' && !source.common && !source.args ? source.name : undefined;
}

function* editView(change: CatalogChange, view: View, edits: readonly TextEdit[]): Steps<void> {
  if (edits.length === 0) return;
  const { referencedBy } = yield* change.read(view.name);
  const sql = applyEdits(view.sql, edits);
  change.put({ ...view, referencedBy, sql, select: parse(sql) as Select });
}
