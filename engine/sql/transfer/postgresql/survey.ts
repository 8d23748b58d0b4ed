// Reads a table before it is dumped for PostgreSQL. The schema alone does not determine the type of
// a flexible column, or whether the values fit in PostgreSQL's rows and index entries.

import { utf8 } from '../../../base/bytes.ts';
import { type Steps, scanAll } from '../../requests.ts';
import { prefixRange } from '../../storage/keys.ts';
import { rowDecoder } from '../../storage/rows.ts';
import type { Column, Table } from '../../storage/schema.ts';
import type { Affinity } from '../../values/affinity.ts';
import { type ColumnType, type SqlValue, typeOf } from '../../values/value.ts';
import { quoteName } from '../quote.ts';
import { cannotDump, ROW_BYTES_MAX } from './limits.ts';

export interface SurveyedColumn extends Column {
  /** The type that holds all of the column's values. */
  readonly valueType: Affinity;
  readonly hasNull: boolean;
  /** The size of the largest value. */
  readonly bytesMax: number;
}

export interface SurveyedTable extends Table {
  readonly columns: readonly SurveyedColumn[];
}

/** PostgreSQL can move a value of this size or more out of its row, and leave a pointer. */
const MOVABLE_BYTES_MIN = 24;
const POINTER_BYTES = 18;
const NUMBER_BYTES = 8;

/** @throws FERRIS_UNSUPPORTED for values that PostgreSQL cannot store */
export function* surveyTable(table: Table): Steps<SurveyedTable> {
  const seen = table.columns.map(() => ({ types: new Set<ColumnType | 'NULL'>(), bytesMax: 0 }));
  const decode = rowDecoder(table);
  const { source, prefix } = table.primaryKey;
  yield* scanAll(source, prefixRange(prefix), (page) => {
    for (const [key, stored] of page) {
      const row = decode(key, stored);
      // A row that contains NULL starts with one bit for each column.
      let rowBytes = row.includes(null) ? aligned(Math.ceil(row.length / 8) - 1) : 0;
      for (const [i, value] of row.entries()) {
        const column = table.columns[i]!;
        if (column.hidden) continue;
        checkValue(table, column, value);
        const bytes = sizeOf(value);
        seen[i]!.types.add(typeOf(value));
        seen[i]!.bytesMax = Math.max(seen[i]!.bytesMax, bytes);
        rowBytes = endOfValue(rowBytes, value, bytes);
      }
      if (rowBytes <= ROW_BYTES_MAX) continue;
      const reason = 'a row has more values than fit in a PostgreSQL page';
      throw cannotDump(`table ${quoteName(table.name)}`, reason, 'split the table');
    }
  });
  const columns = table.columns.map((column, i): SurveyedColumn => {
    const { types, bytesMax } = seen[i]!;
    const valueType = typeFor(
      table,
      column,
      [...types].filter((type) => type !== 'NULL'),
    );
    return { ...column, valueType, hasNull: types.has('NULL'), bytesMax };
  });
  return { ...table, columns };
}

function typeFor(table: Table, column: Column, types: readonly ColumnType[]): Affinity {
  if (!column.flexible) return column.type;
  const [first, second] = types;
  const expected = expectedType(column);
  if (first === undefined) return expected;
  const areNumbers = types.every((type) => type === 'INTEGER' || type === 'REAL');
  if (areNumbers && (second !== undefined || expected === 'NUMERIC')) return 'NUMERIC';
  if (second === undefined) return first;
  const reason = `it has ${types.join(' and ')} values, and a PostgreSQL column has one type`;
  throw cannotDump(describe(table, column), reason, 'find them with typeof(), and update them');
}

/** Names such as DATETIME and JSON have NUMERIC affinity, but their values are usually text. */
function expectedType({ type, declaredType = type }: Column): Affinity {
  if (/^BOOL/i.test(declaredType)) return 'INTEGER';
  if (type === 'NUMERIC') return /^(NUM|DEC|MONEY)/i.test(declaredType) ? type : 'TEXT';
  return type === 'BLOB' && !/BLOB/i.test(declaredType) ? 'TEXT' : type;
}

function checkValue(table: Table, column: Column, value: SqlValue): void {
  if (typeof value !== 'string' || !value.includes('\0')) return;
  const reason = 'it contains a NUL character, which PostgreSQL cannot store in text';
  throw cannotDump(describe(table, column), reason, 'remove it, or use a BLOB column');
}

function sizeOf(value: SqlValue): number {
  if (typeof value === 'string') return utf8(value).length;
  return value instanceof Uint8Array ? value.length : NUMBER_BYTES;
}

/** Returns the offset in a PostgreSQL row that follows a value. */
function endOfValue(offset: number, value: SqlValue, bytes: number): number {
  if (value === null) return offset;
  if (typeof value === 'bigint' || typeof value === 'number') return aligned(offset) + bytes;
  return offset + (bytes < MOVABLE_BYTES_MIN ? 1 + bytes : POINTER_BYTES);
}

function aligned(offset: number): number {
  return Math.ceil(offset / NUMBER_BYTES) * NUMBER_BYTES;
}

function describe(table: Table, column: Column): string {
  return `column ${quoteName(column.name)} of table ${quoteName(table.name)}`;
}
