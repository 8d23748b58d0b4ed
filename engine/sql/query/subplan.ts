// A subquery in an expression: a scalar subquery, IN (SELECT ...) or EXISTS.

import { isValueError, type SqlError } from '../errors.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import { PAUSE, type Steps } from '../requests.ts';
import type { Row } from '../values/value.ts';
import { type Execution, MemoryAccount, rowBytes } from './execution.ts';
import { Operator, overRuns, type Sink } from './operator.ts';

export class SubPlan extends Operator {
  /** The number by which EXPLAIN refers to the subquery. */
  readonly id: number;
  readonly isCorrelated: boolean;
  #input!: Operator;
  #runs = 0;
  readonly #execution: Execution;
  readonly #memory: MemoryAccount;
  #result: Row[] | undefined;
  /** The error of a subquery that runs once. A statement can continue after it (`findMatches`). */
  #failure: SqlError | undefined;

  constructor(correlated: boolean, execution: Execution) {
    super();
    this.id = ++execution.subplanCount;
    this.isCorrelated = correlated;
    this.#execution = execution;
    this.#memory = new MemoryAccount(execution, 'the result of a subquery', 'use EXISTS or a join');
    execution.onReset(() => {
      this.#result = undefined;
      this.#failure = undefined;
      this.#memory.release();
    });
  }

  /** Completes the operator. Its cost is that of each use, so it is zero if it runs only once. */
  *plan(planning: Steps<Operator>): Steps<void> {
    this.#input = yield* planning;
    const { rows, cost } = this.#input.estimate;
    this.expect(rows, this.isCorrelated ? cost : 0);
  }

  /** Returns the first `limit` rows. Only a correlated subquery runs more than once. */
  *firstRows(limit: number, isSameOuterRow = false): Steps<Row[]> {
    if (this.#result !== undefined && (!this.isCorrelated || isSameOuterRow)) return this.#result;
    if (this.#failure) throw this.#failure;
    const result: Row[] = [];
    this.#memory.release();
    const add = (rows: Row[]): boolean => {
      for (const row of rows) {
        this.#memory.add(rowBytes(row));
        if (result.push(row) === limit) return false;
      }
      return true;
    };
    try {
      yield* this.#execution.shared(this.run(add, limit));
    } catch (error) {
      this.#memory.release();
      if (!this.isCorrelated && isValueError(error)) this.#failure = error;
      throw error;
    }
    this.#result = result;
    return result;
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    if (this.#execution.isPauseDue()) yield PAUSE;
    this.#runs++;
    yield* this.#input.run((rows) => this.emit(rows, sink), wanted);
  }

  explain(execution: Execution): PlanNode {
    const detail = `${this.id} (runs ${this.isCorrelated ? 'for each row' : 'once'})`;
    const node = this.planNode(execution, { operator: 'SubPlan', detail, inputs: [this.#input] });
    return overRuns(node, this.#runs);
  }
}
