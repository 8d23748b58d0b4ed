// Describes tables and views for the Schema panel.

import {
  type Column,
  columnNames,
  declaredKey,
  type Index,
  type Table,
  type View,
} from '../../../../engine/sql/storage/schema.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import type { Relation } from '../events.ts';

/** Returns the query for the first rows of a table or view. */
export function previewOf(name: string): string {
  return `SELECT * FROM ${quoteName(name)} LIMIT 10`;
}

export function describeView({ name, sql }: View): Relation {
  return { name, columns: [], indexes: [], rowCount: 0, preview: previewOf(name), viewSql: sql };
}

export function describeTable(table: Table, rowCount: number): Relation {
  const columns = table.columns.flatMap(({ name, hidden }, position) =>
    hidden ? [] : { name, definition: describeColumn(table, position) },
  );
  const indexes = table.indexes.map((index) => ({
    name: index.name,
    definition: describeIndex(table, index),
  }));
  return { name: table.name, columns, indexes, rowCount, preview: previewOf(table.name) };
}

function describeColumn(table: Table, position: number): string {
  const { type, declaredType, notNull, collation } = table.columns[position] as Column;
  const key = declaredKey(table)?.parts ?? [];
  const place = key.findIndex(({ column }) => column === position);
  const words = [declaredType ?? type];
  if (place >= 0) words.push(key.length > 1 ? `PRIMARY KEY (part ${place + 1})` : 'PRIMARY KEY');
  else if (notNull) words.push('NOT NULL');
  if (collation) words.push(`COLLATE ${collation}`);
  for (const { columns, parent } of table.foreignKeys)
    if (columns.includes(position)) words.push(`REFERENCES ${parent}`);
  return words.join(' ');
}

function describeIndex(table: Table, { parts, unique, whereSql }: Index): string {
  const names = columnNames(table, parts);
  const keys = parts.map(({ collation, descending }, place) =>
    [names[place], collation && `COLLATE ${collation}`, descending && 'DESC']
      .filter(Boolean)
      .join(' '),
  );
  return `${unique ? 'UNIQUE ' : ''}(${keys.join(', ')})${whereSql ? ` WHERE ${whereSql}` : ''}`;
}
