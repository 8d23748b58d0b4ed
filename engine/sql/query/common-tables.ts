// The operators of WITH: a result that is computed once and read several times, and recursion.
//
//     WITH RECURSIVE reports(id) AS (
//       SELECT 1                                                    the initial rows enter a queue
//       UNION ALL
//       SELECT s.id FROM reports r JOIN staff s ON s.boss = r.id    the step
//     )
//
// Rows that leave the queue are returned, and become the work table, which is what the step reads
// as `reports`. The step's rows enter the queue, and the query ends when the queue is empty.

import type { PlanNode } from '../plan/explain/plan-node.ts';
import { PAUSE, type Steps } from '../requests.ts';
import type { Collations, ColumnOrder } from '../values/order.ts';
import type { Row } from '../values/value.ts';
import { type Execution, MemoryAccount, rowBytes } from './execution.ts';
import { collectRows, Operator, type Sink } from './operator.ts';
import { RowQueue } from './row-queue.ts';
import { firstOccurrences } from './streaming.ts';

/** The result of a common table, which all of its references share. */
export interface StoredResult {
  readonly name: string;
  /** It is set when the first reference is planned. */
  input?: Operator;
  readonly execution: Execution;
  readonly memory: MemoryAccount;
  rows?: Row[] | undefined;
  /** The reference under which EXPLAIN shows `input`. */
  explainedBy?: Operator;
}

/** Reads a stored result. The first reference that runs computes it. */
export class CommonTableScan extends Operator {
  readonly #stored: StoredResult;

  constructor(stored: StoredResult) {
    super();
    this.#stored = stored;
  }

  *run(sink: Sink): Steps<void> {
    const stored = this.#stored;
    try {
      stored.rows ??= yield* stored.execution.shared(collectRows(stored.input!, stored.memory));
    } catch (error) {
      stored.memory.release();
      throw error;
    }
    yield* this.emitAll(stored.rows, sink);
  }

  explain(execution: Execution): PlanNode {
    const stored = this.#stored;
    stored.explainedBy ??= this;
    const inputs = stored.explainedBy === this ? [stored.input!] : [];
    return this.planNode(execution, { operator: 'CTE Scan', detail: `on ${stored.name}`, inputs });
  }
}

export class WorkTableScan extends Operator {
  rows: Row[] = [];

  run(sink: Sink): Steps<void> {
    return this.emitAll(this.rows, sink);
  }

  explain(execution: Execution): PlanNode {
    return this.planNode(execution, { operator: 'WorkTable Scan' });
  }
}

export interface Recursion {
  readonly name: string;
  readonly initial: Operator;
  readonly steps: readonly Operator[];
  readonly workTable: WorkTableScan;
  /** Set for UNION, under which a row enters the queue only once. */
  readonly distinct: Collations | undefined;
  /** The order in which rows leave the queue. Rows that tie leave in the order of their arrival. */
  readonly order: readonly ColumnOrder[];
  /** The largest number of rows in the work table. */
  readonly batchRows: number;
}

export class RecursiveUnion extends Operator {
  readonly #recursion: Recursion;
  readonly #execution: Execution;
  /** Rows count even after they have left the queue, so that endless recursion is an error. */
  readonly #memory: MemoryAccount;

  constructor(recursion: Recursion, execution: Execution) {
    super();
    this.#recursion = recursion;
    this.#execution = execution;
    const remedy = 'end the recursion with WHERE or LIMIT, or with UNION if the data has a cycle';
    this.#memory = new MemoryAccount(execution, `the recursive query ${recursion.name}`, remedy);
    execution.recursions.push(this.#memory);
  }

  run(sink: Sink): Steps<void> {
    return this.#memory.releaseAfter(this.#recurse(sink));
  }

  *#recurse(sink: Sink): Steps<void> {
    const { initial, steps, workTable, distinct, order, batchRows } = this.#recursion;
    const queue = new RowQueue(order);
    const isNew = distinct && firstOccurrences(distinct, this.#memory);
    const enqueue = (rows: Row[]): boolean => {
      for (const row of isNew ? rows.filter(isNew) : rows) {
        this.#memory.add(rowBytes(row));
        queue.push(row);
      }
      return true;
    };

    yield* initial.run(enqueue, Infinity);
    while (queue.size > 0) {
      const rows: Row[] = [];
      while (queue.size > 0 && rows.length < batchRows) rows.push(queue.pop());
      if (!(yield* this.emit(rows, sink))) break;
      if (this.#execution.isPauseDue()) yield PAUSE;
      workTable.rows = rows;
      for (const step of steps) yield* step.run(enqueue, Infinity);
    }
    workTable.rows = [];
  }

  explain(execution: Execution): PlanNode {
    const { initial, steps } = this.#recursion;
    return this.planNode(execution, { operator: 'Recursive Union', inputs: [initial, ...steps] });
  }
}
