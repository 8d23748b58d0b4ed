// Verifies that indexes match their tables: every entry belongs to a row, and every row has its
// entry. A write-only index may still lack entries, but must not have wrong ones.

import { equalBytes } from '../../base/bytes.ts';
import type { SqlContext } from '../context.ts';
import { type Entry, getKeys, type Steps, scanAll } from '../requests.ts';
import { listTables } from './catalog.ts';
import { describeKey } from './describe.ts';
import { prefixRange } from './keys.ts';
import { indexEntry, rowDecoder, rowKeyOfEntry } from './rows.ts';
import type { Index, Table } from './schema.ts';

export interface IndexProblem {
  /** `missing`: a row lacks this entry. `stale`: the entry's row is gone or has other values. */
  readonly kind: 'missing' | 'stale';
  readonly table: string;
  readonly index: string;
  /** The key of the index entry. */
  readonly key: Uint8Array;
  /** For example, `missing index entry by_customer/3/7`. */
  readonly message: string;
}

/** Checks every index of every table, one page at a time. Run it on a single snapshot. */
export function* checkIndexes(context: SqlContext): Steps<IndexProblem[]> {
  const problems: IndexProblem[] = [];
  for (const table of yield* listTables(context))
    for (const index of table.indexes)
      yield* checkIndex(table, index, (problem) => problems.push(problem));
  return problems;
}

/** Checks one index, and passes each problem to `onProblem`. */
export function* checkIndex(
  table: Table,
  index: Index,
  onProblem: (problem: IndexProblem) => void,
): Steps<void> {
  const report = (kind: IndexProblem['kind'], key: Uint8Array): void => {
    const message = `${kind} index entry ${describeKey(key, [table]).text}`;
    onProblem({ kind, table: table.name, index: index.name, key, message });
  };
  const { primaryKey } = table;
  const decode = rowDecoder(table);

  yield* scanAll(index.source, prefixRange(index.prefix), function* (entries) {
    const rowKeys = entries.map(([key, value]) => rowKeyOfEntry(table, index, key, value));
    const rows = yield* getKeys(primaryKey.source, rowKeys);
    for (const [i, [key]] of entries.entries()) {
      const value = rows[i];
      const expected = value && indexEntry(table, index, decode(rowKeys[i] as Uint8Array, value));
      if (expected === undefined || !equalBytes(expected[0], key)) report('stale', key);
    }
  });
  if (index.state === 'write-only') return;

  yield* scanAll(primaryKey.source, prefixRange(primaryKey.prefix), function* (rows) {
    const expected = rows
      .map(([key, value]) => indexEntry(table, index, decode(key, value)))
      .filter((entry) => entry !== undefined);
    const keys = expected.map(([key]) => key);
    for (const [i, found] of (yield* getKeys(index.source, keys)).entries()) {
      const [key, value] = expected[i] as Entry;
      if (found === undefined || !equalBytes(found, value)) report('missing', key);
    }
  });
}
