// CREATE TABLE ... AS. The table has a column for each result of the query, with the same affinity,
// and no constraints. Its descriptor and its rows are written together.

import type { SqlContext } from '../context.ts';
import { StatementIds } from '../modify/ids.ts';
import { PendingWrites } from '../modify/pending-writes.ts';
import { convertRow } from '../modify/row-rules.ts';
import { TYPE_NAMES } from '../plan/named-queries.ts';
import { withKeys } from '../plan/resolve/relation.ts';
import { Execution, forEachBatch, planSelect, type Query } from '../query/index.ts';
import type { Steps } from '../requests.ts';
import { rowKey, rowValue } from '../storage/rows.ts';
import { foldName } from '../storage/schema.ts';
import type { CreateTable, CreateTableAs } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { claimName, newTable } from './tables.ts';
import { allowTemporary } from './temporary.ts';

export function* createTableAs(
  context: SqlContext,
  statement: CreateTableAs,
  parameters: readonly SqlValue[],
): Steps<void> {
  if (statement.temporary) yield* allowTemporary(context, statement);
  const referencedBy = yield* claimName(context, statement.name, statement.ifNotExists);
  if (referencedBy === undefined) return;
  const query = yield* planSelect(statement.select, new Execution(context, parameters));
  const { table, writes } = yield* newTable(context, definitionOf(statement, query), referencedBy);

  const pending = new PendingWrites(context.limits, 'create the table, and insert rows in batches');
  for (const write of writes) pending.add(write);
  const { source } = table.primaryKey;
  let lastId = 0n;
  // biome-ignore lint/correctness/useYield: a table without constraints needs no reads
  yield* forEachBatch(query, function* (results) {
    for (const result of results) {
      const row = [...result, ++lastId];
      convertRow(table, row);
      pending.add({ kind: 'put', source, key: rowKey(table, row), value: rowValue(table, row) });
    }
  });
  yield* pending.flush();
  // A reservation of IDs cannot see these rows until they are committed.
  const ids = new StatementIds(context, table, pending);
  ids.written(lastId);
  ids.release(true);
}

function definitionOf(statement: CreateTableAs, { columnTypes }: Query): CreateTable {
  const { span } = statement;
  const columns = withKeys(columnTypes).map(({ name, affinity = 'BLOB' }) => ({
    name: { text: name, key: foldName(name), span },
    typeName: affinity === 'BLOB' ? '' : TYPE_NAMES[affinity],
    notNull: false,
    span,
  }));
  const options = { strict: false, withoutRowid: false };
  return { ...statement, kind: 'create-table', columns, constraints: [], ...options };
}
