// Rejects subqueries that would read the rows that their own statement is changing.
//
// Here, every subquery sees the table as it was before the statement, as the SQL standard requires.
// In SQLite, a subquery that runs for each row also sees the changes to the earlier rows, in an
// order that depends on the plan. The results would differ, so such statements are not accepted.

import { unsupported } from '../errors.ts';
import { foldName, type Table } from '../storage/schema.ts';
import type { Expression, FromItem, ResultColumn, Select, Update } from '../syntax/ast.ts';

type SyntaxNode = Expression | Select | ResultColumn | FromItem['source'];

const REMEDY = 'read the values with a SELECT first, in the same transaction';

/** Rejects any subquery of `table` in `expressions`. */
export function rejectOwnReads(
  expressions: readonly Expression[],
  table: Table,
  clause: string,
): void {
  const read = nodesIn(expressions).find((node) => isTable(node, table));
  if (read?.kind !== 'table') return;
  throw unsupported(`a subquery of the changed table in ${clause}`, read.name.span, REMEDY);
}

/** Rejects a subquery in SET that may be correlated, and may read a column that is assigned. */
export function rejectOwnReadsInUpdate(statement: Update, table: Table): void {
  const target = (statement.alias ?? statement.table).key;
  const assigned = new Set(statement.assignments.map(({ column }) => column.key));
  for (const select of nodesIn(statement.assignments)) {
    if (select.kind !== 'select') continue;
    const inside = nodesIn(select);
    if (!inside.some((node) => isTable(node, table))) continue;
    const ownNames = select.from.map(
      ({ alias, source }) => alias?.key ?? (source.kind === 'table' ? source.name.key : ''),
    );
    const isOuter = (node: SyntaxNode): boolean =>
      node.kind === 'column' && node.table?.key === target && !ownNames.includes(target);
    // An unqualified column can belong to the outer row only if FROM does not list the table.
    const listsTable = select.from.some(({ source }) => isTable(source, table));
    const isCorrelated = inside.some(
      (node) => isOuter(node) || (node.kind === 'column' && !node.table && !listsTable),
    );
    const readsAssigned = inside.some(
      (node) => node.kind === 'column' && assigned.has(node.column.key) && !isOuter(node),
    );
    if (isCorrelated && readsAssigned)
      throw unsupported('a correlated subquery of a column being updated', select.span, REMEDY);
  }
}

function isTable(node: SyntaxNode, table: Table): boolean {
  return node.kind === 'table' && node.name.key === foldName(table.name);
}

/** Lists every node in a part of the syntax tree, including those in subqueries. */
function nodesIn(part: object, nodes: SyntaxNode[] = []): SyntaxNode[] {
  if ('kind' in part) {
    nodes.push(part as SyntaxNode);
    if (part.kind === 'literal' || part.kind === 'parameter' || part.kind === 'column')
      return nodes;
  }
  for (const child of Object.values(part))
    if (typeof child === 'object' && child !== null) nodesIn(child, nodes);
  return nodes;
}
