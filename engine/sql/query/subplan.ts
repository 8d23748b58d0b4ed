// A subquery in an expression: a scalar subquery, IN (SELECT ...) or EXISTS.

import type { PlanNode } from '../plan/plan-node.ts';
import { PAUSE, type Steps } from '../requests.ts';
import type { Row } from '../values/value.ts';
import { type Execution, MemoryAccount, rowBytes } from './execution.ts';
import { Operator, overRuns, type Sink } from './operator.ts';

export class SubPlan extends Operator {
  /** The number by which EXPLAIN refers to the subquery. */
  readonly id: number;
  #input!: Operator;
  #runs = 0;
  readonly #correlated: boolean;
  readonly #execution: Execution;
  readonly #memory: MemoryAccount;
  #result: Row[] | undefined;

  constructor(correlated: boolean, execution: Execution) {
    super();
    this.id = ++execution.subplanCount;
    this.#correlated = correlated;
    this.#execution = execution;
    this.#memory = new MemoryAccount(execution, 'the result of a subquery', 'use EXISTS or a join');
    execution.onReset(() => {
      this.#result = undefined;
      this.#memory.release();
    });
  }

  /** Completes the operator. Its cost is that of each use, so it is zero if it runs only once. */
  *plan(planning: Steps<Operator>): Steps<void> {
    this.#input = yield* planning;
    const { rows, cost } = this.#input.estimate;
    this.expect(rows, this.#correlated ? cost : 0);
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
    this.#runs++;
    return this.#input.run((rows) => this.emit(rows, sink), wanted);
  }

  explain(execution: Execution): PlanNode {
    const detail = `${this.id} (runs ${this.#correlated ? 'for each row' : 'once'})`;
    const node = this.planNode(execution, { operator: 'SubPlan', detail, inputs: [this.#input] });
    return overRuns(node, this.#runs);
  }
}
