// PRAGMA foreign_key_check: finds the rows without a parent, which a connection can write while
// PRAGMA foreign_keys is off.

import type { SqlContext } from '../context.ts';
import { type Steps, scanAll } from '../requests.ts';
import { readTable } from '../storage/catalog.ts';
import { prefixRange } from '../storage/keys.ts';
import { rowDecoder } from '../storage/rows.ts';
import type { Table } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import { PendingWrites } from './pending-writes.ts';
import { keyValues, type Reference, resolveReference, withoutParents } from './references.ts';
import { idColumn } from './row-rules.ts';

/**
 * Passes the violations in `child` to `visit`, as rows of the table's name, the row's ID, the
 * parent's name and the foreign key's number. As in SQLite, the last foreign key is number 0.
 * @throws FERRIS_SQL_INVALID if a foreign key references no unique key
 */
export function* foreignKeyViolations(
  context: SqlContext,
  child: Table,
  visit: (rows: Row[]) => Steps<void> | undefined,
): Steps<void> {
  const foreignKeys = child.foreignKeys.toReversed();
  if (foreignKeys.length === 0) return;
  const references: (Reference | undefined)[] = [];
  for (const foreignKey of foreignKeys) {
    const parent = yield* readTable(context, foreignKey.parent);
    references.push(parent && resolveReference(child, foreignKey, parent));
  }
  const decode = rowDecoder(child);
  const { source, prefix } = child.primaryKey;
  yield* scanAll(source, prefixRange(prefix), function* (page) {
    const rows = page.map(([key, value]) => decode(key, value));
    const pending = new PendingWrites(context.limits, '');
    const violationsByRow: Row[][] = rows.map(() => []);
    for (const [number, { columns, parent }] of foreignKeys.entries()) {
      const values = rows.map((row) => keyValues(row, columns));
      const present = values.filter((each) => each !== undefined);
      const reference = references[number];
      const missing = new Set<Row | undefined>(
        reference ? yield* withoutParents(reference, present, pending) : present,
      );
      for (const [i, row] of rows.entries()) {
        if (!missing.has(values[i])) continue;
        const id = child.withoutRowid ? null : (row[idColumn(child)] ?? null);
        violationsByRow[i]?.push([child.name, id, parent, BigInt(number)]);
      }
    }
    const violations = violationsByRow.flat();
    if (violations.length > 0) yield* visit(violations) ?? [];
  });
}
