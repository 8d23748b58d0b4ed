// ON CONFLICT: when a new row duplicates a unique key, skip it or update the existing row instead.

import { invalid } from '../errors.ts';
import {
  type Execution,
  type NamedTable,
  planExpressions,
  type RowExpressions,
} from '../query/index.ts';
import type { Steps } from '../requests.ts';
import {
  foldName,
  type Index,
  type KeyPart,
  requireColumn,
  type Table,
} from '../storage/schema.ts';
import type { ConflictTarget, Expression, Insert, Span } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { operandsOf, sameExpression, withoutCollate } from '../syntax/walk.ts';
import { isTrue } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { changeRow } from './cascade.ts';
import { type Assignments, checkUpdated, planAssignments } from './change.ts';
import type { ChangedTables } from './changed-tables.ts';
import { uniqueKeys } from './conflicts.ts';
import { findColumnOrId } from './row-rules.ts';
import type { KeyedRow } from './table-writer.ts';

interface Clause {
  /** The unique keys to which the clause applies. */
  readonly keys: readonly Index[];
  /** Undefined for DO NOTHING. */
  readonly set: Assignments | undefined;
  readonly filter: RowExpressions | undefined;
}

/** The key of an existing row that a new row duplicates, and the clause that applies. */
interface Conflict {
  readonly key: Uint8Array;
  readonly clause: Clause;
}

/** The ON CONFLICT clauses of a statement. For each row, the first one with a duplicate applies. */
export class Upsert {
  readonly #tables: ChangedTables;
  readonly #clauses: readonly Clause[];

  constructor(tables: ChangedTables, clauses: readonly Clause[]) {
    this.#tables = tables;
    this.#clauses = clauses;
  }

  *findConflict(keyed: KeyedRow): Steps<Conflict | undefined> {
    for (const clause of this.#clauses)
      for (const index of clause.keys) {
        const key = yield* this.#tables.target.findDuplicate(index, keyed);
        if (key !== undefined) return { key, clause };
      }
    return undefined;
  }

  /** Reads the rows that a batch may update, in one round trip. */
  *prefetch(batch: readonly KeyedRow[]): Steps<void> {
    if (this.#clauses.every(({ set }) => set === undefined)) return;
    const rowKeys: Uint8Array[] = [];
    for (const keyed of batch) {
      const conflict = yield* this.findConflict(keyed);
      if (conflict?.clause.set) rowKeys.push(conflict.key);
    }
    const { pending, table } = this.#tables.target;
    yield* pending.prefetch(table.primaryKey.source, rowKeys);
  }

  /** Applies a clause. Returns the new version of the existing row, or undefined if unchanged. */
  *resolve({ key, clause }: Conflict, excluded: Row): Steps<Row | undefined> {
    const { set, filter } = clause;
    if (set === undefined) return undefined;
    const { target, execution } = this.#tables;
    const before = yield* target.read(key);
    const input = [...before.row, ...excluded];
    const applies = !filter || isTrue((yield* filter.evaluate(input))[0] as SqlValue);
    if (!applies) return undefined;
    const row = yield* set.apply(before.row, input);
    checkUpdated(target.table, row, execution, 'ABORT');
    yield* changeRow(this.#tables, { before, after: target.rekeyed(before, row) });
    return row;
  }
}

export function* planUpsert(
  { alias, onConflict }: Insert,
  table: Table,
  execution: Execution,
): Steps<Clause[]> {
  const name = alias?.text ?? table.name;
  const named = [
    { name, table },
    // A table that is itself called `excluded` hides the new row.
    { name: foldName(name) === 'excluded' ? '' : 'excluded', table, qualifiedOnly: true },
  ] as const;
  const clauses: Clause[] = [];
  for (const { target, update, span } of onConflict) {
    const keys = target ? [targetKey(target, named[0], span)] : uniqueKeys(table);
    const { assignments = [], where } = update ?? {};
    const set = update && (yield* planAssignments(assignments, named, execution));
    const filter = where && (yield* planExpressions([where], named, execution));
    clauses.push({ keys, set, filter });
  }
  return clauses;
}

/**
 * Returns the unique key that has the target's terms, in any order. As in SQLite, a term without
 * COLLATE matches any collation, and the condition matters only for a partial index.
 */
function targetKey({ terms, where }: ConflictTarget, named: NamedTable, span: Span): Index {
  const { table } = named;
  for (const expression of where ? [...terms, where] : terms) checkColumns(expression, named);
  const isTarget = ({ parts, whereSql }: Index): boolean =>
    parts.length === terms.length &&
    parts.every((part) => terms.some((term) => isTermOf(term, part, table))) &&
    (whereSql === undefined ||
      (where !== undefined && sameExpression(where, parseExpression(whereSql))));
  const index = uniqueKeys(table).find(isTarget);
  if (index !== undefined) return index;
  throw invalid('ON CONFLICT clause does not match any PRIMARY KEY or UNIQUE constraint', span);
}

function isTermOf(term: Expression, part: KeyPart, table: Table): boolean {
  if (term.kind === 'collate' && term.collation !== (part.collation ?? 'BINARY')) return false;
  const operand = withoutCollate(term);
  if (part.expressionSql !== undefined)
    return sameExpression(operand, parseExpression(part.expressionSql));
  return operand.kind === 'column' && findColumnOrId(table, operand.column) === part.column;
}

/** @throws FERRIS_SQL_INVALID if `node` names a column that the table does not have */
function checkColumns(node: Expression, named: NamedTable): void {
  for (const operand of operandsOf(node)) checkColumns(operand, named);
  if (node.kind !== 'column') return;
  if (node.table && node.table.key !== foldName(named.name))
    throw invalid(`no such column: ${node.table.text}.${node.column.text}`, node.span);
  if (findColumnOrId(named.table, node.column) < 0) requireColumn(named.table, node.column);
}
