// The encoding of one value in a key. Two values have the same bytes exactly when the index treats
// them as equal, so text is stored as its collation key: 'Ada' is 'ada' under NOCASE.
//
// codec.ts orders only values of one type. A part of type ANY can hold several types, so it starts
// with the type's rank. An INTEGER is stored as the nearest REAL and its distance from that REAL,
// which sorts it among the REALs without losing a digit:
//
//     NULL        (NULL)              2^53 + 1    (1, 9007199254740992.0, 1)
//     7 and 7.0   (1, 7.0, 0)         'Ada'       (2, 'Ada')
//     7.5         (1, 7.5, 0)         X'01'       (3, X'01')

import { collationKey } from '../values/collation.ts';
import { type ColumnType, fitsInteger, type SqlValue, typeOf } from '../values/value.ts';
import type { ValueReader, ValueWriter } from './codec.ts';
import type { KeyPart } from './schema.ts';

/** SQLite orders values of different types by this rank. */
export const TYPE_RANKS: Record<ColumnType, number> = { INTEGER: 1, REAL: 1, TEXT: 2, BLOB: 3 };

export function writePart(writer: ValueWriter, part: KeyPart, given: SqlValue): void {
  const value = collationKey(given, part.collation);
  if (part.type !== 'ANY') writer.value(value, part.descending);
  else for (const item of ranked(value)) writer.value(item, part.descending);
}

/** Reads a value that the index treats as equal to the value that was written. */
export function readPart(reader: ValueReader, { type, descending }: KeyPart): SqlValue {
  const first = reader.value(descending);
  return type !== 'ANY' || first === null ? first : readAfterRank(reader, descending);
}

function readAfterRank(reader: ValueReader, descending: boolean): SqlValue {
  const value = reader.value(descending);
  if (typeof value !== 'number') return value;
  const distance = reader.value(descending);
  if (!Number.isInteger(value) || typeof distance !== 'bigint') return value;
  const integer = BigInt(value) + distance;
  return fitsInteger(integer) ? integer : value;
}

export function skipPart(reader: ValueReader, part: KeyPart): void {
  if (part.type === 'ANY') readPart(reader, part);
  else reader.skip(part.descending);
}

function ranked(value: SqlValue): SqlValue[] {
  const type = typeOf(value);
  if (type === 'NULL') return [null];
  const rank = BigInt(TYPE_RANKS[type]);
  if (typeof value === 'bigint') return [rank, Number(value), value - BigInt(Number(value))];
  return type === 'REAL' ? [rank, value, 0n] : [rank, value];
}
