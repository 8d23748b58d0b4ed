// Reads the descriptors of the tables that a query names. Planning itself then needs no requests.

import { invalid } from '../errors.ts';
import type { Execution } from '../query/execution.ts';
import type { Steps } from '../requests.ts';
import { readTable } from '../storage/catalog.ts';
import type { Expression, Name, Select } from '../syntax/ast.ts';
import { operandsOf } from '../syntax/walk.ts';

/**
 * Adds the tables in `nodes` and their subqueries to `execution.tables`.
 * @throws FERRIS_SQL_INVALID if one does not exist
 */
export function readTables(
  nodes: readonly (Select | Expression | undefined)[],
  execution: Execution,
): Steps<void> {
  return readNamedTables(tableNames(nodes), execution);
}

/** Returns the names of the tables in `nodes` and their subqueries. */
export function tableNames(nodes: readonly (Select | Expression | undefined)[]): Name[] {
  const names: Name[] = [];
  for (const node of nodes) collectNames(node, names);
  return names;
}

/** Like `readTables`, for the result of `tableNames`. */
export function* readNamedTables(names: readonly Name[], execution: Execution): Steps<void> {
  for (const name of names) {
    if (execution.tables.has(name.key)) continue;
    const table = yield* readTable(execution.context, name.text);
    if (table === undefined) throw invalid(`no such table: ${name.text}`, name.span);
    execution.tables.set(name.key, table);
  }
}

function collectNames(node: Select | Expression | undefined, names: Name[]): void {
  if (node === undefined) return;
  if (node.kind !== 'select') {
    for (const operand of operandsOf(node)) collectNames(operand, names);
    if ('select' in node) collectNames(node.select, names);
    return;
  }
  for (const { source, on } of node.from) {
    if (source.kind === 'table') names.push(source.name);
    else collectNames(source, names);
    collectNames(on, names);
  }
  for (const column of node.columns)
    if (column.kind === 'expression') collectNames(column.expression, names);
  for (const { expression } of node.orderBy) collectNames(expression, names);
  for (const clause of [node.where, ...node.groupBy, node.having, node.limit, node.offset])
    collectNames(clause, names);
}
