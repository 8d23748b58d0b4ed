// The meaning of a column's type name. SQLite accepts any name, and derives an affinity from it.
//
//     declared            affinity    stores
//     INT, VARCHAR(20)    by name     only values of that type, as in a STRICT table
//     NVARCHAR(20)        TEXT        any value; numbers become text
//     DATETIME, BOOLEAN   NUMERIC     any value; text that is a number becomes a number
//     no type             BLOB        any value, unchanged

import { invalid } from '../errors.ts';
import type { Column } from '../storage/schema.ts';
import type { ColumnDefinition } from '../syntax/ast.ts';
import { typeAffinity } from '../syntax/expressions.ts';
import { lowerAscii, upperAscii } from '../values/text.ts';

/** The types of a STRICT table in SQLite, which reports these names in uppercase. */
const STANDARD_NAMES = new Set(['INTEGER', 'INT', 'REAL', 'TEXT', 'BLOB', 'ANY']);

/** The names that make a column strict in any table. A size may follow. */
const STRICT_NAME =
  /^(INTEGER|INT|BIGINT|SMALLINT|REAL|FLOAT|DOUBLE(\s+PRECISION)?|TEXT|VARCHAR|CHAR|BLOB)\s*(\(|$)/;

export function columnType(
  { name, typeName }: ColumnDefinition,
  isStrictTable: boolean,
): Pick<Column, 'type' | 'flexible' | 'declaredType'> {
  const upper = upperAscii(typeName);
  const type = typeName === '' ? 'BLOB' : typeAffinity(lowerAscii(typeName));
  const declaredType = STANDARD_NAMES.has(upper) ? upper : typeName;
  if (STRICT_NAME.test(upper)) {
    // SQLite could not load a STRICT table with a synonym such as VARCHAR, so that is not kept.
    const isKept = declaredType !== type && (!isStrictTable || STANDARD_NAMES.has(upper));
    return isKept ? { type, declaredType } : { type };
  }
  if (!isStrictTable) return { type, flexible: true, declaredType };
  if (upper === 'ANY') return { type: 'BLOB', flexible: true, declaredType };
  const message = `in a STRICT table, ${name.text} must be INTEGER, REAL, TEXT, BLOB or ANY`;
  throw invalid(message, name.span);
}
