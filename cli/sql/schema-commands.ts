// The output of the shell's `.tables` and `.schema`.

import { isView } from '../../engine/sql/storage/catalog.ts';
import type { Table, View } from '../../engine/sql/storage/schema.ts';
import { canBeStrict, indexSql, tableSql, viewSql } from '../../engine/sql/storage/schema-sql.ts';
import { printable, write } from '../terminal.ts';

const UNFINISHED = ' -- unfinished: run this statement to resume the build, or drop the index';

export async function printRelations(
  relations: readonly (Table | View)[],
  { withSql, isJson }: { withSql: boolean; isJson: boolean },
): Promise<void> {
  for (const relation of relations.toSorted((a, b) => a.name.localeCompare(b.name, 'en'))) {
    const sql = withSql ? definitionOf(relation) : undefined;
    const view = isView(relation) || undefined;
    const text = isJson ? JSON.stringify({ table: relation.name, view, sql }) : sql;
    await write(`${text ?? printable(relation.name)}\n`);
  }
}

function definitionOf(relation: Table | View): string {
  if (isView(relation)) return `${viewSql(relation)};`;
  const indexes = relation.indexes
    .filter(({ origin }) => origin === 'statement')
    .map((index) => `${indexSql(relation, index)};${index.state === 'readable' ? '' : UNFINISHED}`);
  return [`${tableSql(relation, canBeStrict(relation))};`, ...indexes].join('\n');
}
