// A subquery in an expression: a scalar subquery, IN (SELECT ...) or EXISTS.

import type { PlanNode } from '../plan/plan-node.ts';
import { PAUSE, type Steps } from '../requests.ts';
import type { Row } from '../values/value.ts';
import { type Execution, MemoryAccount, rowBytes } from './execution.ts';
import { Operator, type Sink } from './operator.ts';

export class SubPlan extends Operator {
  /** The number by which EXPLAIN refers to the subquery. */
  readonly id: number;
  readonly #input: Operator;
  readonly #correlated: boolean;
  readonly #execution: Execution;
  readonly #memory: MemoryAccount;
  #result: Row[] | undefined;

  constructor(input: Operator, correlated: boolean, execution: Execution) {
    super();
    this.id = ++execution.subplanCount;
    this.#input = input;
    this.#correlated = correlated;
    this.#execution = execution;
    this.#memory = new MemoryAccount(execution, 'the result of a subquery', 'use EXISTS or a join');
    execution.onReset(() => {
      this.#result = undefined;
      this.#memory.release();
    });
  }

  /** Returns the first `limit` rows. Only a correlated subquery runs more than once. */
  *firstRows(limit: number, isSameOuterRow = false): Steps<Row[]> {
    if (this.#result !== undefined && (!this.#correlated || isSameOuterRow)) return this.#result;
    if (this.#execution.context.isInterruptible) yield PAUSE;
    const result: Row[] = [];
    this.#memory.release();
    const add = (rows: Row[]): boolean => {
      for (const row of rows) {
        this.#memory.add(rowBytes(row));
        if (result.push(row) === limit) return false;
      }
      return true;
    };
    yield* this.run(add, limit);
    this.#result = result;
    return result;
  }

  run(sink: Sink, wanted: number): Steps<void> {
    return this.#input.run((rows) => this.emit(rows, sink), wanted);
  }

  explain(execution: Execution): PlanNode {
    const detail = `${this.id} (runs ${this.#correlated ? 'for each row' : 'once'})`;
    return this.planNode(execution, { operator: 'SubPlan', detail, inputs: [this.#input] });
  }
}
