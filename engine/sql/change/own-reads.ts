// Rejects a statement if one of its subqueries would see the statement's own changes in SQLite.
//
// Here, every subquery sees the tables as they were before the statement, as the SQL standard
// requires. In SQLite, it also sees the changes to earlier rows, in an order that depends on the
// plan. The two usually agree, so a statement is rejected only while it runs:
//
// - An uncorrelated subquery runs once, when the first row needs it. If earlier rows have changed
//   what it reads, it runs again with those changes, and the results must be the same.
// - A subquery that runs for each row must read no column that the statement has changed.

import { type SqlError, unsupported } from '../errors.ts';
import { Execution, planSelect, type RowExpressions } from '../query/index.ts';
import { SubPlan } from '../query/subplan.ts';
import type { Steps } from '../requests.ts';
import { isTable } from '../storage/catalog.ts';
import type { Expression, Insert, Select, Span } from '../syntax/ast.ts';
import { nodesIn } from '../syntax/walk.ts';
import { formatLiteral } from '../values/format.ts';
import type { ChangedTables } from './changed-tables.ts';
import { withOverlay } from './overlay.ts';
import { QueryReads } from './query-reads.ts';
import { findColumnOrId } from './row-rules.ts';

const REMEDY = 'read the values with a SELECT first, in the same transaction';

/** A subquery that has run. */
export interface StartedSubquery {
  readonly select: Select;
  readonly correlated: boolean;
  /** True for an IN that SQLite answers by searching an index for each row. */
  readonly searchesIndex: boolean;
  readonly reads: QueryReads;
}

/** Watches the subqueries of one clause. */
export class OwnReads {
  readonly #tables: ChangedTables;
  /** The expression that contains each subquery. */
  readonly #uses = new Map<Select, Expression>();
  readonly #planned: RowExpressions;
  readonly #started = new Map<Select, StartedSubquery>();

  constructor(tables: ChangedTables, expressions: readonly Expression[], planned: RowExpressions) {
    this.#tables = tables;
    for (const node of nodesIn(expressions))
      if ('select' in node) this.#uses.set(node.select, node);
    this.#planned = planned;
  }

  /** Returns the subqueries that have run for the first time since the previous call. */
  takeStarted(): StartedSubquery[] {
    const found: StartedSubquery[] = [];
    for (const { select, correlated, hasRun } of this.#planned.subqueries()) {
      if (!hasRun || this.#started.has(select)) continue;
      const use = this.#uses.get(select);
      const subquery = {
        select,
        correlated,
        searchesIndex: use?.kind === 'in-select' && selectsIndex(select, this.#tables.execution),
        reads: new QueryReads(use?.kind === 'exists' ? use : select, this.#tables.execution),
      };
      this.#started.set(select, subquery);
      found.push(subquery);
    }
    return found;
  }

  /** Checks the subqueries that a row has started. Call it just before that row is changed. */
  *checkUncorrelated(started: readonly StartedSubquery[]): Steps<void> {
    for (const { select, correlated, reads } of started) {
      if (correlated || !this.#seesChanges(reads)) continue;
      const before = yield* this.#resultOf(select);
      const after = yield* withOverlay(this.#resultOf(select), this.#tables.pending.writes);
      if (before !== after) throw ownReadError(select.span);
    }
  }

  /** Checks that the changes so far cannot affect a subquery that SQLite runs for each row. */
  checkRepeated(): void {
    for (const { select, correlated, searchesIndex, reads } of this.#started.values()) {
      if (!(correlated || searchesIndex) || !this.#seesChanges(reads)) continue;
      if (!correlated) throw ownReadError(select.span);
      throw unsupported('a correlated subquery of a column being updated', select.span, REMEDY);
    }
  }

  /** Like `checkRepeated`, if it is not known when SQLite would run the other subqueries. */
  checkAll(): void {
    this.takeStarted();
    for (const { select, reads } of this.#started.values())
      if (this.#seesChanges(reads)) throw ownReadError(select.span);
  }

  /** Checks the subqueries of a clause that has just been evaluated for the next row to change. */
  *check(): Steps<void> {
    yield* this.checkUncorrelated(this.takeStarted());
    this.checkRepeated();
  }

  #seesChanges(reads: QueryReads): boolean {
    return this.#tables.writers.some((writer) => reads.seesChanges(writer));
  }

  /** Runs a subquery again, and returns as text the part of its result that the clause uses. */
  *#resultOf(select: Select): Steps<string> {
    const { context, parameters } = this.#tables.execution;
    const env = { ...context.env, now: () => this.#tables.execution.now() };
    const execution = new Execution({ ...context, env }, parameters);
    const { root } = yield* planSelect(select, execution);
    const use = this.#uses.get(select);
    const rows = yield* new SubPlan(root, false, execution).firstRows(
      use?.kind === 'in-select' ? Infinity : 1,
    );
    if (use?.kind === 'exists') return `${rows.length}`;
    return [...new Set(rows.map((row) => row.map(formatLiteral).join()))].sort().join();
  }
}

/** Returns a watcher for a clause, unless its subqueries read nothing that the statement changes. */
export function watchOwnReads(
  tables: ChangedTables,
  expressions: readonly Expression[],
  planned: RowExpressions,
): OwnReads | undefined {
  if (planned.subqueries().length === 0) return undefined;
  const { target, execution } = tables;
  const mayCascade = target.table.referencedBy.length > 0;
  const isAtRisk = mayCascade || new QueryReads(expressions, execution).hasTable(target);
  return isAtRisk ? new OwnReads(tables, expressions, planned) : undefined;
}

/** A subquery of the changed table in RETURNING would see at least the change to its own row. */
export function rejectTargetReads(
  { target, execution }: ChangedTables,
  returning: RowExpressions,
): void {
  for (const { select } of returning.subqueries())
    if (new QueryReads(select, execution).hasTable(target))
      throw unsupported('a subquery of the changed table in RETURNING', select.span, REMEDY);
}

/**
 * Checks an INSERT after its last row. SQLite computes each row after it has inserted the previous
 * one, unless the source reads the table itself. A later row can therefore see the effects of
 * foreign key actions, and a new value of `last_insert_rowid()`.
 */
export function checkInsertReads(statement: Insert, tables: ChangedTables, rowCount: number): void {
  const { source, onConflict, returning } = statement;
  const { execution, writers, target } = tables;
  if (writers.length === 1 && !execution.hasReadSession) return;
  const later: object[] =
    rowCount > 1 ? [source.kind === 'values' ? source.rows.slice(1) : source] : [];
  const call = nodesIn([later, returning, rowCount > 1 ? onConflict : []]).find(
    (node): node is Expression => node.kind === 'call' && node.name === 'last_insert_rowid',
  );
  if (call && !target.table.withoutRowid)
    throw unsupported(
      'last_insert_rowid() after its statement has inserted a row',
      call.span,
      'pass the ID as a parameter',
    );
  const reads = new QueryReads(later, execution);
  if (!reads.hasTable(target) && writers.some((writer) => reads.seesChanges(writer)))
    throw ownReadError(source.span);
}

/** Reports whether a query only lists columns of one table, and an index starts with one of them. */
function selectsIndex(select: Select, execution: Execution): boolean {
  const { from, columns, where, distinct, limit, groupBy, compound } = select;
  if (where || distinct || limit || groupBy.length > 0 || compound.length > 0) return false;
  const source = from.length === 1 ? from[0]?.source : undefined;
  const table =
    source?.kind === 'table' && !source.common ? execution.tables.get(source.name.key) : undefined;
  if (!isTable(table)) return false;
  const leading = [table.primaryKey, ...table.indexes].map(({ parts }) => parts[0]?.column);
  return columns.some(
    (result) =>
      result.kind === 'star' ||
      (result.expression.kind === 'column' &&
        leading.includes(findColumnOrId(table, result.expression.column))),
  );
}

function ownReadError(at: Span): SqlError {
  return unsupported('a subquery that sees the changes of its own statement', at, REMEDY);
}
