// The tables that one statement changes, and the foreign keys between them. A statement names one
// table, and reaches others through foreign key actions. All of them share one buffer of writes.

import { type Execution, MemoryAccount } from '../query/execution.ts';
import type { Steps } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import { type ForeignKey, findColumn, referencedKey, type Table } from '../storage/schema.ts';
import { ChildRows } from './child-rows.ts';
import { PendingWrites } from './pending-writes.ts';
import { type Reference, resolveReference } from './references.ts';
import { changesColumn, type RowChange, TableWriter } from './table-writer.ts';

/** A foreign key whose parent table has lost a key. */
export interface Link {
  readonly reference: Reference;
  /** The writer of the child table. */
  readonly writer: TableWriter;
  readonly children: ChildRows;
}

export class ChangedTables {
  readonly execution: Execution;
  readonly pending: PendingWrites;
  readonly memory: MemoryAccount;
  /** The writer of the table that the statement names. */
  readonly target: TableWriter;
  readonly writers: TableWriter[];
  /** The foreign keys to each table that has lost a key. */
  readonly links = new Map<TableWriter, Link[]>();
  /** Set for DROP TABLE, which ignores a foreign key that references no unique key. */
  ignoresMismatches = false;

  /** @param remedy what the user can do if the statement writes too much */
  constructor(execution: Execution, table: Table, remedy: string) {
    this.execution = execution;
    this.pending = new PendingWrites(execution.context.limits, remedy);
    this.memory = new MemoryAccount(
      execution,
      'the set of rows that foreign keys affect',
      'index the referencing columns or change fewer rows',
    );
    this.target = new TableWriter(table, this.pending);
    this.writers = [this.target];
  }

  /** Most changes keep every unique key, and then the child tables need not be read at all. */
  mayAffectChildren({ table }: TableWriter, { before, after }: RowChange): boolean {
    if (before === undefined || table.referencedBy.length === 0) return false;
    if (!this.execution.context.session.foreignKeys) return false;
    if (after === undefined) return true;
    return [table.primaryKey, ...table.indexes].some(
      ({ unique, parts }) =>
        unique &&
        parts.every(({ column }) => column >= 0 && before.row[column] !== null) &&
        parts.some(({ column }) => changesColumn({ before, after }, column)),
    );
  }

  /**
   * Returns the foreign keys that reference a table, oldest first.
   * @param change the first change to the table that may affect its children
   */
  *linksTo(parent: TableWriter, change: RowChange): Steps<Link[]> {
    let links = this.links.get(parent);
    if (links !== undefined) return links;
    links = [];
    const { table } = parent;
    const isRequired = ({ parentColumns }: ForeignKey): boolean =>
      change.after === undefined ||
      parentColumns.some((name) => changesColumn(change, findColumn(table, name)));
    for (const name of table.referencedBy) {
      const writer = yield* this.#writerOf(name);
      for (const key of writer.table.foreignKeys) {
        if (key.parent !== table.name) continue;
        if (!referencedKey(table, key) && (this.ignoresMismatches || !isRequired(key))) continue;
        const reference = resolveReference(writer.table, key, table);
        const children = new ChildRows(reference, writer.changes, this.memory);
        links.push({ reference, writer, children });
      }
    }
    this.links.set(parent, links);
    return links;
  }

  /** Returns the writer of a table that the statement has already reached. */
  findWriter(name: string): TableWriter | undefined {
    return this.writers.find(({ table }) => table.name === name);
  }

  *#writerOf(name: string): Steps<TableWriter> {
    let writer = this.findWriter(name);
    if (writer === undefined) {
      writer = new TableWriter(yield* requireTable(this.execution.context, name), this.pending);
      this.writers.push(writer);
    }
    return writer;
  }
}
