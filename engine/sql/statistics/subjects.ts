// The columns and keys that statistics describe, and their stored addresses.
//
// ALTER TABLE does not update statistics. An address therefore uses only numbers that are never
// changed or reused, instead of names or positions:
//
//     (-1, 4, 5)     the column in field 4 of the rows' values (storage/rows.ts)
//     (0, 0, 1)      the first column of the primary key
//     (3, 0, 2)      the first two columns or expressions of the index with ID 3

import { valueColumns } from '../storage/rows.ts';
import type { Index, KeyPart, Table } from '../storage/schema.ts';

export type Address = readonly [indexId: number, start: number, end: number];

export interface Subject {
  readonly address: Address;
  readonly parts: readonly KeyPart[];
  readonly isIndexed: boolean;
}

const ROW_FIELDS = -1;
/** Longer groups of columns are nearly always unique, and each would need another pass. */
const GROUP_PARTS_MAX = 8;

/** Returns every column, every other part of a key, and every leading group of a key's parts. */
export function subjectsOf(table: Table): Subject[] {
  const keyAddresses = readableKeys(table).flatMap(({ id, parts }) => [
    ...parts.map((_, i): Address => [id, i, i + 1]),
    ...parts.slice(1, GROUP_PARTS_MAX).map((_, i): Address => [id, 0, i + 2]),
  ]);
  const fieldAddresses = valueColumns(table).map((_, i): Address => [ROW_FIELDS, i, i + 1]);
  const subjects = new Map<string, Subject>();
  for (const address of [...keyAddresses, ...fieldAddresses]) {
    const parts = partsAt(table, address);
    if (parts === undefined) continue;
    const identity = identityOf(parts);
    const known = subjects.get(identity);
    // A column's own address is preferred, because it remains valid after DROP INDEX.
    const isField = address[0] === ROW_FIELDS;
    if (known === undefined || isField)
      subjects.set(identity, { address, parts, isIndexed: known !== undefined || !isField });
  }
  return [...subjects.values()];
}

/** Returns the parts at an address, or undefined if their column or index has been dropped. */
export function partsAt(table: Table, [indexId, start, end]: Address): KeyPart[] | undefined {
  if (indexId !== ROW_FIELDS) {
    const index = indexId === 0 ? table.primaryKey : table.indexes.find(({ id }) => id === indexId);
    return index?.parts.slice(start, end);
  }
  const column = valueColumns(table)[start] ?? -1;
  if (column < 0) return undefined;
  const { collation } = table.columns[column]!;
  return [{ column, type: 'ANY', descending: false, ...(collation && { collation }) }];
}

export function readableKeys({ primaryKey, indexes }: Table): Index[] {
  return [primaryKey, ...indexes.filter(({ state }) => state === 'readable')];
}

/** Returns text that two lists of parts share if they have the same values in every row. */
export function identityOf(parts: readonly KeyPart[]): string {
  return JSON.stringify(parts.map((part) => [part.expressionSql ?? part.column, part.collation]));
}
