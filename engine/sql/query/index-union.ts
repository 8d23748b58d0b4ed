// Reads the rows that satisfy an OR through a different index for each of its sides:
//
//     user_id = 42 OR created = 990      Index Union
//                                        -> Index Scan using by_user (user_id = 42)
//                                        -> Index Scan using by_time (created = 990)
//
// Both scans find a row that satisfies both sides. Only the scan of the first side that a row
// satisfies returns it, so the operator need not remember the rows that it has returned.

import { isValueError } from '../errors.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import type { Guards } from '../plan/optimize/guards.ts';
import type { Steps } from '../requests.ts';
import type { Row } from '../values/value.ts';
import type { Execution } from './execution.ts';
import { findMatches, nullRow, Operator, type PlannedExpression, type Sink } from './operator.ts';
import type { JoinSink, Scan } from './scan.ts';

/** The comparisons in one side of the OR, and a scan that finds at least the rows that pass them. */
export interface UnionBranch {
  readonly tests: readonly PlannedExpression[];
  readonly scan: Scan;
}

export class IndexUnion extends Operator {
  readonly #condition: PlannedExpression;
  readonly #branches: readonly UnionBranch[];
  readonly #width: number;
  readonly #guards: Guards;

  /** `width` is the number of values in a row of the query. */
  constructor(
    condition: PlannedExpression,
    branches: readonly UnionBranch[],
    width: number,
    guards: Guards,
  ) {
    super();
    this.#guards = guards;
    this.#condition = condition;
    this.#branches = branches;
    this.#width = width;
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    yield* this.#read(nullRow(this.#width), (rows) => this.emit(rows, sink), wanted);
  }

  /** Finds the rows for each outer row of a join, in order. Returns false if `sink` did. */
  *lookUp(outerRows: Row[], sink: JoinSink, wanted: number): Steps<boolean> {
    for (const [owner, outerRow] of outerRows.entries()) {
      const send = (rows: Row[]): Steps<boolean> => {
        this.actual.rows += rows.length;
        return sink(rows, new Array(rows.length).fill(owner));
      };
      if (!(yield* this.#read(outerRow, send, wanted))) return false;
    }
    return true;
  }

  *#read(outerRow: Row, send: (rows: Row[]) => Steps<boolean>, wanted: number): Steps<boolean> {
    for (const [position, { scan }] of this.#branches.entries()) {
      const sink: JoinSink = (rows) => this.#sendOwn(position, rows, send);
      if (!(yield* scan.lookUp([outerRow], sink, wanted))) return false;
    }
    return true;
  }

  /** Sends the rows that satisfy the side at `position`, and no earlier side. */
  *#sendOwn(position: number, found: Row[], send: (rows: Row[]) => Steps<boolean>): Steps<boolean> {
    const rows: Row[] = [];
    for (const row of found) {
      let side = 0;
      while (side <= position && !(yield* this.#satisfies(side, row))) side++;
      if (side === position) rows.push(row);
    }
    return yield* send(rows);
  }

  *#satisfies(side: number, row: Row): Steps<boolean> {
    try {
      return (yield* findMatches(this.#branches[side]!.tests, [row])).length > 0;
    } catch (error) {
      if (!isValueError(error)) throw error;
      // This raises the error again, unless a guard protects the comparison.
      yield* this.#guards.filter([row]);
      return false;
    }
  }

  explain(execution: Execution): PlanNode {
    return this.planNode(execution, {
      operator: 'Index Union',
      detail: this.#condition.format(),
      inputs: this.#branches.map(({ scan }) => scan),
    });
  }
}
