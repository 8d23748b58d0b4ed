// Keeps SQLite's rowids where FerrisDB stores a rowid, and reports the integer keys that replace one.
//
//     primary key                      rowid in SQLite    in FerrisDB
//     INTEGER                          the key            the key
//     none, flexible or collated       hidden             hidden, and copied
//     INTEGER(11)                      hidden             the key
//     INT, INTEGER DESC, TEXT, (a, b)  hidden             an error

import { ROWID_NAMES } from '../../plan/resolve/relation.ts';
import { foldName, type Table } from '../../storage/schema.ts';
import { quoteName } from '../quote.ts';
import type { SourceTable } from './source.ts';
import type { Staging } from './staging.ts';

/** Returns a name of the rowid that no column hides, if there is one. */
export function rowidName({ hasRowid, columns }: SourceTable): string | undefined {
  if (!hasRowid) return undefined;
  return ROWID_NAMES.find((alias) => !columns.some(({ name }) => foldName(name) === alias));
}

/** Warns if the table is stored by an integer key that differs from SQLite's rowid in any row. */
export function rowidWarnings(staging: Staging, source: SourceTable, table: Table): string[] {
  const rowid = rowidName(source);
  const [key, second] = table.primaryKey.parts.map(({ column }) => table.columns[column]);
  if (rowid === undefined || second || key?.type !== 'INTEGER' || key.hidden) return [];
  // A key without an index is SQLite's rowid, so its rows need not be read.
  const keyIndex = "SELECT 1 FROM pragma_index_list(?, 'main') WHERE origin = 'pk'";
  if (staging.all(keyIndex, source.name).length === 0) return [];
  const [name, column] = [quoteName(source.name), quoteName(key.name)];
  const [example] = staging.all<[bigint, bigint]>(
    `SELECT ${column}, ${rowid} FROM main.${name} NOT INDEXED
      WHERE ${column} <> ${rowid} AND typeof(${column}) = 'integer' LIMIT 1`,
  );
  if (example === undefined) return [];
  const outcome = table.generatesIds ? 'is the primary key' : 'cannot be queried';
  return [
    `the rowid of table ${name} ${outcome}, whereas in SQLite the row with ${column} = ${example[0]} has rowid ${example[1]}; if the application uses rowids, copy them to a column before the load`,
  ];
}
