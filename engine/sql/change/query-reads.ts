// Finds the tables and columns that a query may read, also through views and common tables. Columns
// are matched by name, so the result can include too many, but never too few.

import { isRowidName } from '../plan/relation.ts';
import type { Execution } from '../query/index.ts';
import { isView } from '../storage/catalog.ts';
import { foldName } from '../storage/schema.ts';
import type { Select } from '../syntax/ast.ts';
import { nodesIn, type SyntaxNode } from '../syntax/walk.ts';
import { idColumn } from './row-rules.ts';
import type { TableWriter } from './table-writer.ts';

export class QueryReads {
  /** Folded names. */
  readonly #tables = new Set<string>();
  readonly #columns = new Set<string>();
  #readsId = false;
  #readsEveryColumn = false;

  /** @param part has been planned, so that `execution` has its views */
  constructor(part: object, execution: Execution) {
    const parts = new Set([part]);
    for (const each of parts) {
      const nodes = nodesIn(each);
      this.#addColumns(nodes);
      for (const node of nodes) {
        if (node.kind !== 'table' || node.common) continue;
        const relation = execution.tables.get(node.name.key);
        if (isView(relation)) parts.add(relation.select);
        else this.#tables.add(node.name.key);
      }
    }
  }

  hasTable({ table }: TableWriter): boolean {
    return this.#tables.has(foldName(table.name));
  }

  /** Reports whether the changes to a table so far could affect the query's result. */
  seesChanges(writer: TableWriter): boolean {
    if (!this.hasTable(writer)) return false;
    if (writer.hasAddedOrRemovedRows) return true;
    return writer.table.columns.some(({ name }, column) => {
      const isNamed =
        this.#columns.has(foldName(name)) || (this.#readsId && column === idColumn(writer.table));
      return (isNamed || this.#readsEveryColumn) && writer.hasChanged(column);
    });
  }

  #addColumns(nodes: readonly SyntaxNode[]): void {
    const selects = nodes.filter((node) => node.kind === 'select');
    const items = selects.flatMap(({ from }) => from);
    const innerNames = new Set(
      items.map(({ alias, source }) => alias?.key ?? (source.kind === 'table' && source.name.key)),
    );
    for (const node of nodes) {
      // A column with any other qualifier belongs to the row that the statement is changing.
      if (node.kind === 'column' && (!node.table || innerNames.has(node.table.key))) {
        this.#columns.add(node.column.key);
        this.#readsId ||= isRowidName(node.column);
      } else if ('unless' in node && node.unless) this.#columns.add(node.unless.column.key);
    }
    for (const { using } of items) {
      if (using === 'natural') this.#readsEveryColumn = true;
      else for (const { key } of using ?? []) this.#columns.add(key);
    }
    // EXISTS ignores the columns of `*`, and a subquery in FROM passes them on under their names.
    const passing = new Set<object>(items.map(({ source }) => source));
    for (const node of nodes) if (node.kind === 'exists') passing.add(node.select);
    for (const select of selects)
      if (select.columns.some(({ kind }) => kind === 'star'))
        this.#readsEveryColumn ||= !passing.has(select) || mayCompareResults(select);
  }
}

function mayCompareResults({ distinct, compound, groupBy, orderBy }: Select): boolean {
  const keys = [...groupBy, ...orderBy.map(({ expression }) => expression)];
  return distinct || compound.length > 0 || keys.some(({ kind }) => kind !== 'column');
}
