// Keeps a hash table between the runs of a correlated subquery or a recursive step. Without an index
// on `user_id`, each run of this subquery would read the whole table:
//
//     SELECT * FROM users u WHERE EXISTS (SELECT 1 FROM orders WHERE user_id = u.id)
//
// The first runs do, because there may be only a few. Once they have cost as much as a hash table
// would, the operator builds one, and later runs find their rows there, in the same order.
//
// The table never causes an error. If it cannot be built, or if another operator needs its memory,
// the remaining runs use the original plan.

import { SqlError } from '../errors.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import { probeRows } from '../plan/optimize/probe.ts';
import type { Steps } from '../requests.ts';
import { formatConjunction } from '../syntax/format-expression.ts';
import type { Row } from '../values/value.ts';
import type { Execution } from './execution.ts';
import { HashTable } from './hash-table.ts';
import type { HashJoin } from './join.ts';
import {
  findMatches,
  Operator,
  overRuns,
  type PlannedExpression,
  runUntilStopped,
  type Sink,
} from './operator.ts';

export interface CachedStep {
  /** The step as planned for a single run, and the operator in it that reads the relation. */
  readonly original: Operator;
  readonly scan: Operator;
  /** The same step as a hash join, whose inner input has the same rows in every run. */
  readonly join: HashJoin;
  /** The conditions on those rows that are also the same in every run. */
  readonly filters: readonly PlannedExpression[];
  /** True if that input reads a wider range of the index than `scan` does. */
  readonly isWider: boolean;
}

/** A hash table is not considered before this many runs, which have read this many rows. */
const RUNS_MIN = 2;
const ROWS_MIN = 100;
/** A run that reads this few rows is as cheap as a lookup, so they do not count. */
const FREE_ROWS = 4;
/** If a table is larger than the rows read so far, the next attempt waits for this many times more. */
const BACKOFF = 4;

export class HashCache extends Operator {
  hasStartedBuild = false;
  readonly #step: CachedStep;
  readonly #execution: Execution;
  #table: HashTable | undefined;
  #bytes = 0;
  /** The runs of the original plan, the rows that they have read, and the rows before the next attempt. */
  #runs = 0;
  #rowsRead = 0;
  #threshold = ROWS_MIN;

  constructor(step: CachedStep, execution: Execution) {
    super();
    this.#step = step;
    this.#execution = execution;
    this.estimate = step.original.estimate;
    execution.caches.push(this);
    execution.onReset(() => {
      this.#discard();
      this.#runs = 0;
      this.#rowsRead = 0;
      this.#threshold = ROWS_MIN;
    });
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    const { original, scan, join } = this.#step;
    const send: Sink = (rows) => this.emit(rows, sink);
    if (!this.#table) yield* this.buildIfDue();
    if (this.#table) return yield* join.runWith(this.#table, send, wanted);
    const before = scan.rowCount;
    try {
      yield* original.run(send, wanted);
    } finally {
      this.countRun(scan.rowCount - before);
    }
  }

  get rowsRead(): number {
    return this.#rowsRead;
  }

  get isBuilt(): boolean {
    return this.#table !== undefined;
  }

  /** Records a run that has read `rows` rows because there was no table. */
  countRun(rows: number): void {
    this.#runs++;
    this.#rowsRead += Math.max(0, rows - FREE_ROWS);
  }

  *buildIfDue(): Steps<void> {
    if (!this.#table && this.#runs >= RUNS_MIN && this.#isDue)
      yield* this.#execution.shared(this.#tryBuilding());
  }

  /** Gives up the table for the rest of the statement. */
  evict(): void {
    this.#discard();
    this.#threshold = Infinity;
  }

  /** The rows that a view returns say nothing about its cost, so only those of a table count. */
  get #isDue(): boolean {
    const { table } = this.#step.join.inputs.relation;
    return table ? this.#rowsRead >= this.#threshold : this.#threshold < Infinity;
  }

  *#tryBuilding(): Steps<void> {
    const { table } = this.#step.join.inputs.relation;
    if (table === undefined) return yield* this.#build(Infinity);
    const size = yield* probeRows(table);
    // A wider range causes more conflicts, so it is not read on speculation.
    if (this.#step.isWider && this.#rowsRead < 2 * size) {
      this.#threshold = 2 * size;
      return;
    }
    this.#threshold = Math.min(BACKOFF * this.#rowsRead, size > this.#rowsRead ? size : Infinity);
    yield* this.#build(this.#rowsRead);
  }

  /** Builds the table, unless that takes more than `rowsMax` rows. */
  *#build(rowsMax: number): Steps<void> {
    const { inputs, hashing } = this.#step.join;
    const table = new HashTable(hashing);
    const end = inputs.inner.rowCount + rowsMax;
    const add = (rows: Row[]): Steps<boolean> => this.#add(table, rows, end);
    this.hasStartedBuild = true;
    try {
      if (yield* runUntilStopped(inputs.inner, add, rowsMax + 1)) this.#table = table;
      if (!this.#table || this.#threshold === Infinity) this.#discard();
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      this.evict();
    }
  }

  *#add(table: HashTable, rows: Row[], end: number): Steps<boolean> {
    const { join, filters } = this.#step;
    if (join.inputs.inner.rowCount > end) return false;
    const matches = (yield* findMatches(filters, rows)).map((at) => rows[at]!);
    return yield* table.add(matches, (bytes) => this.#reserve(bytes));
  }

  #reserve(bytes: number): boolean {
    this.#bytes += bytes;
    this.#execution.cachedBytes += bytes;
    if (this.#execution.isOverLimit) this.evict();
    return this.#threshold < Infinity;
  }

  #discard(): void {
    this.#execution.cachedBytes -= this.#bytes;
    this.#bytes = 0;
    this.#table = undefined;
  }

  explain(execution: Execution): PlanNode {
    const { original, join } = this.#step;
    if (!this.hasStartedBuild) return original.explain(execution);
    const detail = formatConjunction(join.hashing.keys.map(({ condition }) => condition));
    const children = [
      overRuns(original.explain(execution), this.#runs),
      join.inputs.inner.explain(execution),
    ];
    return { ...this.planNode(execution, { operator: 'Hash Cache', detail }), children };
  }
}

interface JoinOrders {
  /** The cheapest plan for a single run, and the operators in it that read relations. */
  readonly original: Operator;
  readonly scans: readonly Operator[];
  /** A plan that is cheaper once all of its `caches` have been built. */
  readonly replacement: Operator;
  readonly caches: readonly HashCache[];
  /** The estimated rows of the cached views, which the original plan may read only in part. */
  readonly viewRows: number;
}

/**
 * A join whose hash caches need another join order. A single run is cheapest if it hashes the few rows
 * that match the outer row, but only a hash table of the other side can serve all runs.
 */
export class CachedJoinOrder extends Operator {
  readonly #orders: JoinOrders;
  #originalRuns = 0;

  constructor(orders: JoinOrders) {
    super();
    this.#orders = orders;
    this.estimate = orders.original.estimate;
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    const { original, replacement, caches, viewRows } = this.#orders;
    const send: Sink = (rows) => this.emit(rows, sink);
    for (const cache of caches) if (cache.rowsRead >= viewRows) yield* cache.buildIfDue();
    if (caches.every(({ isBuilt }) => isBuilt)) return yield* replacement.run(send, wanted);
    const before = this.#rowsRead;
    try {
      yield* original.run(send, wanted);
    } finally {
      this.#originalRuns++;
      for (const cache of caches) cache.countRun(this.#rowsRead - before);
    }
  }

  get #rowsRead(): number {
    return this.#orders.scans.reduce((sum, { rowCount }) => sum + rowCount, 0);
  }

  explain(execution: Execution): PlanNode {
    const { original, replacement, caches } = this.#orders;
    const first = original.explain(execution);
    if (!caches.some(({ hasStartedBuild }) => hasStartedBuild)) return first;
    const detail = 'in another join order';
    const children = [overRuns(first, this.#originalRuns), replacement.explain(execution)];
    return { ...this.planNode(execution, { operator: 'Hash Cache', detail }), children };
  }
}
