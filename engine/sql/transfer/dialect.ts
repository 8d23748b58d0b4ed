// The SQL dialect of the database that will load a dump.

import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import type { Column, Index, Table, View } from '../storage/schema.ts';
import type { SqlValue } from '../values/value.ts';

/** The objects in a dump. */
export interface DumpSchema {
  readonly tables: readonly Table[];
  readonly views: readonly View[];
  /** Set if only some of the database's tables and views were selected. */
  readonly isPartial?: true;
}

/** Everything in a dump except its INSERT statements. */
export interface DumpPlan {
  /** The statements that start the dump. */
  readonly prologue: readonly string[];
  readonly tables: readonly TablePlan[];
  /** The statements that follow the rows of all tables. */
  readonly epilogue: readonly string[];
  literal(value: SqlValue): string;
}

export interface TablePlan {
  readonly table: Table;
  /** The statements that precede the table's rows. */
  readonly create: readonly string[];
  /** The columns whose values are dumped. */
  readonly columns: readonly Column[];
  /** Foreign keys are checked at the end of a statement, and a row may refer to a later row. */
  readonly needsOneInsert?: boolean;
}

/** @throws FERRIS_UNSUPPORTED for a name or a value that the database cannot store */
export type Dialect = (context: SqlContext, schema: DumpSchema) => Steps<DumpPlan>;

export function visibleColumns(table: Table): Column[] {
  return table.columns.filter(({ hidden }) => !hidden);
}

/** Returns the indexes of CREATE INDEX statements, except those that are still being built. */
export function createdIndexes(table: Table): Index[] {
  return table.indexes.filter(
    ({ origin, state }) => origin === 'statement' && state === 'readable',
  );
}
