// The definitions shared by the system tables and the pragmas that describe the database.

import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import { type Index, keyIdentity, type Table } from '../storage/schema.ts';
import type { ViewPlanner } from '../table-function.ts';
import type { Row } from '../values/value.ts';

/** A pragma that only reads. It runs as `PRAGMA name(argument)`, or as `pragma_name(argument)`. */
export interface Report {
  readonly columns: readonly string[];
  rows(context: SqlContext, argument: string | undefined, planView: ViewPlanner): Steps<Row[]>;
}

export function flag(isSet: boolean | undefined): bigint {
  return isSet ? 1n : 0n;
}

/**
 * Returns the indexes that SQLite would have for a table, oldest first, and with SQLite's names.
 * There, a primary key has an index unless it is a generated ID, and equal constraints share one.
 */
export function reportedIndexes(table: Table): Index[] {
  const { primaryKey, indexes, withoutRowid } = table;
  // SQLite adds the index of an INTEGER PRIMARY KEY last, when it reaches WITHOUT ROWID.
  const types = primaryKey.parts.map(
    ({ column, type }) => table.columns[column]?.declaredType ?? type,
  );
  const position = withoutRowid && types.join() === 'INTEGER' ? indexes.length : 0;
  const all = table.generatesIds ? indexes : indexes.toSpliced(position, 0, primaryKey);
  const automatic = new Map<string, Index>();
  for (const index of all.filter(({ origin }) => origin !== 'statement')) {
    const key = keyIdentity(index.parts);
    const name = `sqlite_autoindex_${table.name}_${automatic.size + 1}`;
    const shared = automatic.get(key) ?? { ...index, name };
    automatic.set(
      key,
      index.origin === 'primary key' ? { ...shared, origin: index.origin } : shared,
    );
  }
  const named = all.filter(({ origin, state }) => origin === 'statement' && state === 'readable');
  return [...automatic.values(), ...named];
}
