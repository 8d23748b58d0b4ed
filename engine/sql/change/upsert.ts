// ON CONFLICT: when a new row duplicates a unique key, skip it or update the existing row instead.

import { invalid } from '../errors.ts';
import type { PlanNode } from '../plan/plan-node.ts';
import { type Execution, planExpressions } from '../query/index.ts';
import type { Steps } from '../requests.ts';
import { findUniqueKey, type Index, type Table } from '../storage/schema.ts';
import type { Insert, OnConflict } from '../syntax/ast.ts';
import { isTrue } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { planAssignments } from './change.ts';
import { rejectOwnReads } from './own-reads.ts';
import { requireColumn } from './row-rules.ts';
import type { KeyedRow, TableWriter } from './table-writer.ts';

export interface Upsert {
  /** Returns the key of the row that `keyed` duplicates in one of the clause's unique keys. */
  findDuplicate(writer: TableWriter, keyed: KeyedRow): Steps<Uint8Array | undefined>;
  /** Reads the rows that a batch may update, in one round trip. */
  prefetch(writer: TableWriter, batch: readonly KeyedRow[]): Steps<void>;
  /** Applies the clause to the row at `key`. Returns its new version, or undefined if unchanged. */
  resolve(writer: TableWriter, key: Uint8Array, excluded: Row): Steps<Row | undefined>;
  explain(): PlanNode[];
}

/** Plans the ON CONFLICT clause of a statement that has one. */
export function* planUpsert(statement: Insert, table: Table, execution: Execution): Steps<Upsert> {
  const clause = statement.onConflict as OnConflict;
  const keys = conflictKeys(clause, table);
  function* findDuplicate(writer: TableWriter, keyed: KeyedRow): Steps<Uint8Array | undefined> {
    for (const index of keys) {
      const key = yield* writer.findDuplicate(index, keyed);
      if (key !== undefined) return key;
    }
    return undefined;
  }

  const { assignments = [], where } = clause.update ?? {};
  const conditions = where ? [where] : [];
  rejectOwnReads([...assignments.map(({ value }) => value), ...conditions], table, 'DO UPDATE');
  const tables = [
    { name: statement.alias?.text ?? table.name, table },
    { name: 'excluded', table, qualifiedOnly: true },
  ] as const;
  const set = clause.update && (yield* planAssignments(assignments, tables, execution));
  const filter = where && (yield* planExpressions(conditions, tables, execution));

  return {
    findDuplicate,
    *prefetch(writer, batch) {
      if (set === undefined) return;
      const rowKeys: Uint8Array[] = [];
      for (const keyed of batch) {
        const key = yield* findDuplicate(writer, keyed);
        if (key !== undefined) rowKeys.push(key);
      }
      yield* writer.pending.prefetch(table.primaryKey.source, rowKeys);
    },
    *resolve(writer, key, excluded) {
      if (set === undefined) return undefined;
      const before = yield* writer.read(key);
      const input = [...before.row, ...excluded];
      if (filter && !isTrue((yield* filter.evaluate(input))[0] as SqlValue)) return undefined;
      const row = yield* set.apply(before.row, input);
      yield* writer.change(before, writer.rekeyed(before, row));
      return row;
    },
    explain: () => [...(set?.explain() ?? []), ...(filter?.explain() ?? [])],
  };
}

/**
 * Returns the unique keys to which the clause applies, in SQLite's order. A write-only index is not
 * among them, because its build may still fail. A duplicate in it is an error.
 */
function conflictKeys({ target, span }: OnConflict, table: Table): Index[] {
  if (target === undefined) {
    const unique = table.indexes.filter(({ unique, state }) => unique && state === 'readable');
    unique.reverse();
    return table.generatesIds ? [table.primaryKey, ...unique] : [...unique, table.primaryKey];
  }
  const columns = target.map((name) => requireColumn(table, name));
  const index = findUniqueKey(table, columns);
  if (index !== undefined) return [index];
  throw invalid('ON CONFLICT clause does not match any PRIMARY KEY or UNIQUE constraint', span);
}
