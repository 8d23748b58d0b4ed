// Names and contents of table files, for figures that show what a store has really written.

import { type Files, Table, text } from '../../kit/engine.ts';

/** An entry, or a range delete from `key` up to `end`. */
export interface Row {
  readonly key: string;
  readonly sequence: number;
  /** The value, or null for a delete. */
  readonly value: string | null;
  readonly end?: string;
}

const KIND_OF_DELETE = 0;

export function tableFile(number: number): string {
  return `${String(number).padStart(6, '0')}.sst`;
}

/** Returns `7` for `000007.sst`, and undefined for a file that is not a table. */
export function tableNumber(file: string): number | undefined {
  return file.endsWith('.sst') ? Number.parseInt(file, 10) : undefined;
}

/** Reads a table's range deletes, followed by its entries. */
export function readRows(files: Files, number: number): Row[] {
  const table = Table.open(files, tableFile(number), number);
  const rows = table.rangeDeletes.map(({ start, end, sequence }): Row => {
    return { key: text(start), sequence, value: null, end: text(end) };
  });
  const cursor = table.cursor();
  for (cursor.seekToFirst(); cursor.valid; cursor.next()) {
    const { key, sequence, kind, value } = cursor;
    rows.push({ key: text(key), sequence, value: kind === KIND_OF_DELETE ? null : text(value) });
  }
  table.close();
  return rows;
}
