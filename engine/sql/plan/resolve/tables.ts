// Reads the descriptors of the tables and views that a query names, directly or through views and
// common tables. Planning itself then needs no requests.

import { JSON_TABLES } from '../../expression/json/tables.ts';
import type { Execution } from '../../query/execution.ts';
import type { Steps } from '../../requests.ts';
import { isTable, isView, readDescriptor } from '../../storage/catalog.ts';
import type { CommonTable, Expression, Name, Select } from '../../syntax/ast.ts';
import { operandsOf, windowOperands } from '../../syntax/walk.ts';
import { SYSTEM_TABLES } from '../../system/tables.ts';
import type { TableFunction } from '../../table-function.ts';

type Part = Select | Expression | undefined;

/** Adds the tables and views in `nodes` to `execution.tables`. The planner reports missing tables. */
export function* readTables(
  nodes: readonly Part[],
  { context, tables, descriptorReads }: Execution,
): Steps<void> {
  const queue = tableNames(nodes);
  for (const { key, text: name } of queue) {
    if (tables.has(key)) continue;
    const known = descriptorReads.find((read) => read.name === name);
    const descriptor = known ? known.descriptor : yield* readDescriptor(context, name);
    if (!known) descriptorReads.push({ name, descriptor });
    if (isTable(descriptor) || isView(descriptor)) tables.set(key, descriptor);
    if (isView(descriptor)) for (const inner of tableNames([descriptor.select])) queue.push(inner);
  }
}

/** Returns the names of the tables and views in `nodes`, their subqueries and their common tables. */
function tableNames(nodes: readonly Part[]): Name[] {
  const names: Name[] = [];
  const commonTables = new Set<CommonTable>();
  const visit = (node: Part): void => {
    if (node === undefined) return;
    if (node.kind !== 'select') {
      for (const operand of operandsOf(node)) visit(operand);
      if ('select' in node) visit(node.select);
      return;
    }
    for (const { source, on } of node.from) {
      if (source.kind === 'select') visit(source);
      else if (source.common) commonTables.add(source.common);
      else if (source.args) source.args.forEach(visit);
      else names.push(source.name);
      visit(on);
    }
    for (const column of node.columns) if (column.kind === 'expression') visit(column.expression);
    for (const { expression } of node.orderBy) visit(expression);
    for (const clause of [node.where, ...node.groupBy, node.having, node.limit, node.offset])
      visit(clause);
    for (const { window } of node.windows) windowOperands(window).forEach(visit);
    for (const row of node.values?.rows ?? []) row.forEach(visit);
    for (const { select } of node.compound) visit(select);
  };
  nodes.forEach(visit);
  for (const { select } of commonTables) visit(select);
  return names;
}

/** Returns the computed table with this folded name, if there is one. */
export function findTableFunction(key: string): TableFunction | undefined {
  return SYSTEM_TABLES.get(key) ?? JSON_TABLES.get(key);
}
