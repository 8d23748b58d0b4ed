// The entry point of the statements that change or maintain the schema.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import type { Steps } from '../requests.ts';
import { analyze } from '../statistics/analyze.ts';
import type { SchemaChange } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { addColumn, dropColumn } from './columns.ts';
import { createIndex } from './index-build.ts';
import { dropIndex } from './indexes.ts';
import { renameColumn, renameTable } from './rename.ts';
import { createTableAs } from './table-from-query.ts';
import { createTable, createView, dropTable, dropView } from './tables.ts';

export function* changeSchema(
  statement: SchemaChange,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<void> {
  switch (statement.kind) {
    case 'create-table':
      return yield* createTable(context, statement);
    case 'create-table-as':
      return yield* createTableAs(context, statement, parameters);
    case 'drop-table':
      return yield* dropTable(context, statement);
    case 'rename-table':
      return yield* renameTable(context, statement);
    case 'add-column':
      return yield* addColumn(context, statement);
    case 'drop-column':
      return yield* dropColumn(context, statement);
    case 'rename-column':
      return yield* renameColumn(context, statement);
    case 'create-index':
      return yield* createIndex(context, statement);
    case 'drop-index':
      return yield* dropIndex(context, statement);
    case 'create-view':
      return yield* createView(context, statement);
    case 'drop-view':
      return yield* dropView(context, statement);
    case 'drop-trigger':
      if (statement.ifExists) return;
      throw invalid(`no such trigger: ${statement.name.text}`, statement.name.span);
    case 'analyze':
      return yield* analyze(context, statement.name?.text);
    case 'maintenance':
      // Collations never change, and compaction reclaims space.
      return;
  }
}
