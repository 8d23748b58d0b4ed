// The part of a table's descriptor that is needed to decode its rows (storage/rows.ts). It is plain
// JSON, so that a consumer's position can include it.
//
// ALTER TABLE never moves a field of the key or the value: it renames a field, stops using one, or
// appends one. Comparing two layouts field by field therefore shows exactly what was altered.

import type { ResultRow, ResultValue, TableChange } from '../api/types.ts';
import { toResultArray, toResultObject } from '../api/values.ts';
import { decodeValues, encodeValues, type ValueReader } from '../storage/codec.ts';
import { valueColumns } from '../storage/rows.ts';
import type { Table } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';

export interface TableLayout {
  readonly id: number;
  readonly name: string;
  /** The names of the visible columns. */
  readonly columns: readonly string[];
  /** The names of the key's columns, and the direction of each. */
  readonly key: readonly (readonly [column: string, descending: boolean])[];
  /** For each field of the key and then the value, its index in `columns`, or -1 if it has none. */
  readonly fields: readonly number[];
  /** The encoded values of `columns` in rows that are older than the column, in hexadecimal. */
  readonly missing: string;
}

export function layoutOf(table: Table): TableLayout {
  const { parts } = table.primaryKey;
  const visible = table.columns.filter(({ hidden }) => !hidden);
  const stored = [...parts.map(({ column }) => column), ...valueColumns(table)];
  return {
    id: table.id,
    name: table.name,
    columns: visible.map(({ name }) => name),
    key: parts.map(({ column, descending }) => [table.columns[column]!.name, descending]),
    fields: stored.map((column) => visible.indexOf(table.columns[column]!)),
    missing: encodeValues(visible.map(({ missing }) => missing)).toHex(),
  };
}

export function keyColumns({ key }: TableLayout): string[] {
  return key.map(([column]) => column);
}

/** Decodes the primary key that `reader` is positioned at. @throws FERRIS_CORRUPTION */
export function readKey({ key }: TableLayout, reader: ValueReader): Row {
  return key.map(([, descending]) => reader.value(descending));
}

/** Builds a row from the fields of its key and its value. */
export function rowOf(layout: TableLayout, stored: Row): ResultRow {
  const row: Row = stored.length < layout.fields.length ? missingValues(layout) : [];
  for (const [field, value] of stored.entries()) {
    const column = layout.fields[field] as number;
    if (column >= 0) row[column] = value;
  }
  return toResultObject(row, layout.columns);
}

/** Returns the changes that turn `old` into `layout`, or undefined if no ALTER TABLE can. */
export function alterations(old: TableLayout, layout: TableLayout): TableChange[] | undefined {
  const directions = ({ key }: TableLayout): string => key.map((part) => part[1]).join();
  if (directions(old) !== directions(layout) || layout.fields.length < old.fields.length)
    return undefined;
  const table = layout.name;
  const changes: TableChange[] = [];
  if (old.name !== table) changes.push({ type: 'renameTable', table, from: old.name });
  for (const [field, index] of layout.fields.entries()) {
    const column = layout.columns[index];
    const from = old.columns[old.fields[field] ?? -1];
    if (column === from) continue;
    if (column === undefined) changes.push({ type: 'dropColumn', table, column: from as string });
    else if (from !== undefined) changes.push({ type: 'renameColumn', table, column, from });
    else if (field < old.fields.length) return undefined;
    else {
      const value = toResultArray(missingValues(layout))[index] as ResultValue;
      changes.push({ type: 'addColumn', table, column, value });
    }
  }
  return changes;
}

function missingValues({ missing }: TableLayout): Row {
  return decodeValues(Uint8Array.fromHex(missing));
}
