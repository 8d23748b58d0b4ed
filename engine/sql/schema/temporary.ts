// Temporary tables, which migrations use to hold the rows of a table while they rebuild it.
//
// A temporary table belongs to one connection, but the store has no private keys except the writes
// of an uncommitted transaction. Such a table is therefore an ordinary table that has to be created
// and dropped in the same transaction.

import type { SqlContext } from '../context.ts';
import { unsupported } from '../errors.ts';
import type { Steps } from '../requests.ts';
import { listTables, readDescriptor } from '../storage/catalog.ts';
import type { CreateTable, CreateTableAs } from '../syntax/ast.ts';

const FEATURE = 'temporary tables that outlast a transaction';

/** Checks that the temporary table can be created, and has the commit look for it. */
export function* allowTemporary(
  context: SqlContext,
  statement: CreateTable | CreateTableAs,
): Steps<void> {
  const { name, span } = statement;
  if (context.transaction === undefined)
    throw unsupported(FEATURE, span, 'create and drop the table between BEGIN and COMMIT');
  // SQLite keeps temporary tables in a second database, which has its own names.
  const existing = yield* readDescriptor(context, name.text);
  if (existing !== undefined && !('temporary' in existing))
    throw unsupported('a temporary table that hides another table', name.span, 'use another name');
  const constraints = statement.kind === 'create-table' ? statement.constraints : [];
  const reference = constraints.find(({ kind }) => kind === 'foreign-key');
  if (reference) throw unsupported('foreign keys in a temporary table', reference.span);
  context.transaction.hasTemporaryTables = true;
}

/** @throws FERRIS_UNSUPPORTED if the transaction would commit a temporary table */
export function* checkTemporaryTables(context: SqlContext): Steps<void> {
  if (!context.transaction?.hasTemporaryTables) return;
  const table = (yield* listTables(context)).find(({ temporary }) => temporary);
  if (table) throw unsupported(FEATURE, undefined, `drop ${table.name} before COMMIT`);
}
